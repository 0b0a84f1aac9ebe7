package io.clusterjar.control.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.RedisError;
import io.clusterjar.RequestPattern;
import io.clusterjar.control.ApiFixture;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.session.Action;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import tools.jackson.databind.JsonNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FaultRoutesTest {
    /** A key of node-1. */
    private static final String KEY = "b";

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).start();
    private final ApiFixture api = new ApiFixture(cluster);

    @BeforeEach
    void reset() {
        api.post("/v1/reset", "").ok();
    }

    @AfterAll
    void close() {
        api.close();
    }

    @Test
    void shouldFailOverWhenMasterIsPartitionedAndRejoinWhenHealed() {
        ClusterNode old = cluster.masterOf(KEY);
        JsonNode created = inject(
                "{'kind':'partition','a':['" + old.id() + "'],'b':['node-2','node-3','node-4','node-5','node-6']}");
        long id = created.at("/fault/id").asLong();

        assertThat(created.at("/fault/a/0").asString()).isEqualTo("node-1");
        assertThat(created.at("/action/cli").asString())
                .isEqualTo("clusterjar inject partition node-1 \"node-2,node-3,node-4,node-5,node-6\"");
        assertThat(created.at("/action/java").asString()).startsWith("Fault fault" + id + " = cluster.network()");
        ClusterNode promoted = cluster.await().fastForward().masterOf(KEY).isNot(old);
        assertThat(old.isMaster()).isTrue();

        assertThat(api.delete("/v1/faults/" + id).ok().at("/action/java").asString())
                .isEqualTo("fault" + id + ".close();");
        cluster.await().fastForward().node(old).isReplicaOf(promoted);
        assertThat(api.get("/v1/faults/" + id).error(404).get("field").asString())
                .isEqualTo("id");
    }

    @Test
    void shouldStopOnlyReplicationWhenPlaneIsSelected() {
        ClusterNode replica = cluster.replicaOf(KEY);
        JsonNode created =
                inject("{'kind':'isolate','a':['node-1'],'mode':'hold','oneWay':true,'planes':['replication']}");

        assertThat(created.at("/action/cli").asString())
                .isEqualTo("clusterjar inject isolate node-1 mode=hold oneWay=true planes=replication");
        try (Jedis jedis = jedis()) {
            jedis.set(KEY, "v");
        }
        cluster.clock().advance(Duration.ofSeconds(1));
        assertThat(replica.keyCount()).isZero();
        api.delete("/v1/faults").ok();
        cluster.await().replicated();
        assertThat(replica.keyCount()).isOne();
    }

    @Test
    void shouldDelayReplicationWhenLinkHasLatency() {
        ClusterNode replica = cluster.replicaOf(KEY);
        cluster.clock().freeze();
        inject("{'kind':'latency','a':['node-1'],'b':['" + replica.name() + "'],'latency':'2s'}");
        cluster.masterOf(KEY).execute("SET", KEY, "v");

        cluster.clock().advance(Duration.ofMillis(1900));
        assertThat(replica.keyCount()).isZero();
        cluster.clock().advance(Duration.ofMillis(200));
        assertThat(replica.keyCount()).isOne();
    }

    @Test
    void shouldChangeProcessStateWhenNodeFaultIsInjectedAndHealed() {
        cluster.clock().freeze();
        long crash = inject("{'kind':'crash','node':'node-4'}").at("/fault/id").asLong();
        inject("{'kind':'pause','node':'node-5','duration':'3s'}");
        inject("{'kind':'skew','node':'node-6','offset':'-5s'}");

        assertThat(cluster.node("node-4").state()).isEqualTo(NodeState.DOWN);
        assertThat(cluster.node("node-5").state()).isEqualTo(NodeState.PAUSED);
        assertThat(cluster.node("node-6").clock().skew()).isEqualTo(Duration.ofSeconds(-5));
        assertThat(api.post("/v1/faults", "{'kind':'crash','node':'node-4'}")
                        .error(409)
                        .get("message")
                        .asString())
                .isEqualTo("node-4 is already down");

        api.delete("/v1/faults/" + crash).ok();
        cluster.clock().advance(Duration.ofSeconds(4));
        assertThat(cluster.nodes()).allMatch(ClusterNode::isRunning);
        assertThat(inject("{'kind':'skew','node':'node-6','offset':'0s'}")
                        .get("fault")
                        .isNull())
                .isTrue();
        assertThat(cluster.node("node-6").clock().skew()).isZero();
    }

    @Test
    void shouldAffectOnlyMatchingRequestsWhenRequestFaultIsInjected() {
        long id = inject(
                        "{'kind':'request','match':{'commands':['GET'],'key':'b*','nth':2},'effect':{'error':'LOADING'}}")
                .at("/fault/id")
                .asLong();
        inject("{'kind':'request','match':{'access':'writes'},'effect':{'drop':'before-reply'}}");

        try (Jedis jedis = jedis()) {
            assertThat(jedis.get(KEY)).isNull();
            assertThatThrownBy(() -> jedis.get(KEY)).hasMessage(RedisError.LOADING.text());
            assertThat(jedis.get(KEY)).isNull();
            assertThatThrownBy(() -> jedis.set(KEY, "v")).isInstanceOf(JedisConnectionException.class);
        }
        assertThat(cluster.masterOf(KEY).execute("GET", KEY)).isEqualTo("v");
        JsonNode fault = api.get("/v1/faults/" + id).ok();
        assertThat(fault.get("matched").asInt()).isEqualTo(3);
        assertThat(fault.get("acted").asInt()).isOne();
    }

    @Test
    void shouldCompleteElectionWhenHeldVotesAreReleased() {
        ClusterNode replica = cluster.replicaOf(KEY);
        cluster.clock().freeze();
        long id = inject("{'kind':'hold-messages','types':['failover-auth-ack']}")
                .at("/fault/id")
                .asLong();
        replica.execute("CLUSTER", "FAILOVER");
        cluster.clock().advance(Duration.ofSeconds(1));

        assertThat(api.get("/v1/faults/" + id).ok().get("held").asInt()).isEqualTo(3);
        assertThat(replica.isMaster()).isFalse();
        api.post("/v1/faults/" + id + "/release", "").ok();
        cluster.clock().advance(Duration.ofSeconds(1));
        assertThat(replica.isMaster()).isTrue();
        api.post("/v1/faults/" + id + "/advance", "{'step':'taken'}").error(409);
    }

    @Test
    void shouldBreakOpenConnectionWhenConnectionsAreReset() throws IOException {
        ClusterNode node = cluster.node("node-1");
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(7))
                    .asString(StandardCharsets.US_ASCII)
                    .startsWith("+PONG");
            api.post("/v1/connections/reset", "{'a':['node-1'],'planes':['client']}")
                    .ok();
            assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void shouldListAndHealFaultWhenJavaInjectedIt() {
        Fault fault = cluster.network().isolate(cluster.node("node-2"));

        JsonNode listed = api.get("/v1/faults").ok().at("/faults/0");
        assertThat(listed.get("kind").asString()).isEqualTo("isolate");
        assertThat(listed.at("/a/0").asString()).isEqualTo("node-2");
        api.delete("/v1/faults/" + listed.get("id")).ok();
        assertThat(fault.isActive()).isFalse();
    }

    @Test
    @Tag("slow")
    void shouldRefuseFaultWhenLimitIsReached() {
        for (int i = 1; i < FaultRoutes.MAX_ACTIVE_FAULTS; i++) {
            cluster.when(RequestPattern.command("ECHO")).answerOk();
        }
        inject("{'kind':'full-disk','node':'node-4'}");
        api.post("/v1/faults", "{'kind':'full-disk','node':'node-5'}").error(429);
    }

    @Test
    void shouldRefuseAConfigFaultWhenTheParameterIsNotAllowed() {
        for (String name : List.of("requirepass", "masterauth", "cluster-announce-hostname")) {
            String fault = "config node-4 name=" + name + " value=x";
            assertThat(List.of(
                            api.post(
                                    "/v1/faults",
                                    "{'kind':'config','node':'node-4','name':'" + name + "','value':'x'}"),
                            api.post("/v1/faults", "{'text':'" + fault + "'}"),
                            api.post("/v1/chaos", "{'text':'@0s+1s " + fault + "'}")))
                    .allSatisfy(
                            refusal -> assertThat(refusal.error(400).get("code").asString())
                                    .isEqualTo("command-refused"));
        }
        assertThat(cluster.activeFaults()).isEmpty();
    }

    @Test
    void shouldRefuseTextAndListWhenTooLong() {
        String request = "{'kind':'request','match':{'key':'KEY'},'effect':{'reply':'ok'}}";
        inject(request.replace("KEY", "k".repeat(Fields.MAX_TEXT_CHARS)));
        assertRefused(request.replace("KEY", "k".repeat(Fields.MAX_TEXT_CHARS + 1)), 400, "match.key");
        String isolate = "{'kind':'isolate','a':[NAMES'node-1']}";
        inject(isolate.replace("NAMES", "'node-1',".repeat(Fields.MAX_ELEMENTS - 1)));
        assertRefused(isolate.replace("NAMES", "'node-1',".repeat(Fields.MAX_ELEMENTS)), 400, "a");
    }

    @Test
    void shouldNameFieldAndInjectNothingWhenRequestIsInvalid() {
        """
        400 b {'kind':'partition','a':['node-1']}
        400 b {'kind':'partition','a':['node-1'],'b':['node-1']}
        404 b {'kind':'partition','a':['node-1'],'b':['node-9']}
        400 a {'kind':'isolate','a':[]}
        400 b {'kind':'isolate','a':['node-1'],'b':['node-2']}
        400 planes {'kind':'isolate','a':['node-1'],'planes':[]}
        400 latency {'kind':'crash','node':'node-1','latency':'1s'}
        400 oneWay {'kind':'pause','node':'node-1','oneWay':false}
        400 duration {'kind':'pause','node':'node-1','duration':'0s'}
        400 node {'kind':'crash'}
        400 latency {'kind':'latency','a':['node-1']}
        400 a {'kind':'latency','b':['node-1'],'latency':'1s'}
        400 oneWay {'kind':'latency','oneWay':true,'latency':'1s'}
        400 b {'kind':'latency','a':['*'],'b':['node-1'],'latency':'1s'}
        400 share {'kind':'cut','share':1.5}
        400 probability {'kind':'loss','probability':-0.1}
        400 bytesPerSecond {'kind':'bandwidth','bytesPerSecond':0}
        400 down {'kind':'flaky','up':'1s'}
        400 maxBytes {'kind':'slice','maxBytes':0,'gap':'1ms'}
        400 bytes {'kind':'close-after','bytes':-1}
        400 retries {'kind':'tcp-retries','retries':256}
        400 rate {'kind':'drift','node':'node-1','rate':101}
        400 offset {'kind':'skew','node':'node-1','offset':'soon'}
        400 successor {'kind':'address','node':'node-1','successor':'node-1'}
        400 kind {'kind':'chaos'}
        400 kind {'kind':'nonsense'}
        400 kind {}
        400 text {'text':'crash node-1','node':'node-1'}
        400 text {'text':'latency node-1 latency=5'}
        400 text {'text':'migration node-1 slot=1 count=1'}
        404 text {'text':'crash node-9'}
        404 text {'text':'isolate client(nobody)'}
        400 node {'kind':'crash','node':'client(a b)'}
        400 match {'kind':'crash','node':'node-1','match':{}}
        400 effect {'kind':'request'}
        400 effect {'kind':'request','effect':{}}
        400 effect.delay {'kind':'request','effect':{'error':'OOM','delay':'1s'}}
        400 effect.error {'kind':'request','effect':{'error':'lower case'}}
        400 match.nth {'kind':'request','match':{'first':1,'nth':2},'effect':{'reply':'ok'}}
        400 match.commands {'kind':'request','match':{'commands':['GTE']},'effect':{'reply':'ok'}}
        400 match.client {'kind':'request','match':{'client':'node-1'},'effect':{'reply':'ok'}}
        """.lines()
                .map(line -> line.split(" ", 3))
                .forEach(row -> assertRefused(row[2], Integer.parseInt(row[0]), row[1]));

        assertThat(cluster.faults()).isEmpty();
        assertThat(api.session().actions().all()).extracting(Action::cli).containsExactly("clusterjar reset");
    }

    private void assertRefused(String body, int status, String field) {
        ApiFixture.Response response = api.post("/v1/faults", body);
        assertThat(response.status()).as(body).isEqualTo(status);
        assertThat(response.error(status).path("field").asString()).as(body).isEqualTo(field);
        assertThat(response.error(status).get("message").asString()).contains(field);
    }

    private JsonNode inject(String body) {
        ApiFixture.Response response = api.post("/v1/faults", body);
        assertThat(response.status()).as(response.text()).isEqualTo(201);
        return response.json();
    }

    private Jedis jedis() {
        ClusterNode master = cluster.masterOf(KEY);
        return new Jedis(master.host(), master.port(), 60_000);
    }
}
