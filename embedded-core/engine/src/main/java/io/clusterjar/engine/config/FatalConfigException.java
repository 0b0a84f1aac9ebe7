package io.clusterjar.engine.config;

/** Thrown for an invalid configuration line, or for conflicting lines. */
public final class FatalConfigException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String source;
    private final int line;
    private final String text;

    /**
     * Reports an invalid line.
     *
     * @param source the file or other origin of the line
     * @param line the line number, from 1
     */
    FatalConfigException(String source, int line, String text, String reason) {
        super(reason);
        this.source = source;
        this.line = line;
        this.text = text;
    }

    /** Reports a conflict between lines. */
    public FatalConfigException(String reason) {
        this("", 0, "", reason);
    }

    /** Returns {@code file:line: reason}. Omits the text of the line, which may contain a password. */
    public String summary() {
        return (line == 0 ? "" : source + ":" + line + ": ") + getMessage();
    }

    /** Returns the report of {@code redis-server}, followed by the file of the line, which Redis omits. */
    public String report(String version) {
        String where = line == 0 ? "" : "Reading the configuration file, at line " + line + "\n>>> '" + text + "'\n";
        String file = line == 0 ? "" : "The line is in " + source + "\n";
        return "\n*** FATAL CONFIG FILE ERROR (Redis " + version + ") ***\n" + where + getMessage() + "\n" + file;
    }
}
