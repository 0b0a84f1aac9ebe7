package io.clusterjar.engine.proxy.twemproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.proxy.ProxyFixture;
import io.clusterjar.testing.RealNutcracker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EjectionLikeNutcrackerTest {
    private static final int RETRY_MS = 1_500;
    private static final List<String> KEYS =
            List.of("cart:1", "order:22", "user:333", "x4444", "stock:5", "abc6", "7seven", "8");

    private final List<EmbeddedRedis> servers = new ArrayList<>();
    private final ProxyFixture fixture = new ProxyFixture();
    private int proxies;

    @AfterEach
    void stop() {
        fixture.close();
        servers.forEach(EmbeddedRedis::close);
    }

    private List<String> startServers(int count, String... config) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            var builder = EmbeddedRedis.builder();
            for (int at = 0; at < config.length; at += 2) {
                builder.config(config[at], config[at + 1]);
            }
            servers.add(builder.start());
            lines.add("127.0.0.1:" + servers.get(i).port() + ":1 s" + i);
        }
        return lines;
    }

    private static String file(Map<String, String> values, List<String> lines) {
        StringBuilder file = new StringBuilder();
        values.forEach((name, value) -> file.append(name + ": " + value + "\n"));
        file.append("servers:\n");
        lines.forEach(line -> file.append("  - " + line + "\n"));
        return file.toString();
    }

    private TwemproxyServer startProxy(Map<String, String> values, List<String> lines) {
        Map<String, String> all = new LinkedHashMap<>(values);
        all.put("listen", "127.0.0.1:0");
        PoolConfig config = PoolConfig.of("pool0", all, lines);
        return fixture.host(
                "proxy-" + ++proxies,
                ports -> new TwemproxyServer(ports, "h", List.of(config), new Address("127.0.0.1", 0)));
    }

    private static List<String> incrementAll(ProxySocket proxy) {
        return KEYS.stream()
                .map(key -> proxy.exchange(ProxySocket.request(List.of("INCR", key)), 1))
                .toList();
    }

    @Test
    void shouldEjectAFailedServerAndRestoreItLater() {
        repeatUntilInTime(RETRY_MS, this::compareEjection);
    }

    /** Nutcracker has no clock to freeze, so a run that was too slow is repeated with a longer ejection. */
    private void repeatUntilInTime(int firstRetryMs, IntPredicate comparison) {
        int retryMs = firstRetryMs;
        while (!comparison.test(retryMs)) {
            servers.forEach(EmbeddedRedis::close);
            servers.clear();
            retryMs *= 2;
        }
    }

    /** Returns false if an ejection may have ended before all replies were read. */
    private boolean compareEjection(int retryMs) {
        Map<String, String> values = Map.of(
                "redis", "true",
                "auto_eject_hosts", "true",
                "server_failure_limit", "2",
                "server_retry_timeout", Integer.toString(retryMs));
        List<String> lines = startServers(3);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket reference = ProxySocket.withLongTimeout(nutcracker.port(0));
                ProxySocket embedded = ProxySocket.withLongTimeout(
                        startProxy(values, lines).address().port())) {
            assertThat(incrementAll(embedded))
                    .hasSize(KEYS.size())
                    .isNotEqualTo(incrementAll(reference)); // both increment the same keys
            servers.get(1).node(0).crash();
            long startNs = System.nanoTime();
            List<List<String>> expected = incrementRounds(reference, 2);
            List<List<String>> actual = incrementRounds(embedded, 2);
            if (hasElapsed(startNs, retryMs)) {
                return false;
            }
            assertThat(errorsOf(actual.get(0)))
                    .isEqualTo(errorsOf(expected.get(0)))
                    .isNotEmpty();
            assertThat(errorsOf(actual.get(1)))
                    .isEqualTo(errorsOf(expected.get(1)))
                    .isEmpty();

            servers.get(1).node(0).restart();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(retryMs + 50L)); // nutcracker uses real time
            incrementAll(reference);
            incrementAll(embedded);
            assertThat(servers.get(1).node(0).keyCount()).isPositive();
            servers.forEach(server -> server.node(0).crash());
            startNs = System.nanoTime();
            expected = incrementRounds(reference, 3);
            actual = incrementRounds(embedded, 3);
            if (hasElapsed(startNs, retryMs)) {
                return false;
            }
            assertThat(actual).isEqualTo(expected);
            return true;
        }
    }

    private static List<List<String>> incrementRounds(ProxySocket proxy, int rounds) {
        return Stream.generate(() -> incrementAll(proxy)).limit(rounds).toList();
    }

    private static boolean hasElapsed(long startNs, long durationMs) {
        return System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(durationMs - 1);
    }

    private static List<String> errorsOf(List<String> replies) {
        return replies.stream().filter(reply -> reply.startsWith("-")).toList();
    }

    /** The servers keep their data, but a key whose part goes to another server is not found. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldSplitTheFirstMgetAfterAnEjectionByTheOldRing(int ejected) {
        repeatUntilInTime(300, retryMs -> compareMgetAfterEjection(ejected, retryMs));
    }

    /** Returns false if an ejection may have ended before the last one began. */
    private boolean compareMgetAfterEjection(int ejected, int retryMs) {
        Map<String, String> values = Map.of(
                "redis", "true",
                "auto_eject_hosts", "true",
                "server_failure_limit", "1",
                "server_retry_timeout", Integer.toString(retryMs));
        List<String> lines = startServers(3);
        List<String> mget = Stream.concat(Stream.of("MGET"), KEYS.stream()).toList();
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket reference = ProxySocket.withLongTimeout(nutcracker.port(0))) {
            TwemproxyServer proxy = startProxy(values, lines);
            try (ProxySocket embedded =
                    ProxySocket.withLongTimeout(proxy.address().port())) {
                incrementAll(reference);
                incrementAll(embedded);
                long startNs = System.nanoTime();
                for (int i = 0; i < ejected; i++) {
                    String count = "\"server_ejects\":" + (i + 1);
                    servers.get(i).node(0).execute("CLIENT", "KILL", "TYPE", "normal");
                    servers.get(i)
                            .await()
                            .until(
                                    "both proxies have ejected the server",
                                    () -> nutcracker.stats().contains(count)
                                            && readStats(proxy.statsAddress().port())
                                                    .contains(count));
                }
                if (hasElapsed(startNs, retryMs)) {
                    return false;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(retryMs + 50L)); // nutcracker uses real time

                String request = ProxySocket.request(mget);
                assertThat(embedded.exchange(request, 1))
                        .isEqualTo(reference.exchange(request, 1))
                        .contains("$-1");
                assertThat(embedded.exchange(request, 1))
                        .isEqualTo(reference.exchange(request, 1))
                        .doesNotContain("$-1");
                return true;
            }
        }
    }

    @Test
    void shouldEjectAServerThatIsOutOfMemory() {
        Map<String, String> values = Map.of(
                "redis", "true",
                "auto_eject_hosts", "true",
                "server_failure_limit", "2");
        List<String> lines = startServers(2);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket reference = ProxySocket.withLongTimeout(nutcracker.port(0));
                ProxySocket embedded = ProxySocket.withLongTimeout(
                        startProxy(values, lines).address().port())) {
            servers.forEach(server -> server.node(0).execute("CONFIG", "SET", "maxmemory", "1"));

            List<String> expected = incrementAll(reference);

            assertThat(incrementAll(embedded))
                    .isEqualTo(expected)
                    .contains("-ERR Invalid argument\\r\\n", "-ERR Connection refused\\r\\n");
            for (String request : List.of("MGET a", "DEL a b", "MGET a b")) { // the last one closes the connection
                String bytes = ProxySocket.request(List.of(request.split(" ")));
                assertThat(embedded.exchange(bytes, 1)).as(request).isEqualTo(reference.exchange(bytes, 1));
            }
        }
    }

    @Test
    void shouldFailPendingRequestsWhenAServerTimesOut() {
        Map<String, String> values = Map.of("redis", "true", "timeout", "150");
        List<String> lines = startServers(2);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket reference = ProxySocket.withLongTimeout(nutcracker.port(0));
                ProxySocket embedded = ProxySocket.withLongTimeout(
                        startProxy(values, lines).address().port())) {
            incrementAll(embedded);
            incrementAll(reference);
            servers.get(0).node(0).pause();
            String all = ProxySocket.request(List.of("MGET", "cart:1", "abc6", "user:333", "x4444", "8"))
                    + ProxySocket.request(List.of("MSET", "cart:1", "1", "abc6", "1", "x4444", "1"))
                    + ProxySocket.request(List.of("TOUCH", "cart:1", "abc6", "user:333"));

            assertThat(embedded.exchange(all, 4))
                    .isEqualTo(reference.exchange(all, 4))
                    .startsWith("-ERR Connection timed out")
                    .endsWith(" and the end"); // closed after the MGET
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldNameTheErrorOfTheFirstOfSeveralServers(int dead) {
        Map<String, String> values = Map.of("redis", "true", "timeout", "50");
        List<String> lines = startServers(2);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket reference = ProxySocket.withLongTimeout(nutcracker.port(0));
                ProxySocket embedded = ProxySocket.withLongTimeout(
                        startProxy(values, lines).address().port())) {
            servers.get(dead).node(0).crash();
            incrementAll(embedded);
            incrementAll(reference);
            servers.get(1 - dead).node(0).pause();
            List<String> args = new ArrayList<>(List.of("DEL"));
            args.addAll(KEYS);
            String del = ProxySocket.request(args);
            args.set(0, "MGET");
            String mget = ProxySocket.request(args) + ProxySocket.request(List.of("PING"));

            assertThat(embedded.exchange(del, 1))
                    .isEqualTo(reference.exchange(del, 1))
                    .startsWith("-ERR Connection ");
            assertThat(embedded.exchange(mget, 3))
                    .isEqualTo(reference.exchange(mget, 3))
                    .endsWith("+PONG\\r\\n and the end");
        }
    }

    @Test
    void shouldRequireThePasswordAndAuthenticateToServers() {
        Map<String, String> values = Map.of("redis", "true", "redis_auth", "secret", "redis_db", "3");
        List<String> lines = startServers(2, "requirepass", "secret", "masterauth", "secret");
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket reference = ProxySocket.withLongTimeout(nutcracker.port(0));
                ProxySocket embedded = ProxySocket.withLongTimeout(
                        startProxy(values, lines).address().port())) {
            for (String request : List.of(
                    "PING",
                    "GET a",
                    "MOVE a 1",
                    "AUTH wrong",
                    "GET a",
                    "AUTH secret",
                    "PING",
                    "SET a b",
                    "MGET a b c d",
                    "MOVE a 1")) {
                String bytes = ProxySocket.request(List.of(request.split(" ")));
                assertThat(embedded.exchange(bytes, 1)).as(request).isEqualTo(reference.exchange(bytes, 1));
            }
            assertThat(servers.stream().map(server -> (String) server.node(0).execute("INFO", "keyspace")))
                    .noneMatch(info -> info.contains("db3"));
        }
    }

    @Test
    void shouldReportStatisticsInNutcrackerFormat() {
        Map<String, String> values = Map.of("redis", "true", "redis_db", "1"); // replies to SELECT are not counted
        List<String> lines = startServers(2);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)))) {
            TwemproxyServer embeddedProxy = startProxy(values, lines);
            String counted = "(uptime|timestamp|total_connections|curr_connections|client_eof)\":\\d+";
            try (ProxySocket reference = ProxySocket.withLongTimeout(nutcracker.port(0));
                    ProxySocket embedded =
                            ProxySocket.withLongTimeout(embeddedProxy.address().port())) {
                for (ProxySocket proxy : List.of(reference, embedded)) {
                    proxy.exchange(ProxySocket.request(List.of("SET", "a", "1")), 1);
                    proxy.exchange(ProxySocket.request(List.of("MGET", "a", "b", "c", "d")), 1);
                    proxy.exchange(ProxySocket.request(List.of("PING")), 1);
                }
                String expected = "";
                String before;
                do { // nutcracker aggregates statistics periodically, so wait until they are stable
                    before = expected;
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                    expected = nutcracker.stats();
                } while (!expected.contains("\"responses\":2")
                        || !expected.replaceAll(counted, "").equals(before.replaceAll(counted, "")));

                assertThat(readStats(embeddedProxy.statsAddress().port())
                                .replaceFirst("source\":\"h\"", "")
                                .replaceAll(counted, "$1"))
                        .isEqualTo(
                                expected.replaceFirst("source\":\"[^\"]*\"", "").replaceAll(counted, "$1"));
            }
        }
    }

    private static String readStats(int port) {
        try (java.net.Socket socket = new java.net.Socket(java.net.InetAddress.getLoopbackAddress(), port)) {
            return new String(socket.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
