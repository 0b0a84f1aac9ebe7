package io.clusterjar.search.result;

import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.query.Explanation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The final step of {@code FT.SEARCH}: merges the answers of the shards and writes the page. */
final class SearchReply {
    private final Reply reply;
    private final SearchRequest request;
    private final boolean resp3;

    /** The place of each field in a document: the order in which the whole reply first met it. */
    private final Map<String, Integer> fieldRanks = new HashMap<>();

    SearchReply(Reply reply, SearchRequest request) {
        this.reply = reply;
        this.request = request;
        this.resp3 = reply.out().version() == 3;
    }

    void write(List<ShardHits> shards) {
        shards.forEach(shard -> shard.leadingFields().forEach(this::rank));
        Ranking ranking = Ranking.merge(request, shards);
        List<Hit> page = ranking.page();
        long total = ranking.total();
        if (resp3) {
            writeMap(total, page, ranking.warnings());
        } else {
            reply.array(1 + (long) page.size() * partsPerHit());
            reply.integer(total);
            page.forEach(this::writeHit);
        }
    }

    private void writeMap(long total, List<Hit> page, List<String> warnings) {
        reply.map(5);
        label("attributes");
        reply.array(0);
        label("format");
        reply.status("STRING");
        label("results");
        reply.array(page.size());
        for (Hit hit : page) {
            reply.map(partsPerHit() + 1L);
            writeHit(hit);
            label("values");
            reply.array(0);
        }
        label("total_results");
        reply.integer(total);
        label("warning");
        reply.array(warnings.size());
        warnings.forEach(reply::status);
    }

    private int partsPerHit() {
        return 1
                + (request.withScores ? 1 : 0)
                + (request.withPayloads ? 1 : 0)
                + (request.withSortKeys ? 1 : 0)
                + (request.hasContent() ? 1 : 0);
    }

    private void writeHit(Hit hit) {
        label("id");
        bulk(hit.key());
        if (request.withScores) {
            label("score");
            writeScore(hit);
        }
        if (request.withPayloads) {
            label("payload");
            bulk(hit.payload());
        }
        if (request.withSortKeys) {
            label("sortkey");
            bulk(sortKeyText(hit.sortKey()));
        }
        if (request.hasContent()) {
            label("extra_attributes");
            writeFields(hit.fields());
        }
    }

    private void writeScore(Hit hit) {
        Explanation explanation = hit.explanation();
        if (explanation != null) {
            reply.array(2);
        }
        reply.dbl(hit.score());
        if (explanation != null) {
            writeExplanation(explanation);
        }
    }

    private void writeExplanation(Explanation explanation) {
        String line = explanation.text().replace('\r', ' ').replace('\n', ' ');
        if (explanation.children().isEmpty()) {
            reply.status(line);
            return;
        }
        reply.array(2);
        reply.status(line);
        reply.array(explanation.children().size());
        explanation.children().forEach(this::writeExplanation);
    }

    private static @Nullable String sortKeyText(@Nullable Datum key) {
        if (key instanceof Datum.Num number) {
            return "#" + Numbers.formatDouble17(number.value());
        }
        return key == null ? null : "$" + key.text();
    }

    private void writeFields(Map<String, Datum> fields) {
        List<Map.Entry<String, Datum>> entries = new ArrayList<>(fields.entrySet());
        entries.forEach(entry -> rank(entry.getKey()));
        entries.sort(Comparator.comparingInt(entry -> rank(entry.getKey())));
        reply.map(entries.size());
        for (Map.Entry<String, Datum> entry : entries) {
            bulk(entry.getKey());
            bulk(entry.getValue() == Datum.NULL ? null : entry.getValue().text());
        }
    }

    private int rank(String name) {
        return fieldRanks.computeIfAbsent(name, _ -> fieldRanks.size());
    }

    /** Writes a key of the maps that only RESP3 has. */
    private void label(String name) {
        if (resp3) {
            reply.status(name);
        }
    }

    private void bulk(@Nullable String text) {
        if (text == null) {
            reply.nullBulk();
        } else {
            reply.bulk(Bytes.latin1(text));
        }
    }
}
