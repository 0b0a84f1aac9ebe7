package io.clusterjar.lua;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Runs the same programs on two Lua implementations and reports differences in their output.
 *
 * <p>Ignores addresses, the driver's line numbers and the sign of NaN, which depends on the CPU. In programs that use
 * {@code ^} it also ignores the last digits, because C and Java round powers differently.
 */
final class ProgramComparison {
    private static final Pattern ADDRESS = Pattern.compile("(?i)(table|function|thread|userdata): 0x[0-9a-f]+");

    private static final Pattern DRIVER = Pattern.compile("program.lua:\\d+: ");
    private static final Pattern NUMBER = Pattern.compile("\\d+([.]\\d+)?(e[+-]\\d+)?");
    private static final MathContext ROUNDING = new MathContext(14);

    private final LuaRunner reference;
    private final LuaRunner embedded;
    private final UnaryOperator<List<String>> preprocessor;
    private long tooLong;

    ProgramComparison(LuaRunner reference, LuaRunner embedded) {
        this(reference, embedded, programs -> programs);
    }

    /** Creates a comparison that passes each batch of programs through {@code preprocessor} first. */
    ProgramComparison(LuaRunner reference, LuaRunner embedded, UnaryOperator<List<String>> preprocessor) {
        this.preprocessor = preprocessor;
        this.reference = reference;
        this.embedded = embedded;
    }

    record Difference(String program, String expected, String actual) {
        String text() {
            return program + "-- expected:\n" + expected + "-- ours:\n" + actual;
        }
    }

    /** Returns the number of programs that exceeded their limits. */
    long tooLong() {
        return tooLong;
    }

    /** Returns, for each program, whether the outputs differ. */
    List<Boolean> differ(List<String> sources) {
        List<String> programs = preprocessor.apply(sources);
        CompletableFuture<List<String>> running = CompletableFuture.supplyAsync(() -> reference.run(programs));
        List<String> actual = embedded.run(programs);
        List<String> expected = running.join();
        return IntStream.range(0, programs.size())
                .mapToObj(i -> differ(expected.get(i), actual.get(i))
                        && !(programs.get(i).contains("^")
                                && roundNumbers(expected.get(i)).equals(roundNumbers(actual.get(i)))))
                .toList();
    }

    private boolean differ(String expected, String actual) {
        if (expected.equals(LuaRunner.TOO_LONG) || actual.equals(LuaRunner.TOO_LONG)) {
            tooLong++;
            return false;
        }
        return !expected.equals(actual) && !normalise(expected).equals(normalise(actual));
    }

    private static String roundNumbers(String printed) {
        return NUMBER.matcher(normalise(printed))
                .replaceAll(number -> new BigDecimal(number.group())
                        .round(ROUNDING)
                        .stripTrailingZeros()
                        .toString());
    }

    static String normalise(String printed) {
        String text = DRIVER.matcher(printed).replaceAll("").replace("-nan", "nan");
        return ADDRESS.matcher(text).replaceAll("$1: 0x");
    }

    /** Returns the smallest variant of the program that still shows a difference. */
    Difference shrink(String program) {
        String smallest = program;
        boolean smaller = true;
        while (smaller) {
            smaller = false;
            List<String> candidates = shrinkCandidates(smallest);
            for (int from = 0; from < candidates.size() && !smaller; from += 200) {
                List<String> batch = candidates.subList(from, Math.min(candidates.size(), from + 200));
                int found = differ(batch).indexOf(true);
                if (found >= 0) {
                    smallest = batch.get(found);
                    smaller = true;
                }
            }
        }
        return new Difference(
                smallest,
                normalise(reference.run(List.of(smallest)).get(0)),
                normalise(embedded.run(List.of(smallest)).get(0)));
    }

    /** Returns shrink candidates: the program without some lines, a block's delimiters, or some tokens of a line. */
    private static List<String> shrinkCandidates(String program) {
        List<String> lines = program.lines().toList();
        List<String> candidates = new ArrayList<>();
        for (int length = lines.size() / 2; length > 1; length /= 2) {
            for (int from = 0; from + length <= lines.size(); from += length) {
                candidates.add(without(lines, from, from + length));
            }
        }
        for (int from = 0; from < lines.size(); from++) {
            int end = from + 1;
            while (end < lines.size() && indent(lines.get(end)) > indent(lines.get(from))) {
                end++;
            }
            if (end > from + 1 && end < lines.size()) {
                candidates.add(without(lines, from, end + 1));
                List<String> inner = new ArrayList<>(lines);
                inner.remove(end);
                inner.remove(from);
                candidates.add(String.join("\n", inner) + "\n");
            }
            candidates.add(without(lines, from, from + 1));
        }
        if (lines.size() < 25) {
            for (int i = 0; i < lines.size(); i++) {
                if (!lines.get(i).startsWith("local out")) {
                    shorten(lines, i, candidates);
                }
            }
        }
        return candidates;
    }

    private static String without(List<String> lines, int from, int to) {
        List<String> fewer = new ArrayList<>(lines.subList(0, from));
        fewer.addAll(lines.subList(to, lines.size()));
        return String.join("\n", fewer) + "\n";
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static void shorten(List<String> lines, int at, List<String> candidates) {
        List<String> tokens = RandomProgram.tokens(lines.get(at));
        for (int length = Math.min(30, tokens.size()); length > 0; length--) {
            for (int from = 0; from + length <= tokens.size(); from++) {
                if (tokens.get(from).isBlank() && length == 1) {
                    continue;
                }
                List<String> fewer = new ArrayList<>(lines);
                fewer.set(
                        at,
                        String.join("", tokens.subList(0, from))
                                + String.join("", tokens.subList(from + length, tokens.size())));
                candidates.add(String.join("\n", fewer) + "\n");
            }
        }
    }
}
