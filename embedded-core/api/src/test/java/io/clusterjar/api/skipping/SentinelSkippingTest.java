package io.clusterjar.api.skipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.SentinelNode;
import io.clusterjar.TimelineEvent;
import io.clusterjar.access.Handles;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the ages that a sentinel reports, and the deadlines that it keeps, across skipped time. */
class SentinelSkippingTest {
    private static final String NAME = "cache";
    private static final Duration MONTH = Duration.ofDays(30);

    private final EmbeddedSentinel deployment = EmbeddedSentinel.builder()
            .masters(NAME)
            .replicas(1)
            .sentinels(1)
            .quorum(1)
            .downAfter(Duration.ofSeconds(2))
            .failoverTimeout(Duration.ofHours(1))
            .startStepped(1);
    private final SentinelNode sentinel = deployment.sentinel(0);
    private final ClusterNode master = deployment.masterNamed(NAME);
    private final ClusterNode replica = deployment.replicasOf(master).get(0);

    @AfterEach
    void close() {
        deployment.close();
    }

    @Test
    void shouldReportFreshHeartbeatsAndOldRolesWhenHealthy() {
        long cursor = deployment.timeline().cursor();
        advanceMostlySkipping(MONTH);

        Object report = sentinel.execute("SENTINEL", "MASTER", NAME);
        assertThat(field(report, "last-ok-ping-reply")).isLessThan(1200);
        assertThat(field(report, "info-refresh")).isLessThan(10_200);
        assertThat(field(report, "role-reported-time")).isCloseTo(MONTH.toMillis(), within(2000L));
        assertThat(eventsAfter(cursor)).extracting(TimelineEvent::kind).doesNotContain("sentinel");
    }

    @Test
    void shouldCountSkippedTimeWhenAReplicaIsDown() {
        replica.crash();
        advanceMostlySkipping(MONTH);

        Object report = list(sentinel.execute("SENTINEL", "REPLICAS", NAME)).get(0);
        for (String age : List.of("s-down-time", "last-ok-ping-reply", "last-ping-reply", "info-refresh")) {
            assertThat(field(report, age)).as(age).isCloseTo(MONTH.toMillis(), within(4000L));
        }
    }

    @Test
    void shouldRetryAFailoverWhenItIsDue() {
        replica.crash();
        master.crash();
        long cursor = deployment.timeline().cursor();
        advanceMostlySkipping(Duration.ofHours(7));

        assertThat(eventsAfter(cursor))
                .filteredOn(event -> event.text().contains("+try-failover"))
                .extracting(event -> event.time().toMinutes())
                .containsExactly(0L, 120L, 240L, 360L);
    }

    @Test
    void shouldPingAgainWhenAClockThatWasSetBackHasCaughtUp() {
        sentinel.clock().skew(Duration.ofMinutes(-5));
        advanceMostlySkipping(MONTH);

        assertThat(field(sentinel.execute("SENTINEL", "MASTER", NAME), "last-ok-ping-reply"))
                .isBetween(0L, 1200L);
        assertThat(sentinel.isTilted()).isFalse();
    }

    @Test
    void shouldCountSkippedHelloMessagesAgainstTheBacklog() {
        // 16 KiB hold about 250 seconds of hello messages.
        for (boolean skip : List.of(false, true)) {
            assertThat(resyncIsFull(skip, Duration.ofSeconds(200)))
                    .as("skip=%s", skip)
                    .isFalse();
            assertThat(resyncIsFull(skip, Duration.ofSeconds(450)))
                    .as("skip=%s", skip)
                    .isTrue();
        }
    }

    private static boolean resyncIsFull(boolean skip, Duration outage) {
        try (EmbeddedSentinel small = EmbeddedSentinel.builder()
                .replicas(2)
                .sentinels(1)
                .quorum(1)
                .config("repl-backlog-size", "16384")
                .config("repl-timeout", "12")
                .skipIdleTime(skip)
                .startStepped(1)) {
            Fault cut = small.network().isolate(small.node(2), Cut.RESET.on(Plane.REPLICATION));
            small.clock().advance(outage);
            long cursor = small.timeline().cursor();
            cut.close();
            small.clock().advance(Duration.ofSeconds(10));
            TimelineEvent linkUp = small.timeline().eventsAfter(cursor, Integer.MAX_VALUE).events().stream()
                    .filter(event -> event.kind().equals("link-up"))
                    .findFirst()
                    .orElseThrow();
            return Long.valueOf(1).equals(linkUp.fields().get("full"));
        }
    }

    private void advanceMostlySkipping(Duration duration) {
        deployment.clock().advance(duration);
        assertThat(Handles.deployment(deployment).launcher().runtime().time().skippedNs())
                .isGreaterThan(duration.toNanos() / 10 * 9);
    }

    private List<TimelineEvent> eventsAfter(long cursor) {
        return deployment.timeline().eventsAfter(cursor, Integer.MAX_VALUE).events();
    }

    private static long field(@Nullable Object report, String name) {
        List<?> fields = list(report);
        return Long.parseLong(String.valueOf(fields.get(fields.indexOf(name) + 1)));
    }

    private static List<?> list(@Nullable Object reply) {
        return (List<?>) Objects.requireNonNull(reply, "reply");
    }
}
