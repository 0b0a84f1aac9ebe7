package io.clusterjar.engine.store;

import java.nio.charset.StandardCharsets;

/** Receives the fields of a {@link ModuleValue}. {@link ModuleInput} reads them in the same order. */
public interface ModuleOutput {
    /** Writes an unsigned 64-bit integer. */
    void unsigned(long value);

    /** Writes a signed integer. As in Redis, it is stored as the unsigned integer with the same bits. */
    default void signed(long value) {
        unsigned(value);
    }

    void float32(float value);

    void float64(double value);

    void string(byte[] bytes, int offset, int length);

    default void string(byte[] bytes) {
        string(bytes, 0, bytes.length);
    }

    /** Writes a string field in UTF-8. */
    default void text(String text) {
        string(text.getBytes(StandardCharsets.UTF_8));
    }
}
