package io.clusterjar.control.session;

import org.jspecify.annotations.Nullable;

/**
 * A refused request, with the HTTP status and the fields of the error response. A message starts with the field that
 * caused the error, and has any other field in backticks, so that the command line can substitute its own names.
 */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final int MAX_QUOTED_CHARS = 100;

    private final int status;
    private final String code;
    private final @Nullable String field;

    /** Creates an error. {@code field} is the body field or parameter that caused it, if there is one. */
    public ApiException(int status, String code, String message, @Nullable String field) {
        super(message);
        this.status = status;
        this.code = code;
        this.field = field;
    }

    /** Returns a 400 error for an invalid value. The message should name the field and the value. */
    public static ApiException invalid(String field, String message) {
        return new ApiException(400, "invalid-value", message, field);
    }

    /** Returns a 400 error for a required field that is absent. */
    public static ApiException missing(String field) {
        return new ApiException(400, "missing-field", field + " is required", field);
    }

    /** Returns a 404 error. */
    public static ApiException notFound(String message) {
        return new ApiException(404, "not-found", message, null);
    }

    /** Returns a 409 error for a request that the current state does not allow. */
    public static ApiException conflict(String message) {
        return new ApiException(409, "wrong-state", message, null);
    }

    /** Returns a 409 error for a request that this kind of deployment does not support. */
    public static ApiException unsupported(String message) {
        return new ApiException(409, "unsupported", message, null);
    }

    /** Returns a 429 error for a request that exceeds a limit on concurrent work or stored resources. */
    public static ApiException tooMany(String message) {
        return new ApiException(429, "too-many", message, null);
    }

    /** Returns the value of a field that only some requests need, or throws {@link #missing}. */
    public static <T> T require(@Nullable T value, String field) {
        if (value == null) {
            throw missing(field);
        }
        return value;
    }

    /** Quotes a user's value for a message: shortened, and with control characters escaped. */
    public static String quote(String value) {
        return Quoting.java(value.length() > MAX_QUOTED_CHARS ? value.substring(0, MAX_QUOTED_CHARS) + "..." : value);
    }

    /** Returns the HTTP status. */
    public int status() {
        return status;
    }

    /** Returns the stable error code, such as {@code unknown-field}. */
    public String code() {
        return code;
    }

    /** Returns the body field or parameter that caused the error. */
    public @Nullable String field() {
        return field;
    }
}
