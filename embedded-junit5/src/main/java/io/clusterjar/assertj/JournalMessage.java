package io.clusterjar.assertj;

import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import java.util.List;

/** Formats failure messages for journal assertions. */
final class JournalMessage {
    private static final int MAX_LINES = 4;

    private JournalMessage() {}

    static String of(Journal journal, String expected, List<JournalEntry> found) {
        StringBuilder out = new StringBuilder(expected);
        append(out, found);
        List<JournalEntry> all = journal.entries();
        List<JournalEntry> pending = journal.waiting();
        if (all.isEmpty() && pending.isEmpty()) {
            out.append("\nno requests were recorded");
        }
        if (!all.isEmpty()) {
            out.append("\nrecorded requests");
            append(out, all);
        }
        if (!pending.isEmpty()) {
            out.append("\npending requests");
            append(out, pending);
        }
        return FailureMessage.expecting(out.toString(), journal.deployment());
    }

    private static void append(StringBuilder out, List<JournalEntry> entries) {
        int omitted = Math.max(0, entries.size() - MAX_LINES);
        out.append(omitted == 0 ? "" : ", the last " + MAX_LINES + " of " + entries.size());
        out.append(entries.isEmpty() ? "" : ":");
        entries.subList(omitted, entries.size())
                .forEach(entry -> out.append("\n  ").append(entry));
    }

    /** Returns a failure message if the journal has dropped entries, or else an empty string. */
    static String droppedEntries(Journal journal) {
        return journal.droppedCount() == 0
                ? ""
                : "\nExpecting a complete journal, but it dropped the first " + journal.droppedCount()
                        + " entries: call clear() before the requests that you count";
    }
}
