package io.clusterjar.control.export;

/** Writes users' text into the comments of generated Java. */
public final class JavaSource {
    private static final int MAX_COMMENT_CHARS = 108;

    private JavaSource() {}

    /**
     * Returns a line comment of printable ASCII. Unicode escapes are broken up, because the compiler translates them
     * even in comments.
     */
    public static String comment(String text) {
        String line = text.replaceAll("[^ -~]", "?").replace("\\u", "\\ u");
        return "// " + (line.length() > MAX_COMMENT_CHARS ? line.substring(0, MAX_COMMENT_CHARS - 3) + "..." : line);
    }
}
