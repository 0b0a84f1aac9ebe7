package io.clusterjar.control.demo;

import io.clusterjar.LostWrite;
import java.util.List;
import java.util.Map;

/** A master acknowledges a write and crashes before the write reaches its replica. */
final class LostWriteStory implements Story {
    private static final String MASTER = "node-2";
    private static final String REPLICA = "node-5";
    private static final String CLIENT = "client-a";

    private long stall;

    @Override
    public List<Step> steps() {
        return List.of(
                new Step("client-a writes to the master node-2, which replicates to node-5.", this::fill),
                new Step("The replication link from node-2 to node-5 stalls.", this::stall),
                new Step(
                        "node-2 acknowledges one more write, because a master does not wait for its replicas.",
                        this::write),
                new Step("node-2 crashes before the write reaches node-5.", this::crash),
                new Step("After the node timeout, the other masters mark node-2 as FAIL.", this::fail),
                new Step("node-5 is elected, although it never received the last write.", this::elect),
                new Step("node-2 restarts, becomes a replica of node-5, and copies its data.", this::rejoin));
    }

    private String fill(Stage stage) {
        return stage.fill(CLIENT, MASTER, REPLICA) + "; " + stage.keys(REPLICA) + ".";
    }

    private String stall(Stage stage) {
        stage.expectReplica(REPLICA, MASTER);
        stall = stage.inject(Map.of(
                "kind", "partition", "a", List.of(MASTER), "b", List.of(REPLICA), "planes", List.of("replication")));
        stage.advance(1);
        if (!stage.node(REPLICA).isRunning() || stage.node(REPLICA).isMaster()) {
            return stage.role(REPLICA) + ".";
        }
        boolean linked = stage.node(REPLICA).isLinkedTo(stage.node(MASTER));
        return "node-5 reports master_link_status:" + (linked ? "up." : "down.");
    }

    private String write(Stage stage) {
        stage.expect(stage.isActive(stall), "the link to be stalled");
        return stage.writeTo(MASTER, CLIENT, 1) + "; " + stage.keys(MASTER) + ", " + stage.keys(REPLICA) + ".";
    }

    private String crash(Stage stage) {
        stage.expectMaster(MASTER);
        long keys = stage.storedKeys(MASTER);
        stage.crash(MASTER);
        stage.expect(stage.isActive(stall) && stage.storedKeys(REPLICA) < keys, "the stall to hold back the write");
        stage.mark();
        return stage.role(MASTER) + "; " + stage.keys(REPLICA) + ".";
    }

    private String fail(Stage stage) {
        stage.requireDown(MASTER);
        stage.await("sees-failed", REPLICA, MASTER);
        return "Marked as FAIL by " + stage.nodesThat(node -> node.seesFailed(stage.node(MASTER))) + " after "
                + stage.sinceMark() + ".";
    }

    private String elect(Stage stage) {
        stage.requireDown(MASTER);
        stage.awaitElection(REPLICA);
        stage.expect(!stage.lostWrites().isEmpty(), "node-5 to lack the last write");
        return "After " + stage.sinceMark() + ", " + stage.roleAndKeys(REPLICA) + ".";
    }

    private String rejoin(Stage stage) {
        stage.heal(stall);
        stage.restart(MASTER);
        stage.await("replica-of", MASTER, REPLICA);
        return stage.roleAndKeys(MASTER) + ".";
    }

    @Override
    public String outcome(Stage stage) {
        List<LostWrite> lost = stage.lostWrites();
        stage.expect(lost.size() == 1, "exactly one lost write");
        stage.expectMaster(REPLICA);
        return lost.isEmpty() ? "" : "The lost write is " + lost.getFirst().request() + ".";
    }

    @Override
    public String conclusion() {
        return "OK means that the master has the write; WAIT reports whether a replica has it too.";
    }
}
