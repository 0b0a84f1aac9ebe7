package io.clusterjar.engine;

import io.clusterjar.command.CommandFlag;
import io.clusterjar.engine.acl.Denial;
import io.clusterjar.protocol.Args;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The reason why a request does not run, with its error reply. */
public final class Refusal {
    /** Postpones the request instead of rejecting it. */
    static final Refusal LATER = new Refusal("", false, null);

    private static final int SHOWN_NAME_LIMIT = 128;
    private static final int SHOWN_ARGS_LIMIT = 128;

    private final String error;
    private final boolean elsewhere;
    private final @Nullable Denial denial;

    private Refusal(String error, boolean elsewhere, @Nullable Denial denial) {
        this.error = error;
        this.elsewhere = elsewhere;
        this.denial = denial;
    }

    /** Creates a rejection. The error text starts with its code. */
    public static Refusal of(String error) {
        return new Refusal(error, false, null);
    }

    static Refusal of(Denial denial) {
        return new Refusal("NOPERM " + denial.text(), false, denial);
    }

    /** Creates a cluster redirect or error, which {@code EXEC} returns without an {@code EXECABORT} prefix. */
    public static Refusal elsewhere(String error) {
        return new Refusal(error, true, null);
    }

    /**
     * Postpones the request until {@link InnerCalls#retry}, or returns {@code otherwise} if the caller cannot block.
     */
    public static Refusal later(Request request, Refusal otherwise) {
        return request.caller().canWait() ? LATER : otherwise;
    }

    /** Returns the error reply without its leading {@code -}. */
    public String text() {
        return error;
    }

    boolean isElsewhere() {
        return elsewhere;
    }

    /** Returns the ACL denial, or null for other reasons. */
    public @Nullable Denial denial() {
        return denial;
    }

    /** Returns the error reply, wrapped in {@code EXECABORT} for {@code EXEC}. */
    String textFor(boolean exec) {
        if (!exec || elsewhere) {
            return error;
        }
        // Redis includes the code of its shared errors, but not the generic ERR prefix.
        return "EXECABORT Transaction discarded because of: " + (error.startsWith("ERR ") ? error.substring(4) : error);
    }

    static Refusal arity(Command command) {
        return of("ERR wrong number of arguments for '" + command.name() + "' command");
    }

    static Refusal guarded(Command command) {
        boolean module = command.has(CommandFlag.MODULES);
        return of("ERR " + (module ? "MODULE" : "DEBUG") + " command not allowed. If the "
                + (module ? "enable-module-command" : "enable-debug-command")
                + " option is set to \"local\", you can run it from a local connection, otherwise you need to set this "
                + "option in the configuration file, and then restart the server.");
    }

    /** Rejects an unknown command, or an unknown subcommand if {@code container} is set. */
    static Refusal unknown(Args args, boolean container) {
        if (container) {
            return of("ERR unknown subcommand '" + cut(args.text(1), SHOWN_NAME_LIMIT) + "'. Try "
                    + args.text(0).toUpperCase(Locale.ROOT) + " HELP.");
        }
        StringBuilder shown = new StringBuilder();
        for (int i = 1; i < args.count() && shown.length() < SHOWN_ARGS_LIMIT; i++) {
            String word = cut(args.text(i), SHOWN_ARGS_LIMIT - shown.length());
            shown.append('\'').append(word).append("' ");
        }
        return of("ERR unknown command '" + cut(args.text(0), SHOWN_NAME_LIMIT) + "', with args beginning with: "
                + shown);
    }

    /** Truncates like C's {@code %.Ns}, which stops at a NUL byte. */
    private static String cut(String text, int limit) {
        int end = text.indexOf(0) < 0 ? text.length() : text.indexOf(0);
        return text.substring(0, Math.min(end, limit));
    }
}
