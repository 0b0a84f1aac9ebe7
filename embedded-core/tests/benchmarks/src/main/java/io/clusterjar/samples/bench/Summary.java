package io.clusterjar.samples.bench;

import java.util.ArrayList;
import java.util.List;

/** The first table of the page: the results that the sections have selected. */
final class Summary {
    /** Results within this factor of each other count as similar. */
    private static final double SIMILAR_FACTOR = 1.2;

    /** The direction in which a figure improves. */
    enum Better {
        LOWER,
        HIGHER
    }

    /** A result of clusterjar, and its ratio to that of a peer. */
    record Row(String title, String result, String peer, double ratio, Better better) {
        String verdict() {
            double gain = better == Better.HIGHER ? ratio : 1 / ratio;
            return gain > SIMILAR_FACTOR ? "Better" : gain < 1 / SIMILAR_FACTOR ? "**Worse**" : "Similar";
        }
    }

    private Summary() {}

    static void write(Report report, List<Report> sections) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Measurement", "clusterjar", "Peer", "Ratio to the peer", "clusterjar is"));
        for (Report section : sections) {
            for (Row row : section.highlights()) {
                rows.add(List.of(
                        section.link(row.title()),
                        row.result(),
                        row.peer(),
                        Report.ratio(row.ratio(), 1),
                        row.verdict()));
            }
        }
        if (rows.size() > 1) {
            report.heading("Summary");
            report.table(rows);
            report.paragraph("Similar means within a factor of " + SIMILAR_FACTOR + ". Each link leads to the method.");
        }
        List<String> incomplete = sections.stream()
                .filter(Report::isIncomplete)
                .map(section -> section.link(section.title()))
                .toList();
        if (!incomplete.isEmpty()) {
            report.paragraph("**Figures are missing** in: " + String.join(", ", incomplete) + ".");
        }
    }
}
