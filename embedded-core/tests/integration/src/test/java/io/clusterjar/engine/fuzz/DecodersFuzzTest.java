package io.clusterjar.engine.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.engine.cluster.gossip.BusCodec;
import io.clusterjar.engine.cluster.gossip.BusFramer;
import io.clusterjar.engine.cluster.gossip.BusPacket;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.NodesFile;
import io.clusterjar.engine.cluster.gossip.NodesFileException;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.Crc64;
import io.clusterjar.engine.persistence.rdb.DumpPayload;
import io.clusterjar.engine.persistence.rdb.FunctionsPayload;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.rdb.RdbSnapshots;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.RequestParser;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.ByteMutator;
import io.clusterjar.testing.RespClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Feeds corrupt input to every decoder of disk and network data. A decoder must accept it or throw its designated
 * exception, promptly and without allocating memory for lengths that the input merely declares.
 *
 * <p>{@code -Dclusterjar.test.inputs=10000000} sets the total number of inputs (by default each decoder runs for 500
 * ms), and {@code -Dclusterjar.test.fuzz.seed} the first seed.
 */
@Timeout(value = 1, unit = TimeUnit.DAYS)
class DecodersFuzzTest {
    private static final long INPUTS = Long.getLong("clusterjar.test.inputs", 0);
    private static final long SEED = Long.getLong("clusterjar.test.fuzz.seed", 20_260_101);
    private static final long NANOS_BY_DEFAULT = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long NOW_MS = 1_700_000_000_000L;

    /** Allowed allocation per input byte. A compressed byte may expand a hundredfold. */
    private static final long MAX_BYTES_PER_INPUT_BYTE = 1000;

    private static final long MAX_BASE_BYTES = 512 * 1024;

    private static final com.sun.management.ThreadMXBean THREADS =
            (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static final List<byte[]> DUMPS = new ArrayList<>();
    private static final List<byte[]> RDBS = new ArrayList<>();
    private static final List<byte[]> NODES = new ArrayList<>();
    private static byte[] functions = {};

    enum Decoder {
        /** An RDB file or a full synchronisation. */
        RDB {
            @Override
            List<byte[]> samples() {
                return RDBS;
            }

            @Override
            void read(byte[] bytes) {
                Keyspace keyspace = new Keyspace(2, 1, false);
                RdbLoader loader =
                        new RdbLoader(keyspace, new FunctionLibraries(), EncodingLimits.DEFAULT, NOW_MS, true);
                new RdbReader(ByteSource.of(bytes), loader, EncodingLimits.DEFAULT).read();
            }
        },
        /** A {@code RESTORE} payload with a valid checksum. An accepted value must be consistent. */
        DUMP {
            @Override
            List<byte[]> samples() {
                return DUMPS;
            }

            @Override
            void read(byte[] bytes) {
                Value value = decoded(bytes);
                if (value != null) {
                    Value again = decoded(DumpPayload.encode(RdbDialect.REDIS_7_2, value));
                    assertThat(again).isNotNull();
                    assertThat(again.encoding()).isEqualTo(value.encoding());
                    assertThat(value.copy().memoryBytes()).isPositive();
                }
            }

            private Value decoded(byte[] bytes) {
                return writeFooter(bytes) ? DumpPayload.decode(bytes, EncodingLimits.DEFAULT) : null;
            }
        },
        FUNCTIONS {
            @Override
            List<byte[]> samples() {
                return List.of(functions);
            }

            @Override
            void read(byte[] bytes) {
                if (writeFooter(bytes)) {
                    FunctionsPayload.decode(
                            bytes, claimed -> {}, source -> assertThat(source).isNotNull());
                }
            }
        },
        NODES_CONF {
            @Override
            List<byte[]> samples() {
                return NODES;
            }

            @Override
            void read(byte[] bytes) {
                ClusterState state = NodesFile.read(bytes, "nodes.conf", NOW_MS, (slot, former) -> {});
                NodesFile.read(NodesFile.write(state), "nodes.conf", NOW_MS, (slot, former) -> {});
            }
        },
        BUS {
            @Override
            List<byte[]> samples() {
                return BusSamples.all();
            }

            @Override
            void read(byte[] bytes) {
                boolean valid = new BusFramer().accept(bytes, 0, bytes.length, (packet, offset, length) -> {
                    BusPacket read = BusCodec.decode(packet, offset, length);
                    return read == null || BusCodec.encode(read).length > 0;
                });
                if (!valid) {
                    throw new IllegalArgumentException("no packets of the bus");
                }
            }
        },
        /** Client requests and the replication stream. */
        REQUESTS {
            @Override
            List<byte[]> samples() {
                return List.of(Bytes.latin1("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$5\r\nvalue\r\n*1\r\n$4\r\nping\r\n"
                        + "*2\r\n$6\r\nSELECT\r\n$2\r\n11\r\nPING inline \"a b\"\r\n"));
            }

            @Override
            void read(byte[] bytes) {
                RequestParser parser = new RequestParser();
                parser.feed(bytes, 0, bytes.length);
                while (parser.next() != null) {}
            }
        },
        /** Replies to a client or a replica. */
        REPLIES {
            @Override
            List<byte[]> samples() {
                return List.of(Bytes.latin1("+OK\r\n-ERR no\r\n:12\r\n$3\r\nabc\r\n*2\r\n$-1\r\n%1\r\n+a\r\n,1.5\r\n"
                        + "~1\r\n#t\r\n_\r\n=7\r\ntxt:abc\r\n+FULLRESYNC " + "a".repeat(40) + " 123\r\n"));
            }

            @Override
            void read(byte[] bytes) {
                RespReader reader = new RespReader();
                reader.feed(bytes, 0, bytes.length);
                while (reader.next() != null) {}
            }
        };

        abstract List<byte[]> samples();

        /** Decodes the bytes. {@link #isRejection} lists the permitted exceptions. */
        abstract void read(byte[] bytes);

        static boolean isRejection(RuntimeException thrown) {
            return thrown instanceof CorruptRdbException
                    || thrown instanceof NodesFileException
                    || thrown instanceof RespProtocolException
                    || thrown.getClass() == IllegalArgumentException.class && thrown.getMessage() != null;
        }
    }

    /** Writes a valid footer. Returns false if the payload is too short for one. */
    private static boolean writeFooter(byte[] payload) {
        int end = payload.length - 8;
        if (end < 3) {
            return false;
        }
        Bytes.putShortLe(payload, end - 2, 11);
        Bytes.putLongLe(payload, end, Crc64.update(0, payload, 0, end));
        return DumpPayload.verify(RdbCompatibility.DEFAULT, payload);
    }

    @BeforeAll
    static void collect(@TempDir Path directory) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()))) {
            String[] lines = {
                "SET text hello",
                "SET integer 12345",
                "SET long " + "compress me ".repeat(20).replace(' ', '-'),
                "RPUSH list a b 1 2 " + "c".repeat(100),
                "SADD integers 1 2 3 70000",
                "SADD small a b 3",
                "HSET hash f v g 12",
                "ZADD sorted 1 a 2.5 b inf c",
                "SADD large " + "m".repeat(70) + " b c",
                "HSET table f " + "v".repeat(70),
                "ZADD skip 1 " + "z".repeat(70) + " 2 b",
                "XADD stream 1-1 f v g w",
                "XADD stream 2-1 f v",
                "XADD stream 3-1 other x",
                "XDEL stream 2-1",
                "XGROUP CREATE stream group 0",
                "XREADGROUP GROUP group me COUNT 1 STREAMS stream >",
                "PFADD counter a b c",
                "PEXPIRE text 100000000"
            };
            for (String line : lines) {
                assertThat(client.call(line.split(" "))).as(line).doesNotStartWith("-");
            }
            client.call("FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('f', function() return 1 end)");
            functions = bulk(client.call(Bytes.latin1("FUNCTION"), Bytes.latin1("DUMP")));
            Keyspace keyspace = new Keyspace(2, 1, false);
            for (String line : lines) {
                String key = line.split(" ")[line.startsWith("XGROUP") ? 2 : line.startsWith("XREAD") ? 7 : 1];
                byte[] payload = bulk(client.call(Bytes.latin1("DUMP"), Bytes.latin1(key)));
                DUMPS.add(payload);
                keyspace.db(DUMPS.size() % 2)
                        .put(Bytes.latin1(key), DumpPayload.decode(payload, EncodingLimits.DEFAULT), false);
            }
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            RdbInfo info = RdbInfo.of("7.2.4", NOW_MS, 1);
            RdbSnapshots.write(
                    keyspace,
                    List.of(),
                    info,
                    ServerConfig.redisDefaults(ServerProfile.REDIS_7_2),
                    Memory.UNLIMITED,
                    file::write);
            RDBS.add(file.toByteArray());
        }
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().replicas(1).directory(directory).start()) {
            cluster.await().converged();
        }
        NODES.add(Files.readAllBytes(directory.resolve("node-1").resolve("nodes.conf")));
    }

    private static byte[] bulk(byte[] reply) {
        int start = new String(reply, StandardCharsets.ISO_8859_1).indexOf('\n') + 1;
        return Arrays.copyOfRange(reply, start, reply.length - 2);
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void shouldAcceptOrRejectCorruptInput(Decoder decoder) {
        long inputs = 0;
        long rejected = 0;
        for (byte[] sample : decoder.samples()) {
            decoder.read(sample.clone());
            for (int length = 0; length < sample.length; length++) {
                rejected += tryDecode(decoder, Arrays.copyOf(sample, length), "cut at " + length) ? 0 : 1;
                inputs++;
            }
        }
        long seed = SEED;
        long wanted = INPUTS / Decoder.values().length + 1;
        long endNs = System.nanoTime() + NANOS_BY_DEFAULT;
        while (INPUTS > 0 ? inputs < wanted : System.nanoTime() < endNs) {
            for (byte[] sample : decoder.samples()) {
                rejected += tryDecode(decoder, new ByteMutator(seed).mutate(sample), "seed " + seed) ? 0 : 1;
                seed++;
                inputs++;
            }
        }
        System.out.printf("%s: %d inputs, %d refused%n", decoder, inputs, rejected);
        assertThat(rejected).isPositive();
    }

    /** Returns true if the input was accepted, and false if it was rejected. */
    private static boolean tryDecode(Decoder decoder, byte[] bytes, String description) {
        byte[] given = bytes.clone();
        long allocated = THREADS.getCurrentThreadAllocatedBytes();
        long beganNs = System.nanoTime();
        boolean read;
        try {
            decoder.read(bytes);
            read = true;
        } catch (RuntimeException | Error e) {
            if (!(e instanceof RuntimeException rejection && Decoder.isRejection(rejection))) {
                throw new AssertionError(decoder + ", " + description + ": " + Bytes.hex(given), e);
            }
            read = false;
        }
        long taken = THREADS.getCurrentThreadAllocatedBytes() - allocated;
        if (taken > MAX_BASE_BYTES + MAX_BYTES_PER_INPUT_BYTE * given.length
                || System.nanoTime() - beganNs > MAX_NANOS) {
            throw new AssertionError(decoder + ", " + description + " took " + taken + " bytes and "
                    + (System.nanoTime() - beganNs) + " ns: " + Bytes.hex(given));
        }
        return read;
    }
}
