package io.clusterjar.engine;

import io.clusterjar.store.Frequency;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.time.RandomSource;

/** The LRU clock or LFU counter update for keys that are added or accessed. */
final class Accesses {
    private final NodeTime time;
    private final Settings settings;
    private final RandomSource random;

    Accesses(NodeTime time, Settings settings, RandomSource random) {
        this.time = time;
        this.settings = settings;
        this.random = random;
    }

    void added(KeyEntry entry) {
        entry.access(settings.byFrequency ? Frequency.note(Frequency.FIRST, time.nowMs()) : seconds());
    }

    void used(KeyEntry entry) {
        entry.access(
                settings.byFrequency
                        ? Frequency.used(
                                entry.access(),
                                time.nowMs(),
                                settings.frequencyDecayMinutes,
                                settings.frequencyLogFactor,
                                random)
                        : seconds());
    }

    private int seconds() {
        return (int) (time.nowMs() / 1000);
    }
}
