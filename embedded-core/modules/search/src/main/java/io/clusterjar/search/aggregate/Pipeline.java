package io.clusterjar.search.aggregate;

import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.index.SearchVersion;
import io.clusterjar.search.vector.Smallest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The final step of an aggregation. Each stage pulls one row at a time from the stage before, so LIMIT and cursors
 * evaluate no more rows than they need. That is visible: the count in a reply is the number of rows read so far.
 */
final class Pipeline {
    private interface Stage {
        /** Returns the next row, or null at the end. */
        @Nullable
        Row next();
    }

    private static final class CountedStage implements Stage {
        private final String name;
        private final Stage stage;
        private long rows;

        CountedStage(String name, Stage stage) {
            this.name = name;
            this.stage = stage;
        }

        @Override
        public @Nullable Row next() {
            Row row = stage.next();
            rows += row == null ? 0 : 1;
            return row;
        }
    }

    private final Work work;
    private final boolean countsAll;
    private final boolean filterLowersCount;
    private final boolean countsAhead;
    private final Set<String> hiddenColumns;
    private final Map<String, Integer> columnPositions = new LinkedHashMap<>();
    private final List<String> warnings;
    private final List<CountedStage> stages = new ArrayList<>();
    private final Stage last;
    private long count;

    Pipeline(AggregateRequest request, List<ShardRows> shards, Work work, SearchVersion version) {
        this.work = work;
        countsAll = request.countsAll();
        filterLowersCount = countsAll || version != SearchVersion.V8_0;
        hiddenColumns = request.hiddenColumns();
        shards.forEach(shard -> shard.columns().forEach(this::addColumn));
        boolean isBare = request.steps().isEmpty() && columnPositions.isEmpty();
        countsAhead = version != SearchVersion.V8_0 && !isBare;
        warnings = shards.stream()
                .flatMap(shard -> shard.warnings().stream())
                .distinct()
                .toList();
        Stage stage = source(shards);
        for (int position = 0; position < request.steps().size(); position++) {
            stage = append(stage, request.steps().get(position), position);
        }
        last = stage;
    }

    /** Returns the fields of the next row in the order of the columns, or null at the end. */
    @Nullable
    List<Map.Entry<String, Datum>> next() {
        Row row = last.next();
        if (row == null) {
            return null;
        }
        row.fields().values().forEach(work::read);
        List<Map.Entry<String, Datum>> fields = new ArrayList<>(row.fields().entrySet());
        fields.removeIf(field -> hiddenColumns.contains(field.getKey()));
        fields.sort(Comparator.comparingInt(field -> columnPositions.getOrDefault(field.getKey(), 0)));
        return fields;
    }

    /**
     * Returns the documents read since the last reset, or the number of groups once GROUPBY has formed them. With
     * WITHCOUNT, and always in Search 8.8, the rows that a FILTER has rejected are subtracted.
     */
    long count() {
        return count;
    }

    /** Returns true if the count that precedes the rows in RESP2 covers all of them, and not only the first. */
    boolean countsAhead() {
        return countsAhead;
    }

    void resetCount() {
        count = 0;
    }

    List<String> warnings() {
        return warnings;
    }

    /** Returns the name of each stage and the number of rows that have left it, for FT.PROFILE. */
    List<Map.Entry<String, Long>> stageCounts() {
        return stages.stream().map(stage -> Map.entry(stage.name, stage.rows)).toList();
    }

    private void addColumn(String name) {
        columnPositions.putIfAbsent(name, columnPositions.size());
    }

    private Stage source(List<ShardRows> shards) {
        Queue<ShardRows.Document> documents = new ArrayDeque<>(RowMerger.merge(shards));
        Stage source = () -> {
            ShardRows.Document document = documents.poll();
            if (document == null) {
                return null;
            }
            count++;
            work.allocate(
                    Work.ROW_BYTES + (long) Work.ENTRY_BYTES * document.fields().size());
            return new Row(new LinkedHashMap<>(document.fields()), document.terms());
        };
        return countsAll ? deferred(() -> drain(source)) : source;
    }

    private Stage append(Stage input, Step step, int position) {
        return switch (step) {
            case Step.Load _, Step.LoadAll _ -> stages.isEmpty() ? input : reveal(input, Plan.pendingPrefix(position));
            case Step.Apply apply -> counted("Projector", () -> apply(input.next(), apply));
            case Step.Filter filter -> {
                Stage accepted = () -> nextAccepted(input, filter);
                yield counted("Filter", countsAll ? deferred(() -> drain(accepted)) : accepted);
            }
            case Step.Group group -> counted("Grouper", deferred(() -> group(input, group)));
            case Step.Arrange arrange ->
                counted(arrange.sorted() ? "Sorter" : "Pager/Limiter", arranged(input, arrange));
        };
    }

    /** Adds a stage to those that FT.PROFILE lists. */
    private Stage counted(String name, Stage stage) {
        CountedStage counted = new CountedStage(name, stage);
        stages.add(counted);
        return counted;
    }

    private Stage arranged(Stage input, Step.Arrange arrange) {
        if (arrange.count() == 0) {
            return deferred(() -> drain(input).subList(0, 0));
        }
        return new Page(arrange.sorted() ? deferred(() -> sort(input, arrange)) : input, arrange);
    }

    /** Returns the stage of a LOAD. The shards have read its values; they replace the sortable forms only now. */
    private Stage reveal(Stage input, String prefix) {
        return () -> {
            Row row = input.next();
            if (row != null) {
                work.spend(row.fields().size());
                for (String name : List.copyOf(row.fields().keySet())) {
                    if (name.startsWith(prefix)) {
                        row.fields().put(name.substring(prefix.length()), row.propertyOrNull(name));
                        row.fields().remove(name);
                    }
                }
            }
            return row;
        };
    }

    private @Nullable Row apply(@Nullable Row row, Step.Apply step) {
        if (row != null) {
            Datum value = step.expression().evaluate(row, work::spend);
            work.allocate(value.sizeBytes());
            row.fields().put(step.name(), value);
        }
        return row;
    }

    private @Nullable Row nextAccepted(Stage input, Step.Filter step) {
        for (Row row = input.next(); row != null; row = input.next()) {
            work.operate();
            if (step.expression().evaluate(row, work::spend).isTrue()) {
                return row;
            } else if (filterLowersCount && count > 0) { // An earlier read of a cursor may have counted the row.
                count--;
            }
        }
        return null;
    }

    private List<Row> group(Stage input, Step.Group step) {
        Grouper grouper = new Grouper(step, work);
        for (Row row = input.next(); row != null; row = input.next()) {
            grouper.add(row);
        }
        List<Row> groups = grouper.rows();
        count = groups.size();
        return groups;
    }

    /** Ties keep their order, reversed if the last key descends. */
    private List<Row> sort(Stage input, Step.Arrange step) {
        List<Step.SortKey> keys = step.keys();
        boolean reversesTies = !keys.isEmpty() && keys.getLast().descending();
        Smallest<RowOrder.Numbered> first =
                new Smallest<>(step.offset() + step.count(), new RowOrder(keys, reversesTies, work));
        long number = 0;
        for (Row row = input.next(); row != null; row = input.next()) {
            first.offer(new RowOrder.Numbered(row, number++));
        }
        return first.sorted().stream().map(RowOrder.Numbered::row).toList();
    }

    private static List<Row> drain(Stage input) {
        List<Row> rows = new ArrayList<>();
        for (Row row = input.next(); row != null; row = input.next()) {
            rows.add(row);
        }
        return rows;
    }

    /** Returns a stage that computes all of its rows when the first is pulled. */
    private static Stage deferred(Supplier<List<Row>> computation) {
        return new Stage() {
            private @Nullable Queue<Row> rows;

            @Override
            public @Nullable Row next() {
                if (rows == null) {
                    rows = new ArrayDeque<>(computation.get());
                }
                return rows.poll();
            }
        };
    }

    /** The stage of LIMIT. */
    private static final class Page implements Stage {
        private final Stage input;
        private long toSkip;
        private long toPass;

        Page(Stage input, Step.Arrange step) {
            this.input = input;
            this.toSkip = step.offset();
            this.toPass = step.count();
        }

        @Override
        public @Nullable Row next() {
            while (toSkip > 0 && input.next() != null) {
                toSkip--;
            }
            if (toPass == 0) {
                return null;
            }
            toPass--;
            return input.next();
        }
    }
}
