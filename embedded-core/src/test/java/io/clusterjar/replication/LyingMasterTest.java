package io.clusterjar.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Memory;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Door;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.Snapshot;
import io.clusterjar.replication.ReplicationWorld.Node;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.store.Keyspace;
import io.clusterjar.store.StringValue;
import io.clusterjar.testing.Damage;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Connects a replica to a master that corrupts its replies and snapshots. The replica must drop the link, retry after a
 * second, and later synchronise correctly with a healthy master.
 *
 * <p>{@code -Dclusterjar.test.inputs=N} runs N / 1000 connections, but at least 300.
 */
class LyingMasterTest {
    private static final long LIES = Math.max(300, Long.getLong("clusterjar.test.inputs", 0) / 1000);
    private static final int LIES_OF_ONE = 100;

    private long seed = Long.getLong("clusterjar.test.fuzz.seed", 20_260_101);

    private static byte[] snapshot() {
        Keyspace keyspace = new Keyspace(2, 1, false);
        for (int i = 0; i < 20; i++) {
            keyspace.db(i % 2).put(Bytes.latin1("k" + i), StringValue.of(Bytes.latin1("value".repeat(i))), false);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbInfo info = new RdbInfo("7.2.4", 1, 1, 0, "a".repeat(40), 100, false);
        Snapshot.write(keyspace, List.of(), info, ServerConfig.redisDefaults(), Memory.PLENTY, bytes::write);
        return bytes.toByteArray();
    }

    /** Replies to each batch of requests, with random corruption. */
    private final class Liar implements StreamHandler {
        private final byte[] snapshot = snapshot();
        private final Stream stream;
        private final SplittableRandom random = new SplittableRandom(seed);
        private final Damage damage = new Damage(seed++);

        Liar(Stream stream) {
            this.stream = stream;
        }

        @Override
        public void onData(Stream from, byte[] bytes, int at, int length) {
            String text = Bytes.text(bytes, at, length);
            int requests = text.split("\\*[0-9]", -1).length - 1;
            if (!text.contains("PSYNC")) {
                say("+OK\r\n".repeat(requests), 10);
                return;
            }
            say("+OK\r\n".repeat(requests - 1), 20);
            boolean marked = random.nextBoolean();
            String mark = "m".repeat(40);
            say("+FULLRESYNC " + "a".repeat(40) + " 100\r\n", 4);
            say(marked ? "$EOF:" + mark + "\r\n" : "$" + snapshot.length + "\r\n", 4);
            say(Bytes.text(snapshot), 2);
            say(marked ? mark : "", 4);
            say("*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\nb\r\n*1\r\n$4\r\nPING\r\n", 2);
        }

        /** Sends {@code text}, corrupted with a probability of 1 / {@code times}. */
        private void say(String text, int times) {
            byte[] bytes = Bytes.latin1(text);
            byte[] said = random.nextInt(times) == 0 ? damage.of(bytes) : bytes;
            stream.write(said, 0, said.length);
        }

        @Override
        public void onClose(Stream from, CloseCause cause) {}
    }

    @Test
    void shouldStaySoundWhateverItsMasterSays() {
        long asked = 0;
        while (asked < LIES) {
            long before = seed;
            try (ReplicationWorld world = new ReplicationWorld()) {
                NodeHost host = world.world.host("liar");
                Address liar = world.world
                        .call(host, () -> host.net().listen(Door.ofClients(new Address("127.0.0.1", 0)), Liar::new))
                        .address();
                Node replica = world.node("replica", "repl-timeout=3", "maxmemory=100mb");
                replica.call("REPLICAOF 127.0.0.1 " + liar.port());
                for (int i = 0; i < LIES_OF_ONE; i++) {
                    world.pass(1000);
                    // the replica accepted the data; force a reconnect
                    if (replica.info("master_link_status").equals("up")) {
                        replica.call("CLIENT KILL TYPE master");
                    }
                }
                asked += seed - before;
                assertThat(seed - before).as("times it was asked").isGreaterThan(LIES_OF_ONE / 10);

                Node honest = world.node("honest");
                honest.call("SET truth 1");
                replica.follow(honest);
                assertThat(replica.call("DEBUG DIGEST")).isEqualTo(honest.call("DEBUG DIGEST"));
            }
        }
    }
}
