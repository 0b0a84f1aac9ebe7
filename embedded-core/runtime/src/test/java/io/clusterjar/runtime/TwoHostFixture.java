package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A runtime with two hosts, {@code a} and {@code b}, and helpers to connect them. */
abstract class TwoHostFixture {
    NodeRuntime runtime;
    NodeHost a;
    NodeHost b;
    final List<StreamRecorder> accepted = new ArrayList<>();

    abstract NodeRuntime create();

    @BeforeEach
    void setUp() {
        runtime = create();
        a = runtime.createHost("a");
        b = runtime.createHost("b");
    }

    @AfterEach
    void tearDown() {
        runtime.close();
    }

    void settle() {
        runtime.time().advance(Duration.ZERO);
    }

    void advance(Duration duration) {
        runtime.time().advance(duration);
    }

    Address listen(NodeHost host, StreamPlane plane) {
        return listen(host, plane, false).address();
    }

    Net.Binding listen(NodeHost host, StreamPlane plane, boolean echo) {
        return runtime.call(
                host,
                () -> host.net()
                        .listen(
                                plane == StreamPlane.BUS
                                        ? Listener.ofBus(new Address("127.0.0.1", 17_999), false)
                                        : Listener.ofClients(new Address("127.0.0.1", 0)),
                                stream -> {
                                    StreamRecorder recorder = new StreamRecorder(echo);
                                    recorder.stream = stream;
                                    accepted.add(recorder);
                                    return recorder;
                                }));
    }

    StreamRecorder connect(NodeHost from, Address to, StreamPlane plane) {
        StreamRecorder recorder = new StreamRecorder();
        recorder.stream =
                runtime.call(from, () -> from.net().connect(new Listener(to, plane, Transport.TCP), recorder));
        return recorder;
    }

    void write(NodeHost host, StreamRecorder recorder, String text) {
        runtime.call(host, () -> {
            recorder.stream.write(StreamRecorder.bytes(text), 0, text.length());
            return text;
        });
    }

    StreamRecorder link(StreamPlane plane) {
        StreamRecorder client = connect(a, listen(b, plane), plane);
        settle();
        assertThat(client.events).containsExactly("open");
        return client;
    }

    StreamRecorder server() {
        return accepted.get(accepted.size() - 1);
    }
}
