package io.clusterjar.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Finds the commands or options that a mistyped word resembles. picocli's own suggestions include unrelated words. */
final class Suggestions {
    private static final int MAX_SUGGESTIONS = 3;
    private static final int MAX_EDITS = 2;
    private static final int MIN_PREFIX_LENGTH = 3;

    private Suggestions() {}

    /** Returns the candidates that start with the word or are at most two edits away, the closest first. */
    static List<String> closest(String word, Collection<String> candidates) {
        String name = word.startsWith("-") && word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
        int maxEdits = Math.min(MAX_EDITS, name.length() / 2);
        return candidates.stream()
                .filter(candidate -> (name.length() >= MIN_PREFIX_LENGTH && candidate.startsWith(name))
                        || distance(name, candidate) <= maxEdits)
                .sorted(Comparator.comparingInt(candidate -> distance(name, candidate)))
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int substitution = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(substitution, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[b.length()];
    }
}
