package io.clusterjar.engine.sentinel.monitor;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state machine's access to the clock, network, configuration file and scripts. */
public interface SentinelActions {
    /** Returns the wall-clock time, which is constant within an event-loop iteration. */
    long nowMs();

    /**
     * Connects to a server.
     *
     * @param onClose called if the attempt fails or the connection is lost
     */
    SentinelConnection connect(String ip, int port, Runnable onClose);

    /** Returns the IP address of a host, or null if it cannot be resolved. */
    @Nullable
    String resolve(String hostname);

    /** Returns the port that other sentinels connect to. */
    int ownPort();

    /** Returns this sentinel's {@code requirepass}, or an empty string. */
    String ownPassword();

    /** Publishes an event on the channel {@code type}. */
    void publish(String type, String message);

    /** Writes and fsyncs the configuration file. Returns false on failure. */
    boolean save();

    /** Terminates the process immediately. */
    void crash();

    boolean isExecutable(String path);

    /**
     * Starts a script. A script that cannot be started exits immediately with code 2.
     *
     * @param args the path and arguments
     */
    ScriptProcess run(List<String> args);
}
