package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.util.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Emits Sentinel events in Redis' format to the trace, subscribers and the notification script ({@code sentinelEvent}).
 */
final class SentinelEvents {
    private final SentinelState state;
    private final ScriptQueue scripts;

    SentinelEvents(SentinelState state, ScriptQueue scripts) {
        this.state = state;
        this.scripts = scripts;
    }

    /** Formats {@code <type> <name> <ip> <port>}, followed by {@code @} and the master unless the instance is one. */
    String describe(MonitoredInstance instance) {
        String details = instance.type() + " " + instance.name + " " + hostAndPort(instance);
        MonitoredMaster master = instance.master();
        return master == instance ? details : details + " @ " + master.name + " " + hostAndPort(master);
    }

    private String hostAndPort(MonitoredInstance instance) {
        return state.announcedHost(instance.address) + " " + instance.address.port();
    }

    /** Emits a warning, which also runs the notification script. */
    void warn(String type, MonitoredInstance instance) {
        warn(type, instance, describe(instance));
    }

    void warn(String type, @Nullable MonitoredInstance instance, String message) {
        state.eventCount++;
        state.trace.onSentinelWarning(type, Bytes.fromByteString(message));
        state.actions.publish(type, message);
        if (instance != null) {
            String script = instance.master().notificationScript;
            if (script != null) {
                scripts.schedule(script, type, message);
            }
        }
    }

    /** Emits an event without running the notification script. */
    void notice(String type, MonitoredInstance instance) {
        notice(type, describe(instance));
    }

    void notice(String type, String message) {
        state.eventCount++;
        state.trace.onSentinelEvent(type, Bytes.fromByteString(message));
        state.actions.publish(type, message);
    }
}
