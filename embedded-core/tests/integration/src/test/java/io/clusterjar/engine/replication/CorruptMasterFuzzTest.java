package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbSnapshots;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.replication.ReplicationFixture.Node;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.testing.ByteMutator;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Connects a replica to a master that corrupts its replies and snapshots. The replica must drop the link, retry after a
 * second, and later synchronise correctly with a healthy master.
 *
 * <p>{@code -Dclusterjar.test.inputs=N} runs N / 1000 connections, but at least 300.
 */
@Tag("slow")
class CorruptMasterFuzzTest {
    private static final long CONNECTIONS = Math.max(300, Long.getLong("clusterjar.test.inputs", 0) / 1000);
    private static final int ROUNDS_PER_REPLICA = 100;

    private long seed = Long.getLong("clusterjar.test.fuzz.seed", 20_260_101);

    private static byte[] snapshot() {
        Keyspace keyspace = new Keyspace(2, 1, false);
        for (int i = 0; i < 20; i++) {
            keyspace.db(i % 2).put(Bytes.latin1("k" + i), StringValue.of(Bytes.latin1("value".repeat(i))), false);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbInfo info = new RdbInfo("7.2.4", 1, 1, 0, "a".repeat(40), 100, false);
        RdbSnapshots.write(
                keyspace,
                List.of(),
                info,
                ServerConfig.redisDefaults(ServerProfile.REDIS_7_2),
                Memory.UNLIMITED,
                bytes::write);
        return bytes.toByteArray();
    }

    /** Replies to each batch of requests, with random corruption. */
    private final class CorruptingMaster implements StreamHandler {
        private final byte[] snapshot = snapshot();
        private final Stream stream;
        private final SplittableRandom random = new SplittableRandom(seed);
        private final ByteMutator damage = new ByteMutator(seed++);

        CorruptingMaster(Stream stream) {
            this.stream = stream;
        }

        @Override
        public void onData(Stream from, byte[] bytes, int at, int length) {
            String text = Bytes.text(bytes, at, length);
            int requests = text.split("\\*[0-9]", -1).length - 1;
            if (!text.contains("PSYNC")) {
                send("+OK\r\n".repeat(requests), 10);
                return;
            }
            send("+OK\r\n".repeat(requests - 1), 20);
            boolean marked = random.nextBoolean();
            String mark = "m".repeat(40);
            send("+FULLRESYNC " + "a".repeat(40) + " 100\r\n", 4);
            send(marked ? "$EOF:" + mark + "\r\n" : "$" + snapshot.length + "\r\n", 4);
            send(Bytes.text(snapshot), 2);
            send(marked ? mark : "", 4);
            send("*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\nb\r\n*1\r\n$4\r\nPING\r\n", 2);
        }

        /** Sends {@code text}, corrupted with a probability of 1 / {@code times}. */
        private void send(String text, int times) {
            byte[] bytes = Bytes.latin1(text);
            byte[] sent = random.nextInt(times) == 0 ? damage.mutate(bytes) : bytes;
            stream.write(sent, 0, sent.length);
        }

        @Override
        public void onClose(Stream from, CloseCause cause) {}
    }

    @Test
    void shouldRecoverFromCorruptMasterOutput() {
        long connections = 0;
        while (connections < CONNECTIONS) {
            long before = seed;
            try (ReplicationFixture fixture = new ReplicationFixture()) {
                NodeHost host = fixture.runtime.createHost("liar");
                Address corruptMaster = fixture.runtime
                        .call(
                                host,
                                () -> host.net()
                                        .listen(Listener.ofClients(new Address("127.0.0.1", 0)), CorruptingMaster::new))
                        .address();
                Node replica = fixture.node("replica", "repl-timeout=3", "maxmemory=100mb");
                replica.call("REPLICAOF 127.0.0.1 " + corruptMaster.port());
                for (int i = 0; i < ROUNDS_PER_REPLICA; i++) {
                    fixture.advance(1000);
                    // the replica accepted the data; force a reconnect
                    if (replica.info("master_link_status").equals("up")) {
                        replica.call("CLIENT KILL TYPE master");
                    }
                }
                connections += seed - before;
                assertThat(seed - before).as("times it was asked").isGreaterThan(ROUNDS_PER_REPLICA / 10);

                Node healthy = fixture.node("honest");
                healthy.call("SET truth 1");
                replica.replicateFrom(healthy);
                assertThat(replica.call("DEBUG DIGEST")).isEqualTo(healthy.call("DEBUG DIGEST"));
            }
        }
    }
}
