package io.clusterjar.engine.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.SentinelNode;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealSentinel;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.SentinelWaits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Compares the arguments and retries of notification and reconfiguration scripts with a real sentinel. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class SentinelScriptsLikeRedisTest {
    private static final long TIMEOUT_MS = 60_000;
    private static final long PAUSE_MS = 20;

    /** Succeeds on the third attempt for one event, and fails permanently for another. */
    private static final String SCRIPT = """
            #!/bin/sh
            echo "$*" >> "$0.log"
            case "$1" in
              +new-epoch) [ "$(grep -c '^+new-epoch' "$0.log")" -ge 3 ] || exit 1 ;;
              +vote-for-leader) exit 3 ;;
            esac
            """;

    private final Path directory;

    SentinelScriptsLikeRedisTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void shouldBeCalledAsByARealSentinel() throws IOException {
        List<String> expected;
        try (RealSentinel real = RealSentinel.start(RealServer.REDIS_7_2, "sentinel deny-scripts-reconfig no");
                RespClient sentinel = real.connect();
                RespClient listener = real.connect()) {
            expected = callsOfAFailover(sentinel, listener, "real");
        }
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                        .replicas(0)
                        .sentinels(1)
                        .sentinelConfig("deny-scripts-reconfig", "no")
                        .runScripts()
                        .start();
                RespClient sentinel = connect(redis);
                RespClient listener = connect(redis)) {
            sentinel.call("SENTINEL", "REMOVE", "mymaster");
            assertThat(callsOfAFailover(sentinel, listener, "ours")).isEqualTo(expected);
        }
        assertThat(expected)
                .contains(
                        "mymaster leader start 127.0.0.1 OLD 127.0.0.1 NEXT",
                        "+sdown sentinel <id> 127.0.0.1 1 @ mymaster 127.0.0.1 NEXT",
                        "-script-error SCRIPT 0 3")
                .filteredOn(call -> call.equals("+new-epoch 1"))
                .hasSize(3);
    }

    @Test
    void shouldKillARunningScriptWhenTheSentinelStops() throws Exception {
        Path script = Files.writeString(directory.resolve("endless"), "#!/bin/sh\nexec /bin/sleep 1000\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        ProcessHandle process;
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .replicas(0)
                .sentinels(1)
                .sentinelConfig("notification-script", script.toString())
                .runScripts()
                .start()) {
            SentinelNode sentinel = redis.sentinel(0);
            sentinel.execute("SENTINEL", "RESET", "mymaster"); // triggers a notification, and others may follow
            redis.await()
                    .until(
                            "a script runs",
                            () -> !String.valueOf(sentinel.execute("INFO", "sentinel"))
                                    .contains("sentinel_running_scripts:0"));
            Matcher pid = Pattern.compile("pid\\W+(\\d+)")
                    .matcher(String.valueOf(sentinel.execute("SENTINEL", "PENDING-SCRIPTS")));
            assertThat(pid.find()).isTrue();
            process = ProcessHandle.of(Long.parseLong(pid.group(1))).orElseThrow();
            assertThat(process.isAlive()).isTrue();
        }
        process.onExit().get(30, TimeUnit.SECONDS);
    }

    private static RespClient connect(EmbeddedSentinel redis) throws IOException {
        int port = redis.sentinels().get(0).port();
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Returns the script's arguments and the {@code -script-error} event, sorted because scripts run concurrently. */
    private List<String> callsOfAFailover(RespClient sentinel, RespClient listener, String name) throws IOException {
        listener.call("SUBSCRIBE", "-script-error");
        Path script = Files.writeString(directory.resolve(name), SCRIPT);
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Path log = directory.resolve(name + ".log");
        try (RealRedis master = RealRedis.start();
                RealRedis replica = RealRedis.start("--replicaof", "127.0.0.1 " + master.port())) {
            String port = Integer.toString(master.port());
            SentinelWaits.disableTilt(sentinel);
            sentinelCommand(sentinel, "MONITOR", "mymaster", "127.0.0.1", port, "1");
            sentinelCommand(sentinel, "SET", "mymaster", "down-after-milliseconds", "3000");
            sentinelCommand(sentinel, "SET", "mymaster", "notification-script", script.toString());
            sentinelCommand(sentinel, "SET", "mymaster", "client-reconfig-script", script.toString());
            sentinelCommand(sentinel, "DEBUG", "script-retry-delay", "50");
            SentinelWaits.awaitGroup(sentinel, 1, 0);

            master.crash();
            assertThat(SentinelWaits.awaitOtherMaster(sentinel, master.port())).isEqualTo(replica.port());
            awaitLastEvents(sentinel, log, replica);

            byte[][] failure = RespText.bulkStrings(listener.read());
            return Stream.concat(
                            Files.readAllLines(log).stream(),
                            Stream.of(Bytes.text(failure[1]) + " " + Bytes.text(failure[2])))
                    .map(call -> call.replace(port, "OLD")
                            .replace(Integer.toString(replica.port()), "NEXT")
                            .replace(script.toString(), "SCRIPT")
                            .replaceAll("[0-9a-f]{40}", "<id>"))
                    .sorted()
                    .toList();
        }
    }

    private static void sentinelCommand(RespClient sentinel, String... args) {
        String[] all = new String[args.length + 1];
        all[0] = "SENTINEL";
        System.arraycopy(args, 0, all, 1, args.length);
        assertThat(sentinel.call(all)).as("%s", List.of(args)).isEqualTo("+OK\r\n");
    }

    /**
     * Waits for the last events: {@code +sdown} of the old master as a replica, and of a sentinel known only from a
     * hello message.
     */
    private static void awaitLastEvents(RespClient sentinel, Path log, RealRedis master) throws IOException {
        String hello = "127.0.0.1,1," + "a".repeat(40) + ",0,mymaster,127.0.0.1," + master.port() + ",0";
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        try (RespClient other = master.connect()) {
            while (!Files.exists(log)
                    || !Files.readString(log).contains("+sdown slave")
                    || !Files.readString(log).contains("+sdown sentinel")
                    || !sentinel.call("SENTINEL", "PENDING-SCRIPTS").equals("*0\r\n")) {
                assertThat(System.nanoTime()).as("%s", log).isLessThan(deadlineNs);
                other.call("PUBLISH", "__sentinel__:hello", hello);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
            }
        }
    }
}
