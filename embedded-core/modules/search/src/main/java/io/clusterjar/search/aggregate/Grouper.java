package io.clusterjar.search.aggregate;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.expression.DatumOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs one GROUPBY. A row whose key is a list joins one group for each element. */
final class Grouper {
    static final int MAX_GROUPS = 1_000_000;

    private record Group(List<Datum> key, List<Accumulator> accumulators) {}

    private final Step.Group step;
    private final Work work;

    // A tree, because clients choose the keys and could make their hashes collide.
    private final Map<List<Datum>, Group> groupsByKey = new TreeMap<>(DatumOrder::compare);
    private final List<Group> groups = new ArrayList<>();

    Grouper(Step.Group step, Work work) {
        this.step = step;
        this.work = work;
    }

    void add(Row row) {
        distribute(row, new ArrayList<>());
    }

    /** Adds the row to every group whose key starts with the prefix. */
    private void distribute(Row row, List<Datum> prefix) {
        if (prefix.size() == step.keys().size()) {
            reduce(row, group(prefix));
            return;
        }
        List<Datum> elements = Accumulator.elements(row.property(step.keys().get(prefix.size())));
        for (Datum element : elements.isEmpty() ? List.of(Datum.NULL) : elements) {
            prefix.add(element);
            distribute(row, prefix);
            prefix.removeLast();
        }
    }

    private Group group(List<Datum> key) {
        key.forEach(work::read);
        Group group = groupsByKey.get(key);
        if (group != null) {
            return group;
        } else if (groups.size() == MAX_GROUPS) {
            throw new CommandError("Too many groups in GROUPBY: the limit is " + MAX_GROUPS);
        }
        work.allocate(Work.ROW_BYTES
                + Work.ENTRY_BYTES * (key.size() + 3L * step.reducers().size()));
        List<Accumulator> accumulators = new ArrayList<>(step.reducers().size());
        for (Reducer reducer : step.reducers()) {
            accumulators.add(reducer.factory().apply(work));
        }
        Group created = new Group(List.copyOf(key), accumulators);
        groupsByKey.put(created.key(), created);
        groups.add(created);
        return created;
    }

    private void reduce(Row row, Group group) {
        for (int i = 0; i < step.reducers().size(); i++) {
            work.operate();
            for (String input : step.reducers().get(i).inputs()) {
                work.read(row.propertyOrNull(input));
            }
            group.accumulators().get(i).add(row);
        }
    }

    /** Returns one row for each group, in the order in which the groups appeared. */
    List<Row> rows() {
        List<Row> rows = new ArrayList<>(groups.size());
        for (Group group : groups) {
            Map<String, Datum> fields = new LinkedHashMap<>();
            for (int i = 0; i < step.keys().size(); i++) {
                fields.put(step.keys().get(i), group.key().get(i));
            }
            for (int i = 0; i < step.reducers().size(); i++) {
                fields.put(
                        step.reducers().get(i).name(),
                        group.accumulators().get(i).result());
            }
            rows.add(new Row(fields, List.of()));
        }
        return rows;
    }
}
