package io.clusterjar.search.aggregate;

import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.expression.DatumOrder;
import java.util.Comparator;
import java.util.List;

/**
 * The order of a SORTBY. Absent values sort last in both directions.
 *
 * @param reversesTies true if the later of two equal rows comes first
 */
record RowOrder(List<Step.SortKey> keys, boolean reversesTies, Work work) implements Comparator<RowOrder.Numbered> {
    /** A row and its position in the input. */
    record Numbered(Row row, long number) {}

    @Override
    public int compare(Numbered left, Numbered right) {
        for (Step.SortKey key : keys) {
            Datum a = left.row().property(key.property());
            Datum b = right.row().property(key.property());
            work.read(a == null ? Datum.NULL : a);
            int order = a == null || b == null
                    ? Boolean.compare(a == null, b == null)
                    : key.descending() ? DatumOrder.compare(b, a) : DatumOrder.compare(a, b);
            if (order != 0) {
                return order;
            }
        }
        return reversesTies ? Long.compare(right.number(), left.number()) : Long.compare(left.number(), right.number());
    }
}
