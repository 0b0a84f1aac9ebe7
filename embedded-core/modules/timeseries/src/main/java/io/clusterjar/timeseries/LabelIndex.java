package io.clusterjar.timeseries;

import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ValueType;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The keys of one database's series by label. Keys are byte strings. The maps are never iterated. */
final class LabelIndex {
    private final Map<String, List<Label>> labelsByKey = new HashMap<>();
    /** The keys by label name and value. Keys of type {@code String} stay fast when their hash codes collide. */
    private final Map<String, Map<String, NavigableSet<String>>> keysByLabel = new HashMap<>();

    /** Indexes the series that a database already has. */
    LabelIndex(Database db) {
        db.forEachWhile(entry -> {
            if (entry.type() == ValueType.MODULE) {
                update(entry.key(), entry);
            }
            return true;
        });
    }

    /** Records the current state of a key, whose entry is null if it no longer exists. */
    void update(byte[] keyBytes, @Nullable KeyEntry entry) {
        Series series = entry != null && entry.type() == ValueType.MODULE ? SeriesKeys.of(entry) : null;
        List<Label> labels = series == null ? List.of() : series.labels();
        String key = Bytes.text(keyBytes);
        List<Label> old = labelsByKey.getOrDefault(key, List.of());
        if (old.equals(labels)) {
            return;
        }
        old.forEach(label -> remove(key, label));
        labelsByKey.remove(key);
        for (Label label : labels) {
            keysByLabel
                    .computeIfAbsent(label.name(), _ -> new HashMap<>())
                    .computeIfAbsent(label.value(), _ -> new TreeSet<>())
                    .add(key);
        }
        if (!labels.isEmpty()) {
            labelsByKey.put(key, List.copyOf(labels));
        }
    }

    private void remove(String key, Label label) {
        keysByLabel.computeIfPresent(label.name(), (_, byValue) -> {
            byValue.computeIfPresent(label.value(), (_, keys) -> keys.remove(key) && keys.isEmpty() ? null : keys);
            return byValue.isEmpty() ? null : byValue;
        });
    }

    /** Returns the matching keys in byte order. It visits only the keys of the most selective condition. */
    NavigableSet<String> find(LabelFilter filter) {
        List<NavigableSet<String>> candidates = List.of();
        long fewest = Long.MAX_VALUE;
        for (LabelFilter.Condition condition : filter.conditions()) {
            NavigableSet<String> values = condition.requiredValues();
            if (values != null) {
                List<NavigableSet<String>> sets = keysWith(condition.name(), values);
                long count = sets.stream().mapToLong(NavigableSet::size).sum();
                if (count < fewest) {
                    fewest = count;
                    candidates = sets;
                }
            }
        }
        NavigableSet<String> found = new TreeSet<>();
        for (NavigableSet<String> keys : candidates) {
            for (String key : keys) {
                if (filter.matches(labelsByKey.getOrDefault(key, List.of()))) {
                    found.add(key);
                }
            }
        }
        return found;
    }

    private List<NavigableSet<String>> keysWith(String name, NavigableSet<String> values) {
        Map<String, NavigableSet<String>> byValue = keysByLabel.getOrDefault(name, Map.of());
        List<NavigableSet<String>> sets = new ArrayList<>();
        for (String value : values) {
            NavigableSet<String> keys = byValue.get(value);
            if (keys != null) {
                sets.add(keys);
            }
        }
        return sets;
    }
}
