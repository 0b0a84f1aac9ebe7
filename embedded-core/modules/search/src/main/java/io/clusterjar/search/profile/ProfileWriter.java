package io.clusterjar.search.profile;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.index.SearchVersion;
import io.clusterjar.search.index.Timeouts;
import io.clusterjar.search.query.IteratorProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Writes the report of {@code FT.PROFILE}. Only the total time is measured, and the other durations are 0. */
final class ProfileWriter {
    /** One query on one shard, with the rows that left the index and each later stage. */
    record QueryProfile(
            double elapsedMs,
            IteratorProfile iterators,
            long matches,
            List<Map.Entry<String, Long>> stages,
            List<String> warnings) {}

    private final Reply reply;
    private final boolean resp3;
    private final boolean hasShortNames;

    ProfileWriter(Reply reply, SearchVersion version) {
        this.reply = reply;
        this.resp3 = reply.out().version() == 3;
        this.hasShortNames = version == SearchVersion.V8_0;
    }

    /** Begins a reply whose result is one value. */
    void begin() {
        if (resp3) {
            reply.map(2);
            reply.status("Results");
        } else {
            reply.array(2);
        }
    }

    /** Begins a reply in which the profile follows the entries of the result's own map. */
    void beginAfterEntries(int entries) {
        if (resp3) {
            reply.map(entries + 1L);
        } else {
            reply.array(2L * entries + 1);
        }
    }

    /** Writes the profile after the result. */
    <T> CallOutcome finish(List<T> shards, Consumer<T> shardWriter, List<Map.Entry<String, Long>> coordinatorStages) {
        if (resp3) {
            reply.status("Profile");
        }
        reply.map(2);
        reply.status("Shards");
        reply.array(shards.size());
        shards.forEach(shardWriter);
        reply.status("Coordinator");
        reply.map(coordinatorStages.isEmpty() ? 0 : 1);
        if (!coordinatorStages.isEmpty()) {
            stages(coordinatorStages);
        }
        return reply.done();
    }

    void query(QueryProfile query) {
        reply.map(7);
        reply.status("Total profile time");
        reply.dbl(query.elapsedMs());
        for (String name : List.of("Parsing time", "Pipeline creation time", "Total GIL time")) {
            reply.status(name);
            reply.dbl(0);
        }
        // There is room for one warning, and that of a timeout must not be lost.
        String first = query.warnings().isEmpty() ? "None" : query.warnings().getFirst();
        text("Warning", query.warnings().contains(Timeouts.ERROR) ? Timeouts.ERROR : first);
        reply.status("Iterators profile");
        iterator(query.iterators());
        List<Map.Entry<String, Long>> stages = new ArrayList<>(query.stages());
        stages.addFirst(Map.entry("Index", query.matches()));
        stages(stages);
    }

    private void stages(List<Map.Entry<String, Long>> stages) {
        reply.status("Result processors profile");
        reply.array(stages.size());
        for (Map.Entry<String, Long> stage : stages) {
            reply.map(3);
            text("Type", stage.getKey());
            counter("Results processed", stage.getValue());
        }
    }

    private void iterator(IteratorProfile iterator) {
        boolean hasSize = iterator.size() != IteratorProfile.NO_SIZE;
        List<IteratorProfile> children = iterator.children();
        reply.map(3L + iterator.details().size() + (hasSize ? 1 : 0) + (children.isEmpty() ? 0 : 1));
        text("Type", iterator.type());
        iterator.details().forEach(this::text);
        counter("Number of reading operations", iterator.reads());
        if (hasSize) {
            reply.status(hasShortNames ? "Size" : "Estimated number of matches");
            reply.integer(iterator.size());
        }
        if (children.isEmpty()) {
            return;
        }
        if (iterator.type().equals("UNION") || iterator.type().equals("INTERSECT")) {
            reply.status("Child iterators");
            reply.array(children.size());
        } else {
            reply.status("Child iterator");
        }
        children.forEach(this::iterator);
    }

    private void counter(String longName, long value) {
        reply.status("Time");
        reply.dbl(0);
        reply.status(hasShortNames ? "Counter" : longName);
        reply.integer(value);
    }

    private void text(String name, String value) {
        reply.status(name);
        if (value.indexOf('\r') < 0 && value.indexOf('\n') < 0) {
            reply.status(value);
        } else {
            reply.bulk(Bytes.latin1(value));
        }
    }
}
