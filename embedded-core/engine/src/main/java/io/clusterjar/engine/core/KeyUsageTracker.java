package io.clusterjar.engine.core;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.LfuCounter;

/** The LRU clock or LFU counter update for keys that are added, accessed or, under an LRM policy, modified. */
final class KeyUsageTracker {
    private final NodeTime time;
    private final Settings settings;
    private final RandomSource random;

    KeyUsageTracker(NodeTime time, Settings settings, RandomSource random) {
        this.time = time;
        this.settings = settings;
        this.random = random;
    }

    void onAdded(KeyEntry entry) {
        entry.access(settings.lfu ? LfuCounter.encode(LfuCounter.INITIAL, time.nowMs()) : seconds());
    }

    void onModified(KeyEntry entry) {
        if (settings.lrm) {
            entry.access(seconds());
        }
    }

    void onAccessed(KeyEntry entry) {
        if (settings.lrm) {
            return;
        }
        entry.access(
                settings.lfu
                        ? LfuCounter.increment(
                                entry.access(), time.nowMs(), settings.lfuDecayMinutes, settings.lfuLogFactor, random)
                        : seconds());
    }

    private int seconds() {
        return (int) (time.nowMs() / 1000);
    }
}
