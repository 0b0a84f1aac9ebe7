package io.clusterjar.internal.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import io.clusterjar.runtime.virtualnet.Links;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineRecorderTest {
    private long nowNs;
    private final TimelineRecorder recorder =
            new TimelineRecorder("test", 7L, () -> nowNs, () -> 1_700_000_000_000_000_000L);
    private final TimelineLane node = recorder.lane("node-1", TimelineLane.Type.NODE);

    @Test
    void shouldShowMillisecondsWhenTimeIsAWholeSecond() {
        recorder.record(EventKind.CRASHED, node, null, "");
        nowNs = 7_000_000;
        recorder.record(EventKind.PAUSED, recorder.lane("node-2", TimelineLane.Type.NODE), null, "");

        assertThat(recorder.lines()).containsExactly("22:13:20.000 node-1: crashed", "22:13:20.007 node-2: paused");
    }

    @Test
    void shouldReturnOnlyTheLastLinesAboveTheLimit() {
        for (int i = 0; i <= TimelineRecorder.MAX_LINES; i++) {
            recorder.record(EventKind.DEPLOYMENT, null, null, "event " + i);
        }

        assertThat(recorder.lines()).hasSize(TimelineRecorder.MAX_LINES);
        assertThat(recorder.lines().get(0)).isEqualTo("22:13:20.000 test: event 1");
    }

    @Test
    void shouldNameOtherNodesByTheirNamesInLines() {
        TimelineLane other = recorder.lane("node-2", TimelineLane.Type.NODE);
        recorder.setAddress(other, new Address("127.0.0.1", 7001));
        recorder.record(EventKind.SUSPECTED, node, recorder.laneAt("127.0.0.1:7001"), "");
        recorder.record(EventKind.SUSPECTED, node, recorder.laneAt("10.0.0.1:6379"), "");

        assertThat(recorder.lines())
                .containsExactly("22:13:20.000 node-1: suspects node-2", "22:13:20.000 node-1: suspects 10.0.0.1:6379");
    }

    @Test
    void shouldDropTheOldestEventsButKeepStatesWhenFull() {
        recorder.record(EventKind.ROLE, node, null, 0, 1, 0);
        recorder.record(EventKind.ROLE, node, null, 1, 2, 0);
        for (int i = 0; i < TimelineRecorder.MAX_EVENTS + EventRing.CHUNK_SIZE; i++) {
            nowNs++;
            recorder.record(EventKind.SLOTS_SEEN, node, null, i, 0, 0);
        }

        Recording recording = recorder.recording();

        assertThat(recording.evicted()).isEqualTo(2L * EventRing.CHUNK_SIZE);
        assertThat(recording.events()).hasSize(TimelineRecorder.MAX_EVENTS - EventRing.CHUNK_SIZE + 2 + 1);
        RecordedEvent first = recording.events().get(0);
        assertThat(first.kind()).isEqualTo(EventKind.ROLE);
        assertThat(first.b()).as("epoch of the last role").isEqualTo(2);
        assertThat(recording.events().get(1).a()).isEqualTo(2L * EventRing.CHUNK_SIZE - 2);
    }

    @Test
    void shouldKeepNodeEventsWhenClientOperationsFillTheirRing() {
        TimelineLane client = recorder.lane("z1", TimelineLane.Type.CLIENT);
        recorder.record(EventKind.CRASHED, node, null, "");
        for (int i = 0; i < 2 * TimelineRecorder.MAX_OPERATIONS; i++) {
            recorder.record(EventKind.OPERATION, client, null, 0, 0, 0, "SET");
        }

        assertThat(recorder.recording().events().get(0).kind()).isEqualTo(EventKind.CRASHED);
        assertThat(recorder.recording().events()).hasSize(TimelineRecorder.MAX_OPERATIONS + 1);
    }

    @Test
    void shouldEnforceTheFaultLimitAfterTooManyConcurrentFaults() {
        List<InjectedFault> faults = new ArrayList<>();
        for (int i = 0; i <= TimelineRecorder.MAX_FAULTS; i++) {
            InjectedFault fault = new Cut("cut " + i);
            faults.add(fault);
            recorder.onFaultStarted(fault, Links.all());
        }
        nowNs++;
        faults.forEach(recorder::onFaultEnded);

        recorder.onFaultStarted(new Cut("the last"), Links.all());

        assertThat(recorder.recording().faults()).hasSize(TimelineRecorder.MAX_FAULTS);
    }

    private record Cut(String description) implements InjectedFault {
        @Override
        public void close() {}

        @Override
        public boolean isActive() {
            return true;
        }
    }

    @Test
    void shouldRestartTimeAndNumbersWhenCleared() {
        nowNs = 5_000_000;
        recorder.record(EventKind.CRASHED, node, null, "");
        recorder.clear();
        nowNs = 7_000_000;
        recorder.record(EventKind.STARTED, node, null, "127.0.0.1:1");

        Recording recording = recorder.recording();

        assertThat(recording.events()).singleElement().satisfies(event -> {
            assertThat(event.atNs()).isEqualTo(2_000_000);
            assertThat(event.number()).isZero();
        });
        assertThat(recording.startedMs()).isEqualTo(1_700_000_000_005L);
    }
}
