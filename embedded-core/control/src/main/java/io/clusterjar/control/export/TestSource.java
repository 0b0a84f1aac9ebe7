package io.clusterjar.control.export;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.JavaWriter;
import io.clusterjar.control.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the source file of the class {@code RecordedTest}. */
final class TestSource {
    /** Keeps the test method below the 64 KB of bytecode that the JVM allows. A call or argument takes at most 9. */
    static final int MAX_CALLS_AND_ARGUMENTS = 7000;

    private TestSource() {}

    static String of(Session session) {
        Recording.Contents recording = Recording.of(session).contents();
        List<Code> statements = recording.overflowed() ? List.of() : Replay.of(session, recording);
        if (recording.overflowed()
                || statements.stream().mapToLong(Code::callsAndArguments).sum() > MAX_CALLS_AND_ARGUMENTS) {
            throw ApiException.conflict(
                    "The recording is too long for one test method. Reset the deployment or clear the"
                            + " actions, and record a shorter session");
        }
        Set<Object> used = statements.stream().flatMap(Code::operands).collect(Collectors.toSet());
        JavaWriter java = new JavaWriter(session.topology(), used::contains);
        Class<?> type = session.deployment().getClass();
        List<Code> opening = new ArrayList<>(
                recording.shape().notes().stream().map(Code::comment).toList());
        opening.add(Code.of("try ($ # = $.builder()", type, type));
        String method = java.write(List.of(Code.of(
                        "@$\nvoid shouldRepeatTheRecordedSession() {\n", new Code.Type("org.junit.jupiter.api.Test"))))
                + indent(java.write(opening), 4)
                + indent(java.write(recording.shape().calls()) + "\n.recordRequests(true)\n.start()) {", 12)
                + indent(
                        String.join(
                                "\n",
                                Layout.wrap(
                                        java.write(statements).strip().lines().toList())),
                        8)
                + "    }\n}";
        return java.imports()
                + "\n/** A session that the clusterjar control API has recorded. */\nclass RecordedTest {\n"
                + indent(method, 4)
                + java.helpers().stream()
                        .map(helper -> "\n" + indent(helper, 4))
                        .collect(Collectors.joining())
                + "}\n";
    }

    private static String indent(String text, int columns) {
        return text.lines()
                .map(line -> (line.isEmpty() ? "" : " ".repeat(columns) + line) + "\n")
                .collect(Collectors.joining());
    }
}
