package io.clusterjar.testing.replay;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.replay.Recording.Scenario;
import io.clusterjar.testing.replay.Recording.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Replays {@link Recording}s in RESP2 and RESP3 against a standalone server on loopback, which it empties. A recording
 * fails if a reply, a propagated command or a notification differs, unless the request is one of its
 * {@link AcceptedDifferences}. It also fails if an accepted difference does not occur.
 *
 * <p>System properties narrow a run:
 *
 * <ul>
 *   <li>{@code replay.files}: the names of the recordings, separated by commas, without {@code .txt}
 *   <li>{@code replay.scenario}: a part of the names of the scenarios
 *   <li>{@code replay.show}: the number of differences to show for each recording, 10 by default
 *   <li>{@code replay.summary=true}: prints the share of matching replies of the recordings that pass too
 * </ul>
 */
public final class Replay {
    private static final int DEFAULT_SHOWN = 10;

    private Replay() {}

    /** Returns a test for each {@code .txt} file in a directory, for a {@code @TestFactory} method. */
    public static List<DynamicTest> tests(int port, Path directory) {
        return recordings(directory).stream()
                .map(file -> dynamicTest(name(file), () -> assertMatches(port, file)))
                .toList();
    }

    static List<Path> recordings(Path directory) {
        String wanted = System.getProperty("replay.files");
        List<Path> recordings;
        try (Stream<Path> files = Files.list(directory)) {
            recordings = files.filter(file -> file.toString().endsWith(".txt"))
                    .filter(file -> wanted == null || ("," + wanted + ",").contains("," + name(file) + ","))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (recordings.isEmpty()) {
            throw new IllegalArgumentException(
                    "directory=" + directory + " has no recording" + (wanted == null ? "" : " named " + wanted));
        }
        return recordings;
    }

    private static String name(Path file) {
        return file.getFileName().toString().replaceFirst("\\.txt$", "");
    }

    /** Replays one recording. */
    public static void assertMatches(int port, Path file) {
        String wanted = System.getProperty("replay.scenario", "");
        Recording recording = Recording.read(file);
        ReplayResult result = new ReplayResult(file);
        try (ReplayedServer server = new ReplayedServer(port, recording)) {
            for (Scenario scenario : recording.scenarios()) {
                if (scenario.name().contains(wanted)) {
                    run(server, scenario, 2, result);
                    run(server, scenario, 3, result);
                }
            }
        }
        if (result.replies() == 0 && wanted.isEmpty()) {
            throw new AssertionError(file + " has no requests");
        }
        List<String> problems = result.problems(Integer.getInteger("replay.show", DEFAULT_SHOWN), wanted.isEmpty());
        if (!problems.isEmpty()) {
            throw new AssertionError(result.summary() + "\n" + String.join("\n", problems));
        }
        if (Boolean.getBoolean("replay.summary") && result.replies() > 0) {
            System.out.println(result.summary());
        }
    }

    private static void run(ReplayedServer server, Scenario scenario, int protocol, ReplayResult result) {
        server.empty();
        boolean configures = false;
        try (RespClient client = server.connect(protocol)) {
            for (Step step : scenario.steps()) {
                configures |= step.request.get(0).toUpperCase(Locale.ROOT).endsWith("CONFIG");
                try {
                    result.compareReply(scenario, step, protocol, client.call(step.request.toArray(String[]::new)));
                } catch (UncheckedIOException e) {
                    throw new AssertionError("No reply to line " + step.line + ": " + step.request, e);
                }
                result.compareEffects(scenario, step, server.effects());
            }
        }
        if (configures) {
            server.revertParameters();
        }
    }
}
