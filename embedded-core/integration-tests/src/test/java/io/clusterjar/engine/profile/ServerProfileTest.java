package io.clusterjar.engine.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.engine.config.ConfigRewriter;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.replication.ReplicationFixture;
import io.clusterjar.engine.replication.ReplicationFixture.Node;
import io.clusterjar.engine.sentinel.SentinelEnvironment;
import io.clusterjar.engine.sentinel.SentinelServer;
import io.clusterjar.engine.sentinel.monitor.SentinelTrace;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.disk.MemoryDisk;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs a node with a made-up profile next to a Redis 7.2 node. */
class ServerProfileTest {
    private static final ServerProfile OTHER = profile(Set.of("dynamic-hz"), Map.of("repl-backlog-size", "10mb"));

    private final ReplicationFixture fixture = new ReplicationFixture();
    private final Node other = fixture.node("other", OTHER);
    private final Node redis = fixture.node("redis", ServerProfile.REDIS_7_2);

    private static ServerProfile profile(Set<String> absentParameters, Map<String, String> defaults) {
        return new ServerProfile(
                "other",
                "1.2.3",
                "made-up.commands",
                RdbDialect.REDIS_7_0,
                RdbDialect.REDIS_7_0,
                absentParameters,
                defaults,
                Map.of(VersionedError.NO_SCRIPT, "NOSCRIPT Not here."));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void shouldReportTheIdentityOfItsProfile() {
        assertThat(other.info("redis_version")).isEqualTo("1.2.3");
        assertThat(other.call("HELLO")).contains("server\r\n$5\r\nother\r\n$7\r\nversion\r\n$5\r\n1.2.3\r\n");
        assertThat(other.call("LOLWUT")).contains("Redis ver. 1.2.3");
        assertThat(other.call("EVAL \"return {redis.REDIS_VERSION, redis.REDIS_VERSION_NUM}\" 0"))
                .isEqualTo("*2\r\n$5\r\n1.2.3\r\n:" + 0x010203 + "\r\n");
        assertThat(redis.info("redis_version")).isEqualTo("7.2.8");
    }

    @Test
    void shouldTreatACommandAsUnknownWhenTheProfileLacksIt() {
        assertThat(other.call("SCARD set")).startsWith("-ERR unknown command 'SCARD'");
        assertThat(other.call("CONFIG RESETSTAT")).startsWith("-ERR unknown subcommand 'RESETSTAT'");
        assertThat(other.call("EVAL \"redis.call('SCARD', 'set')\" 0")).contains("Unknown Redis command");
        assertThat(redis.call("SCARD set")).isEqualTo(":0\r\n");
    }

    @Test
    void shouldApplyTheProfileToASentinel() {
        try (VirtualTimeRuntime runtime = new VirtualTimeRuntime(1)) {
            NodeHost host = runtime.createHost("sentinel");
            NodePorts ports =
                    new NodePorts(host.clock(), host.timers(), host.random(), host.net(), new MemoryDisk("/"));
            SentinelServer sentinel = runtime.call(
                    host,
                    () -> new SentinelServer(
                            ports,
                            new ServerConfig(OTHER),
                            new Address("127.0.0.1", 0),
                            SentinelTrace.NONE,
                            new UnusedControl(),
                            SentinelEnvironment.NONE));

            assertThat(Bytes.text(runtime.call(host, () -> sentinel.execute(Args.of(Bytes.latin1("INFO"))))))
                    .contains("redis_version:1.2.3", "redis_mode:sentinel");
            assertThat(Bytes.text(runtime.call(host, () -> sentinel.execute(Args.of(Bytes.latin1("COMMAND"))))))
                    .startsWith("-ERR unknown command 'COMMAND'");
        }
    }

    @Test
    void shouldUseTheDefaultsOfItsProfile() {
        assertThat(other.call("CONFIG GET repl-backlog-size")).endsWith("\n10485760\r\n");
        assertThat(redis.call("CONFIG GET repl-backlog-size")).endsWith("\n1048576\r\n");
    }

    @Test
    void shouldRewriteOnlyValuesThatDifferFromTheDefaultsOfTheProfile() {
        ServerConfig config = ServerConfig.redisDefaults(OTHER).copy();
        assertThat(ConfigRewriter.rewrite(config, "", List.of())).isEmpty();
        assertThat(ConfigRewriter.rewriteAll(config, "", List.of())).doesNotContain("dynamic-hz");

        config.set("repl-backlog-size", "1mb");
        assertThat(ConfigRewriter.rewrite(config, "", List.of())).contains("repl-backlog-size 1048576");
    }

    @Test
    void shouldTreatAParameterAsUnknownWhenTheProfileLacksIt() {
        assertThat(other.call("CONFIG GET dynamic-hz dynamic-*")).isEqualTo("*0\r\n");
        assertThat(other.call("CONFIG SET dynamic-hz no")).startsWith("-ERR Unknown option");
        assertThat(redis.call("CONFIG SET dynamic-hz no")).isEqualTo("+OK\r\n");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ServerConfig(OTHER).set("dynamic-hz", "no"))
                .withMessage("Unknown parameter dynamic-hz");
    }

    @Test
    void shouldRejectAProfileWhenItNamesAnUnknownParameterOrAnAlias() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ServerConfig(profile(Set.of("nonsense"), Map.of())))
                .withMessageContaining("parameter=nonsense");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ServerConfig(profile(Set.of(), Map.of("slave-priority", "1"))))
                .withMessageContaining("parameter=slave-priority");
    }

    @Test
    void shouldReplyWithTheErrorTextsOfItsProfile() {
        String request = "EVALSHA " + "0".repeat(40) + " 0";
        assertThat(other.call(request)).isEqualTo("-NOSCRIPT Not here.\r\n");
        assertThat(redis.call(request)).isEqualTo("-NOSCRIPT No matching script. Please use EVAL.\r\n");
        assertThat(other.call("EVAL \"redis.log(9, 'x')\" 0")).contains("Invalid debug level.");
    }

    @Test
    void shouldDumpAndRestoreInTheDialectOfItsProfile() {
        other.call("SADD set a");
        redis.call("SADD set a");
        assertThat(other.call("DUMP set")).startsWith("$14\r\n\2\1\1a\12\0"); // a plain set, version 10
        assertThat(redis.call("RESTORE copy 0 " + dump(other, "set"))).isEqualTo("+OK\r\n");
        assertThat(other.call("RESTORE copy 0 " + dump(redis, "set"))).startsWith("-ERR DUMP payload version");
    }

    @Test
    void shouldSendSnapshotsInTheDialectOfItsProfile() {
        assertThat(other.call("SYNC")).contains("REDIS0010", "1.2.3");
        assertThat(redis.call("SYNC")).contains("REDIS0011", "7.2.8");
    }

    @Test
    void shouldReplicateBetweenProfiles() {
        other.call("SADD set a");
        assertThat(redis.replicateFrom(other).call("SMEMBERS set")).isEqualTo("*1\r\n$1\r\na\r\n");
    }

    private static final class UnusedControl implements ProcessControl {
        @Override
        public void crash() {}

        @Override
        public void exit() {}

        @Override
        public void sleep(long durationMs) {}
    }

    /** Returns a {@code DUMP} payload as a quoted argument. */
    private static String dump(Node node, String key) {
        String reply = node.call("DUMP " + key);
        StringBuilder quoted = new StringBuilder("\"");
        for (char c :
                reply.substring(reply.indexOf('\n') + 1, reply.length() - 2).toCharArray()) {
            quoted.append(String.format("\\x%02x", (int) c));
        }
        return quoted.append('"').toString();
    }
}
