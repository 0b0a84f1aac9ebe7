package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.LinkCut;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.virtual.InjectedFault;
import io.clusterjar.net.virtual.Links;
import io.clusterjar.net.virtual.Pipe;
import io.clusterjar.net.virtual.Rules;
import io.clusterjar.net.virtual.TcpTimes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the TCP model: retransmission, timeouts, half-open connections and keep-alive. */
abstract class TcpSuite extends PowerSuite {
    // ---- unacknowledged data

    @Test
    void shouldTimeOutWhenNobodyAcknowledgesWhatItWrote() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        pass(Duration.ofHours(1));
        write(a, client, "anybody");
        pass(Duration.ofSeconds(100));
        write(a, client, " there?");
        pass(PATIENCE.minusSeconds(100).minus(MOMENT));
        assertThat(client.events).containsExactly("open");
        pass(MOMENT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(client.stream.isOpen()).isFalse();

        cut.close();
        pass(PATIENCE);
        assertThat(server().events).as("it has never heard").isEmpty();
        write(b, server(), "hello?");
        settle();
        assertThat(server().events)
                .as("what it asks is answered by a kernel that knows of nothing")
                .containsExactly("RESET");
        assertThat(client.text).isEmpty();
    }

    @Test
    void shouldNeverTimeOutWhenIdle() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        pass(Duration.ofDays(30));
        cut.close();
        write(a, client, "still here");
        settle();
        assertThat(server().text).hasToString("still here");
    }

    @Test
    void shouldNotTimeOutWhenHealedInTime() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x");
        pass(Duration.ofSeconds(804));
        cut.close();
        pass(Duration.ofMillis(599));
        assertThat(server().events).isEmpty();
        pass(MOMENT);
        assertThat(server().text).hasToString("x");
        pass(PATIENCE);
        assertThat(client.events).containsExactly("open");
    }

    @Test
    void shouldTimeOutWhenHealedAfterTheLastRetransmission() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x");
        pass(Duration.ofSeconds(805));
        cut.close();
        pass(PATIENCE);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldGoOnCountingWhenCutAgainBeforeTheNextRetransmission() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x");
        pass(Duration.ofSeconds(60));
        cut.close();
        pass(Duration.ofSeconds(40));
        blackHole();
        pass(PATIENCE.minusSeconds(100).minus(MOMENT));
        assertThat(client.events).containsExactly("open");
        pass(MOMENT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldWaitForTheRetransmissionWhenOtherFaultsComeAndGo() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x");
        pass(Duration.ofSeconds(60));
        cut.close();
        pass(Duration.ofSeconds(1));
        world.network().isolate("c", LinkCut.RESET).close();
        pass(Duration.ofMillis(41_199));
        assertThat(server().events).isEmpty();
        pass(MOMENT);
        assertThat(server().text).hasToString("x");
    }

    @Test
    void shouldTimeOutWhenOnlyAcknowledgementsAreLost() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.network().cut(Links.between("b", "a").oneWay(), LinkCut.BLACKHOLE);
        write(a, client, "x");
        pass(PATIENCE.minus(MOMENT));
        assertThat(server().text).hasToString("x");
        assertThat(client.events).containsExactly("open");
        pass(MOMENT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
    }

    @Test
    void shouldTimeOutWhatWasUnderWayWhenTheCutCame() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.network().apply(Links.all(), Rules.latency(Duration.ofSeconds(1), Duration.ZERO));
        write(a, client, "x");
        blackHole();
        pass(PATIENCE);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
    }

    @Test
    void shouldTimeOutWhenAFlakyLinkIsDownAtEveryRetransmission() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.network().apply(Links.all(), Rules.flaky(Duration.ofSeconds(10), Duration.ofSeconds(300)));
        pass(Duration.ofSeconds(10));
        write(
                a, client,
                // the link is up for 10 s from 300, 610 and 920 s; retransmissions are every 120 s from 204.6 to 804.6
                // s
                "x");
        pass(PATIENCE.minus(MOMENT));
        assertThat(client.events).containsExactly("open");
        pass(MOMENT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldNeverTimeOutWhenHeld() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault hold = world.network().partition(List.of("a"), List.of("b"), LinkCut.HOLD);
        write(a, client, "x");
        pass(PATIENCE.multipliedBy(2));
        hold.close();
        settle();
        assertThat(server().text).hasToString("x");
    }

    @Test
    void shouldTimeOutSoonerWhenTcpIsSetSo() {
        world.network().times(TcpTimes.LINUX.withRetries(3));
        StreamRecorder client = link(StreamPlane.CLIENT);
        blackHole();
        write(a, client, "x");
        pass(Duration.ofMillis(2_999));
        assertThat(client.events).containsExactly("open");
        pass(MOMENT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
    }

    // ---- lost FIN and RST

    @Test
    void shouldDeliverTheEndWithTheNextRetransmission() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "bye");
        close(a, client);
        pass(Duration.ofSeconds(30));
        cut.close();
        pass(Duration.ofSeconds(21).minus(MOMENT));
        assertThat(server().events).isEmpty();
        pass(MOMENT);
        assertThat(server().events).containsExactly("bye", "END_OF_STREAM");
    }

    @Test
    void shouldLeaveTheOtherSideHalfOpenWhenTheKernelGaveUpWhatWasClosed() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "bye");
        close(a, client);
        pass(Duration.ofSeconds(60)); // the next retransmission, at 102.2 s, coincides with the orphan timeout
        cut.close();
        pass(Duration.ofHours(1));
        assertThat(server().events).isEmpty();
        write(b, server(), "hello?");
        settle();
        assertThat(server().events).containsExactly("RESET");
    }

    @Test
    void shouldLoseAResetInABlackHole() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x");
        world.call(a, () -> {
            client.stream.reset();
            return client;
        });
        settle();
        cut.close();
        pass(PATIENCE);
        assertThat(server().events).isEmpty();
        write(b, server(), "hello?");
        settle();
        assertThat(server().events).containsExactly("RESET");
    }

    @Test
    void shouldMeetLaterFaultsWhenItsOtherSideIsGone() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        world.call(a, () -> {
            client.stream.reset();
            return client;
        });
        settle();
        cut.close();
        blackHole();
        write(b, server(), "hello?");
        pass(PATIENCE.minus(MOMENT));
        assertThat(server().events).isEmpty();
        pass(MOMENT);
        assertThat(server().events).containsExactly("TIMED_OUT");
    }

    @Test
    void shouldAnswerWithAResetWhatComesAfterTheProcessDied() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.network().apply(Links.between("b", "a").oneWay(), Rules.latency(Duration.ofSeconds(1), Duration.ZERO));
        b.kill();
        write(a, client, "x");
        pass(Duration.ofSeconds(1));
        assertThat(client.events).as("the end was on its way before").containsExactly("open", "END_OF_STREAM");
    }

    @Test
    void shouldResetWhenKilledWithBytesThatItHadNotRead() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        b.pause();
        write(a, client, "x");
        settle();
        b.kill();
        settle();
        assertThat(client.events).containsExactly("open", "RESET");
    }

    @Test
    void shouldSendWhatTheKernelHadWhenKilled() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x".repeat(1000));
        write(a, client, "y".repeat((int) Pipe.WINDOW_BYTES));
        settle();
        a.kill();
        pass(Duration.ofSeconds(10));
        cut.close();
        pass(Duration.ofSeconds(3));
        assertThat(server().text.toString())
                .as("what the kernel had not taken was lost with the process")
                .isEqualTo("x".repeat(1000) + "y".repeat((int) Pipe.WINDOW_BYTES - 1000));
        assertThat(server().events).endsWith("END_OF_STREAM");
    }

    @Test
    void shouldSendNothingAgainWhenTheMachineLosesItsPower() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x");
        settle();
        a.losePower();
        cut.close();
        pass(PATIENCE);
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldEndWhatWasClosedInTheTurnInWhichItWasKilled() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.atSafepoint(() -> {
            client.stream.write(StreamRecorder.bytes("bye"), 0, 3);
            client.stream.close();
            a.kill();
        });
        settle();
        assertThat(server().events).containsExactly("bye", "END_OF_STREAM");
    }

    // ---- keep-alive

    @Test
    void shouldTimeOutWhenIdleAndKeptAlive() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.call(b, () -> {
            server().stream.keepAlive(300_000, 100_000, 3);
            return b;
        });
        pass(Duration.ofHours(1));
        blackHole();
        pass(Duration.ofSeconds(600).minus(MOMENT));
        assertThat(server().events).isEmpty();
        pass(MOMENT);
        assertThat(server().events).containsExactly("TIMED_OUT");
        assertThat(client.events).containsExactly("open");
    }

    @Test
    void shouldBeginAnewToKeepAliveWhenHealedBetween() {
        link(StreamPlane.CLIENT);
        world.call(b, () -> {
            server().stream.keepAlive(300_000, 100_000, 3);
            return b;
        });
        InjectedFault cut = blackHole();
        pass(Duration.ofSeconds(599));
        cut.close();
        pass(Duration.ofHours(1));
        blackHole();
        pass(Duration.ofSeconds(599));
        assertThat(server().events).isEmpty();
        pass(Duration.ofSeconds(1));
        assertThat(server().events).containsExactly("TIMED_OUT");
    }

    @Test
    void shouldWaitForRetransmissionsWhenKeptAliveWithBytesUnderWay() {
        link(StreamPlane.CLIENT);
        world.call(b, () -> {
            server().stream.keepAlive(300_000, 100_000, 3);
            return b;
        });
        blackHole();
        pass(Duration.ofSeconds(10));
        write(b, server(), "x");
        pass(PATIENCE.minus(MOMENT));
        assertThat(server().events).isEmpty();
        pass(MOMENT);
        assertThat(server().events).containsExactly("TIMED_OUT");
    }

    // ---- connecting

    @Test
    void shouldConnectWithTheNextAttemptWhenHealed() {
        Address at = listen(b, StreamPlane.BUS);
        InjectedFault cut = blackHole();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        pass(Duration.ofSeconds(10)); // retried at 1, 3 and 7 s; next at 15 s
        cut.close();
        pass(Duration.ofMillis(4_999));
        assertThat(client.events).isEmpty();
        pass(MOMENT);
        assertThat(client.events).containsExactly("open");
    }

    @Test
    void shouldConnectToWhoeverListensThereByThen() {
        Address at = listen(b, StreamPlane.BUS);
        InjectedFault cut = blackHole();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        write(a, client, "x");
        b.kill();
        NodeHost again = world.host("b");
        world.call(again, () -> again.net().listen(Door.ofBus(at, false), stream -> {
            StreamRecorder recorder = new StreamRecorder();
            recorder.stream = stream;
            accepted.add(recorder);
            return recorder;
        }));
        cut.close();
        pass(Duration.ofSeconds(1));
        assertThat(client.events).containsExactly("open");
        assertThat(server().text).hasToString("x");
    }
}
