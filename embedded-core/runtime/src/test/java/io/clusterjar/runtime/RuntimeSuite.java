package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.runtime.virtualnet.Pipe;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Contract tests for every runtime. */
abstract class RuntimeSuite extends LinkFaultSuite {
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
        runtime.call(a, () -> {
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
    void shouldDiscardUnsentDataAndSendFinOnCloseNow() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        write(b, server(), "sent");
        settle();
        runtime.call(b, () -> {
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
    void shouldResetOnCloseNowWithUnreadData() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        b.pause();
        write(a, client, "unread");
        settle();
        runtime.call(b, () -> {
            server().stream.closeNow();
            return client;
        });
        b.resume();
        settle();
        assertThat(client.events).containsExactly("open", "RESET");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldReportAResetOnlyToThePeer() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.call(b, () -> {
            server().stream.reset();
            return client;
        });
        settle();
        assertThat(client.events).containsExactly("open", "RESET");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldRefuseWhenTheListenerIsClosed() {
        Net.Binding listener = listen(b, StreamPlane.CLIENT, false);
        runtime.call(b, () -> {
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
    void shouldEndTheIterationBeforeSending() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.atSafepoint(() -> b.attach(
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
    void shouldHoldOutputWhenSleepingAtTheEndOfAnIteration() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        List<String> slept = new ArrayList<>();
        runtime.atSafepoint(() -> b.attach(
                () -> {
                    if (slept.isEmpty()) { // simulates a blocking disk write
                        b.sleep(1000, () -> slept.add("once"));
                    }
                },
                failure -> {}));
        write(b, server(), "vote");
        advance(Duration.ofMillis(999));
        assertThat(client.text).isEmpty();
        advance(Duration.ofMillis(1));
        assertThat(client.text).hasToString("vote");
    }

    @Test
    void shouldFlushOutputBetweenConsecutiveSleeps() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        runtime.atSafepoint(() -> {
            b.timers().after(500, () -> writeAndSleep("second"));
            b.timers().after(1, () -> writeAndSleep("first "));
        });
        advance(Duration.ofMillis(1000));
        assertThat(client.text).isEmpty();
        advance(Duration.ofMillis(1));
        assertThat(client.text).hasToString("first ");
        advance(Duration.ofMillis(1000));
        assertThat(client.text).hasToString("first second");
    }

    private void writeAndSleep(String text) {
        server().stream.write(StreamRecorder.bytes(text), 0, text.length());
        b.sleep(1000, () -> {});
    }

    @Test
    void shouldCountQueuedBytesAndNotifyWhenDrained() {
        StreamRecorder client = link(StreamPlane.REPLICATION);
        b.pause();
        byte[] payload = new byte[1_000_000];
        runtime.call(a, () -> {
            client.stream.write(payload, 0, payload.length);
            return client;
        });
        settle();
        assertThat(runtime.<Long>call(a, () -> client.stream.queuedBytes()))
                .isEqualTo(payload.length - Pipe.WINDOW_BYTES);
        b.resume();
        settle();
        assertThat(runtime.<Long>call(a, () -> client.stream.queuedBytes())).isZero();
        assertThat(client.events).containsExactly("open", "drained");
        assertThat(server().text).hasSize(payload.length);
    }

    @Test
    void shouldStopOnlyTheNodeThatThrows() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        runtime.atSafepoint(() -> {
            b.attach(() -> {}, failure::set);
            b.timers().after(5, () -> {
                throw new IllegalStateException("broken");
            });
        });
        advance(Duration.ofMillis(5));
        assertThat(failure.get()).hasMessage("broken");
        assertThat(b.isAlive()).isFalse();
        assertThat(client.events).containsExactly("open", "END_OF_STREAM");
        assertThat(a.isAlive()).isTrue();
    }

    @Test
    void shouldHandleQueuedEventsWhenResumed() {
        StreamRecorder client = link(StreamPlane.CLIENT);
        List<String> ticks = new ArrayList<>();
        runtime.call(
                b,
                () -> b.timers()
                        .after(100, () -> ticks.add("tick at " + b.clock().monotonicNs() / 1_000_000)));
        long beforeMs = runtime.<Long>call(b, () -> b.clock().monotonicNs()) / 1_000_000;
        b.pause();
        write(a, client, "x");
        StreamRecorder second = connect(a, client.stream.remote(), StreamPlane.CLIENT);
        advance(Duration.ofSeconds(3));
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
        runtime.call(b, () -> b.timers().after(10, () -> ticks.add("never")));
        b.kill();
        advance(Duration.ofMillis(20));
        assertThat(client.events).containsExactly("open", "END_OF_STREAM");
        assertThat(ticks).isEmpty();
        StreamRecorder refused = connect(a, at, StreamPlane.CLIENT);
        settle();
        assertThat(refused.events).containsExactly("REFUSED");
        NodeHost again = runtime.createHost("b");
        runtime.call(again, () -> again.net().listen(Listener.ofClients(at), stream -> new StreamRecorder()));
        StreamRecorder next = connect(a, at, StreamPlane.CLIENT);
        settle();
        assertThat(next.events).containsExactly("open");
    }

    @Test
    void shouldRunTimersInOrderOfDeadlinesOverAllNodes() {
        List<String> order = new ArrayList<>();
        runtime.atSafepoint(() -> {
            a.timers().after(20, () -> order.add("a20"));
            b.timers().after(10, () -> order.add("b10"));
            a.timers().after(30, () -> order.add("a30"));
            a.timers().after(10, () -> order.add("cancelled")).cancel();
            b.timers().after(5, () -> b.timers().after(20, () -> order.add("b25")));
        });
        advance(Duration.ofMillis(29));
        assertThat(order).containsExactly("b10", "a20", "b25");
        advance(Duration.ofMillis(1));
        assertThat(order).containsExactly("b10", "a20", "b25", "a30");
    }

    @Test
    void shouldStopAdvancingWhenTheConditionHolds() {
        List<String> order = new ArrayList<>();
        runtime.call(a, () -> a.timers().after(700, () -> order.add("now")));
        long startNs = runtime.time().nowNs();
        assertThat(runtime.time().advanceUntil(() -> !order.isEmpty(), Duration.ofHours(1)))
                .isTrue();
        assertThat(runtime.time().nowNs() - startNs).isEqualTo(700_000_000L);
        assertThat(runtime.time().advanceUntil(() -> false, Duration.ofSeconds(1)))
                .isFalse();
        assertThat(runtime.time().nowNs() - startNs).isEqualTo(1_700_000_000L);
    }

    @Test
    void shouldShiftWallTimeOnlyWhenSkewed() {
        long wallMs = runtime.<Long>call(a, () -> a.clock().nowMs());
        long monotonicNs = runtime.<Long>call(a, () -> a.clock().monotonicNs());
        a.clock().skew(Duration.ofMinutes(-5));
        assertThat(runtime.<Long>call(a, () -> a.clock().nowMs())).isEqualTo(wallMs - 300_000);
        assertThat(runtime.<Long>call(a, () -> a.clock().monotonicNs())).isEqualTo(monotonicNs);
        assertThat(runtime.<Long>call(b, () -> b.clock().nowMs())).isEqualTo(wallMs);
    }

    @Test
    void shouldRunTimersFasterWhenTheClockDrifts() {
        List<String> order = new ArrayList<>();
        runtime.atSafepoint(() -> {
            a.timers().after(1000, () -> order.add("drifting"));
            b.timers().after(1000, () -> order.add("true"));
        });
        a.clock().rate(2);
        advance(Duration.ofMillis(500));
        assertThat(order).containsExactly("drifting");
        a.clock().rate(1);
        advance(Duration.ofMillis(500));
        assertThat(order).containsExactly("drifting", "true");
        long difference = runtime.<Long>call(a, () -> a.clock().nowMs())
                - runtime.<Long>call(b, () -> b.clock().nowMs());
        assertThat(difference).isEqualTo(500);
    }

    @Test
    void shouldPlaceViewsOnANodesSide() {
        NodeHost near = runtime.createHost("client:near");
        NodeHost far = runtime.createHost("client:far");
        Address at = listen(b, StreamPlane.CLIENT);
        runtime.network().colocate("client:near", "b");
        runtime.network().isolate("b", LinkCut.RESET);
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
    void shouldRethrowFailuresOfSafepointsAndQueries() {
        assertThatThrownBy(() -> runtime.atSafepoint(() -> {
                    throw new IllegalArgumentException("no");
                }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("no");
        assertThatThrownBy(() -> runtime.call(a, () -> {
                    throw new IllegalArgumentException("neither");
                }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("neither");
        assertThatThrownBy(() -> runtime.createHost("a")).hasMessageContaining("endpoint=a");
    }

    @Test
    void shouldRefuseEverythingOnceClosed() {
        runtime.close();
        runtime.close();
        assertThatThrownBy(() -> runtime.createHost("c")).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> runtime.call(a, () -> "x")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void shouldMatchEndpointsThatComeLater() {
        Address at = listen(b, StreamPlane.CLIENT);
        runtime.network()
                .cut(
                        new Links(Endpoints.all(), Endpoints.of("b"), java.util.EnumSet.of(StreamPlane.CLIENT), false),
                        LinkCut.RESET);
        NodeHost c = runtime.createHost("c");
        StreamRecorder client = connect(c, at, StreamPlane.CLIENT);
        settle();
        assertThat(client.events).containsExactly("REFUSED");
    }

    @Test
    void shouldNotCallBackFromInsideACall() {
        Address at = listen(b, StreamPlane.CLIENT, true).address();
        StreamRecorder client = new StreamRecorder();
        Stream stream = runtime.call(a, () -> {
            Stream opened = a.net().connect(Listener.ofClients(at), client);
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
    void shouldAdvanceWhenANodeIsNeverIdle() {
        runtime.call(a, () -> {
            reschedule(a);
            return a;
        });
        long startNs = runtime.time().nowNs();
        advance(Duration.ofMillis(3));
        assertThat(runtime.time().nowNs() - startNs).isEqualTo(3_000_000);
        a.kill();
    }

    private static void reschedule(NodeHost host) {
        host.timers().after(0, () -> reschedule(host));
    }

    @Test
    void shouldReleaseAStreamWhenItsConnectIsRefused() {
        Net.Binding listener = listen(b, StreamPlane.CLIENT, false);
        runtime.atSafepoint(listener::close);
        connect(a, listener.address(), StreamPlane.CLIENT);
        settle();
        assertThat(runtime.query(a::hasLingeringSockets)).isFalse();
    }

    @Test
    void shouldNotRetainLaterHostsOfAnAddressThroughAClosedListener() {
        Net.Binding first = listen(b, StreamPlane.BUS, false);
        List<WeakReference<NodeHost>> later = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            b.kill();
            b = runtime.createHost("b");
            listen(b, StreamPlane.BUS);
            later.add(new WeakReference<>(b));
        }
        settle();
        System.gc();

        assertThat(later).filteredOn(host -> host.get() != null).hasSizeLessThan(5);
        assertThat(first.address().port()).isPositive(); // keeps the listener reachable
    }
}
