package io.clusterjar.samples.bench;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Programs that take turns, so that all meet the same state of the machine. */
final class Turns {
    /** One run of a program. */
    @FunctionalInterface
    interface Program {
        double runMs() throws IOException, InterruptedException;
    }

    private Turns() {}

    /** Returns the cells of a row: each median time and, if there is a baseline, its ratio to that. */
    static List<String> cells(int rounds, List<Program> programs, @Nullable Program baseline)
            throws IOException, InterruptedException {
        Map<Program, Samples> times = new LinkedHashMap<>();
        ChildJvms.concat(programs, Stream.ofNullable(baseline).toList()).forEach(it -> times.put(it, new Samples()));
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<Program, Samples> entry : times.entrySet()) {
                entry.getValue().add(entry.getKey().runMs());
            }
        }
        Samples reference = times.get(baseline);
        return times.values().stream()
                .map(samples -> Report.time(samples.median())
                        + (reference == null || samples == reference
                                ? ""
                                : " (" + Report.ratio(samples.median(), reference.median()) + ")"))
                .toList();
    }
}
