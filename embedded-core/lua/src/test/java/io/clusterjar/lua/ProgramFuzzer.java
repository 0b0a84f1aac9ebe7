package io.clusterjar.lua;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Compares two Lua implementations on random programs.
 *
 * <p>{@code -Dclusterjar.test.fuzz=1000000} sets the number of programs, and {@code -Dclusterjar.test.fuzz.seed} the
 * first seed.
 */
final class ProgramFuzzer {
    private static final long PROGRAMS = Long.getLong("clusterjar.test.fuzz", 0);
    private static final long SEED = Long.getLong("clusterjar.test.fuzz.seed", 1);
    private static final int MAX_DIFFERENCES = Integer.getInteger("clusterjar.test.fuzz.differences", 3);
    private static final int BATCH_SIZE = 500;

    private final ProgramComparison comparison;
    private final boolean sandboxed;
    private final ProgramGrammar grammar = new ProgramGrammar();

    ProgramFuzzer(ProgramComparison comparison, boolean sandboxed) {
        this.comparison = comparison;
        this.sandboxed = sandboxed;
    }

    /** Compares {@code defaultCount} programs unless configured otherwise. Fails with the first differences, shrunk. */
    void run(long defaultCount) {
        long count = PROGRAMS > 0 ? PROGRAMS : defaultCount;
        List<String> differences = new ArrayList<>();
        long startNs = System.nanoTime();
        long done = 0;
        while (done < count && differences.size() < MAX_DIFFERENCES) {
            long from = SEED + done;
            List<String> programs = LongStream.range(from, from + Math.min(BATCH_SIZE, count - done))
                    .mapToObj(seed -> RandomProgram.of(grammar, seed, sandboxed))
                    .toList();
            done += programs.size();
            List<Boolean> differ = differ(programs, from);
            for (int i = 0; i < programs.size() && differences.size() < MAX_DIFFERENCES; i++) {
                // Confirm it in isolation: the reference's garbage collector may change a table during a traversal.
                if (differ.get(i)
                        && comparison.differ(programs.subList(i, i + 1)).get(0)) {
                    differences.add("seed " + (from + i) + ":\n" + smallest(programs.get(i)));
                }
            }
        }
        System.out.printf(
                "%d programs, %d a second, %d without an end%n",
                done, done * 1_000_000_000L / (System.nanoTime() - startNs), comparison.tooLong());
        assertThat(String.join("\n\n", differences)).as("differences").isEmpty();
    }

    private String smallest(String program) {
        try {
            return comparison.shrink(program).text();
        } catch (RuntimeException | AssertionError e) {
            return program + "-- cannot be made smaller: " + e;
        }
    }

    private List<Boolean> differ(List<String> programs, long from) {
        try {
            return comparison.differ(programs);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("programs of the seeds from " + from + " to " + (from + programs.size() - 1), e);
        }
    }
}
