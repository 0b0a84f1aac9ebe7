package io.clusterjar.edge;

import static io.clusterjar.testing.ScriptedUpstream.rdb;
import static io.clusterjar.testing.ScriptedUpstream.string;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.clusterjar.testing.ScriptedUpstream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A replica of an upstream server replaces its data only with an RDB that loads. */
@Tag("slow")
class RefusedResyncTest {
    private static final String NEW_PRICE = string("price", "6");
    /** Enough for a temporary file, and for many steps of the loader. */
    private static final int MANY_KEYS = 20_000;

    @TempDir
    Path directory;

    private ScriptedUpstream central;
    private EdgeRedis edge;

    @BeforeEach
    void listen() throws IOException {
        central = new ScriptedUpstream();
    }

    @AfterEach
    void close() throws IOException {
        edge.close();
        central.close();
    }

    private EdgeRedisBuilder builder(boolean chronicle) {
        EdgeRedisBuilder builder = EdgeRedis.builder(directory).replicaOf(Upstream.at("127.0.0.1", central.port()));
        return chronicle ? builder.chronicle(100, 100) : builder;
    }

    private void synchronise(boolean chronicle) throws IOException {
        edge = builder(chronicle).start();
        central.send(rdb(11, string("price", "5")));
        await("the AOF has the data", () -> {
            String info = info();
            return edge.health().isReady()
                    && info.contains("aof_rewrites:1")
                    && info.contains("aof_rewrite_in_progress:0");
        });
    }

    private String info() {
        return String.valueOf(edge.client().execute("INFO", "persistence"));
    }

    private void await(String description, BooleanSupplier condition) {
        edge.machine().deployment().await().until(description, condition);
    }

    private static String manyKeys() {
        return IntStream.range(0, MANY_KEYS)
                .mapToObj(i -> string("key" + i, "v".repeat(60)))
                .collect(Collectors.joining());
    }

    static Stream<Arguments> refusedFiles() {
        byte[] wrongChecksum = rdb(11, NEW_PRICE);
        wrongChecksum[wrongChecksum.length - 1] = 1;
        String moduleValue = "\7\1m\201ABCDEFGH\0";
        return Stream.of(
                arguments("RDB format version 0013", rdb(13, NEW_PRICE), false),
                arguments("native modules are not supported", rdb(11, NEW_PRICE + manyKeys() + moduleValue), false),
                arguments("wrong checksum", wrongChecksum, false),
                // Only the load itself finds a duplicate, as it does a lack of memory.
                arguments("duplicate key", rdb(11, NEW_PRICE + NEW_PRICE), false),
                arguments("duplicate key", rdb(11, NEW_PRICE + NEW_PRICE), true));
    }

    @ParameterizedTest(name = "{0}, chronicle={2}")
    @MethodSource("refusedFiles")
    void shouldKeepServingItsDataWhenTheRdbDoesNotLoad(String cause, byte[] file, boolean chronicle)
            throws IOException {
        synchronise(chronicle);

        central.send(file);

        await(
                "the health has the cause",
                () -> edge.health().reasons().stream()
                        .anyMatch(reason -> reason.contains(cause) && reason.contains("keeps its previous data")));
        assertThat(edge.health().isReady()).isTrue();
        assertThat(edge.client().get("price")).isEqualTo("5");
        edge.close();
        edge = builder(chronicle).start();
        assertThat(edge.client().get("price")).isEqualTo("5");
        assertThat(edge.client().execute("DBSIZE")).isEqualTo(1L);
    }

    @Test
    void shouldSpareTheCentralServerWhenItsSnapshotsNeedAnotherVersion() throws IOException {
        synchronise(false);
        edge.client().execute("CONFIG", "SET", "repl-timeout", "3600");

        for (int attempt = 1; attempt <= 7; attempt++) { // the last delay is 128 s
            central.send(rdb(13, NEW_PRICE));
            await("the snapshot is refused", this::isDisconnected);
            Machines.runtimeOf(edge).time().advance(Duration.ofSeconds(70));
        }

        assertThat(isDisconnected()).isTrue();
    }

    private boolean isDisconnected() {
        return String.valueOf(edge.client().execute("ROLE")).contains(" connect,");
    }

    @Test
    void shouldReplaceItsDataOnceAnRdbLoads() throws IOException {
        synchronise(false);
        central.send(rdb(13, NEW_PRICE));

        central.send(rdb(11, NEW_PRICE + manyKeys()));

        await(
                "it has the new data",
                () -> edge.machine().nodes().get(0).status().linkUp());
        assertThat(edge.client().get("price")).isEqualTo("6");
        assertThat(edge.client().execute("DBSIZE")).isEqualTo(MANY_KEYS + 1L);
        assertThat(directory.resolve("node-1")).isDirectoryNotContaining("glob:**/temp-sync-*");
    }
}
