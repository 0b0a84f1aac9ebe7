package io.clusterjar.cli.support;

import static java.util.Objects.requireNonNull;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Prints rows in aligned columns. Control characters in the cells are escaped. */
public final class Table {
    private static final int GAP = 2;

    private final List<List<String>> rows = new ArrayList<>();

    /** Creates an empty table. */
    public Table() {}

    /** Adds a row. */
    public Table row(String... cells) {
        rows.add(Arrays.stream(requireNonNull(cells, "cells")).map(Text::line).toList());
        return this;
    }

    /** Prints the rows. */
    public void print(PrintStream out) {
        requireNonNull(out, "out");
        int[] widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
        for (List<String> row : rows) {
            for (int i = 0; i < row.size(); i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < row.size(); i++) {
                line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + GAP));
            }
            out.println(line.toString().stripTrailing());
        }
    }
}
