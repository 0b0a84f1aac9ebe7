package io.clusterjar.server;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * A node's log in Redis' format: process ID, role, time, level and text. Thread-safe. The file is reopened for each
 * line, so it can be rotated at any time.
 */
final class ServerLog {
    /** Log levels, in the order of {@code loglevel}. */
    enum Level {
        DEBUG('.'),
        VERBOSE('-'),
        NOTICE('*'),
        WARNING('#');

        private final char sign;

        Level(char sign) {
            this.sign = sign;
        }
    }

    private static final String[] MONTHS = {
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"
    };

    private final long processId;
    private final PrintStream console;
    private volatile @Nullable Path file;
    private volatile char role = 'C';
    private volatile int minLevel = Level.NOTICE.ordinal();

    /** Writes to {@code console} until a file is set. */
    ServerLog(long processId, PrintStream console) {
        this.processId = processId;
        this.console = console;
    }

    void writeTo(@Nullable Path newFile) {
        file = newFile;
    }

    /** Sets the role letter: {@code M} master, {@code S} replica, {@code X} sentinel, {@code C} during start-up. */
    void setRole(char letter) {
        role = letter;
    }

    /** Sets the lowest level to log, by ordinal. A value above all levels disables logging. */
    void setMinLevel(int level) {
        minLevel = level;
    }

    void notice(String text) {
        log(Level.NOTICE, text);
    }

    void warning(String text) {
        log(Level.WARNING, text);
    }

    void log(Level level, String text) {
        if (level.ordinal() < minLevel) {
            return;
        }
        String line = processId + ":" + role + " " + now() + " " + level.sign + " " + text + "\n";
        Path to = file;
        if (to == null) {
            console.print(line);
            console.flush();
            return;
        }
        try {
            Files.write(
                    to, line.getBytes(StandardCharsets.UTF_8), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException _) {
            console.print(line); // a full disk must not stop the server or lose the line
        }
    }

    /**
     * Formats the time as {@code 23 Dec 2026 12:30:05.123}. Loading a formatter would take longer than starting a node.
     */
    private static String now() {
        long ms = System.currentTimeMillis();
        long localMs = ms + TimeZone.getDefault().getOffset(ms);
        LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(localMs, 1000), 0, ZoneOffset.UTC);
        return twoDigits(time.getDayOfMonth()) + " " + MONTHS[time.getMonthValue() - 1] + " " + time.getYear() + " "
                + twoDigits(time.getHour()) + ":" + twoDigits(time.getMinute()) + ":" + twoDigits(time.getSecond())
                + "."
                + Long.toString(1000 + Math.floorMod(localMs, 1000L)).substring(1);
    }

    private static String twoDigits(int number) {
        return number < 10 ? "0" + number : Integer.toString(number);
    }
}
