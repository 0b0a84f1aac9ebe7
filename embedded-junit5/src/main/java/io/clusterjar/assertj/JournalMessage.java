package io.clusterjar.assertj;

import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import java.util.List;

/** What failed assertions about a journal say. */
final class JournalMessage {
    private static final int MAX_LINES = 20;

    private JournalMessage() {}

    /** What was expected, what was found of it, and what clients asked instead. */
    static String of(Journal journal, String expected, List<JournalEntry> found) {
        StringBuilder out = new StringBuilder(expected);
        append(out, found);
        List<JournalEntry> all = journal.entries();
        List<JournalEntry> waiting = journal.waiting();
        if (all.isEmpty() && waiting.isEmpty()) {
            out.append("\nclients asked nothing");
        }
        if (!all.isEmpty()) {
            out.append("\nwhat clients asked");
            append(out, all);
        }
        if (!waiting.isEmpty()) {
            out.append("\nwhat waits for its reply");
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

    /** Why nothing can be counted; empty when it can. */
    static String forgotten(Journal journal) {
        return journal.droppedCount() == 0
                ? ""
                : "\nExpecting the journal to know all, but it has forgotten the first " + journal.droppedCount()
                        + " entries: clear() it before what is to be counted";
    }
}
