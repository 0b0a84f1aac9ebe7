package io.clusterjar.engine.config;

import java.util.ArrayList;
import java.util.List;

/**
 * The files that a parser is currently reading. Detects include cycles and limits the nesting, the number and the total
 * size of included files. Used by one thread.
 */
public final class IncludeStack {
    public static final int MAX_DEPTH = 16;

    /** The maximum number of includes in one configuration. A file that is included twice counts twice. */
    public static final int MAX_INCLUDES = 10_000;

    private final List<File> open = new ArrayList<>();
    private int includes;
    private long totalBytes;

    /**
     * A file that can include others.
     *
     * @param identity equal for all paths that lead to the same file
     */
    public record File(ConfigSource source, String identity) {
        public File(ConfigSource source) {
            this(source, source.name());
        }
    }

    /**
     * Starts reading a file, which is the top-level file if no other is open.
     *
     * @throws IllegalArgumentException if the file is already open or a limit is exceeded
     */
    public void push(File file) {
        String name = file.source().name();
        int first = open.stream().map(File::identity).toList().indexOf(file.identity());
        if (first >= 0) {
            StringBuilder cycle = new StringBuilder("include cycle: ");
            open.subList(first, open.size())
                    .forEach(each -> cycle.append(each.source().name()).append(" -> "));
            throw new IllegalArgumentException(cycle + name);
        }
        if (open.size() > MAX_DEPTH) {
            throw exceeded(name, MAX_DEPTH + " nested includes");
        }
        if (!open.isEmpty() && ++includes > MAX_INCLUDES) {
            throw exceeded(name, MAX_INCLUDES + " includes");
        }
        totalBytes += file.source().text().length();
        if (!open.isEmpty() && totalBytes > ConfigSource.MAX_BYTES) {
            throw exceeded(name, ConfigSource.MAX_BYTES + " bytes for all files together");
        }
        open.add(file);
    }

    /** Finishes reading the innermost file. */
    public void pop() {
        open.removeLast();
    }

    private static IllegalArgumentException exceeded(String name, String limit) {
        return new IllegalArgumentException("including " + name + " exceeds the limit of " + limit);
    }
}
