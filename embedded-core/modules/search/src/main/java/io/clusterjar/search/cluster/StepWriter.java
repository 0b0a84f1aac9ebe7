package io.clusterjar.search.cluster;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.search.expression.Datum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the result of a shard step as one flat array, which {@link StepReader} reads in the same order. Numbers keep
 * all their bits, and a list is its length followed by its elements.
 *
 * <p>Nodes of two releases query each other during a rolling upgrade, so the flat values of a query keep their layout.
 * Further values are {@linkplain #addition additions}: one nested array at the end.
 */
final class StepWriter {
    static final int ABSENT = 0;
    static final int NULL = 1;
    static final int NUMBER = 2;
    static final int TEXT = 3;
    static final int ITEMS = 4;
    static final int MATCHES = 5;

    private final Reply reply;
    private final int start;
    private final List<Long> additions = new ArrayList<>();
    private long count;

    StepWriter(Reply reply) {
        this.reply = reply;
        start = reply.out().length();
    }

    void integer(long value) {
        reply.integer(value);
        count++;
    }

    void number(double value) {
        integer(Double.doubleToRawLongBits(value));
    }

    void addition(long value) {
        additions.add(value);
    }

    void text(@Nullable String value) {
        if (value == null) {
            reply.nullBulk();
        } else {
            reply.bulk(value);
        }
        count++;
    }

    <T> void list(Collection<T> values, Consumer<T> element) {
        integer(values.size());
        values.forEach(element);
    }

    void texts(Collection<String> values) {
        list(values, this::text);
    }

    void fields(Map<String, Datum> fields) {
        list(fields.entrySet(), field -> {
            text(field.getKey());
            datum(field.getValue());
        });
    }

    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each value.
    void datum(@Nullable Datum datum) {
        if (datum instanceof Datum.Num number) {
            integer(NUMBER);
            number(number.value());
        } else if (datum instanceof Datum.Text text) {
            integer(TEXT);
            text(text.value());
        } else if (datum instanceof Datum.Items items) {
            integer(ITEMS);
            list(items.values(), this::datum);
        } else if (datum instanceof Datum.Matches matches) {
            integer(MATCHES);
            datum(matches.first());
            text(matches.json());
        } else if (datum instanceof Datum.Fields) {
            throw new IllegalStateException("Shards do not run COLLECT");
        } else {
            integer(datum == null ? ABSENT : NULL);
        }
    }

    CallOutcome finish() {
        if (!additions.isEmpty()) {
            reply.array(additions.size());
            additions.forEach(reply::integer);
            count++;
        }
        reply.out().insertArrayHeader(start, count);
        return reply.done();
    }
}
