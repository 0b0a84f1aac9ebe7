package io.clusterjar.search.result;

import io.clusterjar.search.result.HighlightOptions.Summary;
import io.clusterjar.search.result.HighlightOptions.Tags;
import io.clusterjar.search.text.Tokenizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Marks the matched words of a text, and cuts fragments around them. */
final class Excerpts {
    /** {@code LEN} counts words, but the context of a fragment is measured in bytes. */
    private static final long BYTES_PER_WORD = 6;

    /** The most words, without stop words, from one match of a fragment to the next. */
    private static final int MAX_MATCH_DISTANCE = 8;

    /** A matched word, where {@code position} counts the words before it and {@code end} is exclusive. */
    record Mark(String term, int position, int start, int end) {}

    /** Matches that are near each other. */
    private record Fragment(List<Mark> marks, long distinctTerms) {
        int start() {
            return marks.getFirst().start();
        }

        int end() {
            return marks.getLast().end();
        }

        /** Returns the number of other words between the matches. */
        int gaps() {
            return marks.getLast().position() - marks.getFirst().position() + 1 - marks.size();
        }
    }

    private Excerpts() {}

    static String highlight(String text, List<Mark> marks, Tags tags) {
        StringBuilder out = new StringBuilder();
        append(out, text, 0, text.length(), marks, tags);
        return out.toString();
    }

    /**
     * Returns the best fragments in the order of the text, or the start of the text if nothing matched. The contexts of
     * two fragments can overlap. As in Redis, a context loses its outermost word even at the edge of the text.
     */
    static String summarize(String text, List<Mark> marks, Summary summary, @Nullable Tags tags) {
        if (marks.isEmpty()) {
            return head(text, summary);
        }
        List<Fragment> fragments = best(marks, summary);
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < fragments.size(); i++) {
            Fragment fragment = fragments.get(i);
            int start = fragment.start();
            int end = fragment.end();
            if (summary.words() > fragment.gaps()) {
                long contextBytes = (summary.words() - fragment.gaps()) / 2 * BYTES_PER_WORD;
                int previousEnd = i == 0 ? 0 : fragments.get(i - 1).end();
                int nextStart = i + 1 < fragments.size() ? fragments.get(i + 1).start() : text.length();
                start = contextStart(text, (int) Math.max(previousEnd, start - contextBytes), start);
                end = contextEnd(text, end, (int) Math.min(nextStart - 1, end + contextBytes));
            }
            StringBuilder piece = new StringBuilder();
            append(piece, text, start, end, fragment.marks(), tags);
            out.append(collapseSpaces(piece)).append(summary.separator());
        }
        return out.toString();
    }

    private static String head(String text, Summary summary) {
        long words = Math.min(Integer.MAX_VALUE, (long) summary.fragments() * summary.words()) + 1;
        if (words * BYTES_PER_WORD > text.length()) {
            return collapseSpaces(text);
        }
        String head = collapseSpaces(text.substring(0, (int) (words * BYTES_PER_WORD)));
        int end = head.length();
        while (end > 0 && !Tokenizer.isSeparator(head.charAt(end - 1))) {
            end--;
        }
        String whole = head.substring(0, end).stripTrailing();
        return whole.isEmpty() ? withoutLastCharacter(head) : whole;
    }

    /** Removes the last UTF-8 character, which may be incomplete. Each char of the text is one byte. */
    private static String withoutLastCharacter(String text) {
        int end = text.length() - 1;
        while (end > 0 && (text.charAt(end) & 0xc0) == 0x80) {
            end--;
        }
        return text.substring(0, end);
    }

    private static List<Fragment> best(List<Mark> marks, Summary summary) {
        List<Fragment> fragments = new ArrayList<>();
        int first = 0;
        for (int i = 1; i <= marks.size(); i++) {
            if (i == marks.size() || marks.get(i).position() - marks.get(i - 1).position() > MAX_MATCH_DISTANCE) {
                List<Mark> near = marks.subList(first, i);
                fragments.add(new Fragment(
                        near, near.stream().map(Mark::term).distinct().count()));
                first = i;
            }
        }
        return fragments.stream()
                .sorted(Comparator.comparingLong(Fragment::distinctTerms).reversed())
                .limit(summary.fragments())
                .sorted(Comparator.comparingInt(Fragment::start))
                .toList();
    }

    /** Returns the start of the first word after the one at {@code from}, which is at most the start of the match. */
    private static int contextStart(String text, int from, int match) {
        int at = from;
        while (at < match && !Tokenizer.isSeparator(text.charAt(at))) {
            at++;
        }
        while (at < match && Tokenizer.isSeparator(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** Returns the end of the last word before the one at {@code last}, or of the separator that follows the match. */
    private static int contextEnd(String text, int matchEnd, int last) {
        int at = last;
        while (at > matchEnd && !Tokenizer.isSeparator(text.charAt(at))) {
            at--;
        }
        while (at > matchEnd && Tokenizer.isSeparator(text.charAt(at))) {
            at--;
        }
        return at > matchEnd || (at == matchEnd && Tokenizer.isSeparator(text.charAt(at))) ? at + 1 : matchEnd;
    }

    private static void append(
            StringBuilder out, String text, int from, int to, List<Mark> marks, @Nullable Tags tags) {
        int at = from;
        if (tags != null) {
            for (Mark mark : marks) {
                out.append(text, at, mark.start()).append(tags.open());
                out.append(text, mark.start(), mark.end()).append(tags.close());
                at = mark.end();
            }
        }
        out.append(text, at, to);
    }

    private static String collapseSpaces(CharSequence text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (!isSpace(text.charAt(i))) {
                out.append(text.charAt(i));
            } else if (i == 0 || !isSpace(text.charAt(i - 1))) {
                out.append(' ');
            }
        }
        return out.toString();
    }

    private static boolean isSpace(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }
}
