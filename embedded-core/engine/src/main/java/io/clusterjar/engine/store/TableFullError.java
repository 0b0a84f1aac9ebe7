package io.clusterjar.engine.store;

/**
 * Thrown when a table has reached its maximum number of pages. Unlike other out-of-memory errors, it occurs before any
 * modification, so the value stays consistent.
 */
public final class TableFullError extends OutOfMemoryError {
    private static final long serialVersionUID = 1L;

    public TableFullError(int pages) {
        super("more than " + pages + " pages for one table");
    }
}
