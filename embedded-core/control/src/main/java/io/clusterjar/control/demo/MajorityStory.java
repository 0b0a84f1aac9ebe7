package io.clusterjar.control.demo;

import io.clusterjar.ClusterNode;
import java.util.List;
import java.util.Map;

/** Two of three masters are unreachable, so there is no failover until one of them returns. */
final class MajorityStory implements Story {
    private static final String SURVIVOR = "node-1";
    private static final String CRASHED = "node-2";
    private static final String PAUSED = "node-3";
    private static final String REPLICA = "node-5";
    private static final String CLIENT = "client-a";

    /** A hash tag whose slot belongs to {@link #SURVIVOR}. */
    private static final String SURVIVOR_TAG = "orders";

    private long pause;
    private String withoutMajority = "";
    private String withMajority = "";

    @Override
    public List<Step> steps() {
        return List.of(
                new Step("client-a writes to node-2, one of three masters, which replicates to node-5.", this::fill),
                new Step("node-2 crashes and node-3 hangs, which leaves one master of three.", this::stopTwo),
                new Step(
                        "node-1 suspects both, but only a majority of the masters can mark a node as FAIL.",
                        this::suspect),
                new Step("Even 30s later no replica is promoted, because no election can start.", this::waitInVain),
                new Step("node-1 is in a minority, so it refuses writes even to its own slots.", this::refuse),
                new Step("node-3 resumes, and two masters of three can now mark node-2 as FAIL.", this::resume),
                new Step("node-1 and node-3 vote for node-5, which replaces node-2.", this::elect),
                new Step("Every slot has a master again, and the cluster accepts writes.", this::writeAgain));
    }

    private String fill(Stage stage) {
        stage.placeClient(CLIENT, SURVIVOR);
        return stage.fill(CLIENT, CRASHED, REPLICA) + "; " + stage.keys(REPLICA) + ".";
    }

    private String stopTwo(Stage stage) {
        stage.crash(CRASHED);
        pause = stage.inject(Map.of("kind", "pause", "node", PAUSED));
        stage.mark();
        stage.expect(stage.nodesThat(ClusterNode::isMaster).equals(SURVIVOR), "node-1 to be the only running master");
        return stage.role(CRASHED) + "; " + stage.role(PAUSED) + ".";
    }

    private String suspect(Stage stage) {
        requireMinority(stage);
        stage.await("cluster-down", SURVIVOR);
        ClusterNode survivor = stage.node(SURVIVOR);
        List<String> suspected = stage.deployment().nodes().stream()
                .filter(survivor::suspects)
                .map(ClusterNode::name)
                .toList();
        String marking = stage.nodesThat(node -> node.seesFailed(stage.node(CRASHED)));
        stage.expect(suspected.containsAll(List.of(CRASHED, PAUSED)), "node-1 to suspect both");
        stage.expect(!survivor.seesFailed(stage.node(CRASHED)), "no FAIL without a majority");
        return "After " + stage.sinceMark() + ", node-1 suspects "
                + (suspected.isEmpty() ? "no node" : String.join(" and ", suspected)) + "; " + marking
                + " marks node-2 as FAIL.";
    }

    private void requireMinority(Stage stage) {
        stage.requireDown(CRASHED);
        stage.require(pause);
    }

    private String waitInVain(Stage stage) {
        requireMinority(stage);
        stage.advance(30);
        boolean promoted =
                stage.node(REPLICA).isMaster() || stage.node("node-6").isMaster();
        stage.expect(!promoted, "no promotion without a majority");
        withoutMajority = stage.sinceMark();
        return stage.role(REPLICA) + "; " + stage.role("node-6") + ".";
    }

    private String refuse(Stage stage) {
        requireMinority(stage);
        Stage.Writes writes = stage.write(CLIENT, 10, SURVIVOR_TAG);
        stage.expect(writes.allRefusedWith("CLUSTERDOWN"), "node-1 to reply CLUSTERDOWN");
        return writes + ".";
    }

    private String resume(Stage stage) {
        stage.requireDown(CRASHED);
        stage.expect(stage.isActive(pause), "node-3 to hang until this step");
        stage.heal(pause);
        stage.mark();
        stage.await("sees-failed", REPLICA, CRASHED);
        return "Marked as FAIL by " + stage.nodesThat(node -> node.seesFailed(stage.node(CRASHED))) + " after "
                + stage.sinceMark() + ".";
    }

    private String elect(Stage stage) {
        stage.requireDown(CRASHED);
        stage.awaitElection(REPLICA);
        withMajority = stage.sinceMark();
        return stage.role(REPLICA) + " in epoch " + stage.node(REPLICA).configEpoch() + ".";
    }

    private String writeAgain(Stage stage) {
        stage.await("cluster-ok");
        return stage.writeTo(REPLICA, CLIENT, 10) + "; " + stage.keys(REPLICA) + ".";
    }

    @Override
    public String outcome(Stage stage) {
        stage.expectNoLoss(REPLICA);
        return "No replica was promoted in " + withoutMajority + " with one master of three; node-5 was a master "
                + withMajority + " after node-3 resumed.";
    }

    @Override
    public String conclusion() {
        return "Failure detection and elections both need a majority of the masters.";
    }
}
