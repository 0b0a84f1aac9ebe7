package io.clusterjar.control.export;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the source file of the class {@code RecordedTest}. */
final class TestSource {
    /** Keeps the test method below the 64 KB of bytecode that the JVM allows. A call or argument takes at most 9. */
    static final int MAX_CALLS_AND_ARGUMENTS = 7000;

    private static final List<String> ASSERTIONS =
            List.of("assertEquals", "assertFalse", "assertNotEquals", "assertTrue");

    private TestSource() {}

    static String of(Session session) {
        Recording.Contents recording = Recording.of(session).contents();
        if (recording.overflowed()) {
            throw tooLong();
        }
        String body =
                String.join("\n", Layout.tidy(Replay.of(session, recording))).strip();
        if (Statements.code(body).chars().filter(c -> c == '(' || c == ',').count() > MAX_CALLS_AND_ARGUMENTS) {
            throw tooLong();
        }
        Shape shape = recording.shape();
        Set<String> imports = new TreeSet<>(List.of(
                "io.clusterjar." + shape.type(),
                "io.clusterjar.RedisErrorException",
                "io.clusterjar.ServerVersion",
                "java.time.Duration",
                "java.util.List",
                "org.junit.jupiter.api.Test"));
        Set<String> helpers = new LinkedHashSet<>();
        for (Recording.Entry entry : recording.entries()) {
            if (entry instanceof Recording.Acted acted) {
                imports.addAll(acted.action().imports());
                helpers.addAll(acted.action().helpers());
            } else if (entry instanceof Recording.Wrote) {
                imports.addAll(WriteRun.imports(session));
                helpers.add(WriteRun.helper(session));
            }
        }
        String type = "/** A session that the clusterjar control API has recorded. */\nclass RecordedTest {\n"
                + indent(method(session, shape, body), 4)
                + helpers.stream().map(helper -> "\n" + indent(helper, 4)).collect(Collectors.joining())
                + "}\n";
        String code = Statements.code(type);
        return ASSERTIONS.stream()
                        .filter(name -> uses(code, name))
                        .map(name -> "import static org.junit.jupiter.api.Assertions." + name + ";\n")
                        .collect(Collectors.joining())
                + "\n"
                + imports.stream()
                        .filter(name -> uses(code, name.substring(name.lastIndexOf('.') + 1)))
                        .map(name -> "import " + name + ";\n")
                        .collect(Collectors.joining())
                + "\n" + type;
    }

    private static String method(Session session, Shape shape, String body) {
        return "@Test\nvoid shouldRepeatTheRecordedSession() {\n"
                + shape.notes().stream()
                        .map(note -> "    " + JavaSource.comment(note) + "\n")
                        .collect(Collectors.joining())
                + "    try (" + shape.type() + " " + session.variable() + " = " + shape.type() + ".builder()\n"
                + indent(String.join("\n", shape.calls()) + "\n.recordRequests(true)\n.start()) {", 12)
                + indent(body, 8)
                + "    }\n}";
    }

    private static String indent(String text, int columns) {
        return text.lines()
                .map(line -> (line.isEmpty() ? "" : " ".repeat(columns) + line) + "\n")
                .collect(Collectors.joining());
    }

    private static boolean uses(String code, String name) {
        return Pattern.compile("\\b" + name + "\\b").matcher(code).find();
    }

    private static ApiException tooLong() {
        return ApiException.conflict("The recording is too long for one test method. Reset the deployment or clear the"
                + " actions, and record a shorter session");
    }
}
