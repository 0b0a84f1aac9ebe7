package io.clusterjar.search.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares random queries on changing documents with a test of each document. */
class BruteForceTest {
    private static final int ROUNDS = 15;
    private static final int QUERIES_PER_ROUND = 100;
    private static final int KEYS = 150;
    private static final List<String> WORDS =
            List.of("oak", "oat", "boat", "coat", "cat", "cart", "art", "tart", "tar", "star");

    /** A hash. A negative number stands for an absent field. A degree of longitude is 111 km on the equator. */
    private record Row(List<String> words, List<String> tags, int number, int longitude) {}

    private record Condition(String query, Predicate<Row> test) {}

    private final Random random = new Random(1);
    private final Map<String, Row> rows = new LinkedHashMap<>();

    @Test
    @Tag("slow")
    void shouldMatchTheSameDocumentsAsAScan() {
        int partial = 0;
        try (SearchServer server = new SearchServer()) {
            server.createIndex("t TEXT NOSTEM g TAG n NUMERIC INDEXMISSING p GEO");
            for (int round = 0; round < ROUNDS; round++) {
                changeDocuments(server);
                for (int i = 0; i < QUERIES_PER_ROUND; i++) {
                    Condition condition = condition(random.nextInt(4));
                    List<String> expected = rows.keySet().stream()
                            .filter(key -> condition.test().test(rows.get(key)))
                            .toList();
                    assertEquals(String.join(" ", expected), server.search(condition.query()), condition.query());
                    partial += expected.isEmpty() || expected.size() == rows.size() ? 0 : 1;
                }
            }
        }
        assertTrue(partial > ROUNDS * QUERIES_PER_ROUND / 2, "partial=" + partial);
    }

    private void changeDocuments(SearchServer server) {
        for (int i = 0; i < KEYS / 2; i++) {
            String key = "k" + random.nextInt(KEYS);
            server.run("DEL", key);
            rows.remove(key);
            if (random.nextInt(5) > 0) {
                Row row = new Row(words(1 + random.nextInt(6)), words(2), random.nextInt(50) - 5, random.nextInt(30));
                List<String> request = new ArrayList<>(List.of("HSET", key, "t", String.join(" ", row.words())));
                request.addAll(List.of("g", String.join(",", row.tags()), "p", row.longitude() + ",0"));
                request.addAll(row.number() < 0 ? List.of() : List.of("n", String.valueOf(row.number())));
                server.run(request.toArray(String[]::new));
                rows.put(key, row);
            }
        }
    }

    private Condition condition(int depth) {
        if (depth == 0) {
            return random.nextBoolean() ? textCondition() : fieldCondition();
        }
        List<Condition> parts = Stream.generate(() -> condition(random.nextInt(depth)))
                .limit(2 + random.nextInt(2))
                .toList();
        Condition first = parts.get(0);
        return switch (random.nextInt(6)) {
            case 0 -> new Condition("-(" + first.query() + ")", first.test().negate());
            case 1 -> new Condition(join(parts.subList(0, 2), " ~"), first.test());
            case 2, 3 ->
                new Condition(
                        // Redis rejects a field after two alternatives without one.
                        join(
                                parts.stream()
                                        .sorted(Comparator.comparing(
                                                part -> !part.query().contains("@")))
                                        .toList(),
                                "|"),
                        row -> parts.stream().anyMatch(part -> part.test().test(row)));
            default ->
                new Condition(
                        join(parts, " "),
                        row -> parts.stream().allMatch(part -> part.test().test(row)));
        };
    }

    private Condition textCondition() {
        List<String> pair = words(2);
        String word = pair.get(0);
        String start = word.substring(0, 2);
        String end = word.substring(word.length() - 2);
        int slop = random.nextInt(3);
        boolean isInOrder = random.nextBoolean();
        return switch (random.nextInt(7)) {
            case 0 -> anyWord("@t:" + word, word::equals);
            case 1 -> anyWord(start + "*", other -> other.startsWith(start));
            case 2 -> anyWord("*" + end, other -> other.endsWith(end));
            case 3 -> anyWord("w'?" + end + "*'", other -> other.startsWith(end, 1));
            case 4 ->
                anyWord("%".repeat(slop + 1) + word + "%".repeat(slop + 1), other -> edits(word, other) <= slop + 1);
            case 5 ->
                new Condition(
                        '"' + String.join(" ", pair) + '"', row -> Collections.indexOfSubList(row.words(), pair) >= 0);
            default ->
                new Condition(
                        "(" + String.join(" ", pair) + ")=>{$slop:" + slop + ";$inorder:" + isInOrder + "}",
                        row -> isNear(row.words(), pair, slop, isInOrder));
        };
    }

    private Condition fieldCondition() {
        List<String> tags = words(2);
        int low = random.nextInt(40);
        int high = low + random.nextInt(20);
        return switch (random.nextInt(5)) {
            case 0 ->
                new Condition("@g:{" + String.join("|", tags) + "}", row -> !Collections.disjoint(row.tags(), tags));
            case 1 ->
                new Condition("@n:[(" + low + " " + high + "]", row -> row.number() > low && row.number() <= high);
            case 2 -> new Condition("@n!=" + low, row -> row.number() != low);
            case 3 -> new Condition("@p:[" + low + " 0 500 km]", row -> Math.abs(row.longitude() - low) <= 4);
            default -> new Condition("ismissing(@n)", row -> row.number() < 0);
        };
    }

    private List<String> words(int count) {
        return random.ints(count, 0, WORDS.size()).mapToObj(WORDS::get).toList();
    }

    private static Condition anyWord(String query, Predicate<String> test) {
        return new Condition(query, row -> row.words().stream().anyMatch(test));
    }

    private static String join(List<Condition> parts, String operator) {
        return parts.stream().map(part -> "(" + part.query() + ")").collect(Collectors.joining(operator));
    }

    private static boolean isNear(List<String> text, List<String> pair, int slop, boolean isInOrder) {
        for (int i = 0; i < text.size(); i++) {
            for (int j = isInOrder ? i + 1 : 0; j < text.size(); j++) {
                if (List.of(text.get(i), text.get(j)).equals(pair) && Math.abs(i - j) - 1 <= slop) {
                    return true;
                }
            }
        }
        return false;
    }

    private static int edits(String a, String b) {
        if (a.isEmpty() || b.isEmpty()) {
            return a.length() + b.length();
        }
        int replaced = edits(a.substring(1), b.substring(1));
        return a.charAt(0) == b.charAt(0)
                ? replaced
                : 1 + Math.min(replaced, Math.min(edits(a.substring(1), b), edits(a, b.substring(1))));
    }
}
