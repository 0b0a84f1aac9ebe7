package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.Transport;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import io.clusterjar.runtime.virtualnet.LinkRules;
import io.clusterjar.runtime.virtualnet.Links;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how peers observe a host that loses and regains power. */
abstract class PowerLossSuite extends TwoHostFixture {
    static final Duration ONE_MS = Duration.ofMillis(1);
    static final Duration TCP_TIMEOUT = Duration.ofMillis(924_600);

    InjectedFault blackHole() {
        return runtime.network().partition(List.of("a"), List.of("b"), LinkCut.BLACKHOLE);
    }

    void close(NodeHost host, StreamRecorder recorder) {
        runtime.call(host, () -> {
            recorder.stream.close();
            return recorder;
        });
    }

    private NodeHost powerOn(Address at, StreamPlane plane) {
        NodeHost again = runtime.createHost("b");
        runtime.call(
                again,
                () -> again.net().listen(new Listener(at, plane, Transport.TCP), stream -> {
                    StreamRecorder recorder = new StreamRecorder();
                    recorder.stream = stream;
                    accepted.add(recorder);
                    return recorder;
                }));
        return again;
    }

    @Test
    void shouldReceiveNothingWhenThePeerLosesPower() {
        StreamRecorder client = link(StreamPlane.BUS);
        b.losePower();
        advance(Duration.ofDays(1));
        assertThat(client.events).as("it asks nothing, and is told nothing").containsExactly("open");
        assertThat(client.stream.isOpen()).isTrue();

        write(a, client, "hello?");
        advance(TCP_TIMEOUT.minus(ONE_MS));
        assertThat(client.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldTimeOutDataInFlightWhenThePeerLosesPower() {
        StreamRecorder client = link(StreamPlane.BUS);
        runtime.network().apply(Links.all(), LinkRules.latency(Duration.ofSeconds(1), Duration.ZERO));
        write(a, client, "x");
        settle();
        b.losePower();
        advance(TCP_TIMEOUT.minus(ONE_MS));
        assertThat(client.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldBeResetByAMachineThatHasPowerAgain() {
        StreamRecorder idle = link(StreamPlane.BUS);
        Address at = idle.stream.remote();
        StreamRecorder busy = connect(a, at, StreamPlane.BUS);
        settle();
        b.losePower();
        write(a, busy, "x");
        advance(Duration.ofSeconds(10)); // retransmitted at 6.2 s; next at 12.6 s
        powerOn(at, StreamPlane.BUS);
        advance(Duration.ofMillis(2_599));
        assertThat(busy.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(busy.events).containsExactly("open", "RESET");

        advance(Duration.ofHours(1));
        assertThat(idle.events).as("it has not asked").containsExactly("open");
        write(a, idle, "x");
        settle();
        assertThat(idle.events).containsExactly("open", "RESET");
    }

    @Test
    void shouldTimeOutConnectingToAMachineWithoutPower() {
        Address at = listen(b, StreamPlane.BUS);
        b.losePower();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        advance(Duration.ofMillis(126_999));
        assertThat(client.events).isEmpty();
        advance(ONE_MS);
        assertThat(client.events).containsExactly("TIMED_OUT");
    }

    @Test
    void shouldConnectWithTheNextAttemptWhenTheMachineHasPowerAgain() {
        Address at = listen(b, StreamPlane.BUS);
        b.losePower();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        write(a, client, "x");
        advance(Duration.ofSeconds(4)); // retried at 3 s; next at 7 s
        powerOn(at, StreamPlane.BUS);
        advance(Duration.ofMillis(2_999));
        assertThat(client.events).isEmpty();
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open");
        assertThat(server().text).hasToString("x");
    }

    @Test
    void shouldBeRefusedByARestartedMachineWithoutAListener() {
        Address at = listen(b, StreamPlane.BUS);
        b.losePower();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        advance(Duration.ofSeconds(4));
        runtime.createHost("b");
        advance(Duration.ofSeconds(3));
        assertThat(client.events).containsExactly("REFUSED");
    }

    @Test
    void shouldDeliverDataInFlightWhenTheSenderLosesPower() {
        StreamRecorder client = link(StreamPlane.BUS);
        runtime.network().apply(Links.all(), LinkRules.latency(Duration.ofSeconds(1), Duration.ZERO));
        write(b, server(), "last words");
        settle();
        b.losePower();
        advance(Duration.ofSeconds(1));
        assertThat(client.text).hasToString("last words");
    }

    @Test
    void shouldOpenNothingForAMachineThatLostItsPowerMeanwhile() {
        Address at = listen(b, StreamPlane.BUS);
        runtime.network().apply(Links.all(), LinkRules.latency(Duration.ofSeconds(1), Duration.ZERO));
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        settle();
        a.losePower();
        advance(Duration.ofMinutes(10));
        assertThat(client.events).isEmpty();
        assertThat(accepted).isEmpty();
    }

    @Test
    void shouldStayWithoutPowerWhenTheNetworkIsHealed() {
        StreamRecorder client = link(StreamPlane.BUS);
        b.losePower();
        blackHole();
        write(a, client, "x");
        runtime.network().heal();
        advance(Duration.ofSeconds(10));
        assertThat(client.events).containsExactly("open");
        assertThat(runtime.network().faults()).as("the network is whole").isEmpty();
    }

    @Test
    void shouldReachOtherNodesWhenPlacedWithAMachineWithoutPower() {
        NodeHost near = runtime.createHost("client:near");
        runtime.network().colocate("client:near", "b");
        StreamRecorder other = connect(near, listen(a, StreamPlane.CLIENT), StreamPlane.CLIENT);
        StreamRecorder own = connect(near, listen(b, StreamPlane.BUS), StreamPlane.BUS);
        settle();
        b.losePower();
        write(near, other, "x");
        write(near, own, "x");
        advance(TCP_TIMEOUT);
        assertThat(other.events).containsExactly("open");
        assertThat(accepted.get(0).text).hasToString("x");
        assertThat(own.events).containsExactly("open", "TIMED_OUT");
    }

    @Test
    void shouldTimeOutWhenKeptAliveAndTheOtherMachineLostItsPower() {
        StreamRecorder client = link(StreamPlane.BUS);
        runtime.call(a, () -> {
            client.stream.keepAlive(30);
            return a;
        });
        b.losePower();
        advance(Duration.ofSeconds(60).minus(ONE_MS));
        assertThat(client.events).containsExactly("open");
        advance(ONE_MS);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
    }
}
