package io.clusterjar.timeseries;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Creates a series from a command's options and the node's parameters. Replicas and the AOF must not depend on the
 * parameters, so they ignore them, and receive explicit commands whenever a parameter had an effect.
 */
final class Creation {
    private final Call call;
    private final byte[] key;
    private final Settings defaults;

    Creation(Call call) {
        this.call = call;
        key = call.args().copy(1);
        defaults =
                call.usesModuleParameters() ? Parameters.defaults(call.config().modules()) : Settings.DEFAULT;
    }

    /** Adds the series, and returns true if it has propagated the creation. */
    boolean create(WriteArguments options, boolean withDefaultRules) {
        Series series = new Series(options.settings(defaults, false), options.labels(List.of()));
        List<DefaultRule> rules = withDefaultRules && call.usesModuleParameters()
                ? Parameters.defaultRules(call.config().modules())
                : List.of();
        for (DefaultRule rule : rules) {
            if (call.clusterEnabled() && Slots.slotOf(rule.destinationOf(key)) != Slots.slotOf(key)) {
                throw WriteArguments.error("in a cluster, ts-compaction-policy requires a hash tag in the key");
            }
        }
        call.reserveMemory((series.memoryBytes() + Compaction.WRITE_BYTES + 2L * key.length) * (1 + 2L * rules.size()));
        call.put(1, series, false);
        if (rules.isEmpty() && defaults.equals(Settings.DEFAULT)) {
            return false;
        }
        propagate(key, series);
        for (DefaultRule rule : rules) {
            byte[] destination = rule.destinationOf(key);
            if (call.writeEntry(call.db(), destination) == null) {
                addDestination(Objects.requireNonNull(call.write(1, Series.class)), rule, destination);
            }
        }
        return true;
    }

    private void addDestination(Series source, DefaultRule rule, byte[] name) {
        String aggregator = rule.aggregator().upperCaseName();
        List<Label> labels = new ArrayList<>(source.labels());
        labels.add(new Label("aggregation", aggregator));
        labels.add(new Label("time_bucket", Long.toString(rule.buckets().durationMs())));
        DuplicatePolicy policy = defaults.policy() == DuplicatePolicy.BLOCK ? DuplicatePolicy.NONE : defaults.policy();
        Series destination = new Series(
                new Settings(rule.retentionMs(), defaults.chunkBytes(), defaults.compressed(), policy, 0, 0), labels);
        Compaction.link(source, key, destination, new Rule(name, rule.aggregator(), rule.buckets()));
        call.put(call.db(), name, destination, false);
        call.signalModified(call.db(), name);
        propagate(name, destination);
        List<byte[]> command = new ArrayList<>(List.of(Bytes.latin1("TS.CREATERULE"), key, name));
        add(
                command,
                "AGGREGATION",
                aggregator,
                rule.buckets().durationMs(),
                rule.buckets().alignmentMs());
        call.propagateAlso(command.toArray(new byte[0][]));
    }

    private void propagate(byte[] name, Series series) {
        Settings settings = series.settings();
        List<byte[]> command = new ArrayList<>(List.of(Bytes.latin1("TS.CREATE"), name));
        add(command, "RETENTION", settings.retentionMs(), "CHUNK_SIZE", settings.chunkBytes());
        add(
                command,
                "ENCODING",
                settings.encoding(),
                "DUPLICATE_POLICY",
                settings.policy().effective());
        add(command, "IGNORE", settings.ignoredGapMs(), Numbers.formatDouble(settings.ignoredChange()), "LABELS");
        series.labels().forEach(label -> add(command, label.name(), label.value()));
        call.propagateAlso(command.toArray(new byte[0][]));
    }

    private static void add(List<byte[]> command, Object... words) {
        for (Object word : words) {
            command.add(Bytes.latin1(word.toString()));
        }
    }
}
