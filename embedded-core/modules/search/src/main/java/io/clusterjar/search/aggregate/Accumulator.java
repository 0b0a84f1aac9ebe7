package io.clusterjar.search.aggregate;

import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.expression.DatumOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The state of one reducer for one group. Numeric reducers skip values that are absent or no numbers. */
interface Accumulator {
    void add(Row row);

    Datum result();

    /** Returns the elements of a list, or else the value alone, or nothing if it is absent. */
    static List<Datum> elements(@Nullable Datum value) {
        if (value == null) {
            return List.of();
        }
        return value instanceof Datum.Items list ? list.values() : List.of(value);
    }

    final class Count implements Accumulator {
        private long count;

        @Override
        public void add(Row row) {
            count++;
        }

        @Override
        public Datum result() {
            return Datum.of((double) count);
        }
    }

    enum Statistic {
        SUM,
        MIN,
        MAX,
        AVG,
        STDDEV
    }

    /** The deviation is that of a sample, computed with Welford's method. Only it reads the elements of a list. */
    final class Statistics implements Accumulator {
        private final String input;
        private final Statistic statistic;
        private long count;
        private double sum;
        private double min = Double.POSITIVE_INFINITY;
        private double max = Double.NEGATIVE_INFINITY;
        private double mean;
        private double squaredDeviations;

        Statistics(String input, Statistic statistic) {
            this.input = input;
            this.statistic = statistic;
        }

        @Override
        public void add(Row row) {
            Datum value = row.propertyOrNull(input);
            for (Datum element : statistic == Statistic.STDDEV ? elements(value) : List.of(value)) {
                element.number().ifPresent(this::addNumber);
            }
        }

        private void addNumber(double value) {
            count++;
            sum += value;
            min = value < min ? value : min;
            max = value > max ? value : max;
            double deviation = value - mean;
            mean += deviation / count;
            squaredDeviations += deviation * (value - mean);
        }

        @Override
        public Datum result() {
            double result = switch (statistic) {
                case SUM -> count == 0 ? Double.NaN : sum;
                case MIN -> min;
                case MAX -> max;
                case AVG -> sum / count;
                case STDDEV -> count < 2 ? 0 : Math.sqrt(squaredDeviations / (count - 1));
            };
            // The sign of a computed NaN depends on the processor.
            return Datum.of(Double.isNaN(result) ? Double.NaN : result);
        }
    }

    final class DistinctCount implements Accumulator {
        private final String input;
        private final Work work;
        private final Set<Datum> seen = new TreeSet<>(DatumOrder::compare);

        DistinctCount(String input, Work work) {
            this.input = input;
            this.work = work;
        }

        @Override
        public void add(Row row) {
            Datum value = row.property(input);
            if (value != null && !(value.plain() instanceof Datum.Null) && seen.add(value)) {
                work.allocate(Work.ENTRY_BYTES);
            }
        }

        @Override
        public Datum result() {
            return Datum.of(seen.size());
        }
    }

    /** The distinct values in the order of their first appearance. */
    final class DistinctList implements Accumulator {
        private final String input;
        private final Work work;
        private final Set<Datum> seen = new TreeSet<>(DatumOrder::compare);
        private final List<Datum> values = new ArrayList<>();

        DistinctList(String input, Work work) {
            this.input = input;
            this.work = work;
        }

        @Override
        public void add(Row row) {
            for (Datum element : elements(row.property(input))) {
                if (seen.add(element)) {
                    work.allocate(Work.ENTRY_BYTES);
                    values.add(element);
                }
            }
        }

        @Override
        public Datum result() {
            return new Datum.Items(values);
        }
    }

    /** The exact quantile by the nearest-rank method. */
    final class Quantile implements Accumulator {
        private final String input;
        private final double fraction;
        private final Work work;
        private final List<Double> values = new ArrayList<>();

        Quantile(String input, double fraction, Work work) {
            this.input = input;
            this.fraction = fraction;
            this.work = work;
        }

        @Override
        public void add(Row row) {
            for (Datum element : elements(row.property(input))) {
                OptionalDouble number = element.number();
                if (number.isPresent()) {
                    work.allocate(Work.ENTRY_BYTES);
                    values.add(number.getAsDouble());
                }
            }
        }

        @Override
        public Datum result() {
            if (values.isEmpty()) {
                return Datum.of(Double.NaN);
            }
            values.sort(null);
            int rank = (int) Math.ceil(fraction * values.size());
            return Datum.of(values.get(Math.max(0, rank - 1)));
        }
    }

    final class First implements Accumulator {
        private final String input;
        private @Nullable Datum first;

        First(String input) {
            this.input = input;
        }

        @Override
        public void add(Row row) {
            if (first == null) {
                first = row.propertyOrNull(input);
            }
        }

        @Override
        public Datum result() {
            return Objects.requireNonNullElse(first, Datum.NULL);
        }
    }

    /** The value of the row with the smallest or largest key. A row without the key wins only if no row has it. */
    final class FirstBy implements Accumulator {
        private final String input;
        private final String key;
        private final int direction;
        private @Nullable Datum best;
        private Datum bestKey = Datum.NULL;

        FirstBy(String input, String key, boolean descending) {
            this.input = input;
            this.key = key;
            this.direction = descending ? -1 : 1;
        }

        @Override
        public void add(Row row) {
            Datum candidate = row.propertyOrNull(key).plain();
            if (best == null || precedesBest(candidate)) {
                best = row.propertyOrNull(input);
                bestKey = candidate;
            }
        }

        private boolean precedesBest(Datum candidate) {
            return !(candidate instanceof Datum.Null)
                    && (bestKey instanceof Datum.Null || direction * DatumOrder.compare(candidate, bestKey) < 0);
        }

        @Override
        public Datum result() {
            return Objects.requireNonNullElse(best, Datum.NULL);
        }
    }

    /** A reservoir sample. */
    final class Sample implements Accumulator {
        private final String input;
        private final int size;
        private final Work work;
        private final List<Datum> values = new ArrayList<>();
        private int seen;

        Sample(String input, int size, Work work) {
            this.input = input;
            this.size = size;
            this.work = work;
        }

        @Override
        public void add(Row row) {
            Datum value = row.property(input);
            if (value == null) {
                return;
            }
            seen++;
            if (values.size() < size) {
                work.allocate(Long.BYTES);
                values.add(value);
                return;
            }
            int slot = work.random().nextInt(seen);
            if (slot < size) {
                values.set(slot, value);
            }
        }

        @Override
        public Datum result() {
            return new Datum.Items(values);
        }
    }
}
