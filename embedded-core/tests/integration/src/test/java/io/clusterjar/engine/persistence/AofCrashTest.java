package io.clusterjar.engine.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a JVM at random points while clients write, and checks that each node restarts with the data that its
 * {@code appendfsync} policy guarantees. {@code -Dclusterjar.test.rounds=1000} runs more rounds.
 */
@Timeout(value = 5, unit = TimeUnit.HOURS)
@Tag("slow")
class AofCrashTest {
    private static final int ROUNDS = Integer.getInteger("clusterjar.test.rounds", Tier.select(6, 6, 20));
    private static final long SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final List<String> POLICIES = List.of("always", "everysec", "no");
    private static final int PIPELINE = 16;
    private static final int MAX_WRITES = 2000;
    /** Limit on retained writes, so that later rounds do not become slower. */
    private static final int MAX_KEPT = 10_000;
    /** Longest time that {@code everysec} can buffer a write: the wait for a running fsync plus one iteration. */
    private static final long WINDOW_MS = 2100;

    private static final String PORT = "port ";

    @TempDir
    Path directory;

    private final SplittableRandom random = new SplittableRandom(SEED);

    /** An acknowledged write. {@code atMs} is server time, or 0 for data from earlier rounds. */
    private record Acknowledged(long number, long atMs) {}

    /** Runs one node per fsync policy, so that one kill affects all of them. */
    static final class Application {
        private Application() {}

        public static void main(String[] args) throws IOException {
            for (String fsync : POLICIES) {
                System.out.println(PORT + start(Path.of(args[0]), fsync).port());
            }
            System.in.read(); // Blocks until the JVM is killed.
            System.exit(0);
        }
    }

    private static EmbeddedRedis start(Path directory, String fsync) {
        return EmbeddedRedis.builder()
                .directory(directory.resolve(fsync))
                .config("appendonly", "yes")
                .config("appendfsync", fsync)
                .start();
    }

    @Test
    void shouldKeepGuaranteedWritesWhenTheJvmIsKilled() throws Exception {
        long[] next = new long[POLICIES.size()];
        for (int round = 0; round < ROUNDS; round++) {
            String where = "round " + round + " of seed " + SEED;
            List<Writer> writers = new ArrayList<>();
            Process jvm = OtherJvm.start(
                    System.getProperty("java.home"),
                    List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto"),
                    Application.class,
                    directory.toString());
            try (BufferedReader printed = jvm.inputReader()) {
                for (long first : next) {
                    String line = printed.readLine();
                    assertThat(line).as(where).startsWith(PORT);
                    writers.add(new Writer(Integer.parseInt(line.substring(PORT.length())), first));
                }
                writeUntilKilled(jvm, writers);
            } finally {
                jvm.destroyForcibly().waitFor();
            }
            for (int i = 0; i < next.length; i++) {
                next[i] = check(POLICIES.get(i), writers.get(i).acknowledged, where + ", " + POLICIES.get(i));
            }
        }
    }

    private void writeUntilKilled(Process jvm, List<Writer> writers) throws IOException {
        int writes = random.nextInt(MAX_WRITES);
        List<Writer> connected = new ArrayList<>(writers);
        for (int write = 0; !connected.isEmpty(); write++) {
            boolean killed = write >= writes;
            if (write % PIPELINE == 0 && write <= writes) {
                for (Writer writer : writers) {
                    writer.send();
                }
            }
            if (write == writes) {
                jvm.destroyForcibly(); // The rest of the pipeline is still in progress.
            }
            connected.removeIf(writer -> !writer.read(killed));
        }
    }

    /**
     * A client of one node. Each write is a transaction that appends the next number to a list and increments a
     * counter.
     */
    private final class Writer {
        final Deque<Acknowledged> acknowledged = new ArrayDeque<>();
        private final Socket socket;
        private final RespClient client;
        private final long rewritten;
        private long sent;

        Writer(int port, long first) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            client = new RespClient(socket);
            rewritten = first + random.nextInt(MAX_WRITES);
            sent = first;
            acknowledged.add(new Acknowledged(first - 1, 0));
        }

        void send() throws IOException {
            if (sent <= rewritten && sent + PIPELINE > rewritten) {
                client.call("BGREWRITEAOF");
            }
            for (int i = 0; i < PIPELINE; i++) {
                String write = "MULTI\r\nTIME\r\nRPUSH list " + sent++ + "\r\nINCR count\r\nEXEC\r\n";
                socket.getOutputStream().write(write.getBytes(StandardCharsets.ISO_8859_1));
            }
        }

        /**
         * Reads the replies to one write. Returns false at the end of the stream, which is allowed only if
         * {@code killed}.
         */
        boolean read(boolean killed) {
            try {
                for (int reply = 0; reply < 4; reply++) {
                    client.read();
                }
                acknowledged.add(new Acknowledged(acknowledged.getLast().number + 1, timeOf(client.read())));
                return true;
            } catch (UncheckedIOException e) {
                if (!killed) {
                    throw e;
                }
                client.close();
                return false;
            }
        }
    }

    /** Returns the time from the reply to a transaction that starts with {@code TIME}. */
    private static long timeOf(byte[] replies) {
        String[] lines = new String(replies, StandardCharsets.ISO_8859_1).split("\r\n");
        return Long.parseLong(lines[3]) * 1000 + Long.parseLong(lines[5]) / 1000;
    }

    /** Reopens the node in this JVM, verifies its data and returns the number of the next write. */
    private long check(String fsync, Deque<Acknowledged> acknowledged, String where) {
        try (EmbeddedRedis redis = start(directory, fsync)) {
            Collection<?> list = (Collection<?>) redis.initialMaster().execute("LRANGE", "list", "0", "-1");
            long number = 0;
            for (Object element : list) {
                assertThat(element).as(where).isEqualTo(Long.toString(number++));
            }
            if (number > 0) {
                assertThat(redis.initialMaster().execute("GET", "count"))
                        .as(where)
                        .isEqualTo(Long.toString(number));
            }
            long lastMs = acknowledged.getLast().atMs; // The kill happened after this time.
            for (Acknowledged one : acknowledged) {
                boolean guaranteed = !fsync.equals("everysec") || one.atMs == 0 || lastMs - one.atMs > WINDOW_MS;
                assertThat(one.number < number || !guaranteed)
                        .as("%s: write %d is there, of %d", where, one.number, number)
                        .isTrue();
            }
            if (number < MAX_KEPT) {
                return number;
            }
            redis.initialMaster().execute("FLUSHALL");
            return 0;
        }
    }
}
