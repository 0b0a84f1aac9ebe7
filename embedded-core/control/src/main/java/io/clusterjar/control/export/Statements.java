package io.clusterjar.control.export;

import io.clusterjar.control.session.Action;
import java.util.regex.Pattern;

/** Classifies actions by their Java. String literals and comments, which contain users' text, are ignored. */
final class Statements {
    private static final Pattern TEXT = Pattern.compile("\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|//.*");

    private Statements() {}

    /** Returns source code without its comments and string literals. */
    static String code(String java) {
        return TEXT.matcher(java).replaceAll("");
    }

    /** Returns a line of the same length in which string literals and the text of a comment are underscores. */
    static String masked(String line) {
        return TEXT.matcher(line)
                .replaceAll(text -> (text.group().startsWith("//") ? "//" : "__")
                        + "_".repeat(text.group().length() - 2));
    }

    static boolean isWait(Action action) {
        return code(action.java()).matches("\\w+\\.await\\(\\).*");
    }

    static boolean isAdvance(Action action) {
        return code(action.java()).matches("\\w+\\.clock\\(\\)\\.advance\\(.*");
    }

    /** Returns true if the Java calls a method whose name matches a regular expression. */
    static boolean calls(String java, String methods) {
        return Pattern.compile("\\.(?:" + methods + ")\\(").matcher(code(java)).find();
    }
}
