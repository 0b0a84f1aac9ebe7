package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.engine.port.net.Ports;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.replay.ReplyOrder;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares TLS parameters and announced ports with redis-server, and tests interoperability over TLS. */
class TlsLikeRedisTest {
    private static KeyRing ring;

    private static final String[] STEPS = {
        "CONFIG SET tls-port FREE",
        "CONFIG SET tls-replication yes",
        "CONFIG SET tls-cluster yes",
        "CONFIG GET tls-port",
        "CONFIG SET tls-cert-file missing",
        "CONFIG SET tls-port FREE",
        "CONFIG SET tls-cert-file CERT tls-key-file KEY",
        "CONFIG SET tls-port FREE", // No CA is configured yet.
        "CONFIG SET tls-ca-cert-file CA",
        "CONFIG SET tls-port TAKEN",
        "CONFIG GET tls-port",
        "CONFIG SET tls-port FREE",
        "TRY",
        "INFO",
        "CONFIG SET tls-cert-file missing",
        "CONFIG SET tls-key-file CA",
        "CONFIG SET tls-key-file CLIENTKEY", // The key of another certificate.
        "CONFIG SET tls-cert-file \"\"",
        "CONFIG SET tls-ca-cert-file \"\"",
        "CONFIG SET tls-ca-cert-dir missing",
        "CONFIG GET tls-cert-file",
        "CONFIG SET tls-protocols TLSv1.9",
        "CONFIG SET tls-protocols \"TLSv1.2  TLSv1.3\"",
        "CONFIG SET tls-protocols \"tlsv1.2 TLSv1.3\"",
        "CONFIG GET tls-protocols",
        "CONFIG SET tls-protocols \"\"",
        "CONFIG SET tls-ciphers nix",
        "CONFIG SET tls-ciphers ECDHE-ECDSA-AES128-GCM-SHA256:!aNULL",
        "CONFIG SET tls-ciphers DEFAULT:!AES128",
        "CONFIG SET tls-ciphersuites nix",
        "CONFIG SET tls-ciphersuites TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256",
        "TRY",
        "CONFIG SET tls-auth-clients maybe",
        "CONFIG SET tls-auth-clients optional",
        "CONFIG SET tls-prefer-server-ciphers yes",
        "CONFIG SET tls-session-caching no",
        "CONFIG SET tls-session-cache-size 5",
        "CONFIG SET tls-session-cache-timeout 60",
        "TRY",
        "CONFIG SET tls-port 0",
        "TRY",
        "INFO",
        "CONFIG GET tls*",
        "CONFIG SET tls-replication yes",
        "CONFIG SET tls-cluster yes",
        "CONFIG SET tls-port FREE",
        "TRY",
    };

    @BeforeAll
    static void createCertificates() {
        ring = KeyRing.generate(List.of("localhost", "127.0.0.1"));
    }

    @AfterAll
    static void deleteCertificates() {
        ring.delete();
    }

    private static RespClient connectWithTls(int port) throws IOException {
        return new RespClient(ring.clientContext().getSocketFactory().createSocket("127.0.0.1", port));
    }

    // ---- Parameters

    @Test
    void shouldTakeAndRefuseParametersAsRedis() throws IOException {
        try (RealRedis redis = RealRedis.start();
                EmbeddedRedis embedded = EmbeddedRedis.builder().start()) {
            assertThat(run(embedded.port())).isEqualTo(run(redis.port()));
        }
    }

    private static String run(int port) throws IOException {
        StringBuilder output = new StringBuilder();
        int free = FreePorts.next();
        try (ServerSocket taken = Ports.listen(0);
                RespClient client = new RespClient(new Socket("127.0.0.1", port))) {
            Map<String, String> names = new LinkedHashMap<>();
            names.put("TAKEN", "" + taken.getLocalPort());
            names.put("FREE", "" + free);
            names.put("CERT", "" + ring.serverFile());
            names.put("CLIENTKEY", "" + ring.clientKeyFile());
            names.put("KEY", "" + ring.serverKeyFile());
            names.put("CA", "" + ring.authorityFile());
            for (String step : STEPS) {
                String result;
                if (step.equals("TRY")) {
                    result = "serves " + serves(free);
                } else if (step.equals("INFO")) {
                    result = listeners(client.call("INFO", "server"));
                } else {
                    String line = step;
                    for (Map.Entry<String, String> name : names.entrySet()) {
                        line = line.replace(name.getKey(), name.getValue());
                    }
                    byte[][] args = RespText.splitArgs(line);
                    byte[] reply = client.call(args);
                    result = line.contains("*") ? ReplyOrder.show(args, reply) : RespText.show(reply);
                }
                for (Map.Entry<String, String> name : names.entrySet()) {
                    result = result.replace(name.getValue(), name.getKey());
                }
                output.append(step)
                        .append(" -> ")
                        .append(result.replace("" + port, "PORT"))
                        .append('\n');
            }
        }
        return output.toString();
    }

    private static boolean serves(int port) {
        try (RespClient client = connectWithTls(port)) {
            return client.call("PING").equals("+PONG\r\n");
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the listener lines. Omits closed listeners, which redis-server still lists without a port. */
    private static String listeners(String info) {
        return info.lines()
                .filter(line -> line.startsWith("tcp_port") || line.contains(",port="))
                .toList()
                .toString();
    }

    // ---- Announced ports

    @Test
    void shouldAnnounceThePortThatMatchesTheConnection() throws IOException {
        int first = FreePorts.next();
        int second = FreePorts.next();
        String output;
        try (RealRedis a = RealRedis.start(options(first));
                RealRedis b = RealRedis.start(options(second));
                RespClient one = a.connect();
                RespClient two = b.connect()) {
            one.call("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
            two.call("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
            one.call("CLUSTER", "MEET", "127.0.0.1", "" + b.port());
            while (!(one.call("CLUSTER", "INFO") + two.call("CLUSTER", "INFO"))
                    .matches("(?s).*cluster_state:ok.*cluster_state:ok.*")) {
                Thread.onSpinWait();
            }
            output = views(List.of(a.port(), b.port()), List.of(first, second));
        }
        try (EmbeddedCluster embedded = EmbeddedCluster.builder().masters(2).start()) {
            embedded.node(0).execute(enableTlsCommand(first));
            embedded.node(1).execute(enableTlsCommand(second));
            embedded.await()
                    .until(
                            "all know the new doors",
                            () -> String.valueOf(embedded.node(0).execute("CLUSTER", "SHARDS"))
                                    .contains("" + second));
            assertThat(views(List.of(embedded.node(0).port(), embedded.node(1).port()), List.of(first, second)))
                    .isEqualTo(output);
        }
    }

    private static String[] options(int tlsPort) {
        List<String> args = new ArrayList<>(List.of("--cluster-enabled", "yes"));
        String[] command = enableTlsCommand(tlsPort);
        for (int i = 2; i < command.length; i += 2) {
            args.addAll(List.of("--" + command[i], command[i + 1]));
        }
        return args.toArray(String[]::new);
    }

    private static String[] enableTlsCommand(int tlsPort) {
        return new String[] {
            "CONFIG", "SET",
            "tls-cert-file", "" + ring.serverFile(),
            "tls-key-file", "" + ring.serverKeyFile(),
            "tls-ca-cert-file", "" + ring.authorityFile(),
            "tls-port", "" + tlsPort
        };
    }

    /** Returns the topology that the first node reports on its plain port and on its TLS port. */
    private static String views(List<Integer> plain, List<Integer> tls) throws IOException {
        StringBuilder output = new StringBuilder();
        for (boolean useTls : new boolean[] {false, true}) {
            try (RespClient client =
                    useTls ? connectWithTls(tls.get(0)) : new RespClient(new Socket("127.0.0.1", plain.get(0)))) {
                output.append(client.call("GET", "foo"));
                output.append(client.call("CLUSTER", "SLOTS"));
                output.append((client.call("CLUSTER", "NODES").replaceAll(" \\d+ \\d+ \\d+ (dis)?connected", ""))
                        .replaceAll("\\$\\d+", ""));
                for (String shard : client.call("CLUSTER", "SHARDS").split("(?=\\$5\r\nslots)")) {
                    output.append(shard.contains(":8192\r\n") ? "second " : "first ")
                            .append(shard.replaceAll("offset\r\n:\\d+", "offset"));
                }
            }
        }
        String text = output.toString().replaceAll("[0-9a-f]{40}", "ID");
        for (int i = 0; i < 2; i++) {
            text = text.replace("@" + (plain.get(i) + 10_000), "@BUS" + i)
                    .replace("" + plain.get(i), "PLAIN" + i)
                    .replace("" + tls.get(i), "TLS" + i);
        }
        return text.lines().sorted().toList().toString();
    }

    // ---- Interoperability

    private static EmbeddedRedis startEmbedded() {
        return EmbeddedRedis.builder()
                .tls()
                .config("tls-cert-file", "" + ring.serverFile())
                .config("tls-key-file", "" + ring.serverKeyFile())
                .config("tls-ca-cert-file", "" + ring.authorityFile())
                .start();
    }

    private static String[] tlsReplicationOptions(int port) {
        List<String> args = new ArrayList<>(List.of(options(port)).subList(2, options(port).length));
        args.addAll(List.of("--tls-replication", "yes"));
        return args.toArray(String[]::new);
    }

    /** Omits Redis 8.0, whose RDB format is too new for 7.2. */
    @ParameterizedTest
    @EnumSource(
            value = RealServer.class,
            names = {"REDIS_7_2", "VALKEY_8_1"})
    void shouldReplicateFromARealMasterOverTls(RealServer server) throws IOException {
        int port = FreePorts.next();
        try (RealRedis real = RealRedis.start(server, tlsReplicationOptions(port));
                RespClient master = real.connect();
                EmbeddedRedis embedded = startEmbedded()) {
            master.call("SET", "before", "x".repeat(100_000));
            embedded.node(0).execute("REPLICAOF", "127.0.0.1", "" + port);
            embedded.await().until("it is in sync", () -> embedded.node(0).execute("GET", "before") != null);
            master.call("SET", "after", "b");
            embedded.await()
                    .until("it follows", () -> "b".equals(embedded.node(0).execute("GET", "after")));
            assertThat(master.call("INFO", "replication")).contains(",port=" + embedded.port() + ",state=online");
        }
    }

    /** Omits Redis 7.0, which cannot read the RDB format of 7.2. */
    @ParameterizedTest
    @EnumSource(
            value = RealServer.class,
            names = {"REDIS_7_2", "REDIS_8_0"})
    void shouldReplicateToARealReplicaOverTls(RealServer server) throws IOException {
        try (RealRedis real = RealRedis.start(server, tlsReplicationOptions(FreePorts.next()));
                RespClient replica = real.connect();
                EmbeddedRedis embedded = startEmbedded();
                RespClient master = connectWithTls(embedded.port())) {
            master.call("SET", "before", "x".repeat(100_000));
            replica.call("REPLICAOF", "127.0.0.1", "" + embedded.port());
            embedded.await()
                    .untilAsserted(
                            () -> assertThat(replica.call("GET", "before")).startsWith("$100000"));
            master.call("SET", "after", "b");
            assertThat(master.call("WAIT", "1", "50000")).isEqualTo(":1\r\n");
            assertThat(replica.call("GET", "after")).isEqualTo("$1\r\nb\r\n");
        }
    }

    @Test
    void shouldBeOneClusterWithARealServerOverTls() throws IOException {
        int port = FreePorts.next();
        int bus = FreePorts.next();
        List<String> args = new ArrayList<>(List.of(tlsReplicationOptions(port)));
        args.addAll(List.of("--cluster-enabled", "yes", "--cluster-port", "" + bus, "--tls-cluster", "yes"));
        args.addAll(List.of("--repl-diskless-sync-delay", "0"));
        try (RealRedis real = RealRedis.start(args.toArray(String[]::new));
                RespClient operator = real.connect();
                RespClient realClient = connectWithTls(port);
                EmbeddedCluster embedded = EmbeddedCluster.builder()
                        .unformed(2)
                        .openBus()
                        .tls()
                        .config("tls-cert-file", "" + ring.serverFile())
                        .config("tls-key-file", "" + ring.serverKeyFile())
                        .config("tls-ca-cert-file", "" + ring.authorityFile())
                        .start();
                RespClient embeddedClient = connectWithTls(embedded.node(0).port())) {
            for (ClusterNode node : embedded.nodes()) {
                node.execute("CLUSTER", "MEET", "127.0.0.1", "" + port, "" + bus);
            }
            embeddedClient.call("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
            operator.call("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
            embedded.await().untilAsserted(() -> {
                assertThat(operator.call("CLUSTER", "INFO")).contains("cluster_state:ok", "cluster_known_nodes:3");
                assertThat(embeddedClient.call("GET", "foo")).isEqualTo("-MOVED 12182 127.0.0.1:" + port + "\r\n");
                assertThat(realClient.call("GET", "bar"))
                        .isEqualTo("-MOVED 5061 127.0.0.1:" + embedded.node(0).port() + "\r\n");
            });
            realClient.call("SET", "foo", "followed");
            String id = operator.call("CLUSTER", "MYID").split("\r\n")[1];
            embedded.await()
                    .untilAsserted(() -> assertThat(embedded.node(1).execute("CLUSTER", "REPLICATE", id))
                            .isEqualTo("OK"));
            embedded.await().until("the key has come", () -> embedded.node(1).keyCount() == 1);
        }
    }

    @Test
    void shouldMigrateKeysToARealServerOverTls() throws IOException {
        int port = FreePorts.next();
        try (RealRedis real = RealRedis.start(RealServer.VALKEY_8_1, tlsReplicationOptions(port));
                RespClient realClient = real.connect();
                EmbeddedRedis embedded = startEmbedded();
                RespClient embeddedClient = connectWithTls(embedded.port())) {
            embeddedClient.call("SET", "key", "value");
            assertThat(embeddedClient.call("MIGRATE", "127.0.0.1", "" + port, "key", "0", "50000"))
                    .isEqualTo("+OK\r\n");
            assertThat(realClient.call("GET", "key")).isEqualTo("$5\r\nvalue\r\n");
        }
    }
}
