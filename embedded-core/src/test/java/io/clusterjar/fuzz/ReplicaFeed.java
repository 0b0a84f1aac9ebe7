package io.clusterjar.fuzz;

import io.clusterjar.base.Bytes;
import io.clusterjar.testing.RespText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Reads a server's replication stream as lines of text. */
final class ReplicaFeed implements AutoCloseable {
    private static final String MARK = "fuzz-mark";
    private static final Set<String> FRAMES = Set.of("MULTI", "EXEC", "PING", "REPLCONF");
    private static final long TOLERANCE_MS = 20_000;
    private static final int TIME_DIGITS = 13;
    private static final int MAX_DIGITS = 18;

    private final Wire control;
    private final Wire stream;
    private String database = "0";
    private int marks;

    ReplicaFeed(int port, Wire control) {
        this.control = control;
        control.call("CONFIG SET repl-timeout 1000000"); // this replica sends no acknowledgements
        stream = new Wire(port);
        stream.becomeReplica();
    }

    /** Publishes a marker that ends the current section of the stream. */
    void mark() {
        control.send("PUBLISH " + MARK + " " + ++marks);
    }

    /** Returns the commands up to the last {@link #mark}, without transaction markers and heartbeats. */
    List<String> sent() {
        control.read();
        List<String> lines = new ArrayList<>();
        while (true) {
            byte[][] words = RespText.wordsOf(stream.read());
            String command = Bytes.text(words[0]).toUpperCase(Locale.ROOT);
            if (command.equals("SELECT")) {
                database = Bytes.text(words[1]);
            } else if (command.equals("PUBLISH") && Bytes.text(words[1]).equals(MARK)) {
                return lines;
            } else if (!FRAMES.contains(command)) {
                add(lines, command, words);
            }
        }
    }

    /**
     * Adds a line. Omits the members of SREM, which are random after SPOP, and merges the one SREM per member that
     * Redis sent before 7.2.
     */
    private void add(List<String> lines, String command, byte[][] words) {
        if (!command.equals("SREM")) {
            lines.add(database + ": " + RespText.line(words));
            return;
        }
        String line = database + ": SREM " + RespText.show(words[1]) + " ...";
        if (lines.isEmpty() || !lines.get(lines.size() - 1).equals(line)) {
            lines.add(line);
        }
    }

    /** Returns true if two lines are equal, apart from clock skew in timestamps. */
    static boolean same(String theirs, String ours) {
        if (theirs.equals(ours)) {
            return true;
        }
        String[] a = theirs.split(" ");
        String[] b = ours.split(" ");
        boolean same = a.length == b.length;
        for (int i = 0; same && i < a.length; i++) {
            same = a[i].equals(b[i])
                    || isTime(a[i])
                            && isTime(b[i])
                            && Math.abs(Long.parseLong(a[i]) - Long.parseLong(b[i])) < TOLERANCE_MS;
        }
        return same;
    }

    private static boolean isTime(String word) {
        return word.length() >= TIME_DIGITS
                && word.length() <= MAX_DIGITS
                && word.chars().allMatch(Character::isDigit);
    }

    @Override
    public void close() {
        stream.close();
    }
}
