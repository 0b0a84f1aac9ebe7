package io.clusterjar.control.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.ApiFixture;
import java.util.Optional;

/** What a viewer can do between two steps of a demo. */
enum Interference {
    HEAL,
    WRITER,
    CRASH_MASTER,
    RESET,
    FAILOVER,
    RESTART,
    PROMPT_WRITE,
    CRASH_REPLICA,
    ADVANCE,
    ISOLATE,
    FLUSH,
    UNFREEZE,
    CLEAR_AFTER_CRASH,
    PAUSE,
    TAKEOVER,
    LATENCY,
    DELETE_CLIENT,
    REMOVE,
    SLOW_WRITER;

    /** Returns the running master of the keys that the demos write. */
    static Optional<ClusterNode> master(RedisDeployment deployment) {
        return deployment.findMasterOf(deployment instanceof EmbeddedSentinel ? "mymaster" : "user");
    }

    /** Sends the requests. The API may refuse one, such as the crash of a node that is down. */
    void apply(ApiFixture api, RedisDeployment deployment) {
        boolean sentinel = deployment instanceof EmbeddedSentinel;
        String first = sentinel ? "node-1" : "node-2";
        String master = master(deployment).map(ClusterNode::name).orElse(first);
        String replica = deployment.nodes().stream()
                .filter(node -> node.isRunning()
                        && node.master().filter(deployment.node(master)::equals).isPresent())
                .map(ClusterNode::name)
                .findFirst()
                .orElse(master.equals("node-3") ? "node-2" : "node-3");
        String demo = "?deployment=demo";
        String faults = "/v1/faults" + demo;
        ApiFixture.Response response = switch (this) {
            case HEAL -> api.delete(faults);
            case WRITER -> api.put("/v1/clients/client-a/writer" + demo, "{'key':'user','interval':'500ms'}");
            case CRASH_MASTER -> api.post(faults, "{'kind':'crash','node':'" + master + "'}");
            case RESET -> api.post("/v1/reset" + demo, "{}");
            case FAILOVER -> prompt(api, sentinel ? "sentinel-1" : replica, failover(sentinel));
            case RESTART -> api.post("/v1/nodes/" + first + "/restart" + demo, "{}");
            case PROMPT_WRITE -> prompt(api, master, "SET {user}:prompt 1");
            case CRASH_REPLICA -> api.post(faults, "{'kind':'crash','node':'" + replica + "'}");
            case ADVANCE -> api.post("/v1/clock/advance" + demo, "{'duration':'40s'}");
            case ISOLATE -> api.post(faults, "{'kind':'isolate','a':['" + replica + "']}");
            case FLUSH -> prompt(api, master, "FLUSHALL");
            case UNFREEZE -> api.put("/v1/clock" + demo, "{'frozen':false}");
            case CLEAR_AFTER_CRASH -> {
                CRASH_REPLICA.apply(api, deployment);
                yield api.delete("/v1/actions" + demo);
            }
            case PAUSE -> api.post(faults, "{'kind':'pause','node':'" + replica + "'}");
            case TAKEOVER ->
                sentinel
                        ? prompt(api, replica, "REPLICAOF NO ONE")
                        : api.post("/v1/failover" + demo, "{'node':'" + replica + "','mode':'takeover'}");
            case LATENCY ->
                api.post(faults, "{'kind':'latency','a':['" + master + "'],'b':['" + replica + "'],'latency':'3s'}");
            case DELETE_CLIENT -> api.delete("/v1/clients/client-a" + demo);
            case REMOVE ->
                sentinel
                        ? prompt(api, "sentinel-1", "SENTINEL REMOVE mymaster")
                        : api.delete("/v1/nodes/" + replica + demo);
            case SLOW_WRITER -> {
                WRITER.apply(api, deployment);
                yield api.post(faults, "{'kind':'latency','a':['client-a'],'b':['" + master + "'],'latency':'200ms'}");
            }
        };
        assertThat(response.status()).as(response.text()).isIn(200, 201, 404, 409);
    }

    private static String failover(boolean sentinel) {
        return sentinel ? "SENTINEL FAILOVER mymaster" : "CLUSTER FAILOVER";
    }

    private static ApiFixture.Response prompt(ApiFixture api, String node, String line) {
        return api.post("/v1/nodes/" + node + "/commands?deployment=demo", "{'line':'" + line + "'}");
    }
}
