package io.clusterjar.search.cluster;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.search.expression.Datum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link StepWriter} on another node wrote. Any other content fails the client's command. */
final class StepReader {
    private final Iterator<RespValue> values;
    private final Iterator<RespValue> additions;

    StepReader(RespValue reply) {
        List<RespValue> all = elements(reply);
        values = all.iterator();
        additions = !all.isEmpty() && all.get(all.size() - 1) instanceof RespValue.Array last
                ? last.elements().iterator()
                : Collections.emptyIterator();
    }

    static List<RespValue> elements(RespValue reply) {
        if (reply instanceof RespValue.Array array) {
            return array.elements();
        }
        throw invalid();
    }

    long integer() {
        if (next() instanceof RespValue.Int integer) {
            return integer.value();
        }
        throw invalid();
    }

    double number() {
        return Double.longBitsToDouble(integer());
    }

    /** Returns the next {@linkplain StepWriter#addition addition}. */
    long addition() {
        if (additions.hasNext() && additions.next() instanceof RespValue.Int integer) {
            return integer.value();
        }
        throw invalid();
    }

    @Nullable
    String optionalText() {
        return next() instanceof RespValue.Bulk bulk ? bulk.text() : null;
    }

    String text() {
        return present(optionalText());
    }

    <T> List<T> list(Supplier<T> element) {
        List<T> list = new ArrayList<>();
        for (long left = integer(); left > 0; left--) {
            list.add(element.get());
        }
        return list;
    }

    List<String> texts() {
        return list(this::text);
    }

    Map<String, Datum> fields() {
        Map<String, Datum> fields = new LinkedHashMap<>();
        for (long left = integer(); left > 0; left--) {
            fields.put(text(), datum());
        }
        return fields;
    }

    @Nullable
    Datum optionalDatum() {
        return switch ((int) integer()) {
            case StepWriter.ABSENT -> null;
            case StepWriter.NULL -> Datum.NULL;
            case StepWriter.NUMBER -> new Datum.Num(number());
            case StepWriter.TEXT -> new Datum.Text(text());
            case StepWriter.ITEMS -> new Datum.Items(list(this::datum));
            case StepWriter.MATCHES -> new Datum.Matches(datum(), text());
            default -> throw invalid();
        };
    }

    private Datum datum() {
        return present(optionalDatum());
    }

    private RespValue next() {
        if (!values.hasNext()) {
            throw invalid();
        }
        return values.next();
    }

    private static <T> T present(@Nullable T value) {
        if (value == null) {
            throw invalid();
        }
        return value;
    }

    static CommandError invalid() {
        return new CommandError("ERR A shard sent an invalid result; all nodes must run the same clusterjar release");
    }
}
