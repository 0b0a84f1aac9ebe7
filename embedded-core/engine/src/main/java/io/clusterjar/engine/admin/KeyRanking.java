package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The keys with the highest total of one metric. When it is full, the lighter half of the keys is dropped. */
final class KeyRanking {
    static final int MAX_KEYS = 2048;
    /** Longer keys are not ranked. */
    static final int MAX_KEY_BYTES = 1024;

    private final Map<String, Long> totals = new LinkedHashMap<>();

    void add(String key, long amount) {
        if (totals.size() == MAX_KEYS && !totals.containsKey(key)) {
            sortedKeys().subList(MAX_KEYS / 2, MAX_KEYS).forEach(totals::remove);
        }
        totals.merge(key, amount, Long::sum);
    }

    /** Writes the heaviest keys and their totals, divided by {@code unit}, as a flat array. */
    void write(Reply reply, long count, long unit) {
        List<String> keys = sortedKeys().subList(0, (int) Math.min(count, totals.size()));
        reply.array(2L * keys.size());
        for (String key : keys) {
            reply.bulk(key);
            reply.integer(totals.getOrDefault(key, 0L) / unit);
        }
    }

    private List<String> sortedKeys() {
        List<String> keys = new ArrayList<>(totals.keySet());
        keys.sort(Comparator.comparingLong(key -> -totals.getOrDefault(key, 0L)));
        return keys;
    }
}
