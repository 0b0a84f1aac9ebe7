package io.clusterjar.api.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A row of a table: configuration files, and the outcome of a failover with them.
 *
 * <pre>
 * group TITLE
 *   FILE: LINE; LINE        the first lines of that file in each row of the group
 * row TITLE
 *   FILE: LINE; !LINE
 *   works                   or: fails at STEP: EVIDENCE
 * </pre>
 *
 * <p>{@code master.conf} and {@code replica.conf} replace the shared {@code redis.conf}. The error of an embedded start
 * must name one of the lines that begin with {@code !}. A lone {@code !} accepts any mention of its file, which lacks a
 * line. The evidence is a regular expression for the logs and the state of the real servers.
 *
 * <p>{@code reports.conf} adds a second replica, and {@code other.conf} is the file of all sentinels but the first. The
 * lines of a file {@code NAME.crt} are a {@link CertificateRecipe}.
 *
 * <p>All passwords begin with {@link #SECRET}. The test's own client logs in as the user {@code admin}, or else with
 * {@code requirepass}.
 *
 * @param culprits the marked lines, such as {@code redis.conf:2}; empty if the deployment must start
 * @param failure null if the failover works on real servers
 */
record FileSet(
        String name,
        Map<String, List<String>> files,
        List<String> culprits,
        @Nullable Failure failure) {
    static final String SECRET = "hush-";
    static final String MASTER_NAME = "shop";
    static final String SENTINEL_FILE = "sentinel.conf";
    static final String OTHER_SENTINELS_FILE = "other.conf";
    static final String SECOND_REPLICA_FILE = "reports.conf";
    static final int SENTINELS = 3;

    private static final Pattern FILE = Pattern.compile("(\\w+\\.\\w+): (.*)");
    private static final Pattern FAILURE = Pattern.compile("fails at (\\w+): (.*)");

    /** The steps of a failover. A promoted replica must also accept a write. */
    enum Step {
        START,
        SYNC,
        PROMOTION,
        REJOIN
    }

    record Failure(Step step, Pattern evidence) {}

    /** Reads the table {@code TOPOLOGY-failovers.txt}. */
    static List<FileSet> read(String topology) throws IOException {
        List<FileSet> rows = new ArrayList<>();
        List<String> shared = new ArrayList<>();
        List<String> current = shared;
        String group = "";
        String name = "";
        for (String line : lines(topology + "-failovers.txt")) {
            Matcher failure = FAILURE.matcher(line);
            if (line.startsWith("group ")) {
                group = line.substring("group ".length());
                shared.clear();
                current = shared;
            } else if (line.startsWith("row ")) {
                name = topology + ", " + group + ": " + line.substring("row ".length());
                current = new ArrayList<>(shared);
            } else if (line.equals("works")) {
                rows.add(new FileSet(name, of(name, current, null).files(), List.of(), null));
            } else if (failure.matches()) {
                Step step = Step.valueOf(failure.group(1).toUpperCase(Locale.ROOT));
                rows.add(of(name, current, new Failure(step, Pattern.compile(failure.group(2), Pattern.DOTALL))));
            } else {
                current.add(line);
            }
        }
        return rows;
    }

    private static List<String> lines(String resource) throws IOException {
        try (InputStream in = FileSet.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }

    private static FileSet of(String name, List<String> entries, @Nullable Failure failure) {
        Map<String, List<String>> files = new LinkedHashMap<>();
        List<String> culprits = new ArrayList<>();
        for (String entry : entries) {
            Matcher file = FILE.matcher(entry);
            if (!file.matches()) {
                throw new IllegalArgumentException(name + ": expected FILE: LINES, but found " + entry);
            }
            List<String> lines = files.computeIfAbsent(file.group(1), _ -> new ArrayList<>());
            for (String line : file.group(2).split("; ", -1)) {
                if (line.equals("!")) {
                    culprits.add(file.group(1));
                } else if (line.startsWith("!")) {
                    lines.add(line.substring(1));
                    culprits.add(file.group(1) + ":" + lines.size());
                } else {
                    lines.add(line);
                }
            }
        }
        return new FileSet(name, files, culprits, failure);
    }

    boolean isCluster() {
        return !files.containsKey(SENTINEL_FILE);
    }

    String masterFile() {
        return files.containsKey("master.conf") ? "master.conf" : "redis.conf";
    }

    String replicaFile() {
        return files.containsKey("replica.conf") ? "replica.conf" : "redis.conf";
    }

    /** Returns the lines of a file, and those of the files that it names. */
    List<String> linesFrom(String file) {
        List<String> all = new ArrayList<>();
        for (String line : files.get(file)) {
            all.add(line);
            if (line.startsWith("include ") || line.startsWith("aclfile ")) {
                all.addAll(linesFrom(line.substring(line.indexOf(' ') + 1)));
            }
        }
        return all;
    }

    /** Writes the files and the certificates that they can name. */
    void writeTo(Path directory, Certificates certificates) throws IOException {
        Files.createDirectories(directory);
        for (Map.Entry<String, List<String>> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), String.join("\n", file.getValue()) + "\n");
        }
        for (Map.Entry<String, String> file : certificates.files().entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
    }
}
