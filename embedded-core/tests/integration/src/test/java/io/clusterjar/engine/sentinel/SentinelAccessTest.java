package io.clusterjar.engine.sentinel;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.Moment;
import io.clusterjar.Predixy;
import io.clusterjar.SentinelNode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.sentinel.FakeServers.FakeServer;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings;
import io.clusterjar.engine.sentinel.monitor.SentinelTrace;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests sentinels with passwords, renamed commands, TLS and dropped connections. */
class SentinelAccessTest {
    private static EmbeddedSentinelBuilder group() {
        return EmbeddedSentinel.builder().downAfter(Duration.ofSeconds(5));
    }

    @Test
    void shouldKeepThePasswordAcrossRestarts() {
        try (EmbeddedSentinel redis = group().password("it's \"zwei\" W\u00f6rter")
                .sentinelConfig("requirepass", "W\u00f6rter")
                .startStepped(1)) {
            assertThat(redis.sentinelPassword()).isEqualTo("W\u00f6rter");
            redis.sentinels().forEach(sentinel -> {
                sentinel.crash();
                sentinel.restart();
            });
            redis.clock().advance(Duration.ofSeconds(10));
            ClusterNode old = redis.masterNamed("mymaster");
            assertThat(redis.sentinels()).noneMatch(sentinel -> sentinel.suspects(old));

            old.crash();
            redis.await().fastForward().masterNamed("mymaster").isNot(old);
        }
    }

    @Test
    void shouldFlagAMasterAsDisconnectedWhileItRefusesThePassword() {
        try (EmbeddedSentinel redis = group().password("current").startStepped(1)) {
            SentinelNode sentinel = redis.sentinel(0);

            sentinel.execute("SENTINEL", "SET", "mymaster", "auth-pass", "outdated");
            redis.clock().advance(Duration.ofSeconds(3));
            assertThat(sentinel.execute("SENTINEL", "MASTER", "mymaster"))
                    .asString()
                    .contains("disconnected");

            sentinel.execute("SENTINEL", "SET", "mymaster", "auth-pass", "current");
            redis.clock().advance(Duration.ofSeconds(3));
            assertThat(sentinel.execute("SENTINEL", "MASTER", "mymaster"))
                    .asString()
                    .doesNotContain("disconnected");
        }
    }

    @Test
    void shouldKeepABinaryPasswordAcrossRestarts() {
        byte[] password = {(byte) 0xff, ' ', (byte) 0xfe};
        try (EmbeddedSentinel redis = group().sentinels(1).startStepped(1)) {
            ClusterNode master = redis.masterNamed("mymaster");
            SentinelNode sentinel = redis.sentinel(0);
            try (LocalClient operator = sentinel.client();
                    LocalClient client = master.client()) {
                operator.executeBytes(args("SENTINEL SET mymaster auth-pass", password));
                client.executeBytes(args("CONFIG SET requirepass", password));
            }
            sentinel.crash();
            sentinel.restart();
            redis.clock().advance(Duration.ofSeconds(10));
            assertThat(sentinel.suspects(master)).isFalse();
        }
    }

    private static byte[][] args(String command, byte[] last) {
        return Stream.concat(Stream.of(command.split(" ")).map(Bytes::latin1), Stream.of(last))
                .toArray(byte[][]::new);
    }

    @Test
    void shouldAuthenticateLocalClientsAndProxiesWithTheSentinelPassword() {
        for (String password : List.of("", "no\\des \"")) {
            try (EmbeddedSentinel redis = group().password(password)
                            .sentinelConfig("requirepass", "guar\"ded")
                            .startStepped(1);
                    LocalClient client = redis.sentinel(0).client();
                    LocalClient proxyClient = redis.proxy(Predixy.defaults()).client()) {
                ClusterNode master = redis.masterNamed("mymaster");
                assertThat(client.execute("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster"))
                        .isEqualTo(List.of(master.host(), Integer.toString(master.port())));
                redis.clock().advance(Duration.ofSeconds(3));
                proxyClient.set("a", "1");
                assertThat(master.execute("GET", "a")).isEqualTo("1");
            }
        }
    }

    @Test
    void shouldFailOverWhenCommandsAreRenamed() {
        try (EmbeddedSentinel redis =
                group().config("rename-command", "CONFIG guess-me").startStepped(1)) {
            ClusterNode old = redis.masterNamed("mymaster");
            old.crash();
            redis.await().fastForward().masterNamed("mymaster").isNot(old);
        }
    }

    @Test
    void shouldStaySubscribedWhenSubscribeIsRenamed() {
        try (EmbeddedSentinel redis =
                group().config("rename-command", "SUBSCRIBE listen").startStepped(1)) {
            List<String> before = subscribers(redis);
            redis.clock().advance(Duration.ofSeconds(10));
            assertThat(before).hasSize(3).isEqualTo(subscribers(redis));
        }
    }

    /** Returns the IDs of the master's Pub/Sub connections. */
    private static List<String> subscribers(EmbeddedSentinel redis) {
        Object clients = redis.masterNamed("mymaster").execute("CLIENT", "LIST", "TYPE", "pubsub");
        return String.valueOf(clients).lines().map(line -> line.split(" ")[0]).toList();
    }

    /** A configuration may open both ports. Peers connect to the announced one. */
    @Test
    void shouldAnnounceTheTlsPortWhenUsingTls() throws Exception {
        KeyRing ring = KeyRing.generate(List.of("localhost"));
        ServerConfig config = new ServerConfig();
        config.set("tls-cert-file", ring.serverFile().toString());
        config.set("tls-key-file", ring.serverKeyFile().toString());
        config.set("tls-ca-cert-file", ring.authorityFile().toString());
        config.set("tls-replication", "yes");
        config.set("tls-port", Integer.toString(FreePorts.next()));
        try (FakeServers servers = new FakeServers()) {
            FakeServer master = servers.add("master");
            servers.add(ports -> {
                SentinelServer sentinel = new SentinelServer(
                        ports,
                        config,
                        new Address("127.0.0.1", 0),
                        SentinelTrace.NONE,
                        FakeServers.NO_OP_CONTROL,
                        SentinelEnvironment.NONE);
                sentinel.applyDirectives(List.of("monitor cart 127.0.0.1 " + master.port + " 1"));
                sentinel.stateMachine().times().set(SentinelTimings.Timing.PUBLISH_PERIOD, 1);
                return sentinel;
            });

            assertThat(master.hello.get(30, TimeUnit.SECONDS))
                    .startsWith("127.0.0.1," + config.text(ConfigKey.TLS_PORT) + ",");
        } finally {
            ring.delete();
        }
    }

    /** Each attempt leaves a command unanswered. A hundred of them must not stop a sentinel from pinging. */
    @Test
    void shouldKeepPingingWhenThePubSubConnectionIsDropped() {
        try (EmbeddedSentinel redis = group().password("secret").startStepped(1)) {
            List<String> events = new ArrayList<>();
            redis.listen((sentinel, event, message) -> events.add(event));
            redis.nodes().forEach(node -> node.execute("CLIENT", "KILL", "TYPE", "pubsub"));
            redis.when(command("CLIENT")).dropConnection(Moment.BEFORE_REPLY);

            redis.clock().advance(Duration.ofMinutes(2));

            assertThat(events).isEmpty();
        }
    }

    /** Covers events and replies, also after the name is reloaded from the configuration file. */
    @Test
    void shouldSupportNonAsciiMasterNames() {
        try (EmbeddedSentinel redis = group().sentinels(1).startStepped(1)) {
            SentinelNode sentinel = redis.sentinel(0);
            List<String> events = new ArrayList<>();
            redis.listen((node, event, message) -> events.add(event + " " + message));
            ClusterNode master = redis.masterNamed("mymaster");
            String port = Integer.toString(master.port());

            sentinel.execute("SENTINEL", "MONITOR", "gr\u00f6\u00dfe", master.host(), port, "1");
            assertThat(events).contains("+monitor master gr\u00f6\u00dfe " + master.host() + " " + port + " quorum 1");
            sentinel.crash();
            sentinel.restart();

            assertThat(String.valueOf(sentinel.execute("SENTINEL", "MASTER", "gr\u00f6\u00dfe")))
                    .contains("gr\u00f6\u00dfe");
            assertThat(String.valueOf(sentinel.execute("INFO", "sentinel"))).contains("name=gr\u00f6\u00dfe,");
        }
    }

    /** Redisson ignores a replica whose master address differs from the one that the sentinel reported. */
    @Test
    void shouldTranslateTheMasterAddressOfReplicasForAClientView() throws Exception {
        try (EmbeddedSentinel redis = group().sentinels(1).start()) {
            int port = redis.clientView("z1").portOf(redis.sentinel(0));
            try (RespClient client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), port))) {
                List<String> master = args(client, "GET-MASTER-ADDR-BY-NAME");
                assertThat(master.get(1))
                        .isNotEqualTo(
                                Integer.toString(redis.masterNamed("mymaster").port()));

                List<String> replica = args(client, "REPLICAS");

                assertThat(replica.get(replica.indexOf("master-host") + 1)).isEqualTo(master.get(0));
                assertThat(replica.get(replica.indexOf("master-port") + 1)).isEqualTo(master.get(1));
                assertThat(client.call("INFO", "sentinel")).contains("address=" + String.join(":", master) + ",");
            }
        }
    }

    private static List<String> args(RespClient client, String subcommand) {
        byte[][] reply = RespText.bulkStrings(
                client.call(Bytes.latin1("SENTINEL"), Bytes.latin1(subcommand), Bytes.latin1("mymaster")));
        return Stream.of(reply).map(Bytes::text).toList();
    }
}
