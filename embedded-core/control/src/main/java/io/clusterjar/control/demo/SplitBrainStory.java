package io.clusterjar.control.demo;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LostWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A master is isolated together with a client. Both variants send the same writes at the same times. */
final class SplitBrainStory implements Story {
    private static final String MASTER = "node-2";
    private static final String REPLICA = "node-5";
    private static final String MINORITY_CLIENT = "client-a";
    private static final String MAJORITY_CLIENT = "client-b";
    private static final int BATCH = 10;

    private final boolean minReplicas;
    private long partition;
    private boolean masterAtHeal;
    private int acknowledgedInIsolation;

    SplitBrainStory(boolean minReplicas) {
        this.minReplicas = minReplicas;
    }

    @Override
    public List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        if (minReplicas) {
            steps.add(new Step(
                    "With min-replicas-to-write 1, a master accepts writes only while a replica has reported to it"
                            + " within min-replicas-max-lag, 10s by default.",
                    this::configure));
        }
        steps.addAll(List.of(
                new Step("client-a writes to node-2, one of three masters, which replicates to node-5.", this::fill),
                new Step("A partition cuts node-2 and client-a off from the other nodes and client-b.", this::isolate),
                new Step(
                        minReplicas
                                ? "5s later, node-5 still counts as a good replica, so node-2 acknowledges writes that it cannot replicate."
                                : "5s later, node-2 is still a master and acknowledges writes that it cannot replicate.",
                        stage -> writeInIsolation(stage, 5, 5, true)),
                new Step(
                        minReplicas
                                ? "After 13s, node-5 has been silent for longer than the maximum lag, so node-2 refuses writes."
                                : "After 13s, node-2 still accepts writes, because the node timeout of 15s has not passed.",
                        stage -> writeInIsolation(stage, 8, 13, !minReplicas)),
                new Step(
                        "When a ping stays unanswered for the node timeout, the sender suspects node-2 (PFAIL).",
                        this::suspect),
                new Step("Once a majority of the masters suspects node-2, they mark it as FAIL.", this::fail),
                new Step(
                        "node-5 wins an election with a higher epoch, so two masters now claim the same slots.",
                        this::elect),
                new Step(
                        minReplicas
                                ? "Both masters refuse writes: node-2 is in the minority, and node-5 has no replica yet."
                                : "node-2 cannot reach a majority and refuses writes, while node-5 serves client-b.",
                        this::writeOnBothSides),
                new Step("The partition heals, but node-2 still holds writes that no other node has.", this::heal),
                new Step(
                        "node-2 receives the higher epoch, becomes a replica of node-5, and replaces its data with a copy.",
                        this::rejoin)));
        return steps;
    }

    private String configure(Stage stage) {
        List<String> replies = new ArrayList<>();
        for (String node : List.of(MASTER, REPLICA)) {
            String reply = stage.command(node, "CONFIG", "SET", "min-replicas-to-write", "1");
            stage.expect(reply.equals("OK"), node + " to reply OK");
            replies.add(node + " replies " + reply);
        }
        return "CONFIG SET min-replicas-to-write 1: " + String.join(", ", replies) + ".";
    }

    private String fill(Stage stage) {
        stage.placeClient(MINORITY_CLIENT, MASTER);
        stage.placeClient(MAJORITY_CLIENT, "node-1");
        stage.advance(1);
        return stage.fill(MINORITY_CLIENT, MASTER, REPLICA) + "; " + stage.keys(REPLICA) + ".";
    }

    private String isolate(Stage stage) {
        partition = stage.inject(Map.of("kind", "isolate", "a", List.of(MASTER, MINORITY_CLIENT)));
        stage.mark();
        stage.expectMaster(MASTER);
        return stage.role(MASTER) + clusterState(stage.node(MASTER)) + ".";
    }

    private String writeInIsolation(Stage stage, int advanceSeconds, int isolatedSeconds, boolean accepted) {
        stage.advance(advanceSeconds);
        stage.expect(stage.isActive(partition), "node-2 to be isolated");
        stage.expectSinceMark(isolatedSeconds);
        Stage.Writes writes =
                accepted ? stage.writeTo(MASTER, MINORITY_CLIENT, BATCH) : stage.write(MINORITY_CLIENT, BATCH);
        acknowledgedInIsolation += writes.acknowledged();
        stage.expect(accepted || writes.allRefusedWith("NOREPLICAS"), "node-2 to reply NOREPLICAS");
        return writes + "; " + stage.keys(MASTER) + ", " + stage.keys(REPLICA) + ".";
    }

    private String suspect(Stage stage) {
        stage.require(partition);
        stage.await("suspected", MASTER);
        ClusterNode master = stage.node(MASTER);
        return "Suspected by " + stage.nodesThat(node -> node.suspects(master)) + ", " + stage.sinceMark()
                + " into the partition.";
    }

    private String fail(Stage stage) {
        stage.require(partition);
        stage.await("sees-failed", REPLICA, MASTER);
        return "Marked as FAIL by " + stage.nodesThat(node -> node.seesFailed(stage.node(MASTER))) + " after "
                + stage.sinceMark() + ".";
    }

    private String elect(Stage stage) {
        stage.awaitElection(REPLICA);
        int slot = EmbeddedCluster.slotOf(Stage.TAG);
        stage.expect(stage.node(MASTER).owns(slot) && stage.node(REPLICA).owns(slot), "two masters for one slot");
        return "After " + stage.sinceMark() + ", " + claim(stage, MASTER) + ", and " + claim(stage, REPLICA) + ".";
    }

    private static String claim(Stage stage, String name) {
        ClusterNode node = stage.node(name);
        return node.slots().isEmpty()
                ? stage.role(name)
                : name + " claims " + node.slots().getFirst() + " in epoch " + node.configEpoch();
    }

    private String writeOnBothSides(Stage stage) {
        stage.require(partition);
        stage.advance(2);
        stage.await("cluster-down", MASTER);
        stage.await("node-cluster-ok", REPLICA);
        Stage.Writes minority = stage.write(MINORITY_CLIENT, BATCH);
        Stage.Writes majority =
                minReplicas ? stage.write(MAJORITY_CLIENT, BATCH) : stage.writeTo(REPLICA, MAJORITY_CLIENT, BATCH);
        acknowledgedInIsolation += minority.acknowledged();
        stage.expect(minority.allRefusedWith("CLUSTERDOWN"), "node-2 to reply CLUSTERDOWN");
        stage.expect(!minReplicas || majority.allRefusedWith("NOREPLICAS"), "node-5 to reply NOREPLICAS");
        return "client-a: " + minority + "; client-b: " + majority + ".";
    }

    private String heal(Stage stage) {
        stage.advance(2);
        stage.expect(stage.isActive(partition), "the partition to last until this step");
        int held = lostOnMaster(stage).size();
        masterAtHeal = stage.masters().contains(stage.node(MASTER));
        stage.expect(
                masterAtHeal && held > 0 && stage.storedKeys(MASTER) >= held,
                "node-2 to hold writes that node-5 lacks");
        stage.heal(partition);
        return "node-5 lacks " + Stage.count(held, "write") + " that node-2 acknowledged.";
    }

    private static List<LostWrite> lostOnMaster(Stage stage) {
        return stage.lostWrites().stream()
                .filter(write -> write.node().equals(MASTER))
                .toList();
    }

    private String rejoin(Stage stage) {
        stage.expect(masterAtHeal, "node-2 to be a master until the previous step");
        stage.await("replica-of", MASTER, REPLICA);
        stage.await("converged");
        stage.advance(2);
        return stage.role(MASTER) + "; " + Stage.count(stage.lostWrites().size(), "write") + " discarded.";
    }

    private static String clusterState(ClusterNode node) {
        return node.isRunning() ? " and reports cluster_state:" + (node.isClusterOk() ? "ok" : "fail") : "";
    }

    @Override
    public String outcome(Stage stage) {
        int lost = stage.lostWrites().size();
        stage.expect(
                lost == acknowledgedInIsolation && lost == lostOnMaster(stage).size(),
                "only its own writes to the isolated node-2 to be lost");
        stage.expectMaster(REPLICA);
        stage.expect(
                stage.storedKeys(REPLICA) >= stage.acknowledged() - acknowledgedInIsolation,
                "node-5 to have all other writes");
        return "node-2 acknowledged all " + lost + " while it was isolated"
                + (minReplicas ? ", and began to refuse writes before the node timeout." : ".");
    }

    @Override
    public String conclusion() {
        return minReplicas
                ? "min-replicas-to-write bounds the loss to about min-replicas-max-lag, but does not prevent it."
                : "An isolated master accepts writes for at least the node timeout, and a failover discards them.";
    }
}
