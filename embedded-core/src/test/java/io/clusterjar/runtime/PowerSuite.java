package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.LinkCut;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.Transport;
import io.clusterjar.net.virtual.InjectedFault;
import io.clusterjar.net.virtual.Links;
import io.clusterjar.net.virtual.Rules;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how peers observe a host that loses and regains power. */
abstract class PowerSuite extends WorldFixture {
    static final Duration MOMENT = Duration.ofMillis(1);
    static final Duration PATIENCE = Duration.ofMillis(924_600);

    InjectedFault blackHole() {
        return world.network().partition(List.of("a"), List.of("b"), LinkCut.BLACKHOLE);
    }

    void close(NodeHost host, StreamRecorder recorder) {
        world.call(host, () -> {
            recorder.stream.close();
            return recorder;
        });
    }

    private NodeHost powerOn(Address at, StreamPlane plane) {
        NodeHost again = world.host("b");
        world.call(again, () -> again.net().listen(new Door(at, plane, Transport.TCP), stream -> {
            StreamRecorder recorder = new StreamRecorder();
            recorder.stream = stream;
            accepted.add(recorder);
            return recorder;
        }));
        return again;
    }

    @Test
    void shouldHearNothingWhenTheOtherMachineLosesItsPower() {
        StreamRecorder client = link(StreamPlane.BUS);
        b.losePower();
        pass(Duration.ofDays(1));
        assertThat(client.events).as("it asks nothing, and is told nothing").containsExactly("open");
        assertThat(client.stream.isOpen()).isTrue();

        write(a, client, "hello?");
        pass(PATIENCE.minus(MOMENT));
        assertThat(client.events).containsExactly("open");
        pass(MOMENT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
        assertThat(server().events).isEmpty();
    }

    @Test
    void shouldTimeOutWhatWasUnderWayWhenThePowerWasLost() {
        StreamRecorder client = link(StreamPlane.BUS);
        world.network().apply(Links.all(), Rules.latency(Duration.ofSeconds(1), Duration.ZERO));
        write(a, client, "x");
        settle();
        b.losePower();
        pass(PATIENCE.minus(MOMENT));
        assertThat(client.events).containsExactly("open");
        pass(MOMENT);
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
        pass(Duration.ofSeconds(10)); // retransmitted at 6.2 s; next at 12.6 s
        powerOn(at, StreamPlane.BUS);
        pass(Duration.ofMillis(2_599));
        assertThat(busy.events).containsExactly("open");
        pass(MOMENT);
        assertThat(busy.events).containsExactly("open", "RESET");

        pass(Duration.ofHours(1));
        assertThat(idle.events).as("it has not asked").containsExactly("open");
        write(a, idle, "x");
        settle();
        assertThat(idle.events).containsExactly("open", "RESET");
    }

    @Test
    void shouldConnectInVainToAMachineWithoutPower() {
        Address at = listen(b, StreamPlane.BUS);
        b.losePower();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        pass(Duration.ofMillis(126_999));
        assertThat(client.events).isEmpty();
        pass(MOMENT);
        assertThat(client.events).containsExactly("TIMED_OUT");
    }

    @Test
    void shouldConnectWithTheNextAttemptWhenTheMachineHasPowerAgain() {
        Address at = listen(b, StreamPlane.BUS);
        b.losePower();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        write(a, client, "x");
        pass(Duration.ofSeconds(4)); // retried at 3 s; next at 7 s
        powerOn(at, StreamPlane.BUS);
        pass(Duration.ofMillis(2_999));
        assertThat(client.events).isEmpty();
        pass(MOMENT);
        assertThat(client.events).containsExactly("open");
        assertThat(server().text).hasToString("x");
    }

    @Test
    void shouldBeRefusedByAMachineThatHasPowerAgainWhereNobodyListens() {
        Address at = listen(b, StreamPlane.BUS);
        b.losePower();
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        pass(Duration.ofSeconds(4));
        world.host("b");
        pass(Duration.ofSeconds(3));
        assertThat(client.events).containsExactly("REFUSED");
    }

    @Test
    void shouldDeliverWhatWasOnItsWayWhenThePowerWasLost() {
        StreamRecorder client = link(StreamPlane.BUS);
        world.network().apply(Links.all(), Rules.latency(Duration.ofSeconds(1), Duration.ZERO));
        write(b, server(), "last words");
        settle();
        b.losePower();
        pass(Duration.ofSeconds(1));
        assertThat(client.text).hasToString("last words");
    }

    @Test
    void shouldOpenNothingForAMachineThatLostItsPowerMeanwhile() {
        Address at = listen(b, StreamPlane.BUS);
        world.network().apply(Links.all(), Rules.latency(Duration.ofSeconds(1), Duration.ZERO));
        StreamRecorder client = connect(a, at, StreamPlane.BUS);
        settle();
        a.losePower();
        pass(Duration.ofMinutes(10));
        assertThat(client.events).isEmpty();
        assertThat(accepted).isEmpty();
    }

    @Test
    void shouldStayWithoutPowerWhenTheNetworkIsHealed() {
        StreamRecorder client = link(StreamPlane.BUS);
        b.losePower();
        blackHole();
        write(a, client, "x");
        world.network().heal();
        pass(Duration.ofSeconds(10));
        assertThat(client.events).containsExactly("open");
        assertThat(world.network().faults()).as("the network is whole").isEmpty();
    }

    @Test
    void shouldReachOthersFromBesideAMachineWithoutPower() {
        NodeHost near = world.host("client:near");
        world.network().place("client:near", "b");
        StreamRecorder other = connect(near, listen(a, StreamPlane.CLIENT), StreamPlane.CLIENT);
        StreamRecorder own = connect(near, listen(b, StreamPlane.BUS), StreamPlane.BUS);
        settle();
        b.losePower();
        write(near, other, "x");
        write(near, own, "x");
        pass(PATIENCE);
        assertThat(other.events).containsExactly("open");
        assertThat(accepted.get(0).text).hasToString("x");
        assertThat(own.events).containsExactly("open", "TIMED_OUT");
    }

    @Test
    void shouldTimeOutWhenKeptAliveAndTheOtherMachineLostItsPower() {
        StreamRecorder client = link(StreamPlane.BUS);
        world.call(a, () -> {
            client.stream.keepAlive(30);
            return a;
        });
        b.losePower();
        pass(Duration.ofSeconds(60).minus(MOMENT));
        assertThat(client.events).containsExactly("open");
        pass(MOMENT);
        assertThat(client.events).containsExactly("open", "TIMED_OUT");
    }
}
