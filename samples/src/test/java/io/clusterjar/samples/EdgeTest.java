package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.testing.OptionalPart;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;

/** Runs the edge sample in a separate JVM, kills it repeatedly, and cuts and restores its link. */
@Tag("slow")
class EdgeTest {
    private static final List<String> FLAGS = List.of(
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED");
    private static final int TIMEOUT_MS = 60_000;
    private static final Pattern PORT = Pattern.compile("redis-cli -p (\\d+) ");

    @TempDir
    Path directory;

    /** The sample, started from the command line. */
    private final class EdgeProcess implements AutoCloseable {
        private final Process process;
        private final Jedis copy;
        private final Jedis events;
        private final BufferedReader lines;

        EdgeProcess(int centre) throws IOException {
            process = java(Main.class, "edge", directory.resolve("box-1").toString(), "127.0.0.1:" + centre);
            lines = process.inputReader();
            copy = new Jedis("127.0.0.1", port(lines), TIMEOUT_MS);
            events = new Jedis("127.0.0.1", port(lines), TIMEOUT_MS);
        }

        private static int port(BufferedReader lines) throws IOException {
            String line = lines.readLine();
            while (line != null && !line.contains("redis-cli")) {
                line = lines.readLine();
            }
            Matcher port = PORT.matcher(String.valueOf(line));
            assertThat(port.find()).as("a port in: %s", line).isTrue();
            return Integer.parseInt(port.group(1));
        }

        void awaitOutput(String text) {
            assertThat(lines.lines().anyMatch(line -> line.contains(text)))
                    .as(text)
                    .isTrue();
        }

        void addEvent(int number) {
            events.xadd("events", StreamEntryID.NEW_ENTRY, Map.of("number", "" + number));
        }

        /** Kills the process without a clean shutdown. */
        @Override
        public void close() {
            copy.close();
            events.close();
            process.destroyForcibly().onExit().join();
        }
    }

    private static Process java(Class<?> main, String... args) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC"));
        command.addAll(FLAGS);
        command.add("-Djava.util.logging.config.file=none"); // a missing file turns the log off
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(args));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** The first version of the command sent events under their local IDs, and was stopped before it deleted two. */
    @Test
    @Tag("long")
    void shouldOpenADirectoryOfTheFirstVersionAndDeliverItsEventsOnce() throws IOException {
        OptionalPart.CHRONICLE.assumeAvailable();
        try (EmbeddedRedis centre = EmbeddedRedis.builder().start();
                Jedis central = new Jedis("127.0.0.1", centre.port(), TIMEOUT_MS)) {
            try (EmbeddedRedis copy = firstVersionNode("copy", 1_000_000);
                    EmbeddedRedis box = firstVersionNode("box", 100_000)) {
                copy.initialMaster().execute("SET", "price", "5");
                copy.initialMaster().execute("REPLICAOF", "127.0.0.1", "1");
                for (int i = 1; i <= 4; i++) {
                    box.initialMaster().execute("XADD", "events", "7-" + i, "number", "" + i);
                }
            }
            try (EdgeProcess offline = new EdgeProcess(1)) {
                assertThat(offline.copy.get("price")).isEqualTo("5");
                offline.addEvent(5);
            }
            central.xadd("events:box-1", new StreamEntryID(7, 1), Map.of("number", "1"));
            central.xadd("events:box-1", new StreamEntryID(7, 2), Map.of("number", "2"));
            try (EdgeProcess online = new EdgeProcess(centre.port())) {
                centre.await().until("all are sent", () -> online.events.xlen("events") == 0);
            }
            assertThat(central.xrange("events:box-1", "-", "+"))
                    .map(event -> event.getFields().get("number"))
                    .containsExactly("1", "2", "3", "4", "5");
        }
    }

    private EmbeddedRedis firstVersionNode(String name, long entries) {
        return EmbeddedRedis.builder()
                .name(name)
                .storage(ChronicleStorage.at(directory.resolve("box-1").resolve(name))
                        .expecting(entries, 200))
                .start();
    }

    /**
     * Returns true once the full resync is in the AOF. Until then, a killed process restarts with its previous data.
     */
    private static boolean isPersisted(Jedis copy) {
        String info = copy.info("persistence");
        return info.contains("aof_enabled:1")
                && info.contains("aof_rewrite_in_progress:0")
                && info.contains("aof_rewrite_scheduled:0");
    }

    private static long deliveredCount(LocalClient centralClient) {
        return centralClient.execute("XLEN", "events:box-1") instanceof Long count ? count : 0;
    }

    @Test
    void shouldDeliverEachEventOnceDespiteKillsAndLinkFailures() throws Exception {
        OptionalPart.CHRONICLE.assumeAvailable();
        try (EmbeddedRedis centre = EmbeddedRedis.builder().start();
                LocalClient centralClient = centre.client()) {
            centralClient.set("price", "5");
            int number = 0;
            for (int incarnation = 0; incarnation < 3; incarnation++) {
                Fault cut = centre.network().isolate(centre.initialMaster(), Cut.RESET);
                try (EdgeProcess box = new EdgeProcess(centre.port())) {
                    if (incarnation > 0) {
                        assertThat(box.copy.get("price")).as("without the link").isEqualTo("5");
                    }
                    for (int i = 0; i < 700; i++) {
                        box.addEvent(number++);
                    }
                    box.awaitOutput(" is down.");
                    cut.close();
                    box.awaitOutput(" is up.");
                    centre.await().until("the copy is complete", () -> "5".equals(box.copy.get("price")));
                    centre.await().until("the copy is in the box's log", () -> isPersisted(box.copy));
                    centre.await().until("events come", () -> deliveredCount(centralClient) > 0);
                }
            }
            int all = number;
            try (EdgeProcess last = new EdgeProcess(centre.port())) {
                centre.await()
                        .until(
                                "all came",
                                () -> deliveredCount(centralClient) == all && last.events.xlen("events") == 0);
                last.process.toHandle().destroy(); // SIGTERM; unlike Process.destroy(), keeps stdout open
                last.awaitOutput("No events are waiting for delivery.");
            }

            List<?> delivered = (List<?>) centralClient.execute("XRANGE", "events:box-1", "-", "+");
            for (int i = 0; i < all; i++) {
                assertThat(((List<?>) delivered.get(i)).get(1)).isEqualTo(List.of("number", "" + i));
            }
        }
    }
}
