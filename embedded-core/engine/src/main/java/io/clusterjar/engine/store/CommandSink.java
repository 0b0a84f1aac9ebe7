package io.clusterjar.engine.store;

/** Receives the commands of {@link TypeOps#rewriteAof}. */
public interface CommandSink {
    /** Writes a command. Each argument is a byte array, a {@link StringValue}, a string or a number. */
    void command(Object... args);

    /** Writes a {@code RESTORE} command, for a value that no other commands can recreate. */
    void restore(byte[] key, Value value);

    /**
     * Adds the arguments of one element to a variadic command for the current key, such as {@code RPUSH}. The sink
     * splits long commands.
     *
     * @return true, so that a visitor can return the result to continue
     */
    boolean element(String command, byte[]... args);
}
