package io.clusterjar.control.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.EngineLimitException;
import io.clusterjar.control.session.ApiException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Maps the exceptions of the core to HTTP errors, and defines the error response. */
final class Errors {
    record ErrorResponse(
            @JsonPropertyDescription("The reason for the failure.")
            ErrorDetail error) {
        static ErrorResponse of(ApiException e) {
            return new ErrorResponse(new ErrorDetail(e.code(), String.valueOf(e.getMessage()), e.field()));
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ErrorDetail(
            @JsonPropertyDescription("A stable code, such as unknown-field or timeout.")
            String code,

            @JsonPropertyDescription("The cause and the offending value.")
            String message,

            @JsonPropertyDescription("The body field or parameter that caused the error.") @Nullable
            String field) {}

    private Errors() {}

    /** Returns the error for an exception. One that the core does not document is a bug, and has the status 500. */
    static ApiException translate(Throwable e) {
        return switch (e) {
            case ApiException refusal -> refusal;
            case IllegalArgumentException _ -> error(400, "invalid-value", e);
            case AwaitTimeoutException _ -> error(409, "timeout", e);
            case UncheckedIOException _ -> // such as a node that cannot save nodes.conf under a disk fault
                new ApiException(409, "io-failure", "A node's disk or socket failed: " + e.getMessage(), null);
            case DeploymentClosedException _ -> error(409, "closed", e);
            case EngineLimitException _, UnsupportedOperationException _ -> error(409, "unsupported", e);
            case IllegalStateException _ -> error(409, "wrong-state", e);
            default -> error(500, "internal-error", e);
        };
    }

    private static ApiException error(int status, String code, Throwable cause) {
        String message = status == 500 || cause.getMessage() == null ? cause.toString() : cause.getMessage();
        ApiException error = new ApiException(status, code, message, null);
        error.initCause(cause);
        return error;
    }
}
