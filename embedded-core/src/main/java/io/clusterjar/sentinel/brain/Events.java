package io.clusterjar.sentinel.brain;

import io.clusterjar.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Emits Sentinel events in Redis' format to the trace, subscribers and the notification script ({@code sentinelEvent}).
 */
final class Events {
    private final SentinelState state;
    private final Scripts scripts;

    Events(SentinelState state, Scripts scripts) {
        this.state = state;
        this.scripts = scripts;
    }

    /** Formats {@code <type> <name> <ip> <port>}, followed by {@code @} and the master unless the instance is one. */
    String name(Instance instance) {
        String own = instance.type() + " " + instance.name + " " + place(instance);
        MonitoredMaster master = instance.master();
        return master == instance ? own : own + " @ " + master.name + " " + place(master);
    }

    private String place(Instance instance) {
        return state.shown(instance.address) + " " + instance.address.port();
    }

    /** Emits a warning, which also runs the notification script. */
    void warn(String type, Instance about) {
        warn(type, about, name(about));
    }

    void warn(String type, @Nullable Instance about, String message) {
        state.trace.onSentinelWarning(type, readable(message));
        state.actions.publish(type, message);
        if (about != null) {
            String script = about.master().notificationScript;
            if (script != null) {
                scripts.schedule(script, type, message);
            }
        }
    }

    /** Decodes a message as UTF-8 for the trace. Subscribers get the original bytes. */
    private static String readable(String message) {
        return Bytes.fromUtf8(Bytes.latin1(message));
    }

    /** Emits an event without running the notification script. */
    void note(String type, Instance about) {
        note(type, name(about));
    }

    void note(String type, String message) {
        state.trace.onSentinelEvent(type, readable(message));
        state.actions.publish(type, message);
    }
}
