package io.clusterjar.proxy.predixy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A predixy latency monitor: a histogram of the durations of selected commands. */
final class Latencies {
    /**
     * A {@code LatencyMonitor} block.
     *
     * @param spansUs the upper bounds of the buckets, ascending
     */
    record Plan(String name, Set<String> commands, long[] spansUs) {
        static Plan of(ConfNode node, ProxyCommands known) {
            Set<String> commands = new HashSet<>();
            List<Long> spans = new ArrayList<>();
            for (ConfNode line : node.scope()) {
                if (line.is("Commands")) {
                    for (ConfNode command : line.children()) {
                        choose(commands, command, known);
                    }
                } else if (line.is("TimeSpan")) {
                    for (ConfNode span : line.children()) {
                        long last = spans.isEmpty() ? 0 : spans.get(spans.size() - 1);
                        spans.add((long) span.number((int) last + 1, Integer.MAX_VALUE));
                    }
                } // predixy skips other keys in this block
            }
            return new Plan(
                    node.value(),
                    commands,
                    spans.stream().mapToLong(Long::longValue).toArray());
        }

        private static void choose(Set<String> commands, ConfNode line, ProxyCommands known) {
            String name = line.value().toLowerCase(Locale.ROOT);
            List<String> names = name.equals("all")
                    ? known.all().stream().map(ProxyCommand::name).toList()
                    : List.of(name);
            if (known.find(names.get(0)) == null) {
                throw line.refusal("is not a known command");
            }
            switch (line.key()) {
                case "+" -> commands.addAll(names);
                case "-" -> names.forEach(commands::remove);
                default -> throw line.refusal("must start with + or -");
            }
        }
    }

    private final Plan plan;
    /** One count per bucket, plus an overflow bucket. */
    private final long[] counts;

    private final long[] totalsUs;

    Latencies(Plan plan) {
        this.plan = plan;
        counts = new long[plan.spansUs.length + 1];
        totalsUs = new long[plan.spansUs.length + 1];
    }

    String name() {
        return plan.name;
    }

    void add(ProxyCommand command, long elapsedUs) {
        if (plan.commands.contains(command.name())) {
            int found = Arrays.binarySearch(plan.spansUs, elapsedUs);
            int span = found < 0 ? -found - 1 : found;
            counts[span]++;
            totalsUs[span] += elapsedUs;
        }
    }

    void reset() {
        Arrays.fill(counts, 0);
        Arrays.fill(totalsUs, 0);
    }

    /** Prints one line per non-empty bucket. */
    void print(StringBuilder out) {
        long count = Arrays.stream(counts).sum();
        long total = Arrays.stream(totalsUs).sum();
        if (count == 0) {
            return;
        }
        long sofar = 0;
        for (int i = 0; i < plan.spansUs.length; i++) {
            if (counts[i] > 0) {
                sofar += counts[i];
                out.append(String.format(
                        Locale.ROOT,
                        "<= %12d %20d %16d %.2f%%\n",
                        plan.spansUs[i],
                        totalsUs[i],
                        counts[i],
                        sofar * 100f / count));
            }
        }
        int last = plan.spansUs.length;
        if (counts[last] > 0) {
            long longest = last == 0 ? 0 : plan.spansUs[last - 1];
            out.append(
                    String.format(Locale.ROOT, ">  %12d %20d %16d 100.00%%\n", longest, totalsUs[last], counts[last]));
        }
        out.append(String.format(Locale.ROOT, "T  %12d %20d %16d\n", total / count, total, count));
    }
}
