package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import io.clusterjar.runtime.virtualnet.LinkRules;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.runtime.virtualnet.MessageFilter;
import io.clusterjar.runtime.virtualnet.Pipe;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Link fault tests for every runtime. */
abstract class LinkFaultSuite extends TwoHostFixture {
    private static final Duration RETRANSMISSION = Duration.ofMillis(Pipe.RETRANSMISSION_MS);

    @Test
    void shouldStallInABlackHoleAndDeliverWithTheNextRetransmission() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = runtime.network().partition(List.of("a"), List.of("b"), LinkCut.BLACKHOLE);
        write(a, client, "lost?");
        advance(Duration.ofSeconds(60)); // retransmitted at 0.2, 0.6, 1.4, 3, 6.2, 12.6, 25.4 and 51 s; next at 102.2 s
        assertThat(server().events).isEmpty();
        cut.close();
        assertThat(cut.isActive()).isFalse();
        advance(Duration.ofMillis(42_199));
        assertThat(server().events).isEmpty();
        advance(Duration.ofMillis(1));
        assertThat(server().text).hasToString("lost?");
    }

    @Test
    void shouldTimeOutConnectingIntoABlackHole() {
        Address at = listen(b, StreamPlane.CLIENT);
        runtime.network().isolate("b", LinkCut.BLACKHOLE);
        StreamRecorder client = connect(a, at, StreamPlane.CLIENT);
        advance(Duration.ofSeconds(120));
        assertThat(client.events).isEmpty();
        advance(Duration.ofSeconds(10));
        assertThat(client.events).containsExactly("TIMED_OUT");
        runtime.network().heal();
        advance(Duration.ofSeconds(1));
        assertThat(client.events).containsExactly("TIMED_OUT");
    }

    @Test
    void shouldDeliverAtTheMomentOfReleaseWhenHeld() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        try (InjectedFault hold = runtime.network().cut(Links.between("a", "b"), LinkCut.HOLD)) {
            write(a, client, "x");
            runtime.call(a, () -> {
                client.stream.close();
                return hold;
            });
            advance(Duration.ofSeconds(5));
            assertThat(server().events).isEmpty();
        }
        settle();
        assertThat(server().events).containsExactly("x", "END_OF_STREAM");
    }

    @Test
    void shouldResetStreamsAndRefuseNewOnes() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault cut = runtime.network().cut(Links.between("a", "b"), LinkCut.RESET);
        settle();
        assertThat(client.events).containsExactly("open", "RESET");
        assertThat(server().events).containsExactly("RESET");
        StreamRecorder next = connect(a, client.stream.remote(), StreamPlane.CLIENT);
        settle();
        assertThat(next.events).containsExactly("REFUSED");
        cut.close();
        StreamRecorder last = connect(a, client.stream.remote(), StreamPlane.CLIENT);
        settle();
        assertThat(last.events).containsExactly("open");
    }

    @Test
    void shouldResetOnceWhenAsked() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network().reset(Links.between("a", "b"));
        settle();
        assertThat(client.events).containsExactly("open", "RESET");
        StreamRecorder next = connect(a, client.stream.remote(), StreamPlane.CLIENT);
        settle();
        assertThat(next.events).containsExactly("open");
    }

    @Test
    void shouldCutOneWayOnly() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network().cut(Links.between("a", "b").oneWay(), LinkCut.BLACKHOLE);
        write(a, client, "there");
        runtime.call(b, () -> {
            server().stream.write(StreamRecorder.bytes("back"), 0, 4);
            return b;
        });
        advance(Duration.ofSeconds(1));
        assertThat(server().events).isEmpty();
        assertThat(client.text).hasToString("back");
    }

    @Test
    void shouldCutOnePlaneOnly() {
        StreamRecorder replication = link(StreamPlane.REPLICATION);
        StreamRecorder replica = server();
        StreamRecorder bus = connect(a, listen(b, StreamPlane.BUS), StreamPlane.BUS);
        settle();
        runtime.network().cut(Links.between("a", "b").on(StreamPlane.REPLICATION), LinkCut.BLACKHOLE);
        write(a, replication, "x");
        write(a, bus, "y");
        advance(Duration.ofSeconds(1));
        assertThat(replica.events).isEmpty();
        assertThat(server().text).hasToString("y");
    }

    @Test
    void shouldHealOneFaultOfTwoAndKeepTheOther() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault first = runtime.network().cut(Links.between("a", "b"), LinkCut.HOLD);
        InjectedFault second = runtime.network().isolate("a", LinkCut.BLACKHOLE);
        write(a, client, "x");
        second.close();
        advance(Duration.ofSeconds(1));
        assertThat(server().events).isEmpty();
        assertThat(runtime.network().faults()).containsExactly(first);
        first.close();
        advance(Duration.ofSeconds(1));
        assertThat(server().text).hasToString("x");
    }

    @Test
    void shouldAddUpDelays() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        Links links = Links.between("a", "b");
        runtime.network().apply(links, LinkRules.latency(Duration.ofMillis(30), Duration.ZERO));
        runtime.network().apply(links, LinkRules.latency(Duration.ofMillis(12), Duration.ZERO));
        write(a, client, "x");
        advance(Duration.ofMillis(41));
        assertThat(server().events).isEmpty();
        advance(Duration.ofMillis(1));
        assertThat(server().text).hasToString("x");
    }

    @Test
    void shouldRemoveTheDelayOfAHealedFaultWhileAnotherIsActive() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        Links links = Links.between("a", "b");
        runtime.network().apply(links, LinkRules.latency(Duration.ofMillis(30), Duration.ZERO));
        InjectedFault slow = runtime.network().apply(links, LinkRules.latency(Duration.ofMinutes(10), Duration.ZERO));
        write(a, client, "x");
        settle();
        slow.close();
        write(a, client, "y");
        advance(Duration.ofMillis(29));
        assertThat(server().events).isEmpty();
        advance(Duration.ofMillis(1));
        assertThat(server().text).hasToString("xy");
    }

    @Test
    void shouldKeepOrderWhenDelaysJitter() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network().apply(Links.all(), LinkRules.latency(Duration.ZERO, Duration.ofMillis(50)));
        StringBuilder sent = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            write(a, client, i + ",");
            sent.append(i).append(',');
            advance(Duration.ofMillis(1));
        }
        advance(Duration.ofMillis(50));
        assertThat(server().text).hasToString(sent.toString());
    }

    @Test
    void shouldLimitBandwidth() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network().apply(Links.between("a", "b"), LinkRules.bandwidth(1000));
        for (int i = 0; i < 10; i++) {
            write(a, client, "x".repeat(100));
            settle();
        }
        advance(Duration.ofMillis(500));
        assertThat(server().text).hasSize(500);
        advance(Duration.ofMillis(500));
        assertThat(server().text).hasSize(1000);
    }

    @Test
    void shouldStallAllThatFollowsALoss() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        try (InjectedFault loss = runtime.network().apply(Links.between("a", "b"), LinkRules.loss(1))) {
            write(a, client, "x");
            advance(RETRANSMISSION);
            assertThat(server().events).isEmpty();
            assertThat(loss.isActive()).isTrue();
        }
        write(a, client, "y");
        settle();
        assertThat(server().text).hasToString("xy");
    }

    @Test
    void shouldAlternateUpAndDownWhenFlaky() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network().apply(Links.between("a", "b"), LinkRules.flaky(Duration.ofSeconds(1), Duration.ofSeconds(2)));
        write(a, client, "x");
        settle();
        assertThat(server().text).hasToString("x");
        advance(Duration.ofSeconds(2));
        write(a, client, "y");
        settle();
        assertThat(server().text).hasToString("x");
        advance(Duration.ofSeconds(1)
                .plus(RETRANSMISSION)); // two retransmissions are lost; the third follows 400 ms after the link is up
        assertThat(server().text).hasToString("x");
        advance(RETRANSMISSION);
        assertThat(server().text).hasToString("xy");
    }

    @Test
    void shouldHoldDropAndDuplicateBusMessages() {
        StreamRecorder bus = connect(a, listen(b, StreamPlane.BUS), StreamPlane.BUS);
        settle();
        Links links = Links.between("a", "b");
        MessageFilter hold =
                runtime.network().filterMessages(links, message -> message.type() == 5, MessageFilter.Action.HOLD);
        write(a, bus, packet(5, "held") + packet(1, "ping"));
        settle();
        assertThat(server().text).hasToString(packet(1, "ping"));
        assertThat(hold.held()).isEqualTo(1);
        hold.release();
        settle();
        assertThat(server().text).hasToString(packet(1, "ping") + packet(5, "held"));
        hold.close();
        server().text.setLength(0);
        try (MessageFilter drop =
                runtime.network().filterMessages(links, message -> message.type() == 1, MessageFilter.Action.DROP)) {
            write(a, bus, packet(1, "ping") + packet(2, "meet"));
            settle();
            assertThat(drop.matched()).isEqualTo(1);
        }
        assertThat(server().text).hasToString(packet(2, "meet"));
        server().text.setLength(0);
        runtime.network().filterMessages(links, message -> message.type() == 2, MessageFilter.Action.DUPLICATE);
        write(a, bus, packet(2, "meet"));
        settle();
        assertThat(server().text).hasToString(packet(2, "meet") + packet(2, "meet"));
    }

    @Test
    void shouldApplyOtherFiltersToAReleasedBusMessage() {
        StreamRecorder bus = connect(a, listen(b, StreamPlane.BUS), StreamPlane.BUS);
        settle();
        Links links = Links.between("a", "b");
        MessageFilter twice = runtime.network().filterMessages(links, message -> true, MessageFilter.Action.DUPLICATE);
        MessageFilter first = runtime.network().filterMessages(links, message -> true, MessageFilter.Action.HOLD);
        write(a, bus, packet(5, "vote"));
        settle();
        assertThat(first.held()).isEqualTo(2);

        MessageFilter second = runtime.network().filterMessages(links, message -> true, MessageFilter.Action.HOLD);
        first.release();
        settle();
        assertThat(first.held()).isZero();
        assertThat(second.held()).isEqualTo(2);
        assertThat(List.of(twice.matched(), first.matched())).containsExactly(1L, 2L);
        first.close();
        second.close();
        settle();
        assertThat(server().text).hasToString(packet(5, "vote").repeat(2));

        MessageFilter third = runtime.network().filterMessages(links, message -> true, MessageFilter.Action.HOLD);
        write(a, bus, packet(5, "late"));
        settle();
        MessageFilter drop = runtime.network().filterMessages(links, message -> true, MessageFilter.Action.DROP);
        third.close();
        settle();
        assertThat(drop.matched()).isEqualTo(2);
        assertThat(queuedBytes(bus)).isZero();
        drop.close();
        settle();
        assertThat(server().text).hasToString(packet(5, "vote").repeat(2));
    }

    @Test
    void shouldCountOnlyUndeliveredBytesAsQueuedUnderFilters() {
        StreamRecorder bus = connect(a, listen(b, StreamPlane.BUS), StreamPlane.BUS);
        settle();
        Links links = Links.between("a", "b");
        String payload = packet(1, "x".repeat(200)).repeat(1000);
        try (MessageFilter drop = runtime.network().filterMessages(links, message -> true, MessageFilter.Action.DROP)) {
            write(a, bus, payload);
            settle();
            assertThat(drop.matched()).isEqualTo(1000);
            assertThat(queuedBytes(bus)).isZero();
        }
        try (MessageFilter hold = runtime.network().filterMessages(links, message -> true, MessageFilter.Action.HOLD)) {
            write(a, bus, payload);
            settle();
            assertThat(queuedBytes(bus)).isEqualTo(payload.length() - Pipe.WINDOW_BYTES);
            hold.drop();
            assertThat(queuedBytes(bus)).isZero();
        }
        try (MessageFilter twice =
                runtime.network().filterMessages(links, message -> true, MessageFilter.Action.DUPLICATE)) {
            write(a, bus, payload);
            settle();
            assertThat(server().text).hasSize(2 * payload.length());
            assertThat(twice.matched()).isEqualTo(1000);
        }
        runtime.network().cut(links, LinkCut.BLACKHOLE);
        write(a, bus, payload);
        settle();
        assertThat(queuedBytes(bus)).isEqualTo(payload.length() - Pipe.WINDOW_BYTES);
    }

    private long queuedBytes(StreamRecorder recorder) {
        return runtime.call(a, () -> recorder.stream.queuedBytes());
    }

    @Test
    void shouldLetTheWorstCutWin() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.network().cut(Links.between("a", "b"), LinkCut.BLACKHOLE);
        runtime.network().cut(Links.between("a", "b"), LinkCut.RESET);
        settle();
        assertThat(client.events).containsExactly("open", "RESET");
        runtime.network().heal();
        assertThat(runtime.network().faults()).isEmpty();
        StreamRecorder next = connect(a, client.stream.remote(), StreamPlane.CLIENT);
        settle();
        assertThat(next.events).containsExactly("open");
    }

    @Test
    void shouldRefuseRulesOutOfRange() {
        assertThatThrownBy(() -> LinkRules.loss(1.5)).hasMessageContaining("probability=1.5");
        assertThatThrownBy(() -> LinkRules.bandwidth(0)).hasMessageContaining("bytesPerSecond=0");
        assertThatThrownBy(() -> LinkRules.latency(Duration.ofMillis(-1), Duration.ZERO))
                .hasMessageContaining("latency=");
        assertThatThrownBy(() -> a.clock().rate(0)).hasMessageContaining("factor=0");
        assertThatThrownBy(() -> runtime.time().advance(Duration.ofMillis(-1))).hasMessageContaining("duration=");
    }

    @Test
    void shouldTakeALambdaAsARule() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        InjectedFault slow = runtime.network()
                .apply(
                        Links.between("a", "b"),
                        (link, random, nowNs) -> (lengthBytes, now) -> lengthBytes * 1_000_000L);
        write(a, client, "12345");
        advance(Duration.ofMillis(4));
        assertThat(server().events).isEmpty();
        advance(Duration.ofMillis(1));
        assertThat(server().text).hasToString("12345");
        assertThat(slow.description()).contains("a", "b");
    }

    private static String packet(int type, String body) {
        int length = 16 + body.length();
        return "RCmb\0\0\0" + (char) length + "\0\1\0\0\0" + (char) type + "\0\0" + body;
    }
}
