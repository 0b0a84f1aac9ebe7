package io.clusterjar.engine.proxy.predixy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A predixy latency monitor: a histogram of the durations of selected commands. */
final class PredixyLatencies {
    /**
     * A {@code LatencyMonitor} block.
     *
     * @param spansUs the upper bounds of the buckets, ascending
     */
    record Spec(String name, Set<String> commands, long[] spansUs) {
        static Spec of(ConfNode node, PredixyCommandTable known) {
            Set<String> commands = new HashSet<>();
            List<Long> spans = new ArrayList<>();
            for (ConfNode line : node.requireBlock()) {
                if (line.is("Commands")) {
                    for (ConfNode command : line.children()) {
                        selectCommands(commands, command, known);
                    }
                } else if (line.is("TimeSpan")) {
                    for (ConfNode span : line.children()) {
                        long last = spans.isEmpty() ? 0 : spans.getLast();
                        spans.add((long) span.number((int) last + 1, Integer.MAX_VALUE));
                    }
                } // predixy skips other keys in this block
            }
            return new Spec(
                    node.value(),
                    commands,
                    spans.stream().mapToLong(Long::longValue).toArray());
        }

        private static void selectCommands(Set<String> commands, ConfNode line, PredixyCommandTable known) {
            String name = line.value().toLowerCase(Locale.ROOT);
            List<String> names = name.equals("all")
                    ? known.all().stream().map(PredixyCommand::name).toList()
                    : List.of(name);
            if (known.find(names.get(0)) == null) {
                throw line.error("is not a known command");
            }
            switch (line.key()) {
                case "+" -> commands.addAll(names);
                case "-" -> names.forEach(commands::remove);
                default -> throw line.error("must start with + or -");
            }
        }
    }

    private final Spec spec;
    /** One count per bucket, plus an overflow bucket. */
    private final long[] counts;

    private final long[] totalsUs;

    PredixyLatencies(Spec spec) {
        this.spec = spec;
        counts = new long[spec.spansUs.length + 1];
        totalsUs = new long[spec.spansUs.length + 1];
    }

    String name() {
        return spec.name;
    }

    void add(PredixyCommand command, long elapsedUs) {
        if (spec.commands.contains(command.name())) {
            int found = Arrays.binarySearch(spec.spansUs, elapsedUs);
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
        long cumulative = 0;
        for (int i = 0; i < spec.spansUs.length; i++) {
            if (counts[i] > 0) {
                cumulative += counts[i];
                out.append(String.format(
                        Locale.ROOT,
                        "<= %12d %20d %16d %.2f%%\n",
                        spec.spansUs[i],
                        totalsUs[i],
                        counts[i],
                        cumulative * 100f / count));
            }
        }
        int last = spec.spansUs.length;
        if (counts[last] > 0) {
            long longest = last == 0 ? 0 : spec.spansUs[last - 1];
            out.append(
                    String.format(Locale.ROOT, ">  %12d %20d %16d 100.00%%\n", longest, totalsUs[last], counts[last]));
        }
        out.append(String.format(Locale.ROOT, "T  %12d %20d %16d\n", total / count, total, count));
    }
}
