package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.RedisModule;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.CapturedLog;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.internal.deployment.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** What the clients of one master receive, and when. All keys are in the slot of {@code k}. */
class ConfirmedRepliesTest {
    private static final String CLOSED = "closed";

    private SimulatedSite site;
    private ClusterNode master;
    private List<ClusterNode> replicas;

    private void start(boolean confirms, int machines, RedisModule... modules) {
        site = new SimulatedSite(1, machines, 3, 2, false, builder -> {
            builder.modules(modules).config("appendfsync", "no");
            Handles.settings(builder)
                    .addCompletion(resolved -> SiteSettings.confirmReplies(resolved.config(), confirms));
        });
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(3);
        site.run(5000);
        master = site.cluster.masterOf("k");
        replicas = site.cluster.replicasOf(master);
        assertThat(new Client().send("SET k 1").confirm().after(100))
                .as(site::describe)
                .containsExactly("OK", "OK");
    }

    @AfterEach
    void close() {
        site.close();
    }

    /** Delays the acknowledgements by a second. */
    private Fault delayAcks() {
        return site.cluster
                .network()
                .links(replicas, List.of(master))
                .oneWay()
                .on(Plane.REPLICATION)
                .latency(Duration.ofSeconds(1));
    }

    private Fault cutOff() {
        return site.cluster.network().isolate(site.nodes(site.machineOf(master)));
    }

    @Tag("slow")
    @Test
    void shouldNeedAFreshMajorityWhenAConfirmedCommandChangesNothing() {
        start(false, 3);
        site.run(1500);
        assertThat(new Client().send("DEL {k}none").confirm().after(20)).containsExactly("0", "OK");
        site.run(1500);
        try (Fault _ = cutOff()) {
            assertThat(new Client().send("DEL {k}none").confirm().after(1500)).containsExactly("0", "ERR");
            assertThat(new Client().send("DEL").confirm().after(1)).containsExactly("ERR", SiteRequest.NOT_EXECUTED);
        }
    }

    @Test
    void shouldHoldEveryReplyThatUsesDataUntilAMajorityAcknowledges() {
        start(true, 3, RedisModule.SEARCH);
        assertThat(new Client().send("FT.CREATE index SCHEMA a TAG").after(500)).containsExactly("OK");
        Map<String, String> expected = new LinkedHashMap<>();
        expected.put("GET k", "1");
        expected.put("KEYS nothing", "Array");
        expected.put("DEL {k}none", "0");
        expected.put("LPOP k", "WRONGTYPE");
        expected.put("EVAL return(7) 1 k", "7");
        expected.put("MULTI;GET k;EXEC", "OK QUEUED Array");
        expected.put("BLPOP {k}none 0.01", "Null");
        expected.put("FT.SEARCH index *", "Array");
        expected.put("INCR k;PING;INCR k;QUIT", "2 PONG 3 OK closed");
        expected.put("CLIENT REPLY OFF;INCR k;CLIENT REPLY ON", "OK");
        try (Fault _ = delayAcks()) {
            expected.forEach((requests, replies) -> {
                Client client = new Client().send(requests);
                assertThat(client.after(900)).as(requests).isEmpty();
                assertThat(String.join(" ", client.after(3000))).as(requests).isEqualTo(replies);
            });
        }
    }

    @Test
    @Tag("slow")
    void shouldNotConfirmARequestWithARoundThatStartedBeforeIt() {
        start(true, 3);
        try (Fault _ = delayAcks()) {
            Client client = new Client().send("GET k");
            site.run(950);
            assertThat(client.send("EXISTS k k").after(950)).containsExactly("1");
            assertThat(client.after(500)).containsExactly("2");
        }
    }

    @Test
    @Tag("slow")
    void shouldHoldAServedBlockedClientAndKeepPushesInOrder() {
        start(true, 3);
        Client blocked = new Client().send("BLPOP {k}list 0");
        Client caching = new Client().send("HELLO 3;CLIENT TRACKING ON");
        assertThat(caching.after(15_000)).hasSize(2);
        try (Fault _ = delayAcks()) {
            caching.send("GET k");
            new Client().send("RPUSH {k}list a;SET k 2");
            assertThat(blocked.after(900)).isEmpty();
            assertThat(caching.after(1)).isEmpty();
            assertThat(blocked.after(1500)).containsExactly("Array");
            assertThat(caching.after(1)).containsExactly("1", "Push");
        }
    }

    @Test
    @Tag("slow")
    void shouldWaitForAnFsyncOnlyWhenAWriteIsUnconfirmed() {
        start(true, 3);
        try (Fault _ = replicas.get(0).disk().slow(Duration.ofSeconds(1));
                Fault _ = replicas.get(1).disk().slow(Duration.ofSeconds(1))) {
            assertThat(new Client().send("GET k").after(20)).containsExactly("1");
            Client writer = new Client().send("SET k 2");
            Client reader = new Client().send("GET k");
            assertThat(reader.after(900)).isEmpty();
            assertThat(writer.after(1)).isEmpty();
            assertThat(reader.after(3000)).containsExactly("2");
        }
    }

    @Test
    @Tag("slow")
    void shouldCloseWithoutAnErrorAndAnswerOtherCommandsWhenCutOff() {
        start(true, 3);
        try (Fault _ = cutOff()) {
            Client writer = new Client().send("INCR k;PING");
            assertThat(new Client().send("PING;INFO;CLUSTER NODES;DBSIZE;GET b").after(1))
                    .hasSize(5)
                    .endsWith("MOVED");
            assertThat(writer.after(10_500)).containsExactly(CLOSED);
        }
    }

    @Test
    @Tag("slow")
    void shouldCloseWhenTheMasterIsReplaced() {
        start(true, 3);
        Client writer;
        try (Fault _ = cutOff()) {
            site.run(3000);
            writer = new Client().send("INCR k");
            site.run(7000);
        }
        assertThat(writer.after(2900)).containsExactly(CLOSED);
    }

    @Test
    @Tag("slow")
    void shouldStopExecutingAPipelineWhileItsBufferIsFull() {
        start(true, 3);
        master.execute("SET", "{k}large", "x".repeat(600_000));
        try (Fault _ = delayAcks()) {
            Client client = new Client().send("GET {k}large;GET {k}large;INCR k");
            assertThat(client.after(900)).isEmpty();
            assertThat(master.execute("GET", "k")).isEqualTo("1");
            assertThat(client.after(2000)).hasSize(3).endsWith("2");
        }
    }

    /** Returns a pipeline of writes with 10 KB each. */
    private static String bulkLoad(int writes) {
        return String.join(";", Collections.nCopies(writes, "SET {k}item " + "x".repeat(10_000)));
    }

    @ParameterizedTest
    @Tag("slow")
    @TieredSource(value = "200", addsLong = "1")
    void shouldSlowWritersDownWhenTheyOutrunTheReplicas(int writers) {
        start(true, 3);
        try (Fault _ = site.cluster.network().allLinks().on(Plane.REPLICATION).bandwidth(1_000_000)) {
            List<Client> loaders = IntStream.range(0, writers)
                    .mapToObj(writer -> new Client().send(bulkLoad(1400 / writers)))
                    .toList();

            assertThat(new Client().send("SET b 1").after(1)).containsExactly("MOVED");
            assertThat(new Client().send("GET k").after(1200)).containsExactly("1");
            assertThat(new Client().send("INCR k").after(1200)).containsExactly("2");
            site.run(20_000);
            loaders.forEach(loader ->
                    assertThat(loader.after(1)).hasSize(1400 / writers).containsOnly("OK"));
        }
    }

    @Test
    @Tag("slow")
    void shouldLetAnotherWriterTakeItsTurnDuringABulkLoad() {
        start(true, 3);
        try (Fault _ = site.cluster.network().allLinks().on(Plane.REPLICATION).bandwidth(2_000_000)) {
            new Client().send(bulkLoad(1000));

            assertThat(new Client().send("INCR k;INCR k").after(1000)).containsExactly("2", "3");
            assertThat(new Client().send("MULTI;" + bulkLoad(2) + ";EXEC").after(1000))
                    .endsWith("Array");
        }
    }

    @Test
    @Tag("slow")
    void shouldCloseAndLogWaitingWritersWithoutAMajorityAndRecover() {
        start(true, 3);
        replicas.forEach(replica -> site.crash(site.machineOf(replica), CrashMode.POWER_LOSS));
        Client loader = new Client().send(bulkLoad(100));
        site.run(1000);

        assertThat(new Client().send("SET k " + "x".repeat(5000)).after(10_500)).containsExactly("CLUSTERDOWN");
        assertThat(loader.after(1)).containsExactly(CLOSED);
        assertThat(CapturedLog.lines())
                .filteredOn(line -> line.contains("not confirmed"))
                .hasSize(1);

        replicas.forEach(replica -> site.start(site.machineOf(replica), false));
        site.run(30_000);
        master = site.cluster.masterOf("k");
        assertThat(new Client().send("INCR k").after(1000)).containsExactly("2");
    }

    @ParameterizedTest
    @Tag("slow")
    @TieredSource(
            value = "MULTI;INCR k;EXEC",
            addsLong = {"INCR k", "EVAL redis.call('INCR','k') 1 k", "BLPOP {k}list 1"})
    void shouldDropTheRetriesOfAClientThatLeavesWhileNoMajorityAnswers(String write) {
        start(true, 3);
        assertThat(new Client().send("RPUSH {k}list a b").after(100)).containsExactly("2");
        Client patient;
        try (Fault _ = cutOff()) {
            new Client().send("INCR k").leaveAfter(300);
            for (int retry = 0; retry < 4; retry++) {
                new Client().send(write).leaveAfter(300);
            }
            patient = new Client().send("INCRBY k 10;LLEN {k}list");
            assertThat(patient.after(300)).isEmpty();
        }
        assertThat(patient.after(3000)).containsExactly("12", "2");
    }

    @Test
    @Tag("slow")
    void shouldRejectWritesWithoutExecutingThemWhenNoReplicaFollows() {
        start(true, 3);
        try (Fault _ = replicas.get(0).disk().slow(Duration.ofHours(1));
                Fault _ = replicas.get(1).disk().slow(Duration.ofHours(1))) {
            new Client().send("INCR k").leaveAfter(300);

            assertThat(new Client().send("INCR k;INCR k").after(10_500)).containsExactly("NOREPLICAS", "NOREPLICAS");
            assertThat(master.execute("GET", "k")).isEqualTo("2");
        }
    }

    @Test
    @Tag("slow")
    void shouldForgetWatchesAndUnconfirmedWritesWhenTheTermEnds() {
        start(false, 3);
        Client watcher = new Client().send("WATCH {k}seat");
        Client writer;
        try (Fault _ = cutOff()) {
            writer = new Client().send("INCR k");
            site.run(15_000);
            replicas.stream().filter(ClusterNode::isMaster).forEach(node -> node.execute("SET", "{k}seat", "taken"));
        }
        site.run(5000);
        site.awaitPlacement(3);
        if (!master.isMaster()) {
            master.execute("CLUSTER", "FAILOVER");
        }
        site.run(2000);

        assertThat(new Client().send("GET k;GET {k}seat").confirm().after(100)).containsExactly("1", "taken", "OK");
        assertThat(writer.confirm().after(100)).containsExactly("2", "ERR");
        assertThat(watcher.send("MULTI;SET {k}seat mine;EXEC").after(100)).endsWith("QUEUED", "Null");
    }

    @Test
    @Tag("slow")
    void shouldRedirectReadsDuringAHandover() {
        start(true, 3);
        Client client = new Client();
        List<String> replies = new ArrayList<>();
        try (Fault _ = site.cluster.network().allLinks().latency(Duration.ofMillis(5))) {
            replicas.get(0).execute("CLUSTER", "FAILOVER");
            for (int i = 0; i < 200; i++) {
                replies.addAll(client.send("GET k").after(2));
            }
        }
        assertThat(replies).containsOnly("1", "MOVED");
    }

    @Test
    @Tag("slow")
    void shouldReportMachinesThatDisagree() {
        start(true, 3);
        assertThat(site.health(0).reasons()).isEmpty();

        site.servers(2)
                .forEach(server ->
                        SiteSettings.confirmReplies(server.managedNode().config(), false));
        site.run(15_000);

        assertThat(site.health(0).reasons()).singleElement().asString().contains("confirms its replies, but");
    }

    @Tag("long")
    @Test
    void shouldAddAMachine() {
        start(true, 4);
        site.start(3, false);
        site.resize(0, 3, true);
        site.awaitPlacement(4);
        master = site.cluster.masterOf("k");
        assertThat(new Client().send("GET k").after(5000)).containsExactly("1");
    }

    private final class Client {
        private final Server server = Handles.server(master);
        private InProcessStream stream;

        Client() {
            onNode(() -> stream = server.managedNode().instance().connectLocally());
        }

        private void onNode(Runnable action) {
            server.deployment().launcher().lifecycle().runOnNode(server.managedNode(), action);
        }

        /** Sends a pipeline whose requests are separated by semicolons. */
        Client send(String requests) {
            onNode(() -> List.of(requests.split(";", -1))
                    .forEach(line -> stream.send(RequestArgs.utf8(line.split(" ", -1)))));
            return this;
        }

        void leaveAfter(long durationMs) {
            site.run(durationMs);
            onNode(stream::disconnect);
        }

        Client confirm() {
            onNode(() -> stream.send(NodeAccess.utf8(SiteRequest.CONFIRM.command(1000))));
            return this;
        }

        /** Lets time pass, and returns the text, the error code or the type of each new reply. */
        List<String> after(long durationMs) {
            site.run(durationMs);
            List<String> replies = new ArrayList<>();
            for (RespValue reply = stream.poll(); reply != null; reply = stream.poll()) {
                if (reply instanceof RespValue.ErrorReply error) {
                    replies.add(error.code());
                } else if (reply instanceof RespValue.Status
                        || reply instanceof RespValue.Bulk
                        || reply instanceof RespValue.Int) {
                    replies.add(reply.asText());
                } else {
                    replies.add(reply.getClass().getSimpleName());
                }
            }
            if (!stream.isOpen()) {
                replies.add(CLOSED);
            }
            return replies;
        }
    }
}
