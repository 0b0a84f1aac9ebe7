package io.clusterjar.engine.store;

import java.nio.charset.StandardCharsets;

/** The fields that a {@link ModuleOutput} received. Each method throws if the next field has another type. */
public interface ModuleInput {
    /** Reads an unsigned 64-bit integer. */
    long unsigned();

    default long signed() {
        return unsigned();
    }

    /** Reads the number of items that follow. It is at most the number of fields that fit the remaining input. */
    int count();

    float float32();

    double float64();

    /** Reads a string. The caller owns the array. */
    byte[] string();

    /** Reads a string field in UTF-8. */
    default String text() {
        return new String(string(), StandardCharsets.UTF_8);
    }

    /** Throws unless this much can be allocated. Call it before building something larger than the input. */
    void reserveMemory(long bytes);

    /** Returns the exception to throw for invalid content. */
    RuntimeException corrupt(String reason);
}
