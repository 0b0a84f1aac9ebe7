package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.anyboot.Application.Client;
import io.clusterjar.anyboot.ReportedApplication.Cluster;
import io.clusterjar.anyboot.ReportedApplication.Sentinel;
import io.clusterjar.testing.Tier;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Fails a test in a failover, applies what its report names, and requires success. The rows run in parallel. */
@Tag("slow")
class RepairFromReportTest {
    private static final String TIMEOUT = "timeout=2s";
    private static final String PERIOD = "lettuce.cluster.refresh.period=5s";
    private static final String ADAPTIVE = "lettuce.cluster.refresh.adaptive=true";
    private static final String READ_FROM = "lettuce.read-from=upstream";

    /** Not a property: the application creates its factory, which no property reaches. */
    private static final String OWN_FACTORY = "own factory";

    private static final Pattern PROPERTY = Pattern.compile("Set " + Application.PREFIX + "([\\w.-]+=\\w+)");
    private static final Pattern PERIOD_IN_CODE =
            Pattern.compile("(?s)creates the factory.*enablePeriodicRefresh\\(Duration.ofSeconds\\((\\d+)\\)\\)");

    /** The time after which the failing test gives up, as with Awaitility. It exceeds a configured timeout. */
    private static final int PATIENCE_SECONDS = 4;

    private enum Fault {
        CRASH,
        ISOLATION,
        PAUSE,
        SCOPED_ISOLATION,
        SCOPED_PAUSE,
        SCOPED_POWER_LOSS;

        io.clusterjar.Fault inject(ClusterNode master) {
            return switch (this) {
                case CRASH -> master.crash();
                case ISOLATION, SCOPED_ISOLATION ->
                    master.deployment().network().isolate(master);
                case PAUSE, SCOPED_PAUSE -> master.pause();
                case SCOPED_POWER_LOSS -> master.crash(CrashMode.POWER_LOSS);
            };
        }

        /** Returns true if a try-with-resources statement ends the fault before the report is built. */
        boolean isScoped() {
            return name().startsWith("SCOPED_");
        }
    }

    /** @param missing what the report must name; empty if the application recovers as it is */
    private record Row(Class<?> topology, Fault fault, List<String> settings, List<String> missing) {
        @Override
        public String toString() {
            return topology.getSimpleName() + ", " + fault + ", " + settings;
        }
    }

    private final ExecutorService rows = Executors.newFixedThreadPool(12);
    private final ExecutorService commands = Executors.newCachedThreadPool();

    /** One row for each topology and each kind of advice. */
    private static List<Row> mainRows() {
        return List.of(
                new Row(Cluster.class, Fault.CRASH, List.of(), List.of(TIMEOUT, PERIOD)),
                new Row(Cluster.class, Fault.CRASH, List.of(TIMEOUT, ADAPTIVE), List.of()),
                new Row(Cluster.class, Fault.SCOPED_PAUSE, List.of(), List.of(TIMEOUT, PERIOD)),
                new Row(Cluster.class, Fault.ISOLATION, List.of(OWN_FACTORY, PERIOD), List.of(PERIOD, TIMEOUT)),
                new Row(Sentinel.class, Fault.CRASH, List.of(), List.of()),
                new Row(Sentinel.class, Fault.ISOLATION, List.of(), List.of(TIMEOUT, READ_FROM)),
                new Row(Sentinel.class, Fault.SCOPED_POWER_LOSS, List.of(TIMEOUT), List.of(READ_FROM)));
    }

    private static List<Row> furtherRows() {
        return List.of(
                new Row(Cluster.class, Fault.CRASH, List.of(TIMEOUT), List.of(PERIOD)),
                new Row(Cluster.class, Fault.CRASH, List.of(PERIOD), List.of(TIMEOUT)),
                new Row(Cluster.class, Fault.ISOLATION, List.of(), List.of(TIMEOUT, PERIOD)),
                new Row(Cluster.class, Fault.ISOLATION, List.of(TIMEOUT), List.of(PERIOD)),
                new Row(Cluster.class, Fault.ISOLATION, List.of(TIMEOUT, ADAPTIVE), List.of(PERIOD)),
                new Row(Cluster.class, Fault.ISOLATION, List.of(TIMEOUT, PERIOD), List.of()),
                new Row(Cluster.class, Fault.SCOPED_ISOLATION, List.of(), List.of(TIMEOUT, PERIOD)),
                new Row(Cluster.class, Fault.PAUSE, List.of(PERIOD), List.of(TIMEOUT)),
                new Row(Cluster.class, Fault.PAUSE, List.of(ADAPTIVE), List.of(TIMEOUT, PERIOD)),
                new Row(
                        Cluster.class,
                        Fault.PAUSE,
                        List.of("timeout=30s", "lettuce.cluster.refresh.period=5m"),
                        List.of(TIMEOUT, PERIOD)),
                new Row(Sentinel.class, Fault.CRASH, List.of(TIMEOUT), List.of()),
                new Row(Sentinel.class, Fault.CRASH, List.of(READ_FROM), List.of()),
                new Row(Sentinel.class, Fault.ISOLATION, List.of(READ_FROM), List.of()),
                new Row(Sentinel.class, Fault.PAUSE, List.of(TIMEOUT), List.of(READ_FROM)));
    }

    @TestFactory
    List<DynamicTest> shouldRecoverWithWhatTheFirstReportNames() {
        List<DynamicTest> tests = new ArrayList<>();
        List<Row> table = new ArrayList<>(mainRows());
        if (Tier.isLong()) {
            table.addAll(furtherRows());
        }
        for (Row row : table) {
            Future<?> result = rows.submit(() -> repair(row));
            tests.add(dynamicTest(
                    row.toString(), () -> assertThat(result).as("%s", row).succeedsWithin(4, TimeUnit.MINUTES)));
        }
        return tests;
    }

    private void repair(Row row) {
        List<String> settings = new ArrayList<>(row.settings());
        String advice = row.missing().isEmpty() ? "" : adviceOfFailedTest(row);
        if (!row.missing().isEmpty()) {
            assertThat(settingsIn(advice)).as(advice).containsExactlyInAnyOrderElementsOf(row.missing());
            assertThat(advice).contains("untilAsserted");
            settings.addAll(settingsIn(advice));
        }
        try (ReportedApplication application = start(row, settings, advice)) {
            application.failOver(row.fault()::inject);
            application.writeWithRetry();

            assertThat(application.advice()).as("advice after the recovery").isEmpty();
        }
    }

    /** The write precedes the failover, so that no topology refresh can make it succeed by chance. */
    private String adviceOfFailedTest(Row row) {
        try (ReportedApplication application = start(row, row.settings(), "")) {
            List<Throwable> failure = new ArrayList<>();
            List<io.clusterjar.Fault> injected = new ArrayList<>();
            Consumer<ClusterNode> fault = master -> injected.add(row.fault().inject(master));
            application.failOver(fault.andThen(master -> failure.add(catchThrowable(
                    () -> commands.submit(application::write).get(PATIENCE_SECONDS, TimeUnit.SECONDS)))));
            assertThat(failure).doesNotContainNull();
            if (row.fault().isScoped()) {
                injected.getFirst().close();
            }
            return application.adviceFor(failure.getFirst());
        }
    }

    private static List<String> settingsIn(String advice) {
        List<String> settings = new ArrayList<>();
        PROPERTY.matcher(advice).results().forEach(found -> settings.add(found.group(1)));
        return settings;
    }

    /** A later setting replaces an earlier one. */
    private static ReportedApplication start(Row row, List<String> settings, String advice) {
        Application application = new Application(Client.LETTUCE, row.topology());
        for (String setting : settings) {
            if (setting.equals(OWN_FACTORY)) {
                application.with(context -> context.registerBean(
                        "redisConnectionFactory",
                        LettuceConnectionFactory.class,
                        () -> ownFactory(context.getBean(RedisDeployment.class), advice)));
            } else {
                application.redis(setting.split("=")[0], setting.split("=")[1]);
            }
        }
        return ReportedApplication.start(application);
    }

    /** Returns a factory with only the settings that the advice names for code. */
    private static LettuceConnectionFactory ownFactory(RedisDeployment deployment, String advice) {
        var settings = LettuceClientConfiguration.builder();
        if (advice.contains("commandTimeout")) {
            settings.commandTimeout(Duration.ofSeconds(2));
        }
        Matcher period = PERIOD_IN_CODE.matcher(advice);
        if (period.find()) {
            settings.clientOptions(ClusterClientOptions.builder()
                    .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                            .enablePeriodicRefresh(Duration.ofSeconds(Long.parseLong(period.group(1))))
                            .build())
                    .timeoutOptions(TimeoutOptions.enabled())
                    .build());
        }
        return new LettuceConnectionFactory(new RedisClusterConfiguration(deployment.addresses()), settings.build());
    }

    @AfterEach
    void stop() throws InterruptedException {
        rows.shutdownNow();
        commands.shutdownNow();
        assertThat(rows.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }
}
