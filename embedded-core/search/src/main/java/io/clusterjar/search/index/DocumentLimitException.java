package io.clusterjar.search.index;

/** A valid document that Redis would index, but that exceeds a limit or needs a feature that is not supported. */
final class DocumentLimitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DocumentLimitException(String reason) {
        super(reason, null, false, false);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
