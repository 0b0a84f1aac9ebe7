package io.clusterjar.engine.admin;

import java.util.List;

/** The chart of {@code LATENCY GRAPH}: one column per sample, four rows high, labelled with the sample's age. */
final class LatencyGraph {
    private static final int COLUMNS = 80;
    private static final int ROWS = 4;
    /** The three fill levels within a row. */
    private static final String HEIGHTS = "_o#";

    private static final char FULL = '|';

    private LatencyGraph() {}

    static String of(LatencyMonitor.Event event, long nowSeconds) {
        List<LatencyMonitor.Sample> samples = event.samples();
        long high = samples.stream()
                .mapToLong(LatencyMonitor.Sample::latencyMs)
                .max()
                .orElseThrow();
        long low = samples.stream()
                .mapToLong(LatencyMonitor.Sample::latencyMs)
                .min()
                .orElseThrow();
        StringBuilder text = new StringBuilder();
        text.append(event.name())
                .append(" - high ")
                .append(high)
                .append(" ms, low ")
                .append(low);
        text.append(" ms (all time high ").append(event.maxMs()).append(" ms)\n");
        text.append("-".repeat(COLUMNS)).append('\n');
        for (int from = 0; from < samples.size(); from += COLUMNS) {
            if (from > 0) {
                text.append('\n');
            }
            draw(text, samples.subList(from, Math.min(samples.size(), from + COLUMNS)), low, high, nowSeconds);
        }
        return text.toString();
    }

    private static void draw(
            StringBuilder text, List<LatencyMonitor.Sample> samples, long low, long high, long nowSeconds) {
        int steps = HEIGHTS.length() * ROWS;
        for (int definition = ROWS - 1; definition >= 0; definition--) {
            for (LatencyMonitor.Sample sample : samples) {
                long height = Math.min(steps - 1, (sample.latencyMs() - low) * steps / Math.max(1, high - low));
                long above = height - (long) definition * HEIGHTS.length();
                text.append(above < 0 ? ' ' : above < HEIGHTS.length() ? HEIGHTS.charAt((int) above) : FULL);
            }
            text.append('\n');
        }
        text.append(" ".repeat(samples.size())).append('\n');
        List<String> labels = samples.stream()
                .map(sample -> age(nowSeconds - sample.timeSeconds()))
                .toList();
        int longest = labels.stream().mapToInt(String::length).max().orElse(0);
        for (int i = 0; i < longest; i++) {
            for (String label : labels) {
                text.append(i < label.length() ? label.charAt(i) : ' ');
            }
            text.append('\n');
        }
    }

    private static String age(long seconds) {
        if (seconds < 60) {
            return seconds + "s";
        }
        if (seconds < 60 * 60) {
            return seconds / 60 + "m";
        }
        return seconds < 24 * 60 * 60 ? seconds / (60 * 60) + "h" : seconds / (24 * 60 * 60) + "d";
    }
}
