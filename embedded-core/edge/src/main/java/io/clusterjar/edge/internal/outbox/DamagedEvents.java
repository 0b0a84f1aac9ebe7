package io.clusterjar.edge.internal.outbox;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Counts the undelivered events in the part of an AOF that the outbox's node has set aside last. */
final class DamagedEvents {
    private static final List<String> ADD = List.of("$4", "XADD", "$6", EventQueue.EVENTS);
    private static final List<String> REMOVE = List.of("$4", "XDEL", "$6", EventQueue.EVENTS);
    /** The words of a removal that are no events: the command, the key, and the ID 0-0. */
    private static final int OTHER_WORDS = 3;

    private long added;
    private long removed;

    private DamagedEvents() {}

    /**
     * Returns the number, which is an estimate, because the commands that it counts have no valid checksum.
     *
     * @param intactEvents the events that precede the damage, and that the first removals after it refer to
     */
    static long count(Path nodeDirectory, long intactEvents) {
        DamagedEvents events = new DamagedEvents();
        try {
            Path newest = children(nodeDirectory, "damaged-\\d+\\.appendonlydir").stream()
                    .max(Comparator.comparing(set ->
                            Integer.valueOf(String.valueOf(set.getFileName()).replaceAll("\\D", ""))))
                    .orElse(null);
            for (Path file : newest == null ? List.<Path>of() : children(newest, ".*\\.incr\\.aof")) {
                events.scan(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Math.max(0, Math.min(events.added, intactEvents + events.added - events.removed));
    }

    private static List<Path> children(Path directory, String pattern) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches(pattern))
                    .toList();
        }
    }

    private void scan(Path file) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            List<String> command = new ArrayList<>();
            long words = 0;
            for (String line; (line = lines.readLine()) != null; ) {
                if (line.matches("\\*\\d{1,9}")) {
                    words = Long.parseLong(line.substring(1));
                    command.clear();
                } else if (command.size() < ADD.size()) {
                    command.add(line);
                    added += command.equals(ADD) ? 1 : 0;
                    removed += command.equals(REMOVE) ? words - OTHER_WORDS : 0;
                }
            }
        }
    }
}
