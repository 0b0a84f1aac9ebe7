package io.clusterjar;

import java.util.List;

/**
 * A listener for the events that sentinels publish and the scripts that they call. Methods run on the sentinel's thread
 * and must not block or call the deployment. An exception crashes the sentinel.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface SentinelListener {
    /**
     * Receives a published event.
     *
     * @param sentinel the name of the sentinel, such as {@code sentinel-1}
     * @param event the channel, such as {@code +sdown} or {@code +switch-master}
     * @param message the payload that subscribers receive
     */
    void onEvent(String sentinel, String event, String message);

    /**
     * Receives a call of {@code notification-script} or {@code client-reconfig-script}, even if scripts are not run.
     *
     * @param sentinel the name of the sentinel
     * @param words the script's path and arguments
     */
    default void onScript(String sentinel, List<String> words) {}

    /** A listener's registration, returned by {@link EmbeddedSentinel#listen}. */
    interface Registration extends AutoCloseable {
        /** Unregisters the listener. This method is idempotent. */
        @Override
        void close();
    }
}
