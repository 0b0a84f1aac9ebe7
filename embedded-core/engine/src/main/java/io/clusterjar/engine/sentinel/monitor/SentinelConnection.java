package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.protocol.RespValue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A sentinel's connection to another server. Commands are queued until it is established. */
public interface SentinelConnection {
    /** Sends a command. {@code onReply} is not called if the connection closes first. */
    void send(Consumer<RespValue> onReply, String... args);

    /**
     * Sends {@code SUBSCRIBE}, possibly renamed. No command may follow it.
     *
     * @param onMessage receives the confirmation and every message
     */
    void subscribe(Consumer<RespValue> onMessage, String... args);

    /** Returns the local address, or null if not connected. */
    @Nullable
    String localHost();

    /** Closes the connection. No further callbacks occur. */
    void close();
}
