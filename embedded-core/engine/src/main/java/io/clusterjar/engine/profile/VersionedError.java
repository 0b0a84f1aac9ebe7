package io.clusterjar.engine.profile;

/** The errors whose wording depends on the server version, with their Redis 7.2 texts. */
public enum VersionedError {
    NO_SCRIPT("NOSCRIPT No matching script. Please use EVAL."),
    UNKNOWN_COMMAND_IN_SCRIPT("ERR Unknown Redis command called from script"),
    WRONG_ARITY_IN_SCRIPT("ERR Wrong number of args calling Redis command from script"),
    INVALID_LOG_LEVEL("Invalid debug level.");

    private final String defaultText;

    VersionedError(String defaultText) {
        this.defaultText = defaultText;
    }

    String defaultText() {
        return defaultText;
    }
}
