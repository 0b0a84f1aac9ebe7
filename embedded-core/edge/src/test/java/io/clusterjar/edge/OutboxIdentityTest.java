package io.clusterjar.edge;

import static io.clusterjar.edge.OutboxFixture.STREAM;
import static io.clusterjar.edge.OutboxFixture.add;
import static io.clusterjar.edge.OutboxFixture.deliver;
import static io.clusterjar.edge.OutboxFixture.drain;
import static io.clusterjar.edge.OutboxFixture.range;
import static io.clusterjar.edge.OutboxFixture.received;
import static io.clusterjar.edge.OutboxFixture.upstream;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The outbox on machines that are re-imaged, restored or cloned. */
class OutboxIdentityTest {
    private static final String CURSORS = "{events:shop}:outbox";

    private final OutboxFixture fixture = new OutboxFixture();
    private final EmbeddedRedis server = EmbeddedRedis.builder().start();
    private final ClusterNode master = server.initialMaster();

    @TempDir
    Path root;

    @AfterEach
    void closeServer() {
        server.close();
    }

    private EdgeRedis start(String disk) {
        return fixture.machine(root.resolve(disk), upstream(master)).start();
    }

    /** Makes the following local IDs those of a clock in the year 5138. */
    private static void setClockAhead(EdgeRedis edge) {
        edge.outbox().service().node().execute("XADD", "events", "MAXLEN", "0", "99999999999999-0", "n", "-1");
    }

    private void copy(String from, String to) throws IOException {
        Path source = root.resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, root.resolve(to).resolve(source.relativize(file)));
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldDeliverWhenAReimagedMachineHasAnEarlierClock() throws InterruptedException {
        master.execute("XADD", STREAM, "MAXLEN", "0", "99999999999999-5", "n", "-1");
        try (EdgeRedis edge = start("old")) {
            setClockAhead(edge);
            deliver(edge, 0, 10);
        }
        try (EdgeRedis edge = start("new")) {
            deliver(edge, 10, 20);
        }
        assertThat(received(master)).isEqualTo(range(0, 20));
        assertThat(fixture.log).isEmpty();
    }

    /** The image holds events 0 to 2. Its new events get the local IDs that events 3 to 5 had. */
    @Test
    void shouldDeliverEachEventOnceWhenAnOldImageIsRestored() throws Exception {
        Fault cut = server.network().isolate(master, Cut.RESET);
        try (EdgeRedis edge = start("disk")) {
            setClockAhead(edge);
            add(edge, 0, 3);
            copy("disk", "image");
            cut.close();
            deliver(edge, 3, 6);
        }
        fixture.queueOffline(root.resolve("image"), 6, 8);
        try (EdgeRedis edge = start("image")) {
            deliver(edge, 8, 10);
        }
        assertThat(received(master)).isEqualTo(range(0, 10));
        assertThat(fixture.log).singleElement().asString().contains("a clone or an old image");
    }

    @Test
    @Tag("slow")
    void shouldDeliverEachEventOnceWhenTwoClonesShareAStream() throws Exception {
        fixture.queueOffline(root.resolve("a"), 0, 5);
        copy("a", "b");
        try (EdgeRedis a = start("a");
                EdgeRedis b = start("b")) {
            for (int n = 5; n < 15; n++) {
                add(a, n, n + 1);
                add(b, n + 100, n + 101);
            }
            drain(a);
            drain(b);
        }
        assertThat(received(master)).filteredOn(n -> n < 100).isEqualTo(range(0, 15));
        assertThat(received(master)).filteredOn(n -> n >= 100).isEqualTo(range(105, 115));
    }

    /** The cursor is what a resumed memory snapshot finds: its own sender, with events that it never queued. */
    @Test
    void shouldSendEverythingWhenAnotherProcessUsedItsSenderId() throws InterruptedException {
        try (EdgeRedis edge = start("disk")) {
            deliver(edge, 0, 2);
            String sender = (String) edge.outbox().service().node().execute("HGET", "outbox:state", "sender");
            master.execute("HSET", CURSORS, sender, "9 50 99999999999999-0 1");
            deliver(edge, 2, 5);
        }
        assertThat(received(master)).isEqualTo(range(0, 5));
        assertThat(fixture.log).singleElement().asString().contains("resumes from a snapshot");
    }

    @Test
    void shouldSendEventsAgainWhenTheyWereLostBetweenTwoStarts() throws InterruptedException {
        try (EdgeRedis edge = start("disk")) {
            deliver(edge, 0, 3);
        }
        master.execute("FLUSHALL");
        try (EdgeRedis edge = start("disk")) {
            deliver(edge, 3, 5);
            assertThat(edge.outbox().lost()).isZero();
        }
        assertThat(received(master)).isEqualTo(range(0, 5));
        assertThat(fixture.log).singleElement().asString().contains("had lost 3 events");
    }

    @Test
    void shouldForgetTheLeastRecentSenderWhenThereAreTooMany() throws InterruptedException {
        List<String> fill = new ArrayList<>(List.of("HSET", CURSORS, "calls", "20000"));
        range(1, 10_001).forEach(n -> fill.addAll(List.of("sender-" + n, n + " 1 1-1 1")));
        master.execute(fill.toArray(String[]::new));
        try (EdgeRedis edge = start("disk")) {
            deliver(edge, 0, 1);
        }
        assertThat(master.execute("HLEN", CURSORS)).isEqualTo(10_001L);
        assertThat(master.execute("HEXISTS", CURSORS, "sender-1")).isEqualTo(0L);
    }
}
