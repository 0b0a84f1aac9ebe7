package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.internal.timeline.TimelineRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TimelineCursorTest {
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1);
    private final Timeline timeline = cluster.timeline();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Tag("slow")
    @Test
    void shouldReturnEveryEventOnceWhenReadInSmallBatches() {
        ClusterNode master = cluster.masterOf("k");
        cluster.network().isolate(master);
        cluster.await().masterOf("k").isNot(master);
        for (int i = 0; i < 1200; i++) {
            timeline.note("note " + i);
        }

        List<TimelineEvent> events = new ArrayList<>();
        long cursor = 0;
        while (cursor < timeline.cursor()) {
            TimelineBatch batch = timeline.eventsAfter(cursor, 7);
            assertThat(batch.missed()).isZero();
            events.addAll(batch.events());
            cursor = batch.cursor();
        }

        assertThat(events.stream().map(TimelineEvent::cursor).toList())
                .isEqualTo(LongStream.rangeClosed(1, cursor).boxed().toList());
        assertThat(events.size())
                .isEqualTo(timeline.jsonLines()
                        .lines()
                        .filter(line -> line.startsWith("{\"t\":"))
                        .count());
        assertThat(events)
                .filteredOn(event -> event.kind().equals("elected"))
                .singleElement()
                .satisfies(elected -> {
                    assertThat(elected.lane()).contains(cluster.masterOf("k").name());
                    assertThat(elected.fields())
                            .containsEntry("epoch", cluster.masterOf("k").configEpoch());
                    assertThat(elected.text()).startsWith("is elected master");
                });
        assertThat(timeline.eventsAfter(cursor, 1).events()).isEmpty();
    }

    @Test
    void shouldReturnOnlyNewEventsWhenStartingAtCurrentCursor() {
        long cursor = cluster.timeline().cursor();
        cluster.node("node-1").crash();
        TimelineBatch batch = cluster.timeline().eventsAfter(cursor, 100);
        assertThat(batch.events()).extracting(TimelineEvent::kind).contains("crashed");
        assertThat(batch.events()).extracting(TimelineEvent::kind).doesNotContain("started");
    }

    @Test
    void shouldCountMissedEventsWhenBufferHasOverflowed() {
        long cursor = timeline.cursor();
        int notes = TimelineRecorder.MAX_OPERATIONS + 1000;
        cluster.node(0).pause();
        for (int i = 0; i < notes; i++) {
            timeline.note("note");
        }

        TimelineBatch batch = timeline.eventsAfter(cursor, Integer.MAX_VALUE);

        assertThat(batch.events().get(0).kind()).isEqualTo("paused");
        assertThat(batch.missed())
                .isPositive()
                .isEqualTo(notes + 1 - batch.events().size());
        assertThat(batch.cursor()).isEqualTo(timeline.cursor());
    }

    @Test
    void shouldContinueAtNewTimeZeroWhenDeploymentIsReset() {
        cluster.clock().advance(Duration.ofSeconds(5));
        long cursor = timeline.cursor();
        long generation = timeline.generation();
        assertThat(timeline.now()).isGreaterThanOrEqualTo(Duration.ofSeconds(5));

        cluster.reset();

        TimelineBatch batch = timeline.eventsAfter(cursor, 1);
        assertThat(batch.wasCleared()).isTrue();
        assertThat(batch.missed()).isZero();
        assertThat(batch.events()).extracting(TimelineEvent::toString).containsExactly("0ms reset");
        assertThat(timeline.eventsAfter(batch.cursor(), 1).wasCleared()).isFalse();
        assertThat(timeline.generation()).isGreaterThan(generation);
        assertThat(timeline.now()).isZero();
    }

    @Test
    void shouldCarryFaultIdWhenItDiffersFromNetworkFaultNumber() {
        cluster.node(0).pause();
        long cursor = timeline.cursor();
        cluster.network().isolate(cluster.node(1));

        assertThat(timeline.eventsAfter(cursor, 1).events().get(0).fields())
                .containsEntry("fault", 1L)
                .containsEntry("faultId", 2L);
    }

    @Test
    void shouldRejectWhenCursorOrLimitIsOutOfRange() {
        assertThatThrownBy(() -> timeline.eventsAfter(-1, 1)).hasMessageStartingWith("cursor=-1");
        assertThatThrownBy(() -> timeline.eventsAfter(timeline.cursor() + 1, 1)).hasMessageStartingWith("cursor=");
        assertThatThrownBy(() -> timeline.eventsAfter(0, 0)).hasMessageStartingWith("limit=0");
    }
}
