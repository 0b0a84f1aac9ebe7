package io.clusterjar.api.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.clusterjar.Await;
import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import io.clusterjar.api.files.FileSet.Failure;
import io.clusterjar.api.files.FileSet.Step;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives the same configuration files to real servers and to a deployment. Both must reach the verdict of the table: the
 * replica syncs, is promoted and accepts a write, and the old master rejoins. Where real servers fail at one of these
 * steps, the deployment must refuse to start and name the line.
 *
 * <p>{@code -Dclusterjar.test.rows=REGEX} selects rows by name.
 */
@Tag("slow")
class FailoverFilesLikeRedisTest {
    private static final Pattern SELECTED = Pattern.compile(System.getProperty("clusterjar.test.rows", ""));

    /** The rows that the default CI run gives to real servers. */
    private static final Pattern SAMPLE = Pattern.compile("all logins|no masterauth|no auth-pass|has no channels"
            + "|only the replica has masterauth|no-failover|CONFIG in both|on the sentinels|on all links|the fewest"
            + "|no password of its own|nsCertType");

    /** The real servers mostly wait. Each row reserves a block of ports. */
    private static final int CONCURRENT_ROWS = 12;

    /** Well below the timeout of a start. */
    private static final Duration AT_ONCE = Duration.ofSeconds(10);

    private final ExecutorService executor = Executors.newFixedThreadPool(CONCURRENT_ROWS);
    private Certificates certificates;

    @TempDir
    Path directory;

    @BeforeEach
    void generateCertificates() throws GeneralSecurityException {
        certificates = Certificates.generate();
    }

    @AfterEach
    void stopRows() throws InterruptedException {
        executor.shutdownNow();
        assertThat(executor.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
    }

    @TestFactory
    Stream<DynamicTest> shouldReachTheVerdictWhenEmbeddedAsRedis72() throws IOException {
        return embedded(RealServer.REDIS_7_2);
    }

    @TestFactory
    Stream<DynamicTest> shouldReachTheVerdictWhenRealServersRunASample() throws IOException {
        List<FileSet> sample =
                rows().stream().filter(row -> SAMPLE.matcher(row.name()).find()).toList();
        return real(RealServer.REDIS_7_2, sample, Duration.ofSeconds(2));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldReachTheVerdictWhenEmbeddedAsRedis88() throws IOException {
        return embedded(RealServer.REDIS_8_8);
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldReachTheVerdictWhenEmbeddedAsValkey() throws IOException {
        return embedded(RealServer.VALKEY_9_1);
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldReachTheVerdictWhenRedis72RunsTheFiles() throws IOException {
        return real(RealServer.REDIS_7_2, rows(), Duration.ofSeconds(8));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldReachTheVerdictWhenRedis88RunsTheFiles() throws IOException {
        return real(RealServer.REDIS_8_8, rows(), Duration.ofSeconds(8));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldReachTheVerdictWhenValkeyRunsTheFiles() throws IOException {
        return real(RealServer.VALKEY_9_1, rows(), Duration.ofSeconds(8));
    }

    private static List<FileSet> rows() throws IOException {
        return Stream.concat(FileSet.read("sentinel").stream(), FileSet.read("cluster").stream())
                .filter(row -> SELECTED.matcher(row.name()).find())
                .toList();
    }

    private Stream<DynamicTest> real(RealServer server, List<FileSet> rows, Duration patience) throws IOException {
        Path binary = RealRedis.require(server);
        List<DynamicTest> tests = new ArrayList<>();
        for (FileSet row : rows) {
            Path own = Files.createTempDirectory(directory, "row");
            Certificates issued = certificates.with(row, directory);
            Future<Optional<Step>> failedStep = executor.submit(() -> {
                try (RealFailover failover = new RealFailover(binary, row, issued, own, patience)) {
                    return failover.run();
                }
            });
            tests.add(dynamicTest(
                    row.name(),
                    () -> assertThat(failedStep.get())
                            .as("the failed step of %s", row.name())
                            .isEqualTo(Optional.ofNullable(row.failure()).map(Failure::step))));
        }
        return tests.stream();
    }

    private Stream<DynamicTest> embedded(RealServer server) throws IOException {
        return rows().stream()
                .map(row -> dynamicTest(row.name(), () -> {
                    DeploymentBuilder<?> builder = builder(row).version(ServerVersion.valueOf(server.name()));
                    if (row.failure() == null) {
                        assertFailsOver(row, builder);
                    } else {
                        assertRefused(row, builder);
                    }
                }));
    }

    private DeploymentBuilder<?> builder(FileSet row) throws IOException {
        Path own = Files.createTempDirectory(directory, "row");
        row.writeTo(own, certificates.with(row, directory));
        DeploymentBuilder<?> builder = row.isCluster()
                ? EmbeddedCluster.builder().replicas(1)
                : EmbeddedSentinel.builder()
                        .replicas(row.files().containsKey(FileSet.SECOND_REPLICA_FILE) ? 2 : 1)
                        .sentinels(FileSet.SENTINELS);
        Stream.of(
                        row.masterFile(),
                        row.replicaFile(),
                        FileSet.SECOND_REPLICA_FILE,
                        FileSet.SENTINEL_FILE,
                        FileSet.OTHER_SENTINELS_FILE)
                .distinct()
                .filter(row.files()::containsKey)
                .forEach(file -> builder.configFile(own.resolve(file)));
        return builder;
    }

    private static void assertFailsOver(FileSet row, DeploymentBuilder<?> builder) {
        try (RedisDeployment redis = builder.start()) {
            Await await = redis.await().fastForward();
            Await.MasterAwait master =
                    row.isCluster() ? await.masterOf("cart") : await.masterNamed(FileSet.MASTER_NAME);
            ClusterNode old = master.isKnown();
            old.execute("SET", "cart", "book");
            awaitValue(redis, redis.replicasOf(old).get(0), "book");

            old.crash();
            ClusterNode promoted = master.isNot(old);
            assertThat(promoted.execute("SET", "cart", "pen", "GET"))
                    .as(row.name())
                    .isEqualTo("book");

            old.restart();
            await.node(old).isReplicaOf(promoted);
            awaitValue(redis, old, "pen");
            if (!row.isCluster()) {
                redis.nodes().forEach(node -> awaitValue(redis, node, "pen"));
            }
        }
    }

    private static void awaitValue(RedisDeployment redis, ClusterNode replica, String value) {
        redis.await().fastForward().replicated();
        assertThat(replica.execute("GET", "cart")).isEqualTo(value);
    }

    private static void assertRefused(FileSet row, DeploymentBuilder<?> builder) {
        long startNs = System.nanoTime();
        Throwable error = catchThrowable(() -> builder.start().close());
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNs);

        assertThat(error)
                .as("the error of %s", row.name())
                .isInstanceOfAny(IllegalArgumentException.class, StartFailedException.class);
        assertThat(error.getMessage())
                .as(row.name())
                .containsAnyOf(row.culprits().toArray(String[]::new))
                .doesNotContain(FileSet.SECRET);
        assertThat(elapsed).as(row.name()).isLessThan(AT_ONCE);
    }
}
