package io.clusterjar.search.expression;

import java.util.List;
import java.util.stream.Stream;

/** The total order of values for sorting and grouping: null, then numbers, texts by their bytes, lists, maps. */
public final class DatumOrder {
    private DatumOrder() {}

    /** Compares two values. Both zeros are equal, and NaN is the largest number. */
    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each comparison.
    public static int compare(Datum left, Datum right) {
        Datum a = left.plain();
        Datum b = right.plain();
        if (a instanceof Datum.Num x && b instanceof Datum.Num y) {
            return x.value() == y.value() ? 0 : Double.compare(x.value(), y.value());
        } else if (a instanceof Datum.Text x && b instanceof Datum.Text y) {
            return x.value().compareTo(y.value());
        } else if (a instanceof Datum.Items x && b instanceof Datum.Items y) {
            return compare(x.values(), y.values());
        } else if (a instanceof Datum.Fields x && b instanceof Datum.Fields y) {
            return compare(namesAndValues(x), namesAndValues(y));
        }
        return Integer.compare(rank(a), rank(b));
    }

    /** Compares two lists element by element. */
    public static int compare(List<Datum> left, List<Datum> right) {
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            int order = compare(left.get(i), right.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.size(), right.size());
    }

    private static List<Datum> namesAndValues(Datum.Fields fields) {
        return fields.values().entrySet().stream()
                .flatMap(field -> Stream.of(Datum.of(field.getKey()), field.getValue()))
                .toList();
    }

    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each comparison.
    private static int rank(Datum value) {
        if (value instanceof Datum.Null) {
            return 0;
        } else if (value instanceof Datum.Num) {
            return 1;
        } else if (value instanceof Datum.Text) {
            return 2;
        }
        return value instanceof Datum.Items ? 3 : 4;
    }
}
