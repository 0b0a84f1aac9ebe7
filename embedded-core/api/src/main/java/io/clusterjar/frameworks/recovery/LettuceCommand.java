package io.clusterjar.frameworks.recovery;

import io.clusterjar.frameworks.Reflected;
import java.util.List;
import java.util.regex.Pattern;

/** A command that Lettuce has sent or queued, and that has no reply yet. */
record LettuceCommand(Reflected command) {
    private static final Pattern BLOCKING = Pattern.compile("XREAD.*|B[LRZ]M?POP.*|BLMOVE|WAIT.*");
    private static final Pattern NOT_A_POLL =
            Pattern.compile("(?s)B.MPOP 0(\\.0)? .*|B.* 0(\\.0)?|XREAD.* BLOCK 0 .*|WAIT.*");

    /** Returns the commands of a channel, oldest first. Called on its event loop. */
    static List<LettuceCommand> of(Reflected channel) {
        return channel.call("pipeline").call("toMap").elements().stream()
                .filter(handler -> handler.isA("CommandHandler"))
                .flatMap(handler -> handler.call("getStack").elements().stream())
                .map(LettuceCommand::new)
                .toList();
    }

    String name() {
        return String.valueOf(command.call("getType").value());
    }

    boolean isBlocking() {
        return BLOCKING.matcher(name()).matches();
    }

    /** Returns true if it waits for a key with a timeout. */
    boolean isPoll() {
        return isBlocking()
                && !NOT_A_POLL
                        .matcher(name() + " "
                                + command.call("getArgs")
                                        .call("toCommandString")
                                        .value())
                        .matches();
    }

    boolean takesData() {
        return isBlocking() && (name().startsWith("B") || name().equals("XREADGROUP"));
    }

    /** Returns true if it has timed out or was cancelled. A cluster's wrapper does not show that. */
    boolean isAbandoned() {
        return command.call("isDone").isTrue()
                || (command.hasField("command") && new LettuceCommand(command.field("command")).isAbandoned());
    }
}
