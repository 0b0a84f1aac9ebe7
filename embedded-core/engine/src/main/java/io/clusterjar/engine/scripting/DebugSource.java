package io.clusterjar.engine.scripting;

import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;

/** The source lines, current line and breakpoints of a debugged script. Line numbers start at 1. */
final class DebugSource {
    static final int MAX_BREAKPOINTS = 64;

    private final String[] lines;
    private final List<Integer> breakpoints = new ArrayList<>();
    /** The line that is running or runs next. */
    private int current;

    DebugSource(byte[] source) {
        int end = source.length;
        while (end > 0 && (source[end - 1] == '\n' || source[end - 1] == '\r')) {
            end--;
        }
        lines = Bytes.text(source, 0, end).split("\n", -1);
    }

    int current() {
        return current;
    }

    void current(int line) {
        current = line;
    }

    List<Integer> breakpoints() {
        return breakpoints;
    }

    boolean isBreakpoint(int line) {
        return breakpoints.contains(line);
    }

    /** Adds a breakpoint. Returns false if the line does not exist. */
    boolean addBreakpoint(long line) {
        if (line <= 0 || line > lines.length) {
            return false;
        }
        if (!isBreakpoint((int) line)) {
            breakpoints.add((int) line);
        }
        return true;
    }

    /** Removes a breakpoint. Returns false if there was none. */
    boolean removeBreakpoint(long line) {
        return breakpoints.removeIf(breakpoint -> breakpoint == line);
    }

    /** Prints the lines within {@code context} lines of {@code around}. */
    void list(int around, int context, DebugLog log) {
        for (int line = 1; line <= lines.length; line++) {
            if (Math.abs((long) around - line) <= context) {
                printLine(line, log);
            }
        }
    }

    void printLine(int line, DebugLog log) {
        String mark = isBreakpoint(line) ? "#" : " ";
        String text = line > 0 && line <= lines.length ? lines[line - 1] : "<out of range source code line>";
        StringBuilder output =
                new StringBuilder(line == current ? "->" : "  ").append(mark).append(line);
        while (output.length() < 6) {
            output.append(' ');
        }
        log.add(output.append(' ').append(text).toString());
    }
}
