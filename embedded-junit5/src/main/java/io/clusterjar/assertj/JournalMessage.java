package io.clusterjar.assertj;

import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import java.util.List;

/** Formats failure messages for journal assertions. */
final class JournalMessage {
    private static final int MAX_LINES = 20;

    private JournalMessage() {}

    static String of(Journal journal, String expected, List<JournalEntry> found) {
        StringBuilder out = new StringBuilder(expected);
        append(out, found);
        List<JournalEntry> all = journal.entries();
        List<JournalEntry> waiting = journal.waiting();
        if (all.isEmpty() && waiting.isEmpty()) {
            out.append("\nno requests were recorded");
        }
        if (!all.isEmpty()) {
            out.append("\nrecorded requests");
            append(out, all);
        }
        if (!waiting.isEmpty()) {
            out.append("\npending requests");
            append(out, waiting);
        }
        return FailureMessage.expecting(out.toString(), journal.deployment());
    }

    private static void append(StringBuilder out, List<JournalEntry> entries) {
        int left = Math.max(0, entries.size() - MAX_LINES);
        out.append(left == 0 ? "" : ", the last " + MAX_LINES + " of " + entries.size());
        out.append(entries.isEmpty() ? "" : ":");
        entries.subList(left, entries.size())
                .forEach(entry -> out.append("\n  ").append(entry));
    }

    /** Returns a failure message if the journal has dropped entries, or else an empty string. */
    static String forgotten(Journal journal) {
        return journal.droppedCount() == 0
                ? ""
                : "\nExpecting a complete journal, but it dropped the first " + journal.droppedCount()
                        + " entries: call clear() before the requests that you count";
    }
}
