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

    /** A matched word, where {@code position} counts the words before it and {@code end} is exclusive. */
    record Mark(String term, int position, int start, int end) {}

    /** Matches that are near each other. */
    private record Fragment(List<Mark> marks, long distinctTerms) {
        int start() {
            return marks.get(0).start();
        }

        int end() {
            return marks.get(marks.size() - 1).end();
        }
    }

    private Excerpts() {}

    static String highlight(String text, List<Mark> marks, Tags tags) {
        StringBuilder out = new StringBuilder();
        append(out, text, 0, text.length(), marks, tags);
        return out.toString();
    }

    /** Returns the best fragments in the order of the text, or the start of the text if nothing matched. */
    static String summarize(String text, List<Mark> marks, Summary summary, @Nullable Tags tags) {
        if (marks.isEmpty()) {
            long length = Math.min(Integer.MAX_VALUE, (long) summary.fragments() * summary.words()) * BYTES_PER_WORD;
            return collapseSpaces(text.substring(0, wordEnd(text, 0, length)));
        }
        List<Fragment> fragments = best(marks, summary);
        long contextBytes = summary.words() / 2 * BYTES_PER_WORD;
        StringBuilder out = new StringBuilder();
        int previousEnd = 0;
        for (int i = 0; i < fragments.size(); i++) {
            Fragment fragment = fragments.get(i);
            int nextStart = i + 1 < fragments.size() ? fragments.get(i + 1).start() - 1 : text.length();
            int start = wordStart(text, (int) Math.max(previousEnd, fragment.start() - contextBytes), fragment.start());
            int end = wordEnd(text, fragment.end(), Math.min(nextStart, fragment.end() + contextBytes));
            while (end > fragment.end() && isBoundary(text.charAt(end - 1))) {
                end--;
            }
            StringBuilder piece = new StringBuilder();
            append(piece, text, start, end, fragment.marks(), tags);
            out.append(collapseSpaces(piece)).append(summary.separator());
            previousEnd = end;
        }
        return out.toString();
    }

    private static List<Fragment> best(List<Mark> marks, Summary summary) {
        List<Fragment> fragments = new ArrayList<>();
        int first = 0;
        for (int i = 1; i <= marks.size(); i++) {
            if (i == marks.size()
                    || marks.get(i).position() - marks.get(i - 1).position() > Math.max(1, summary.words())) {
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

    /** Returns the start of the first word after {@code from}, which is at most {@code limit}. */
    private static int wordStart(String text, int from, int limit) {
        int at = from;
        while (from > 0 && at < limit && !isBoundary(text.charAt(at))) {
            at++;
        }
        while (at < limit && isBoundary(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** Returns the last position from {@code from} to {@code limit} that does not split a word. */
    private static int wordEnd(String text, int from, long limit) {
        int at = (int) Math.min(text.length(), limit);
        while (at > from && at < text.length() && !isBoundary(text.charAt(at))) {
            at--;
        }
        return at;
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

    private static boolean isBoundary(char c) {
        return Tokenizer.isSeparator(c) || isSpace(c);
    }

    private static boolean isSpace(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }
}
