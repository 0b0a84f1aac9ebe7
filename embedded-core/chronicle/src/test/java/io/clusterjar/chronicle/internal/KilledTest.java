package io.clusterjar.chronicle.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a JVM at random moments, and checks that a restart finds every acknowledged write and no partial one.
 * {@code -Dclusterjar.test.kills=1000} sets the number of rounds.
 */
@Timeout(value = 5, unit = TimeUnit.HOURS)
@Tag("slow")
class KilledTest {
    private static final int ROUNDS = Integer.getInteger("clusterjar.test.kills", Tier.isLong() ? 10 : 4);
    /** The workload starts again above this size, so that later rounds are no slower. */
    private static final int MAX_ENTRIES = 5000;
    /** The maximum delay before the kill in each phase: about the duration of that phase. */
    private static final Map<String, Integer> PAUSES_MS =
            Map.of(DurabilityWorkload.OPENS, 500, DurabilityWorkload.CHECKPOINT, 30);
    /** The round from which a class data sharing archive pays off. */
    private static final int ARCHIVE_ROUND = 2;

    @TempDir
    Path directory;

    @TempDir
    Path classes;

    private final SplittableRandom random = new SplittableRandom();
    private List<String> flags = JavaProcess.flags();

    /** Starts the workload, kills it at a random moment, and returns the last acknowledged entry. */
    private long writeUntilKilled(int round, long before, String digest) throws IOException, InterruptedException {
        String killPoint = switch (random.nextInt(4)) {
            case 0 -> DurabilityWorkload.OPENS;
            case 1 -> DurabilityWorkload.CHECKPOINT;
            default -> Long.toString(before + random.nextInt(1, 400));
        };
        Process process = JavaProcess.of(flags, DurabilityWorkload.class, directory.toString(), digest)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        long acknowledged = before;
        try (BufferedReader lines = process.inputReader()) {
            String line = lines.readLine();
            for (; line != null && !line.equals(killPoint); line = lines.readLine()) {
                acknowledged = entry(line, acknowledged);
            }
            boolean ended = line == null || endsWithin(process, killPoint);
            assertThat(ended).as("round %d: it ended by itself", round).isFalse();
            process.toHandle().destroyForcibly(); // Process.destroyForcibly would close the output stream
            for (; line != null; line = lines.readLine()) { // output written before the kill
                acknowledged = entry(line, acknowledged);
            }
        }
        process.waitFor();
        return acknowledged;
    }

    /** Lets the process run for part of the phase. Returns true if it exits meanwhile. */
    private boolean endsWithin(Process process, String killPoint) throws InterruptedException {
        boolean ended = false;
        Path checkpoint = directory.resolve("node-1/temp-checkpoint");
        for (int waits = 0;
                killPoint.equals(DurabilityWorkload.CHECKPOINT) && !ended && !Files.exists(checkpoint);
                waits++) {
            assertThat(waits).as("looks for a checkpoint, in vain").isLessThan(60_000);
            ended = process.waitFor(1, TimeUnit.MILLISECONDS);
        }
        int pauseMs = PAUSES_MS.getOrDefault(killPoint, 0);
        return ended || process.waitFor(random.nextInt(pauseMs * 1000 + 1), TimeUnit.MICROSECONDS);
    }

    private static long entry(String line, long before) {
        return line.equals(DurabilityWorkload.OPENS) || line.equals(DurabilityWorkload.CHECKPOINT)
                ? before
                : Long.parseLong(line);
    }

    @Test
    void shouldLoseNothingThatWasAcknowledgedWhenItIsKilled() throws Exception {
        long last = 0;
        String digest = "0".repeat(40);
        for (int round = 0; round < ROUNDS; round++) {
            if (round == ARCHIVE_ROUND) {
                flags = CdsArchive.flags(
                        classes, DurabilityWorkload.class, directory.toString(), "another digest: it ends");
            }
            long acknowledged = writeUntilKilled(round, last, digest);
            try (EmbeddedRedis redis = DurabilityWorkload.node(directory).start();
                    LocalClient client = redis.client()) {
                last = DurabilityWorkload.last(client);
                assertThat(last).as("round %d", round).isBetween(acknowledged, acknowledged + 1);
                assertThat(DurabilityWorkload.findInconsistency(client, last))
                        .as("round %d, entry %d", round, last)
                        .isNull();
                if (last > MAX_ENTRIES) {
                    client.execute("FLUSHALL");
                    last = 0;
                }
                digest = DurabilityWorkload.digest(client);
                if (round % 2 == 0) {
                    redis.initialMaster().crash(); // also covers an in-process crash
                }
            }
        }
    }
}
