package io.clusterjar.internal.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A heading with indented items, of which a report may show only the most important.
 *
 * @param heading the first line when all items are shown, without its colon
 * @param summary replaces the heading when items are omitted, so it states their total
 * @param items in display order
 * @param weight the section's share of scarce lines, relative to the others
 */
public record Section(String heading, String summary, List<Item> items, int weight) {
    private static final String INDENT = "  ";

    public Section(String heading, String summary, List<Item> items) {
        this(heading, summary, items, 1);
    }

    /**
     * An entry of one or more lines.
     *
     * @param priority items with higher values are omitted last; among equals, the first are kept
     */
    public record Item(List<String> lines, int priority) {
        public Item(String line, int priority) {
            this(List.of(line), priority);
        }
    }

    /** Creates a section of single lines that keeps its first items. */
    static Section of(String heading, String summary, List<String> lines) {
        return new Section(
                heading, summary, lines.stream().map(line -> new Item(line, 0)).toList());
    }

    /** Returns the indexes of the items, the most important first. */
    List<Integer> ranking() {
        return IntStream.range(0, items.size())
                .boxed()
                .sorted(Comparator.comparingInt(index -> -items.get(index).priority))
                .toList();
    }

    /** Returns the heading and the {@code shown} most important items. */
    List<String> render(int shown) {
        if (items.isEmpty()) {
            return List.of(heading);
        }
        List<Integer> ranking = ranking();
        if (shown == 0) {
            String first = String.join(" ", items.get(ranking.getFirst()).lines).replaceAll(" +", " ");
            return List.of(
                    ReportText.line(items.size() == 1 ? heading + ": " + first : summary + ", such as " + first));
        }
        List<String> lines = new ArrayList<>();
        lines.add(shown == items.size() ? heading + ":" : summary + " (" + shown + " shown):");
        ranking.stream()
                .limit(shown)
                .sorted()
                .flatMap(index -> items.get(index).lines.stream())
                .forEach(line -> lines.add(INDENT + ReportText.line(line)));
        return lines;
    }

    /** Returns the heading and every item, without truncation. */
    List<String> renderAll() {
        List<String> lines = new ArrayList<>(List.of(items.isEmpty() ? heading : heading + ":"));
        items.forEach(item -> item.lines.forEach(line -> lines.add(INDENT + ReportText.escape(line))));
        return lines;
    }
}
