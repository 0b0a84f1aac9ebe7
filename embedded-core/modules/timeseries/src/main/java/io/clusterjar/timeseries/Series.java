package io.clusterjar.timeseries;

import io.clusterjar.engine.store.KeyLink;
import io.clusterjar.engine.store.KeyReferences;
import io.clusterjar.engine.store.ModuleOutput;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value of a time series key. A compaction rule is active only while both keys name each other, so a link that
 * arrives without its counterpart, as after {@code MOVE}, has no effect.
 */
final class Series extends ModuleValue {
    static final int MAX_RULES = 1024;
    private static final int OVERHEAD_BYTES = 296;
    private static final int LABEL_BYTES = 112;
    private static final int RULE_BYTES = 256;
    private static final int REDIS_CHUNK_BYTES = 32;

    /** The key, which Redis' encoding repeats inside the value. */
    private byte[] name = Bytes.EMPTY;

    private Settings settings;
    private List<Label> labels = List.of();
    private long labelBytes;
    private final Chunks chunks;
    private byte @Nullable [] sourceKey;
    /** Immutable, because a destination can expire while its source iterates over the rules. */
    private List<Rule> rules = List.of();

    private long ruleBytes;

    Series(Settings settings, List<Label> labels) {
        this(settings, labels, new Chunks(settings.compressed()));
    }

    private Series(Settings settings, List<Label> labels, Chunks chunks) {
        this.settings = settings;
        this.chunks = chunks;
        setLabels(labels);
    }

    byte[] name() {
        return name;
    }

    Settings settings() {
        return settings;
    }

    /** Replaces the settings, which must have the same encoding. */
    void setSettings(Settings settings) {
        this.settings = settings;
    }

    /** Returns the labels as an immutable list, in the client's order. A name can occur more than once. */
    List<Label> labels() {
        return labels;
    }

    void setLabels(List<Label> labels) {
        this.labels = List.copyOf(labels);
        labelBytes = 0;
        for (Label label : labels) {
            labelBytes += LABEL_BYTES + label.name().length() + label.value().length();
        }
    }

    // ---- Samples

    Chunks chunks() {
        return chunks;
    }

    boolean isEmpty() {
        return chunks.samples() == 0;
    }

    /** Returns the last timestamp, or 0 if the series is empty. */
    long lastTimestamp() {
        return chunks.lastTimestamp();
    }

    /** Returns the last value, or 0 if the series is empty. */
    double lastValue() {
        return chunks.lastValue();
    }

    /** Returns the earliest timestamp within the retention period. */
    long retainedFrom() {
        return settings.retentionMs() == 0 ? 0 : Math.max(0, lastTimestamp() - settings.retentionMs());
    }

    /** Returns the samples in a closed interval that are within the retention period. */
    SampleCursor cursor(long from, long to, boolean reverse) {
        return chunks.cursor(Math.max(from, retainedFrom()), to, reverse);
    }

    /** Returns true if a sample with this timestamp would become the last one without replacing any. */
    boolean isAfterLast(long timestamp) {
        return isEmpty() || timestamp > lastTimestamp();
    }

    /** Returns the sample with this timestamp, or null. */
    @Nullable
    Sample find(long timestamp) {
        if (isAfterLast(timestamp)) {
            return null;
        }
        if (timestamp == lastTimestamp()) {
            return new Sample(timestamp, lastValue());
        }
        SampleCursor cursor = chunks.cursor(timestamp, timestamp, false);
        return cursor.next() ? new Sample(timestamp, cursor.value()) : null;
    }

    /** Adds or replaces a sample. When it starts a chunk, the chunks outside the retention period are freed. */
    void put(long timestamp, double value) {
        if (!isAfterLast(timestamp)) {
            chunks.upsert(timestamp, value, settings.chunkBytes());
        } else if (!chunks.tryAppend(timestamp, value)) {
            Chunk chunk = new Chunk(settings.compressed(), settings.chunkBytes());
            chunk.append(timestamp, value);
            chunks.trim(retainedFrom());
            chunks.add(chunk);
        }
    }

    /** Deletes the samples in a closed interval, including those that retention hides, and returns their number. */
    long delete(long from, long to) {
        return chunks.delete(from, to, settings.chunkBytes());
    }

    // ---- Rules

    byte @Nullable [] sourceKey() {
        return sourceKey;
    }

    void setSourceKey(byte @Nullable [] sourceKey) {
        this.sourceKey = sourceKey;
    }

    boolean hasSource(byte[] key) {
        return Arrays.equals(sourceKey, key);
    }

    List<Rule> rules() {
        return rules;
    }

    void setRules(List<Rule> rules) {
        this.rules = List.copyOf(rules);
        ruleBytes = 0;
        for (Rule rule : rules) {
            ruleBytes += RULE_BYTES + rule.destination().length;
        }
    }

    @Nullable
    Rule ruleFor(byte[] destination) {
        for (Rule rule : rules) {
            if (rule.writesTo(destination)) {
                return rule;
            }
        }
        return null;
    }

    void removeRule(byte[] destination) {
        setRules(rules.stream().filter(rule -> !rule.writesTo(destination)).toList());
    }

    private boolean isLinked() {
        return sourceKey != null || !rules.isEmpty();
    }

    @Override
    public void onAdded(byte[] key) {
        name = key;
    }

    @Override
    public void onRenamed(KeyReferences keys, byte[] from, byte[] to) {
        relink(keys, from, to);
    }

    @Override
    public void onRemoved(KeyReferences keys, byte[] key) {
        relink(keys, key, null);
    }

    /** Updates the other ends of this series' rules, or removes them if {@code to} is null. */
    private void relink(KeyReferences keys, byte[] from, byte @Nullable [] to) {
        if (sourceKey != null) {
            keys.modify(sourceKey, Series.class, source -> source.redirectRule(from, to));
        }
        for (Rule rule : rules) {
            keys.modify(rule.destination(), Series.class, destination -> {
                if (destination.hasSource(from)) {
                    destination.sourceKey = to;
                }
            });
        }
    }

    private void redirectRule(byte[] from, byte @Nullable [] to) {
        if (to == null) {
            removeRule(from);
        } else {
            setRules(rules.stream()
                    .filter(rule -> !rule.writesTo(to))
                    .map(rule -> rule.writesTo(from) ? rule.copy(to) : rule)
                    .toList());
        }
    }

    // ---- The value of a key

    @Override
    public ModuleType moduleType() {
        return SeriesType.PLAIN;
    }

    @Override
    public ModuleType savedType() {
        return isLinked() ? SeriesType.LINKED : SeriesType.PLAIN;
    }

    @Override
    public void save(ModuleOutput out) {
        SeriesType.save(this, isLinked(), out);
    }

    @Override
    public void digest(ModuleOutput out) {
        SeriesType.digest(this, out);
    }

    @Override
    public List<KeyLink> links(byte[] key) {
        List<KeyLink> links = new ArrayList<>();
        String own = Bytes.text(key);
        if (sourceKey != null) {
            links.add(new KeyLink(Bytes.text(sourceKey), own, List.of(), List.of(), List.of()));
        }
        // A new rule has no open bucket. Appending the last sample opens it, and updating that sample fills it.
        List<List<String>> before = List.of();
        List<List<String>> after = List.of();
        if (!isEmpty() && rules.stream().anyMatch(rule -> rule.latest() != null)) {
            String time = Long.toString(lastTimestamp());
            List<String> add = List.of("TS.ADD", own, time, Numbers.formatDouble(lastValue()), "ON_DUPLICATE", "FIRST");
            before = List.of(List.of("TS.DEL", own, time, time));
            after = List.of(add, add);
        }
        for (Rule rule : rules) {
            String target = Bytes.text(rule.destination());
            List<String> command = List.of(
                    "TS.CREATERULE",
                    own,
                    target,
                    "AGGREGATION",
                    rule.aggregator().lowerCaseName(),
                    Long.toString(rule.buckets().durationMs()),
                    Long.toString(rule.buckets().alignmentMs()));
            links.add(new KeyLink(own, target, command, before, after));
        }
        return links;
    }

    @Override
    public Series withoutReferences() {
        return isLinked() ? withChunks(chunks) : this;
    }

    @Override
    public Series copy() {
        Series copy = withChunks(chunks.copy());
        copy.sourceKey = sourceKey;
        copy.setRules(rules.stream().map(rule -> rule.copy(rule.destination())).toList());
        return copy;
    }

    private Series withChunks(Chunks content) {
        Series other = new Series(settings, labels, content);
        other.name = name;
        return other;
    }

    @Override
    public long memoryBytes() {
        return metadataBytes() + chunks.memoryBytes();
    }

    /** Counts whole chunks, as Redis allocates them. */
    @Override
    public long memoryUsage() {
        return metadataBytes()
                + (isEmpty() ? settings.chunkBytes() : chunks.sizeBytes())
                + REDIS_CHUNK_BYTES * Math.max(1, freeEffort());
    }

    private long metadataBytes() {
        return OVERHEAD_BYTES + labelBytes + ruleBytes + (sourceKey == null ? 0 : sourceKey.length);
    }

    @Override
    public long freeEffort() {
        return chunks.all().size();
    }
}
