package io.clusterjar.engine.persistence;

import static io.clusterjar.engine.persistence.VersionedData.body;
import static io.clusterjar.engine.persistence.VersionedData.connect;
import static io.clusterjar.engine.persistence.VersionedData.describe;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.persistence.rdb.Crc64;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exchanges files, payloads and replication streams between each later profile and the server that it emulates. */
@BesideRedis(
        value = "--enable-debug-command yes --repl-diskless-sync-delay 0 --enable-protected-configs yes",
        servers = {RealServer.REDIS_7_4, RealServer.REDIS_8_8, RealServer.VALKEY_8_1, RealServer.VALKEY_9_1})
class VersionInteroperabilityTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final String OK = "+OK\r\n";

    private final RealRedis redis;

    @TempDir
    Path directory;

    private Path files;
    private String realDirectory;
    private RespClient real;
    private EmbeddedRedis deployment;
    private RespClient embedded;

    VersionInteroperabilityTest(RealRedis redis) {
        this.redis = redis;
    }

    /** Both servers use one directory, so each loads the files that the other has written. */
    @BeforeEach
    void startWithSharedDirectory() {
        real = redis.connect();
        deployment = EmbeddedRedis.builder()
                .version(ServerVersion.parse(redis.server().profileName()))
                .directory(directory)
                .config("save", "")
                .config("enable-debug-command", "yes")
                .start();
        embedded = connect(deployment.initialMaster());
        files = directory.resolve("node-1");
        realDirectory = real.call("CONFIG", "GET", "dir").split("\r\n", -1)[4];
        assertThat(real.call("CONFIG", "SET", "dir", files.toString())).isEqualTo(OK);
    }

    @AfterEach
    void stop() {
        real.call("REPLICAOF", "NO", "ONE");
        real.call("CONFIG", "SET", "appendonly", "no", "dir", realDirectory);
        real.call("CONFIG", "SET", "rdb-version-check", "strict");
        clear(real);
        real.close();
        embedded.close();
        deployment.close();
    }

    private static void clear(RespClient client) {
        client.call("FLUSHALL");
        client.call("FUNCTION", "FLUSH");
    }

    private List<String> fillReal() {
        VersionedData.fill(real);
        VersionedData.loadFunction(real);
        return describe(real);
    }

    private void awaitInfo(RespClient client, String... lines) {
        deployment
                .await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(client.call("INFO")).contains(lines));
    }

    @Test
    void shouldKeepEverythingWhenAnRdbFileIsPassedBothWays() throws IOException {
        List<String> expected = fillReal();
        real.call("SAVE");
        byte[] realStart = startOfFile();
        assertThat(embedded.call("DEBUG", "RELOAD", "NOSAVE")).isEqualTo(OK);
        assertThat(describe(embedded)).isEqualTo(expected);

        clear(real);
        assertThat(embedded.call("SAVE")).isEqualTo(OK);
        assertThat(startOfFile()).isEqualTo(realStart);
        assertThat(real.call("DEBUG", "RELOAD", "NOSAVE")).isEqualTo(OK);
        assertThat(describe(real)).isEqualTo(expected);
    }

    /** Returns the magic and the auxiliary fields with the writer's version and word size. */
    private byte[] startOfFile() throws IOException {
        return Arrays.copyOf(Files.readAllBytes(files.resolve("dump.rdb")), 40);
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldKeepEverythingWhenAnAofIsPassedBothWays(String preamble) {
        fillReal();
        writeAof(real, preamble, "ttl-hash");
        List<String> expected = describe(real);
        deployment.close();
        deployment = EmbeddedRedis.builder()
                .version(ServerVersion.parse(redis.server().profileName()))
                .directory(directory)
                .config("appendonly", "yes")
                .config("enable-debug-command", "yes")
                .start();
        embedded.close();
        embedded = connect(deployment.initialMaster());
        assertThat(describe(embedded)).isEqualTo(expected);

        embedded.call("CONFIG", "SET", "appendonly", "no");
        writeAof(embedded, preamble, "large-ttl-hash");
        clear(real);
        assertThat(real.call("DEBUG", "LOADAOF")).isEqualTo(OK);
        assertThat(describe(real)).isEqualTo(describe(embedded));
    }

    /** Writes a base and an incremental file, whose relative TTL and generated ID must be logged as absolute values. */
    private void writeAof(RespClient client, String preamble, String hash) {
        assertThat(client.call("CONFIG", "SET", "aof-use-rdb-preamble", preamble, "appendonly", "yes"))
                .isEqualTo(OK);
        awaitInfo(
                client,
                "aof_enabled:1",
                "aof_rewrite_in_progress:0",
                "aof_rewrite_scheduled:0",
                "aof_last_bgrewrite_status:ok");
        client.call("RPUSH", "list", "tail");
        client.call("HEXPIRE", hash, "100000", "FIELDS", "1", "b");
        client.call("XADD", "stream", "*", "c", "4");
        assertThat(client.call("CONFIG", "SET", "appendonly", "no")).isEqualTo(OK); // flushes the file
    }

    @Test
    void shouldKeepEverythingWhenPayloadsArePassedBothWays() {
        List<String> expected = fillReal();
        copy(real, embedded);
        assertThat(describe(embedded)).isEqualTo(expected);
        for (String key : List.of("number", "hash", "list", "set")) {
            assertThat(embedded.call("DUMP", key)).as(key).isEqualTo(real.call("DUMP", key));
        }
        clear(real);
        copy(embedded, real);
        assertThat(describe(real)).isEqualTo(expected);
    }

    private static void copy(RespClient from, RespClient to) {
        for (String key : VersionedData.KEYS) {
            String payload = from.call("DUMP", key);
            String expiry = from.call("PEXPIRETIME", key).substring(1).strip();
            if (!expiry.equals("-2")) {
                assertThat(to.call("RESTORE", key, expiry.equals("-1") ? "0" : expiry, body(payload), "ABSTTL"))
                        .as(key)
                        .isEqualTo(OK);
            }
        }
        assertThat(to.call("FUNCTION", "RESTORE", body(from.call("FUNCTION", "DUMP"))))
                .isEqualTo(OK);
    }

    @Test
    void shouldKeepEverythingWhenKeysMigrateBothWays() {
        List<String> expected = fillReal();
        VersionedData.loadFunction(embedded);
        migrate(real, deployment.port());
        migrate(embedded, redis.port());
        real.call("PEXPIREAT", "text", "4102444800000"); // MIGRATE sends a relative TTL
        assertThat(describe(real)).isEqualTo(expected);
    }

    private static void migrate(RespClient from, int port) {
        String request = "MIGRATE 127.0.0.1 " + port + "  0 30000 KEYS " + String.join(" ", VersionedData.KEYS);
        assertThat(from.call(request.split(" ", -1))).isEqualTo(OK);
        assertThat(from.call("DBSIZE")).isEqualTo(":0\r\n");
    }

    @Test
    void shouldKeepEverythingWhenReplicatingFromTheServer() {
        replicate(real, redis.port(), embedded);
    }

    @Test
    void shouldKeepEverythingWhenReplicatingToAServerThatOffersASecondChannel() {
        real.call("CONFIG", "SET", "dual-channel-replication-enabled", "yes"); // Redis 8.8 offers one by default
        try {
            replicate(embedded, deployment.port(), real);
        } finally {
            real.call("CONFIG", "SET", "dual-channel-replication-enabled", "no");
        }
    }

    /** Sends the data once in the RDB and once in the command stream. */
    private void replicate(RespClient master, int port, RespClient replica) {
        VersionedData.fill(master);
        VersionedData.loadFunction(master);
        replica.call("REPLICAOF", "127.0.0.1", "" + port);
        awaitInfo(replica, "master_link_status:up");
        assertThat(describe(replica)).isEqualTo(describe(master));
        master.call("FLUSHALL");
        VersionedData.fill(master);
        assertThat(master.call("WAIT", "1", "30000")).isEqualTo(":1\r\n");
        assertThat(describe(replica)).isEqualTo(describe(master));
    }

    @ParameterizedTest
    @ValueSource(strings = {"strict", "relaxed"})
    void shouldAcceptTheSameVersionsWhenChecking(String check) throws IOException {
        assertSameReply("CONFIG", "SET", "rdb-version-check", check);
        for (int version : new int[] {0, 9, 11, 12, 13, 14, 15, 79, 80, 81, 500}) {
            assertSameReply("RESTORE", "key", "0", payload("\0\1a", version), "REPLACE");
            assertSameReply("FUNCTION", "RESTORE", payload("", version));
            if (redis.server() == RealServer.VALKEY_9_1) {
                assertSameReply("RESTORE", "key", "0", payload("\26\1\1f\1v" + "\377".repeat(8), version), "REPLACE");
            }
        }
        String magics =
                "REDIS0011 REDIS0012 REDIS0013 REDIS0014 REDIS0015 REDIS0080 VALKEY011 VALKEY079 VALKEY080 VALKEY081";
        for (String magic : magics.split(" ", -1)) {
            Files.write(files.resolve("dump.rdb"), Bytes.latin1(magic + "\376\0\0\1k\1v\377" + "\0".repeat(8)));
            // Unlike the real servers, the newest versions read the files of their later releases.
            boolean isLater = (redis.server() == RealServer.REDIS_8_8 && magic.equals("REDIS0015"))
                    || (redis.server() == RealServer.VALKEY_9_1 && magic.equals("VALKEY081"));
            char realReply = real.call("DEBUG", "RELOAD", "NOSAVE").charAt(0);
            assertThat(embedded.call("DEBUG", "RELOAD", "NOSAVE").charAt(0))
                    .as(magic)
                    .isEqualTo(isLater ? '+' : realReply);
        }
    }

    private static String payload(String value, int version) {
        byte[] bytes = Bytes.latin1(value + (char) (version & 0xff) + (char) (version >> 8) + "\0".repeat(8));
        Bytes.putLongLe(bytes, bytes.length - 8, Crc64.update(0, bytes, 0, bytes.length - 8));
        return Bytes.text(bytes);
    }

    @Test
    void shouldDigestAlikeWhenAnArrayHasAMillionEmptyIndexes() {
        assertSameReply("ARMSET", "array", "600000", "a", "1000001", "b");
        assertSameReply("DEBUG", "DIGEST-VALUE", "array");

        embedded.call("ARSET", "longest", "18446744073709551614", "a"); // the real server would not finish the digest
        assertThat(embedded.call("DEBUG", "DIGEST-VALUE", "longest")).startsWith("*1");
    }

    @Test
    void shouldReplyAlikeWhenAReplicaSendsOptions() {
        for (String version : "9.1.0 x 1.2 256.0.0 1.2.3.4 1..2 .. 01.002.0003 1.2.256 1.2.3a -1.2.3".split(" ", -1)) {
            assertSameReply("REPLCONF", "version", version);
        }
        for (String option : List.of("rdb-channel", "rdb-no-compress", "rdb-no-checksum")) {
            assertSameReply("REPLCONF", option, "0");
            assertSameReply("REPLCONF", option, "2");
        }
        assertSameReply("REPLCONF", "main-ch-client-id", "999999");
        assertSameReply("REPLCONF", "set-rdb-client-id", "999999");
    }

    private void assertSameReply(String... request) {
        assertThat(embedded.call(request))
                .as(Bytes.hex(Bytes.latin1(String.join(" ", request))))
                .isEqualTo(real.call(request));
    }
}
