package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MasterLikeRedisTest {
    private static final String[] NOT_DISKLESS = {"--repl-diskless-sync", "no"};

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldGiveRedisAllItsData(String diskless) throws IOException {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder()
                        .config("repl-diskless-sync", diskless)
                        .config("repl-diskless-sync-delay", "0")
                        .start();
                RealRedis redis = RealRedis.start("--enable-debug-command", "yes");
                ServerProbe master = new ServerProbe(embedded.port());
                ServerProbe replica = new ServerProbe(redis.port())) {
            RandomWrites writes = new RandomWrites(11);
            writes.send(master.client(), 500);
            RandomWrites.writeIncompressibleData(master.client());
            for (int i = 0; i < 3000; i++) {
                master.client().call("SET", "large" + i, "x".repeat(1000) + i * 7919);
            }

            replica.call("REPLICAOF 127.0.0.1 " + embedded.port());
            replica.awaitInSyncWith(master);
            assertThat(replica.data()).isEqualTo(master.data());

            writes.send(master.client(), 1000);
            replica.awaitInSyncWith(master);
            assertThat(replica.data()).isEqualTo(master.data());

            master.call("CLIENT KILL TYPE replica");
            writes.send(master.client(), 100);
            replica.awaitInSyncWith(master);
            assertThat(replica.data()).isEqualTo(master.data());
            master.call("SET a 1");
            assertThat(master.call("WAIT 1 50000")).isEqualTo(":1\r\n");
            assertThat(master.number("sync_full")).isEqualTo(1);
            assertThat(master.number("sync_partial_ok")).isEqualTo(1);
            assertThat(master.info("slave0")).startsWith("ip=127.0.0.1,port=" + redis.port() + ",state=online,offset=");
        }
    }

    @Test
    void shouldSendTheSameStreamAsRedis() {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                RealRedis redis = RealRedis.start(NOT_DISKLESS);
                ServerProbe embeddedPeer = new ServerProbe(embedded.port());
                ServerProbe referencePeer = new ServerProbe(redis.port());
                RespClient embeddedReplica = ServerProbe.connect(embedded.port());
                RespClient referenceReplica = ServerProbe.connect(redis.port())) {
            embeddedReplica.becomeReplica();
            referenceReplica.becomeReplica();
            String[] lines = {
                "SET a 1",
                "set A b",
                "GET a",
                "SELECT 3",
                "SET a 1",
                "INCR a",
                "MULTI",
                "SET x 1",
                "EXEC",
                "MULTI",
                "SET x 1",
                "SELECT 2",
                "SET y 2",
                "DEL y",
                "EXEC",
                "MULTI",
                "GET x",
                "EXEC",
                "DEL nothing",
                "RPUSH l 1 2 3",
                "BLPOP l 1",
                "INCRBYFLOAT f 1.5",
                "GETDEL f",
                "SPOP none",
                "SADD s 1",
                "SPOP s 5",
                "PUBLISH c message",
                "SELECT 0",
                "HINCRBYFLOAT h f 0.5",
                "LMPOP 1 l LEFT COUNT 5",
                "MSET k1 1 k2 2",
                "RENAME k1 k3",
                "EXPIRE k2 -1",
                "WAIT 0 10",
                "MOVE k3 5",
                "SWAPDB 0 5",
                "FLUSHDB",
                "FLUSHALL",
                "SET done yes",
            };
            sendSame(embeddedPeer, referencePeer, lines);
            assertThat(streamOf(embeddedReplica)).isEqualTo(streamOf(referenceReplica));
        }
    }

    private static void sendSame(ServerProbe embeddedPeer, ServerProbe referencePeer, String... lines) {
        for (String line : lines) {
            assertThat(embeddedPeer.call(line)).as(line).isEqualTo(referencePeer.call(line));
        }
    }

    @Test
    void shouldPropagateLibrariesAndFunctionEffectsLikeRedis() {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                RealRedis redis = RealRedis.start(NOT_DISKLESS);
                ServerProbe embeddedPeer = new ServerProbe(embedded.port());
                ServerProbe referencePeer = new ServerProbe(redis.port());
                RespClient embeddedReplica = ServerProbe.connect(embedded.port());
                RespClient referenceReplica = ServerProbe.connect(redis.port())) {
            embeddedReplica.becomeReplica();
            referenceReplica.becomeReplica();
            String source = "#!lua name=lib\nredis.register_function('f', function(keys, args) "
                    + "for i = 1, #args do redis.call('incr', args[i]) end return redis.call('get', keys[1]) end)";
            for (String[] load : new String[][] {
                {"FUNCTION", "LOAD", source}, {"FUNCTION", "LOAD", source}, {"function", "load", "replace", source}
            }) {
                assertThat(embeddedPeer.client().call(load))
                        .isEqualTo(referencePeer.client().call(load));
            }
            sendSame(
                    embeddedPeer,
                    referencePeer,
                    "FCALL f 1 a",
                    "FCALL f 1 a a",
                    "FCALL f 1 a a b",
                    "MULTI",
                    "FCALL f 1 a a",
                    "SET x 1",
                    "EXEC",
                    "FUNCTION DELETE none",
                    "FUNCTION DELETE lib",
                    "FUNCTION FLUSH",
                    "FUNCTION FLUSH ASYNC",
                    "SET done yes");
            assertThat(streamOf(embeddedReplica)).isEqualTo(streamOf(referenceReplica));
        }
    }

    private static List<String> streamOf(RespClient replica) {
        List<String> commands = new ArrayList<>();
        String command = "";
        while (!command.equals("SET done yes")) {
            command = RespText.line(RespText.bulkStrings(replica.read()));
            if (!command.toLowerCase(Locale.ROOT).equals("ping")) { // pings depend on timing
                commands.add(command);
            }
        }
        return commands;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REPLCONF a
            REPLCONF listening-port x
            REPLCONF listening-port 1
            REPLCONF rdb-only 2
            REPLCONF rdb-only x
            REPLCONF rdb-only 1 rdb-only 0
            REPLCONF rdb-filter-only keys
            REPLCONF foo 1
            REPLCONF capa eof capa psync2 capa new
            PSYNC a b
            PSYNC a 1 failover
            WAIT x 1
            WAIT 0 x
            WAIT 0 -1
            WAIT 0 0
            WAITAOF 0 3000000000 10
            WAITAOF 0 9223372036854775808 10
            REPLICAOF a 65536
            REPLICAOF a x
            REPLICAOF NO ONE
            SLAVEOF no one
            ROLE
            """)
    void shouldAnswerLikeRedis(String line) {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                RealRedis redis = RealRedis.start();
                ServerProbe embeddedPeer = new ServerProbe(embedded.port());
                ServerProbe referencePeer = new ServerProbe(redis.port())) {
            assertThat(embeddedPeer.call(line)).isEqualTo(referencePeer.call(line));
        }
    }

    @Test
    void shouldShowTheSameFieldsAsRedisWhenReplicating() {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                RealRedis redis = RealRedis.start(NOT_DISKLESS);
                ServerProbe embeddedPeer = new ServerProbe(embedded.port());
                ServerProbe referencePeer = new ServerProbe(redis.port());
                RespClient embeddedReplica = ServerProbe.connect(embedded.port());
                RespClient referenceReplica = ServerProbe.connect(redis.port())) {
            assertThat(fields(embeddedPeer)).isEqualTo(fields(referencePeer));
            embeddedReplica.becomeReplica();
            referenceReplica.becomeReplica();
            assertThat(fields(embeddedPeer)).isEqualTo(fields(referencePeer));
            embeddedPeer.call("REPLICAOF 127.0.0.1 1");
            referencePeer.call("REPLICAOF 127.0.0.1 1");
            assertThat(fields(embeddedPeer)).isEqualTo(fields(referencePeer));
        }
    }

    private static List<String> fields(ServerProbe peer) {
        List<String> names = new ArrayList<>();
        for (String line : peer.call("INFO replication").split("\r\n")) {
            if (line.contains(":")) {
                names.add(line.substring(0, line.indexOf(':')));
            }
        }
        return names;
    }

    @Test
    void shouldSendOnlyTheSnapshotWithRdbOnly() throws IOException {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                ServerProbe control = new ServerProbe(embedded.port());
                RespClient copier = ServerProbe.connect(embedded.port())) {
            control.call("SET a 1");
            copier.call("REPLCONF", "rdb-only", "1");
            copier.becomeReplica();
            control.call("SET a 2");
            org.assertj.core.api.Assertions.assertThatThrownBy(copier::read).hasMessageContaining("closed");
        }
    }
}
