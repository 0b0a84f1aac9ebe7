package io.clusterjar.runtime.virtualnet;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.StreamPlane;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrafficCountsTest {
    private static final byte[] MESSAGE = {1};

    private final TrafficCounts counts = new TrafficCounts();
    private final NetworkLoop loop = unused(NetworkLoop.class);
    private final Pipe.Sink sink = unused(Pipe.Sink.class);

    private static <T> T unused(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            throw new AssertionError("Unexpected call of " + method);
        }));
    }

    private Pipe pipeWithOneMessage(int sender) {
        LinkId link = new LinkId("sender-" + sender, "node-1", StreamPlane.CLIENT);
        Pipe pipe = new Pipe(link, this, loop, sink, TcpTimeouts.LINUX, null, null);
        pipe.recordBypass(MESSAGE, 0, 1);
        return pipe;
    }

    @Test
    void shouldRetainNothingWhenCountsHaveNeverBeenRead() {
        counts.onClosed(pipeWithOneMessage(0));

        assertThat(counts.read(List.of())).isEmpty();
    }

    @Test
    void shouldCountOnlyKnownLinksWhenLimitIsReached() {
        counts.read(List.of());
        for (int i = 0; i <= TrafficCounts.MAX_CLOSED_LINKS; i++) {
            counts.onClosed(pipeWithOneMessage(i));
        }
        Pipe again = pipeWithOneMessage(0);
        counts.onClosed(again);

        Map<LinkId, TrafficCounts.Count> all = counts.read(List.of());

        assertThat(all.size()).isEqualTo(TrafficCounts.MAX_CLOSED_LINKS);
        assertThat(all.get(again.link())).isEqualTo(new TrafficCounts.Count(2, 0));
    }
}
