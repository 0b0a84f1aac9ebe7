package io.clusterjar.server;

/** A line of a configuration that cannot be followed, or several that do not go together. */
final class ConfigError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String source;
    private final int line;
    private final String text;

    /**
     * What is wrong with a line.
     *
     * @param source the file, or what else the line came from
     * @param line its number, from 1
     * @param reason what operators read
     */
    ConfigError(String source, int line, String text, String reason) {
        super(reason);
        this.source = source;
        this.line = line;
        this.text = text;
    }

    /** What is wrong with several lines together. */
    ConfigError(String reason) {
        this("", 0, "", reason);
    }

    /** Returns the report of {@code redis-server}, followed by the file of the line, which Redis omits. */
    String report(String version) {
        String where = line == 0 ? "" : "Reading the configuration file, at line " + line + "\n>>> '" + text + "'\n";
        String file = line == 0 ? "" : "The line is in " + source + "\n";
        return "\n*** FATAL CONFIG FILE ERROR (Redis " + version + ") ***\n" + where + getMessage() + "\n" + file;
    }
}
