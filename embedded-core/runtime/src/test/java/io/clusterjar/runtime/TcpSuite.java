package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import io.clusterjar.runtime.virtualnet.LinkRules;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.runtime.virtualnet.Pipe;
import io.clusterjar.runtime.virtualnet.TcpTimeouts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the TCP model: retransmission, timeouts, half-open connections and keep-alive. */
abstract class TcpSuite extends KeepAliveSuite {
    // ---- unacknowledged data

    @Test
    void shouldTimeOutWhenDataIsNotAcknowledged() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        advance(Duration.ofHours(1));
        write(a, client, "anybody");
        advance(Duration.ofSeconds(100));
        write(a, client, " there?");
        advance(TCP_TIMEOUT.minusSeconds(100).minus(ONE_MS));
        assertThat(client.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(client.stream.isOpen()).isFalse();

        cut.close();
        advance(TCP_TIMEOUT);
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
        advance(Duration.ofDays(30));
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
        advance(Duration.ofSeconds(804));
        cut.close();
        advance(Duration.ofMillis(599));
        assertThat(server().events).isEmpty();
        advance(ONE_MS);
        assertThat(server().text).hasToString("x");
        advance(TCP_TIMEOUT);
        assertThat(client.events).containsExactly("open");
    }

    @Test
    void shouldTimeOutWhenHealedAfterTheLastRetransmission() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x");
        advance(Duration.ofSeconds(805));
        cut.close();
        advance(TCP_TIMEOUT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldKeepTheDeadlineWhenCutAgainBeforeTheNextRetransmission() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x");
        advance(Duration.ofSeconds(60));
        cut.close();
        advance(Duration.ofSeconds(40));
        blackHole();
        advance(TCP_TIMEOUT.minusSeconds(100).minus(ONE_MS));
        assertThat(client.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldWaitForTheRetransmissionWhenOtherFaultsComeAndGo() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x");
        advance(Duration.ofSeconds(60));
        cut.close();
        advance(Duration.ofSeconds(1));
        runtime.network().isolate("c", LinkCut.RESET).close();
        advance(Duration.ofMillis(41_199));
        assertThat(server().events).isEmpty();
        advance(ONE_MS);
        assertThat(server().text).hasToString("x");
    }

    @Test
    void shouldTimeOutWhenOnlyAcknowledgementsAreLost() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network().cut(Links.between("b", "a").oneWay(), LinkCut.BLACKHOLE);
        write(a, client, "x");
        advance(TCP_TIMEOUT.minus(ONE_MS));
        assertThat(server().text).hasToString("x");
        assertThat(client.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
    }

    @Test
    void shouldTimeOutDataInFlightWhenTheLinkIsCut() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network().apply(Links.all(), LinkRules.latency(Duration.ofSeconds(1), Duration.ZERO));
        write(a, client, "x");
        blackHole();
        advance(TCP_TIMEOUT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
    }

    @Test
    void shouldTimeOutWhenAFlakyLinkIsDownAtEveryRetransmission() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network().apply(Links.all(), LinkRules.flaky(Duration.ofSeconds(10), Duration.ofSeconds(300)));
        advance(Duration.ofSeconds(10));
        write(
                a,
                client,
                // the link is up for 10 s from 300, 610 and 920 s; retransmissions are every 120 s from 204.6 to 804.6
                // s
                "x");
        advance(TCP_TIMEOUT.minus(ONE_MS));
        assertThat(client.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldNeverTimeOutWhenHeld() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault hold = runtime.network().partition(List.of("a"), List.of("b"), LinkCut.HOLD);
        write(a, client, "x");
        advance(TCP_TIMEOUT.multipliedBy(2));
        hold.close();
        settle();
        assertThat(server().text).hasToString("x");
    }

    @Test
    void shouldTimeOutSoonerWithFewerRetries() {
        runtime.network().setTimeouts(TcpTimeouts.LINUX.withRetries(3));
        StreamRecorder client = link(StreamPlane.CLIENT);
        blackHole();
        write(a, client, "x");
        advance(Duration.ofMillis(2_999));
        assertThat(client.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
    }

    // ---- lost FIN and RST

    @Test
    void shouldDeliverFinWithTheNextRetransmission() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "bye");
        close(a, client);
        advance(Duration.ofSeconds(30));
        cut.close();
        advance(Duration.ofSeconds(21).minus(ONE_MS));
        assertThat(server().events).isEmpty();
        advance(ONE_MS);
        assertThat(server().events).containsExactly("bye", "END_OF_STREAM");
    }

    @Test
    void shouldLeaveThePeerHalfOpenAfterTheOrphanTimeout() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "bye");
        close(a, client);
        advance(Duration.ofSeconds(60)); // the next retransmission, at 102.2 s, coincides with the orphan timeout
        cut.close();
        advance(Duration.ofHours(1));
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
        runtime.call(a, () -> {
            client.stream.reset();
            return client;
        });
        settle();
        cut.close();
        advance(TCP_TIMEOUT);
        assertThat(server().events).isEmpty();
        write(b, server(), "hello?");
        settle();
        assertThat(server().events).containsExactly("RESET");
    }

    @Test
    void shouldApplyLaterFaultsToAHalfOpenConnection() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        runtime.call(a, () -> {
            client.stream.reset();
            return client;
        });
        settle();
        cut.close();
        blackHole();
        write(b, server(), "hello?");
        advance(TCP_TIMEOUT.minus(ONE_MS));
        assertThat(server().events).isEmpty();
        advance(ONE_MS);
        assertThat(server().events).containsExactly("TIMED_OUT");
    }

    @Test
    void shouldDeliverFinBeforeTheResetWhenWritingToAKilledProcess() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network()
                .apply(Links.between("b", "a").oneWay(), LinkRules.latency(Duration.ofSeconds(1), Duration.ZERO));
        b.kill();
        write(a, client, "x");
        advance(Duration.ofSeconds(1));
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
    void shouldSendTheKernelBufferWhenKilled() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = blackHole();
        write(a, client, "x".repeat(1000));
        write(a, client, "y".repeat((int) Pipe.WINDOW_BYTES));
        settle();
        a.kill();
        advance(Duration.ofSeconds(10));
        cut.close();
        advance(Duration.ofSeconds(3));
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
        advance(TCP_TIMEOUT);
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldCompleteACloseFromTheIterationOfTheKill() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.atSafepoint(() -> {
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
        runtime.call(b, () -> {
            server().stream.keepAlive(300_000, 100_000, 3);
            return b;
        });
        advance(Duration.ofHours(1));
        blackHole();
        advance(Duration.ofSeconds(600).minus(ONE_MS));
        assertThat(server().events).isEmpty();
        advance(ONE_MS);
        assertThat(server().events).containsExactly("TIMED_OUT");
        assertThat(client.events).containsExactly("open");
    }

    @Test
    void shouldRestartKeepAliveWhenHealed() {
        link(StreamPlane.CLIENT);
        runtime.call(b, () -> {
            server().stream.keepAlive(300_000, 100_000, 3);
            return b;
        });
        InjectedFault cut = blackHole();
        advance(Duration.ofSeconds(599));
        cut.close();
        advance(Duration.ofHours(1));
        blackHole();
        advance(Duration.ofSeconds(599));
        assertThat(server().events).isEmpty();
        advance(Duration.ofSeconds(1));
        assertThat(server().events).containsExactly("TIMED_OUT");
    }

    @Test
    void shouldWaitForRetransmissionsWhenKeptAliveWithBytesUnderWay() {
        link(StreamPlane.CLIENT);
        runtime.call(b, () -> {
            server().stream.keepAlive(300_000, 100_000, 3);
            return b;
        });
        blackHole();
        advance(Duration.ofSeconds(10));
        write(b, server(), "x");
        advance(TCP_TIMEOUT.minus(ONE_MS));
        assertThat(server().events).isEmpty();
        advance(ONE_MS);
        assertThat(server().events).containsExactly("TIMED_OUT");
    }

    // ---- connecting

    @Test
    void shouldConnectWithTheNextAttemptWhenHealed() {
        Address at = listen(b, StreamPlane.BUS);
        InjectedFault cut = blackHole();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        advance(Duration.ofSeconds(10)); // retried at 1, 3 and 7 s; next at 15 s
        cut.close();
        advance(Duration.ofMillis(4_999));
        assertThat(client.events).isEmpty();
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open");
    }

    @Test
    void shouldConnectToARestartedListener() {
        Address at = listen(b, StreamPlane.BUS);
        InjectedFault cut = blackHole();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        write(a, client, "x");
        b.kill();
        NodeHost again = runtime.createHost("b");
        runtime.call(
                again,
                () -> again.net().listen(Listener.ofBus(at, false), stream -> {
                    StreamRecorder recorder = new StreamRecorder();
                    recorder.stream = stream;
                    accepted.add(recorder);
                    return recorder;
                }));
        cut.close();
        advance(Duration.ofSeconds(1));
        assertThat(client.events).containsExactly("open");
        assertThat(server().text).hasToString("x");
    }
}
