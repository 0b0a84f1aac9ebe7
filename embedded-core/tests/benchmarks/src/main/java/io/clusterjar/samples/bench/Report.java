package io.clusterjar.samples.bench;

import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/** A part of the Markdown output of {@link Benchmarks}, printed as it grows. A figure that was not measured is NaN. */
final class Report {
    private static final int MAX_COLUMNS = 120;
    private static final String NOT_MEASURED = "n/a";

    private final StringBuilder markdown = new StringBuilder();
    private final StringBuilder methods = new StringBuilder();
    private final PrintStream out;
    private String title = "";
    private boolean incomplete;

    Report(PrintStream out) {
        this.out = out;
    }

    String markdown() {
        return markdown.toString();
    }

    /** Returns the Markdown for the page of methods. */
    String methods() {
        return methods.toString();
    }

    String title() {
        return title;
    }

    /** Returns a link to the heading. */
    String link() {
        String anchor = title.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "");
        return "[" + title + "](#" + anchor.replace(' ', '-') + ")";
    }

    /** Adds a paragraph on why figures are missing. The top of the page lists such sections. */
    void omission(String reason) {
        incomplete = true;
        paragraph(reason);
    }

    boolean isIncomplete() {
        return incomplete;
    }

    void heading(String title) {
        this.title = title;
        block("## " + title);
    }

    /** Describes a section. The first sentence precedes its figures, and the others go to the page of methods. */
    void method(String text) {
        String[] parts = text.strip().split("(?<=\\.)\\s+(?=[A-Z0-9`\"])", 2);
        paragraph(parts[0]);
        if (parts.length > 1) {
            methods.append("### ")
                    .append(title)
                    .append("\n\n")
                    .append(wrap(parts[1]))
                    .append("\n\n");
            out.print(wrap(parts[1]) + "\n\n");
        }
    }

    void paragraph(String text) {
        block(wrap(text));
    }

    private static String wrap(String text) {
        StringBuilder wrapped = new StringBuilder();
        int lineStart = 0;
        for (String word : text.strip().split("\\s+", -1)) {
            if (wrapped.length() - lineStart + 1 + word.length() > MAX_COLUMNS) {
                lineStart = wrapped.append('\n').length();
            } else if (!wrapped.isEmpty()) {
                wrapped.append(' ');
            }
            wrapped.append(word);
        }
        return wrapped.toString();
    }

    /** Adds a table whose first row is the header. */
    void table(List<List<String>> rows) {
        StringBuilder table = new StringBuilder(row(rows.get(0)));
        table.append('\n').append("|---".repeat(rows.get(0).size())).append('|');
        rows.stream().skip(1).forEach(cells -> table.append('\n').append(row(cells)));
        block(table.toString());
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    private void block(String text) {
        markdown.append(text).append("\n\n");
        out.print(text + "\n\n");
    }

    static String time(double ms) {
        if (ms >= 1000) {
            return format("%.2f s", ms / 1000);
        }
        return format(ms < 10 ? "%.1f ms" : "%.0f ms", ms);
    }

    static String ratio(double value, double reference) {
        double ratio = value / reference;
        return format(ratio >= 10 ? "%.0f" : ratio >= 0.01 ? "%.2f" : "%.4f", ratio);
    }

    /** Formats a figure with three significant digits. */
    static String rounded(double value) {
        return String.format(
                Locale.ROOT,
                value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f",
                new BigDecimal(value).round(new MathContext(3)));
    }

    static String count(int count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    static String format(String pattern, double value) {
        return Double.isFinite(value) ? String.format(Locale.ROOT, pattern, value) : NOT_MEASURED;
    }
}
