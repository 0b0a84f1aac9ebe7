package io.clusterjar.timeseries;

import io.clusterjar.engine.store.ModuleInput;
import io.clusterjar.engine.store.ModuleOutput;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * The encodings of a {@link Series}. {@link #PLAIN} is encoding 9 of Redis' module, without compaction rules. Redis'
 * encoding of rules is not known, so a series at either end of one is saved as {@link #LINKED}: the same fields,
 * followed by the source key and the rules.
 */
final class SeriesType extends ModuleType {
    static final SeriesType PLAIN = new SeriesType("TSDB-TYPE", 9);
    static final SeriesType LINKED = new SeriesType(OWN_PREFIX + "tsrule", 1);

    private static final long UNCOMPRESSED = 1;
    private static final long COMPRESSED = 2;

    private SeriesType(String name, int encodingVersion) {
        super(name, encodingVersion);
    }

    @Override
    public boolean refersToKeys() {
        return true;
    }

    @Override
    public boolean isEncodingOnly() {
        return name().startsWith(OWN_PREFIX);
    }

    static void save(Series series, boolean linked, ModuleOutput out) {
        Settings settings = series.settings();
        out.string(series.name());
        saveSettings(series, settings.policy(), out);
        out.unsigned(0); // rules
        if (series.isEmpty()) {
            out.unsigned(1);
            new Chunk(settings.compressed(), settings.chunkBytes()).save(out);
        } else {
            out.unsigned(series.chunks().all().size());
            series.chunks().all().forEach(chunk -> chunk.save(out));
        }
        if (linked) {
            saveLinks(series, out);
        }
    }

    /** Writes what clients can read, without the key and the division into chunks. */
    static void digest(Series series, ModuleOutput out) {
        saveSettings(series, series.settings().policy().effective(), out);
        for (SampleCursor cursor = series.cursor(0, Long.MAX_VALUE, false); cursor.next(); ) {
            out.unsigned(cursor.timestamp());
            out.float64(cursor.value());
        }
    }

    private static void saveSettings(Series series, DuplicatePolicy policy, ModuleOutput out) {
        Settings settings = series.settings();
        out.unsigned(settings.retentionMs());
        out.unsigned(settings.chunkBytes());
        out.unsigned(settings.compressed() ? COMPRESSED : UNCOMPRESSED);
        out.unsigned(series.lastTimestamp());
        out.float64(series.lastValue());
        out.unsigned(series.chunks().samples());
        out.unsigned(List.of(DuplicatePolicy.values()).indexOf(policy));
        out.unsigned(0); // source key
        out.unsigned(settings.ignoredGapMs());
        out.float64(settings.ignoredChange());
        out.unsigned(series.labels().size());
        for (Label label : series.labels()) {
            out.string(Bytes.latin1(label.name()));
            out.string(Bytes.latin1(label.value()));
        }
    }

    private static void saveLinks(Series series, ModuleOutput out) {
        byte[] sourceKey = series.sourceKey();
        out.unsigned(sourceKey == null ? 0 : 1);
        if (sourceKey != null) {
            out.string(sourceKey);
        }
        out.unsigned(series.rules().size());
        series.rules().forEach(rule -> rule.save(out));
    }

    @Override
    public ModuleValue load(ModuleInput in, int encodingVersion) {
        if (encodingVersion != encodingVersionOf(id())) {
            throw in.corrupt("encoding version " + encodingVersion + " of " + name() + " is not supported");
        }
        byte[] key = in.string();
        Series series = new Series(loadSettings(in), loadLabels(in));
        series.onAdded(key);
        refuseRealRules(in);
        for (int remaining = in.count(); remaining > 0; remaining--) {
            Chunk chunk = Chunk.load(in, series.settings().compressed());
            if (chunk.count() > 0 && !series.isAfterLast(chunk.firstTimestamp())) {
                throw in.corrupt("the chunks of a time series overlap");
            }
            series.chunks().add(chunk);
        }
        if (isEncodingOnly()) {
            loadLinks(in, series);
        }
        return series;
    }

    private static Settings loadSettings(ModuleInput in) {
        long retentionMs = in.unsigned();
        long chunkBytes = in.unsigned();
        long encoding = in.unsigned();
        // The last timestamp, the last value and the number of samples follow from the chunks.
        in.unsigned();
        in.float64();
        in.unsigned();
        long policy = in.unsigned();
        refuseRealRules(in);
        long ignoredGapMs = in.unsigned();
        double ignoredChange = in.float64();
        if (retentionMs < 0
                || !Settings.isChunkSize(chunkBytes)
                || (encoding != UNCOMPRESSED && encoding != COMPRESSED)
                || policy < 0
                || policy >= DuplicatePolicy.values().length
                || ignoredGapMs < 0
                || !(ignoredChange >= 0)) {
            throw in.corrupt("a time series has invalid settings");
        }
        return new Settings(
                retentionMs,
                (int) chunkBytes,
                encoding == COMPRESSED,
                DuplicatePolicy.values()[(int) policy],
                ignoredGapMs,
                ignoredChange);
    }

    private static List<Label> loadLabels(ModuleInput in) {
        List<Label> labels = new ArrayList<>();
        for (int remaining = in.count(); remaining > 0; remaining--) {
            labels.add(new Label(Bytes.text(in.string()), Bytes.text(in.string())));
        }
        return labels;
    }

    private static void refuseRealRules(ModuleInput in) {
        if (in.unsigned() != 0) {
            throw in.corrupt("Redis' encoding of compaction rules in TSDB-TYPE is not supported; run TS.DELETERULE"
                    + " before saving, or transfer the series with DUMP and RESTORE");
        }
    }

    private static void loadLinks(ModuleInput in, Series series) {
        series.setSourceKey(in.unsigned() == 0 ? null : in.string());
        int count = in.count();
        if (count > Series.MAX_RULES) {
            throw in.corrupt("a time series has more than " + Series.MAX_RULES + " compaction rules");
        }
        List<Rule> rules = new ArrayList<>();
        while (rules.size() < count) {
            rules.add(Rule.load(in));
        }
        series.setRules(rules);
    }
}
