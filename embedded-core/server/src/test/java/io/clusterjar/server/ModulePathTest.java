package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.bloom.BloomModule;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.json.JsonModule;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.runtime.RealTimeRuntime;
import io.clusterjar.search.SearchModule;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.timeseries.TimeSeriesModule;
import io.clusterjar.vectorset.VectorSetModule;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jctools.queues.MessagePassingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** Runs the server as a named module. */
class ModulePathTest {
    /** One class from the server and from each jar in its {@code lib} directory, except the annotations. */
    private static final List<Class<?>> MODULES = List.of(
            Main.class,
            EmbeddedCluster.class,
            RealTimeRuntime.class,
            Engine.class,
            LuaTable.class,
            CloseHelper.class,
            MessagePassingQueue.class);

    @Tag("slow")
    @Test
    void shouldServeWhenStartedOnTheModulePath(@TempDir Path directory) throws Exception {
        int port = FreePorts.next();
        List<String> launch = List.of("-p", modulePath(), "-m", "io.clusterjar.server/io.clusterjar.server.Main");

        try (ForkedServer server =
                ForkedServer.start(directory, launch, "--bind", "127.0.0.1", "--port", Integer.toString(port))) {
            server.awaitLine("Ready to accept connections");
            try (Jedis jedis = ForkedServer.client(port)) {
                assertThat(jedis.ping()).isEqualTo("PONG");
                assertThat(jedis.eval("return 6 * 7")).isEqualTo(42L);
                assertThat(jedis.info()).contains("process_id:" + server.process.pid());
            }

            if (!OS.WINDOWS.isCurrentOs()) { // The signal handler needs the module jdk.unsupported.
                server.process.toHandle().destroy();
                assertThat(server.awaitExit()).isZero();
                assertThat(server.printed).anyMatch(line -> line.contains("Received SIGTERM"));
            }
        }
    }

    @Test
    void shouldFindEveryModuleOnTheModulePath(@TempDir Path directory) throws Exception {
        int port = FreePorts.next();
        List<String> launch = List.of(
                "-p",
                modulePath(
                        JsonModule.class,
                        SearchModule.class,
                        BloomModule.class,
                        TimeSeriesModule.class,
                        VectorSetModule.class),
                "-m",
                "io.clusterjar.server/io.clusterjar.server.Main");
        String arguments = "--bind 127.0.0.1 --port " + port + " --modules all --loadmodule /absent/redisearch.so";

        try (ForkedServer server = ForkedServer.start(directory, launch, arguments.split(" ", -1))) {
            server.awaitLine("Ready to accept connections");
            try (Jedis jedis = ForkedServer.client(port)) {
                assertThat(jedis.commandInfo("json.set", "FT.SEARCH", "BF.ADD", "TS.ADD", "VADD")
                                .values())
                        .hasSize(5)
                        .doesNotContainNull();
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --modules json             | add the dependency io.clusterjar:clusterjar-json
            --modules=json,graph       | --modules=graph is not one of [json, search, bloom, timeseries, vectorset, all]
            --modules json --sentinel  | --modules cannot be combined with --sentinel
            """)
    void shouldExitWhenAModuleCannotBeLoaded(String option, String message, @TempDir Path directory) throws Exception {
        List<String> launch = List.of("-p", modulePath(), "-m", "io.clusterjar.server/io.clusterjar.server.Main");

        try (ForkedServer server =
                ForkedServer.start(directory, launch, ("--bind 127.0.0.1 " + option).split(" ", -1))) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.printed).anyMatch(line -> line.contains(message));
        }
    }

    private static String modulePath(Class<?>... more) throws URISyntaxException {
        StringJoiner path = new StringJoiner(File.pathSeparator);
        for (Class<?> type : Stream.concat(MODULES.stream(), Stream.of(more)).toList()) {
            path.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        return path.toString();
    }
}
