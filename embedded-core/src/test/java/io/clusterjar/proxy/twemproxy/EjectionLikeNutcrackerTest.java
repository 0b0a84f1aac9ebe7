package io.clusterjar.proxy.twemproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.net.Address;
import io.clusterjar.proxy.ProxyWorld;
import io.clusterjar.testing.RealNutcracker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("once")
class EjectionLikeNutcrackerTest {
    private static final int RETRY_MS = 1_500;
    private static final List<String> KEYS =
            List.of("cart:1", "order:22", "user:333", "x4444", "stock:5", "abc6", "7seven", "8");

    private final List<EmbeddedRedis> servers = new ArrayList<>();
    private final ProxyWorld world = new ProxyWorld();

    @AfterEach
    void stop() {
        world.close();
        servers.forEach(EmbeddedRedis::close);
    }

    private List<String> lines(int count, String... config) {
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

    private Nutcracker ours(Map<String, String> values, List<String> lines) {
        Map<String, String> all = new LinkedHashMap<>(values);
        all.put("listen", "127.0.0.1:0");
        PoolConfig config = PoolConfig.of("pool0", all, lines);
        return world.host("proxy", ports -> new Nutcracker(ports, "h", List.of(config), new Address("127.0.0.1", 0)));
    }

    private static List<String> look(ProxySocket proxy) {
        return KEYS.stream()
                .map(key -> proxy.say(ProxySocket.request(List.of("INCR", key)), 1))
                .toList();
    }

    @Test
    void shouldLeaveOutAServerThatFailsAndTakeItBackLater() {
        Map<String, String> values = Map.of(
                "redis", "true",
                "auto_eject_hosts", "true",
                "server_failure_limit", "2",
                "server_retry_timeout", Integer.toString(RETRY_MS));
        List<String> lines = lines(3);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket theirs = ProxySocket.patient(nutcracker.port(0));
                ProxySocket own =
                        ProxySocket.patient(ours(values, lines).address().port())) {
            assertThat(look(own)).hasSize(KEYS.size()).isNotEqualTo(look(theirs)); // both increment the same keys
            servers.get(1).node(0).crash();

            List<String> expected = look(theirs);

            assertThat(errorsOf(look(own))).isEqualTo(errorsOf(expected)).isNotEmpty();
            assertThat(errorsOf(look(own))).isEqualTo(errorsOf(look(theirs))).isEmpty();

            servers.get(1).node(0).restart();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS + 50)); // nutcracker uses real time
            look(theirs);
            look(own);
            assertThat(servers.get(1).node(0).keyCount()).isPositive();
            servers.forEach(server -> server.node(0).crash());
            for (int i = 0; i < 3; i++) {
                assertThat(look(own)).isEqualTo(look(theirs));
            }
        }
    }

    private static List<String> errorsOf(List<String> replies) {
        return replies.stream().filter(reply -> reply.startsWith("-")).toList();
    }

    @Test
    void shouldLeaveOutAServerThatHasNoMemoryForNow() {
        Map<String, String> values = Map.of(
                "redis", "true",
                "auto_eject_hosts", "true",
                "server_failure_limit", "2");
        List<String> lines = lines(2);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket theirs = ProxySocket.patient(nutcracker.port(0));
                ProxySocket own =
                        ProxySocket.patient(ours(values, lines).address().port())) {
            servers.forEach(server -> server.node(0).execute("CONFIG", "SET", "maxmemory", "1"));

            List<String> expected = look(theirs);

            assertThat(look(own))
                    .isEqualTo(expected)
                    .contains("-ERR Invalid argument\\r\\n", "-ERR Connection refused\\r\\n");
            for (String request : List.of("MGET a", "DEL a b", "MGET a b")) { // the last one closes the connection
                String bytes = ProxySocket.request(List.of(request.split(" ")));
                assertThat(own.say(bytes, 1)).as(request).isEqualTo(theirs.say(bytes, 1));
            }
        }
    }

    @Test
    void shouldFailWhatAServerOwesWhenItIsTooSlow() {
        Map<String, String> values = Map.of("redis", "true", "timeout", "150");
        List<String> lines = lines(2);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket theirs = ProxySocket.patient(nutcracker.port(0));
                ProxySocket own =
                        ProxySocket.patient(ours(values, lines).address().port())) {
            look(own);
            look(theirs);
            servers.get(0).node(0).pause();
            String all = ProxySocket.request(List.of("MGET", "cart:1", "abc6", "user:333", "x4444", "8"))
                    + ProxySocket.request(List.of("MSET", "cart:1", "1", "abc6", "1", "x4444", "1"))
                    + ProxySocket.request(List.of("TOUCH", "cart:1", "abc6", "user:333"));

            assertThat(own.say(all, 4))
                    .isEqualTo(theirs.say(all, 4))
                    .startsWith("-ERR Connection timed out")
                    .endsWith(" and the end"); // closed after the MGET
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldNameTheErrorOfTheFirstOfSeveralServers(int dead) {
        Map<String, String> values = Map.of("redis", "true", "timeout", "50");
        List<String> lines = lines(2);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket theirs = new ProxySocket(nutcracker.port(0));
                ProxySocket own = new ProxySocket(ours(values, lines).address().port())) {
            servers.get(dead).node(0).crash();
            look(own);
            look(theirs);
            servers.get(1 - dead).node(0).pause();
            List<String> words = new ArrayList<>(List.of("DEL"));
            words.addAll(KEYS);
            String del = ProxySocket.request(words);
            words.set(0, "MGET");
            String mget = ProxySocket.request(words) + ProxySocket.request(List.of("PING"));

            assertThat(own.say(del, 1)).isEqualTo(theirs.say(del, 1)).startsWith("-ERR Connection ");
            assertThat(own.say(mget, 3)).isEqualTo(theirs.say(mget, 3)).endsWith("+PONG\\r\\n and the end");
        }
    }

    @Test
    void shouldAskForThePasswordAndGiveItToServers() {
        Map<String, String> values = Map.of("redis", "true", "redis_auth", "secret", "redis_db", "3");
        List<String> lines = lines(2, "requirepass", "secret", "masterauth", "secret");
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)));
                ProxySocket theirs = ProxySocket.patient(nutcracker.port(0));
                ProxySocket own =
                        ProxySocket.patient(ours(values, lines).address().port())) {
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
                assertThat(own.say(bytes, 1)).as(request).isEqualTo(theirs.say(bytes, 1));
            }
            assertThat(servers.stream().map(server -> (String) server.node(0).execute("INFO", "keyspace")))
                    .noneMatch(info -> info.contains("db3"));
        }
    }

    @Test
    void shouldTellItsStatisticsInNutcrackersForm() {
        Map<String, String> values =
                Map.of("redis", "true", "redis_db", "1"); // replies to SELECT are not counted
        List<String> lines = lines(2);
        try (RealNutcracker nutcracker = RealNutcracker.start(List.of(file(values, lines)))) {
            Nutcracker ours = ours(values, lines);
            String counted = "(uptime|timestamp|total_connections|curr_connections|client_eof)\":\\d+";
            try (ProxySocket theirs = ProxySocket.patient(nutcracker.port(0));
                    ProxySocket own = ProxySocket.patient(ours.address().port())) {
                for (ProxySocket proxy : List.of(theirs, own)) {
                    proxy.say(ProxySocket.request(List.of("SET", "a", "1")), 1);
                    proxy.say(ProxySocket.request(List.of("MGET", "a", "b", "c", "d")), 1);
                    proxy.say(ProxySocket.request(List.of("PING")), 1);
                }
                String expected = "";
                String before;
                do { // nutcracker aggregates statistics periodically, so wait until they are stable
                    before = expected;
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                    expected = nutcracker.stats();
                } while (!expected.contains("\"responses\":2")
                        || !expected.replaceAll(counted, "").equals(before.replaceAll(counted, "")));

                assertThat(told(ours.statsAddress().port())
                                .replaceFirst("source\":\"h\"", "")
                                .replaceAll(counted, "$1"))
                        .isEqualTo(
                                expected.replaceFirst("source\":\"[^\"]*\"", "").replaceAll(counted, "$1"));
            }
        }
    }

    private static String told(int port) {
        try (java.net.Socket socket = new java.net.Socket(java.net.InetAddress.getLoopbackAddress(), port)) {
            return new String(socket.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
