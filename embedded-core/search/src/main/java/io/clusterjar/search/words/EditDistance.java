package io.clusterjar.search.words;

import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/** Edit distances between words, counted in code points. */
final class EditDistance {
    private EditDistance() {}

    /** Decodes a UTF-8 byte string. */
    static int[] codePoints(String byteString) {
        return Bytes.fromByteString(byteString).codePoints().toArray();
    }

    /** Returns true if at most one insertion, deletion or substitution makes {@code typed} a prefix of the word. */
    static boolean isPrefixAfterOneEdit(int[] typed, int[] word) {
        int at = Arrays.mismatch(typed, word);
        return at < 0
                || at == typed.length
                || continues(typed, at + 1, word, at + 1)
                || continues(typed, at + 1, word, at)
                || continues(typed, at, word, at + 1);
    }

    private static boolean continues(int[] typed, int typedFrom, int[] word, int wordFrom) {
        int wordTo = wordFrom + typed.length - typedFrom;
        return wordTo <= word.length && Arrays.equals(typed, typedFrom, typed.length, word, wordFrom, wordTo);
    }

    /** Returns the number of insertions, deletions, substitutions and swaps of neighbours between two words. */
    static int between(int[] a, int[] b) {
        int[] beforePrevious = new int[b.length + 1];
        int[] previous = new int[b.length + 1];
        int[] row = new int[b.length + 1];
        Arrays.setAll(row, j -> j);
        for (int i = 1; i <= a.length; i++) {
            int[] reused = beforePrevious;
            beforePrevious = previous;
            previous = row;
            row = reused;
            row[0] = i;
            for (int j = 1; j <= b.length; j++) {
                int substitution = previous[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
                row[j] = Math.min(substitution, Math.min(previous[j], row[j - 1]) + 1);
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
                    row[j] = Math.min(row[j], beforePrevious[j - 2] + 1);
                }
            }
        }
        return row[b.length];
    }
}
