package io.clusterjar.timeseries;

import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;

/** The option {@code GROUPBY label REDUCE reducer}, which merges the series that have the same value of a label. */
record Grouping(String label, Aggregator reducer) {
    /** The merged rows of the series with one value of the label, and their keys. */
    record Group(String value, List<String> sources, Rows rows) {}

    /** Parses the option at an index. It must end the request. */
    static Grouping parse(QueryArguments options, int at) {
        Args args = options.args();
        if (args.count() != at + 4 || !args.is(at + 2, "reduce")) {
            throw options.wrongArity();
        }
        Aggregator reducer = Aggregator.named(args.text(at + 3));
        if (reducer == null || !reducer.isReducer()) {
            throw QueryArguments.error("Invalid reducer type");
        }
        return new Grouping(args.text(at + 1), reducer);
    }

    /** Returns the groups in the order of their values. A series without the label belongs to none. */
    List<Group> reduce(List<Match> matches, RangeQuery range, QueryBudget budget) {
        SortedMap<String, List<Match>> byValue = new TreeMap<>();
        for (Match match : matches) {
            String value = LabelSelection.valueOf(match.labels(), label);
            if (value != null) {
                byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(match);
            }
        }
        List<Group> groups = new ArrayList<>();
        byValue.forEach((value, members) ->
                groups.add(new Group(value, members.stream().map(Match::key).toList(), merge(members, range, budget))));
        return groups;
    }

    /** Reduces the values of each timestamp in the order of the keys, so that rounding does not depend on the shards. */
    private Rows merge(List<Match> members, RangeQuery range, QueryBudget budget) {
        Comparator<Position> byTime = Comparator.comparingLong(Position::timestamp);
        PriorityQueue<Position> unread =
                new PriorityQueue<>((range.reverse() ? byTime.reversed() : byTime).thenComparingInt(Position::member));
        for (int member = 0; member < members.size(); member++) {
            new Position(member, members.get(member).rows(), 0).addTo(unread);
        }
        Rows merged = new Rows(1, budget);
        Accumulator values = new Accumulator();
        while (!unread.isEmpty() && merged.size() < range.count()) {
            long timestamp = unread.element().timestamp();
            values.reset();
            while (!unread.isEmpty() && unread.element().timestamp() == timestamp) {
                Position position = unread.remove();
                values.add(timestamp, position.rows.value(position.row, 0));
                new Position(position.member, position.rows, position.row + 1).addTo(unread);
            }
            merged.addTimestamp(timestamp);
            merged.addValue(values.isEmpty(reducer) && !reducer.isCount() ? Double.NaN : values.result(reducer));
        }
        return merged;
    }

    private record Position(int member, Rows rows, int row) {
        long timestamp() {
            return rows.timestamp(row);
        }

        void addTo(PriorityQueue<Position> unread) {
            if (row < rows.size()) {
                unread.add(this);
            }
        }
    }

    void reply(Reply reply, List<Group> groups, LabelSelection selection) {
        MultiQuery.beginEntries(reply, groups.size());
        for (Group group : groups) {
            List<Label> labels = List.of(
                    new Label(label, group.value),
                    new Label("__reducer__", reducer.lowerCaseName()),
                    new Label("__source__", String.join(",", group.sources)));
            MultiQuery.beginEntry(reply, label + "=" + group.value, 2);
            // RESP3 has the reducer and the sources in maps of their own.
            selection.write(reply, selection.all() && reply.out().version() != 2 ? labels.subList(0, 1) : labels);
            MultiQuery.detail(reply, "reducers", List.of(reducer.lowerCaseName()));
            MultiQuery.detail(reply, "sources", group.sources);
            SampleReplies.rows(reply, group.rows);
        }
    }
}
