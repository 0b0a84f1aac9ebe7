package io.clusterjar.engine.config;

/**
 * Thrown for an invalid parameter value. The message is the last part of Redis' error, such as {@code argument must be
 * 'yes' or 'no'}. A change listener can throw it to roll the change back.
 */
public final class InvalidConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidConfigException(String reason) {
        super(reason, null, false, false);
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
