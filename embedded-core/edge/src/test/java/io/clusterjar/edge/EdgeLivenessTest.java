package io.clusterjar.edge;

import static io.clusterjar.edge.EdgeEvent.Type.HEALTH_CHANGED;
import static io.clusterjar.edge.EdgeEvent.Type.NODE_STARTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.runtime.NodeHost;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import redis.clients.jedis.Jedis;

/** Checks that the threads and nodes of a running machine report to its health. */
class EdgeLivenessTest {
    private final RecordedEvents events = new RecordedEvents();

    @TempDir
    Path directory;

    private EdgeRedisBuilder builder() {
        return EdgeRedis.builder(directory).name("kiosk").listener(events);
    }

    private void assertNotLiveAfter(Consumer<NodeHost> failure) throws InterruptedException {
        try (EdgeRedis edge = builder().start()) {
            events.next(NODE_STARTED);
            Server node = edge.machine().nodes().get(0);
            edge.machine()
                    .deployment()
                    .atSafepoint(() -> failure.accept(node.managedNode().host()));

            assertThat(events.next(NODE_STARTED).message()).startsWith("restarted");
            assertThat(edge.health().toString())
                    .startsWith("not live: node-1 cannot use a class until the process restarts")
                    .contains("a.B");
        }
    }

    private static void useBrokenClass() {
        throw new NoClassDefFoundError("Could not initialize class a.B");
    }

    @Test
    void shouldStayNotLiveAfterARestartWhenANodeCannotUseAClass() throws InterruptedException {
        assertNotLiveAfter(host -> host.runSoon(EdgeLivenessTest::useBrokenClass));
    }

    @Test
    void shouldNotBeLiveWhenABackgroundTaskCannotUseAClass() throws InterruptedException {
        assertNotLiveAfter(host -> host.runInBackground(0, EdgeLivenessTest::useBrokenClass, _ -> {}));
    }

    @ParameterizedTest
    @TieredSource(
            value = "clusterjar-kiosk-supervisor",
            addsSlow = {"clusterjar-kiosk-outbox-supervisor", "clusterjar-outbox"})
    void shouldNotBeLiveWhenAThreadHasEnded(String name) throws InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge = builder()
                        .outbox(Upstream.at("127.0.0.1", central.port()), "events")
                        .start()) {
            Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals(name) && !before.contains(thread))
                    .forEach(Thread::interrupt);

            assertThat(events.next(HEALTH_CHANGED)).hasToString("kiosk: the thread " + name + " was interrupted");
            assertThat(edge.health().toString()).startsWith("not live: the thread " + name + " was interrupted");
        }
    }

    @Test
    @Tag("slow")
    void shouldReportThatNewConnectionsAreRejected() throws InterruptedException {
        try (EdgeRedis edge = builder().config("maxclients", "1").start()) {
            try (Jedis only = new Jedis("127.0.0.1", edge.port(), 60_000)) {
                only.ping();
                events.next(HEALTH_CHANGED);
                assertThat(edge.health())
                        .hasToString("ready: node-1: has reached maxclients, and rejects new connections");
            }
            assertThat(events.next(HEALTH_CHANGED).message()).startsWith("resolved: ");
            assertThat(edge.health()).hasToString("ready");
        }
    }
}
