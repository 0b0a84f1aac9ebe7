package io.clusterjar.control.export;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Wraps the long lines of an exported test. */
final class Layout {
    /** 120 columns without the indentation of the test's body. */
    static final int WIDTH = 108;

    private static final String CONTINUATION = " ".repeat(8);
    private static final Pattern LITERAL_OR_COMMENT = Pattern.compile("\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|//.*");

    private Layout() {}

    static List<String> wrap(List<String> lines) {
        List<String> result = new ArrayList<>();
        lines.forEach(line -> wrap(line, result));
        return result;
    }

    /** Returns a line of the same length in which string literals and the text of a comment are underscores. */
    private static String masked(String line) {
        return LITERAL_OR_COMMENT
                .matcher(line)
                .replaceAll(text -> (text.group().startsWith("//") ? "//" : "__")
                        + "_".repeat(text.group().length() - 2));
    }

    private static void wrap(String line, List<String> result) {
        String indent = " ".repeat(line.length() - line.stripLeading().length());
        String rest = line;
        int comment = masked(line).indexOf("//");
        if (line.length() > WIDTH && comment > indent.length()) {
            result.add(indent + line.substring(comment));
            rest = line.substring(0, comment).stripTrailing();
        }
        for (int at = breakPoint(rest); at > 0; at = breakPoint(rest)) {
            result.add(rest.substring(0, at).stripTrailing());
            rest = indent + CONTINUATION + rest.substring(at);
        }
        result.add(rest);
    }

    /** Returns the last of the least nested places at which a long line can break, or 0. */
    private static int breakPoint(String line) {
        if (line.length() <= WIDTH) {
            return 0;
        }
        String code = masked(line);
        int best = 0;
        int bestDepth = Integer.MAX_VALUE;
        int depth = 0;
        for (int i = 1; i < code.length() && (i <= WIDTH || best == 0); i++) {
            char previous = code.charAt(i - 1);
            depth += previous == '(' ? 1 : previous == ')' ? -1 : 0;
            boolean breakable = code.startsWith(").", i - 1) || code.startsWith(", ", i - 2);
            if (breakable && i > WIDTH / 3 && depth <= bestDepth) {
                best = i;
                bestDepth = depth;
            }
        }
        return best;
    }
}
