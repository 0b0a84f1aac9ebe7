package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.LinkCut;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.virtual.Endpoints;
import io.clusterjar.net.virtual.Links;
import io.clusterjar.net.virtual.Pipe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Contract tests for every runtime. */
abstract class WorldSuite extends LinkFaultSuite {
    @Test
    void shouldDeliverInOrderWhenWrittenBeforeAndAfterOpening() {
        StreamRecorder client = connect(a, listen(b, StreamPlane.REPLICATION), StreamPlane.REPLICATION);
        write(a, client, "one ");
        settle();
        write(a, client, "two ");
        write(a, client, "three");
        settle();
        assertThat(server().text).hasToString("one two three");
        assertThat(server().stream.plane()).isEqualTo(StreamPlane.REPLICATION);
        assertThat(server().stream.remote()).isEqualTo(client.stream.local());
        assertThat(client.events).containsExactly("open");
    }

    @Test
    void shouldDeliverWhatWasWrittenBeforeTheEnd() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.call(a, () -> {
            client.stream.write(StreamRecorder.bytes("bye"), 0, 3);
            client.stream.close();
            return client;
        });
        settle();
        assertThat(server().events).containsExactly("bye", "END_OF_STREAM");
        assertThat(server().stream.isOpen()).isFalse();
        assertThat(client.events).containsExactly("open");
    }

    @Test
    void shouldLoseWhatWasNotSentAndEndInOrderWhenClosedAtOnce() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        write(b, server(), "sent");
        settle();
        world.call(b, () -> {
            server().stream.write(StreamRecorder.bytes(" not sent"), 0, 9);
            server().stream.closeNow();
            return client;
        });
        write(a, client, "late");
        settle();
        assertThat(client.events).containsExactly("open", "sent", "END_OF_STREAM");
        assertThat(server().events).isEmpty();
        assertThat(server().stream.isOpen()).isFalse();
    }

    @Test
    void shouldResetWhenClosedAtOnceWithBytesUnread() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        b.pause();
        write(a, client, "unread");
        settle();
        world.call(b, () -> {
            server().stream.closeNow();
            return client;
        });
        b.resume();
        settle();
        assertThat(client.events).containsExactly("open", "RESET");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldTellOfResetOnlyTheOtherSide() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.call(b, () -> {
            server().stream.reset();
            return client;
        });
        settle();
        assertThat(client.events).containsExactly("open", "RESET");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldRefuseWhenTheDoorIsClosed() {
        Net.Listener listener = listen(b, StreamPlane.CLIENT, false);
        world.call(b, () -> {
            listener.close();
            return listener;
        });
        StreamRecorder client = connect(a, listener.address(), StreamPlane.CLIENT);
        settle();
        assertThat(client.events).containsExactly("REFUSED");
    }

    @Test
    void shouldRefuseATakenAddressNamingThePort() {
        Address taken = listen(b, StreamPlane.BUS);
        assertThatThrownBy(() -> listen(a, StreamPlane.BUS))
                .isInstanceOf(java.io.UncheckedIOException.class)
                .hasMessageContaining(Integer.toString(taken.port()));
    }

    @Test
    void shouldCallEndOfTurnBeforeSending() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.atSafepoint(() -> b.attach(
                () -> {
                    if (server().text.length() == 2 && server().events.size() == 2) {
                        server().events.add("end of turn");
                        server().stream.write(StreamRecorder.bytes("ok"), 0, 2);
                    }
                },
                failure -> {}));
        write(a, client, "x");
        settle();
        write(a, client, "y");
        settle();
        assertThat(server().events).containsExactly("x", "y", "end of turn");
        assertThat(client.text).hasToString("ok");
    }

    @Test
    void shouldSendNothingBeforeItIsAwakeWhenItFallsAsleepAtTheEndOfItsTurn() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        List<String> slept = new ArrayList<>();
        world.atSafepoint(() -> b.attach(
                () -> {
                    if (slept.isEmpty()) { // simulates a blocking disk write
                        b.sleep(1000, () -> slept.add("once"));
                    }
                },
                failure -> {}));
        write(b, server(), "vote");
        pass(Duration.ofMillis(999));
        assertThat(client.text).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(client.text).hasToString("vote");
    }

    @Test
    void shouldSendWhatItHadWrittenWhenItWakesAlsoWhenItFallsAsleepAgainAtOnce() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        world.atSafepoint(() -> {
            b.timers().after(500, () -> writeAndSleep("second"));
            b.timers().after(1, () -> writeAndSleep("first "));
        });
        pass(Duration.ofMillis(1000));
        assertThat(client.text).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(client.text).hasToString("first ");
        pass(Duration.ofMillis(1000));
        assertThat(client.text).hasToString("first second");
    }

    private void writeAndSleep(String text) {
        server().stream.write(StreamRecorder.bytes(text), 0, text.length());
        b.sleep(1000, () -> {});
    }

    @Test
    void shouldCountQueuedBytesAndTellWhenDrained() {
        StreamRecorder client = link(StreamPlane.REPLICATION);
        b.pause();
        byte[] much = new byte[1_000_000];
        world.call(a, () -> {
            client.stream.write(much, 0, much.length);
            return client;
        });
        settle();
        assertThat(world.<Long>call(a, () -> client.stream.queuedBytes())).isEqualTo(much.length - Pipe.WINDOW_BYTES);
        b.resume();
        settle();
        assertThat(world.<Long>call(a, () -> client.stream.queuedBytes())).isZero();
        assertThat(client.events).containsExactly("open", "drained");
        assertThat(server().text).hasSize(much.length);
    }

    @Test
    void shouldStopOnlyTheNodeThatThrows() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        world.atSafepoint(() -> {
            b.attach(() -> {}, failure::set);
            b.timers().after(5, () -> {
                throw new IllegalStateException("broken");
            });
        });
        pass(Duration.ofMillis(5));
        assertThat(failure.get()).hasMessage("broken");
        assertThat(b.isAlive()).isFalse();
        assertThat(client.events).containsExactly("open", "END_OF_STREAM");
        assertThat(a.isAlive()).isTrue();
    }

    @Test
    void shouldHandleWhatPiledUpWhenResumed() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        List<String> ticks = new ArrayList<>();
        world.call(b, () -> b.timers()
                .after(100, () -> ticks.add("tick at " + b.clock().monotonicNs() / 1_000_000)));
        long beforeMs = world.<Long>call(b, () -> b.clock().monotonicNs()) / 1_000_000;
        b.pause();
        write(a, client, "x");
        StreamRecorder second = connect(a, client.stream.remote(), StreamPlane.CLIENT);
        pass(Duration.ofSeconds(3));
        assertThat(server().events).isEmpty();
        assertThat(ticks).isEmpty();
        assertThat(second.events).as("the kernel accepts for a stopped process").containsExactly("open");
        assertThat(accepted).hasSize(1);
        b.resume();
        settle();
        assertThat(accepted.get(0).text).hasToString("x");
        assertThat(ticks).containsExactly("tick at " + (beforeMs + 3000));
        assertThat(accepted).hasSize(2);
    }

    @Test
    void shouldEndStreamsWhenKilledAndListenAgainWhenHostedAgain() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        Address at = client.stream.remote();
        List<String> ticks = new ArrayList<>();
        world.call(b, () -> b.timers().after(10, () -> ticks.add("never")));
        b.kill();
        pass(Duration.ofMillis(20));
        assertThat(client.events).containsExactly("open", "END_OF_STREAM");
        assertThat(ticks).isEmpty();
        StreamRecorder refused = connect(a, at, StreamPlane.CLIENT);
        settle();
        assertThat(refused.events).containsExactly("REFUSED");
        NodeHost again = world.host("b");
        world.call(again, () -> again.net().listen(Door.ofClients(at), stream -> new StreamRecorder()));
        StreamRecorder next = connect(a, at, StreamPlane.CLIENT);
        settle();
        assertThat(next.events).containsExactly("open");
    }

    @Test
    void shouldRunTimersInOrderOfDeadlinesOverAllNodes() {
        List<String> order = new ArrayList<>();
        world.atSafepoint(() -> {
            a.timers().after(20, () -> order.add("a20"));
            b.timers().after(10, () -> order.add("b10"));
            a.timers().after(30, () -> order.add("a30"));
            a.timers().after(10, () -> order.add("cancelled")).cancel();
            b.timers().after(5, () -> b.timers().after(20, () -> order.add("b25")));
        });
        pass(Duration.ofMillis(29));
        assertThat(order).containsExactly("b10", "a20", "b25");
        pass(Duration.ofMillis(1));
        assertThat(order).containsExactly("b10", "a20", "b25", "a30");
    }

    @Test
    void shouldStopAdvancingWhenTheConditionHolds() {
        List<String> order = new ArrayList<>();
        world.call(a, () -> a.timers().after(700, () -> order.add("now")));
        long startNs = world.time().nowNs();
        assertThat(world.time().advanceUntil(() -> !order.isEmpty(), Duration.ofHours(1)))
                .isTrue();
        assertThat(world.time().nowNs() - startNs).isEqualTo(700_000_000L);
        assertThat(world.time().advanceUntil(() -> false, Duration.ofSeconds(1)))
                .isFalse();
        assertThat(world.time().nowNs() - startNs).isEqualTo(1_700_000_000L);
    }

    @Test
    void shouldShiftWallTimeOnlyWhenSkewed() {
        long wallMs = world.<Long>call(a, () -> a.clock().nowMs());
        long monotonicNs = world.<Long>call(a, () -> a.clock().monotonicNs());
        a.clock().skew(Duration.ofMinutes(-5));
        assertThat(world.<Long>call(a, () -> a.clock().nowMs())).isEqualTo(wallMs - 300_000);
        assertThat(world.<Long>call(a, () -> a.clock().monotonicNs())).isEqualTo(monotonicNs);
        assertThat(world.<Long>call(b, () -> b.clock().nowMs())).isEqualTo(wallMs);
    }

    @Test
    void shouldRunTimersFasterWhenTheClockDrifts() {
        List<String> order = new ArrayList<>();
        world.atSafepoint(() -> {
            a.timers().after(1000, () -> order.add("drifting"));
            b.timers().after(1000, () -> order.add("true"));
        });
        a.clock().rate(2);
        pass(Duration.ofMillis(500));
        assertThat(order).containsExactly("drifting");
        a.clock().driftPpm(0);
        pass(Duration.ofMillis(500));
        assertThat(order).containsExactly("drifting", "true");
        long difference = world.<Long>call(a, () -> a.clock().nowMs())
                - world.<Long>call(b, () -> b.clock().nowMs());
        assertThat(difference).isEqualTo(500);
    }

    @Test
    void shouldPlaceViewsOnANodesSide() {
        NodeHost near = world.host("client:near");
        NodeHost far = world.host("client:far");
        Address at = listen(b, StreamPlane.CLIENT);
        world.network().place("client:near", "b");
        world.network().isolate("b", LinkCut.RESET);
        StreamRecorder inside = connect(near, at, StreamPlane.CLIENT);
        StreamRecorder outside = connect(far, at, StreamPlane.CLIENT);
        StreamRecorder other = connect(near, listen(a, StreamPlane.CLIENT), StreamPlane.CLIENT);
        settle();
        assertThat(inside.events).containsExactly("open");
        assertThat(outside.events).containsExactly("REFUSED");
        assertThat(other.events)
                .as("isolating the node isolates who stands with it")
                .containsExactly("REFUSED");
    }

    @Test
    void shouldRethrowWhatASafepointOrAQuestionThrows() {
        assertThatThrownBy(() -> world.atSafepoint(() -> {
                    throw new IllegalArgumentException("no");
                }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("no");
        assertThatThrownBy(() -> world.call(a, () -> {
                    throw new IllegalArgumentException("neither");
                }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("neither");
        assertThatThrownBy(() -> world.host("a")).hasMessageContaining("endpoint=a");
    }

    @Test
    void shouldRefuseEverythingOnceClosed() {
        world.close();
        world.close();
        assertThatThrownBy(() -> world.host("c")).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> world.call(a, () -> "x")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void shouldMatchEndpointsThatComeLater() {
        Address at = listen(b, StreamPlane.CLIENT);
        world.network()
                .cut(
                        new Links(Endpoints.all(), Endpoints.of("b"), java.util.EnumSet.of(StreamPlane.CLIENT), false),
                        LinkCut.RESET);
        NodeHost c = world.host("c");
        StreamRecorder client = connect(c, at, StreamPlane.CLIENT);
        settle();
        assertThat(client.events).containsExactly("REFUSED");
    }

    @Test
    void shouldNotCallBackFromInsideACall() {
        Address at = listen(b, StreamPlane.CLIENT, true).address();
        StreamRecorder client = new StreamRecorder();
        Stream stream = world.call(a, () -> {
            Stream opened = a.net().connect(Door.ofClients(at), client);
            opened.write(StreamRecorder.bytes("x"), 0, 1);
            a.timers().after(0, () -> client.events.add("timer"));
            assertThat(client.events).isEmpty();
            return opened;
        });
        settle();
        assertThat(client.events).contains("open", "timer", "x");
        assertThat(stream.isOpen()).isTrue();
    }

    @Test
    void shouldGetPastANodeThatIsNeverQuiet() {
        world.call(a, () -> {
            again(a);
            return a;
        });
        long startNs = world.time().nowNs();
        pass(Duration.ofMillis(3));
        assertThat(world.time().nowNs() - startNs).isEqualTo(3_000_000);
        a.kill();
    }

    private static void again(NodeHost host) {
        host.timers().after(0, () -> again(host));
    }
}
