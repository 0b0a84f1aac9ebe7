package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.engine.config.QueueLimits;
import org.jspecify.annotations.Nullable;

/** The outbox options of a builder, which may be set in any order. Not thread-safe. */
public final class OutboxOptions {
    public static final long DEFAULT_MAX_EVENTS = 1_000_000;
    public static final long DEFAULT_MAX_BYTES = 64L << 20;

    private @Nullable UpstreamSettings central;
    private String stream = "";
    private long maxEvents = DEFAULT_MAX_EVENTS;
    private long maxBytes = DEFAULT_MAX_BYTES;
    private int replicas;
    private boolean fsync;

    public void target(UpstreamSettings central, String stream) {
        OutboxSettings.cursorsKey(stream); // rejects an unusable name
        this.central = central;
        this.stream = stream;
    }

    public void limit(long events, long bytes) {
        if (events < 1 || bytes < 1) {
            throw new IllegalArgumentException(
                    "outboxLimit: events=" + events + " and bytes=" + bytes + " must both be at least 1");
        }
        maxEvents = events;
        maxBytes = bytes;
    }

    public void waitForReplicas(int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("outboxWaitForReplicas=" + replicas + " must be 0 or more");
        }
        this.replicas = replicas;
    }

    public void waitForFsync(boolean enabled) {
        fsync = enabled;
    }

    /** Returns the settings, or null if there is no outbox. */
    public @Nullable OutboxSettings settings() {
        if (central != null) {
            return new OutboxSettings(central, stream, maxEvents, maxBytes, replicas, fsync);
        }
        if (maxEvents != DEFAULT_MAX_EVENTS || maxBytes != DEFAULT_MAX_BYTES || replicas > 0 || fsync) {
            throw new IllegalArgumentException(
                    "outboxLimit, outboxWaitForReplicas and outboxWaitForFsync need outbox(central, stream)");
        }
        return null;
    }

    /** Returns null without an outbox. */
    public @Nullable QueueLimits limits() {
        OutboxSettings settings = settings();
        return settings == null ? null : new QueueLimits(settings.maxEvents(), settings.maxBytes());
    }
}
