package io.clusterjar.control.demo;

import java.util.List;
import java.util.Map;

/** {@code CLUSTER FAILOVER} waits for a lagging replica, so that no write is lost. */
final class ManualFailoverStory implements Story {
    private static final String MASTER = "node-2";
    private static final String REPLICA = "node-5";
    private static final String CLIENT = "client-a";

    private long latency;
    private long keysBehind;
    private String took = "";

    @Override
    public List<Step> steps() {
        return List.of(
                new Step("client-a writes to the master node-2, which replicates to node-5.", this::fill),
                new Step("The replication link gets 2s of latency, so node-5 lags behind new writes.", this::lag),
                new Step(
                        "CLUSTER FAILOVER on node-5 makes node-2 pause writes, while node-5 waits for the rest of the"
                                + " replication stream.",
                        this::request),
                new Step(
                        "node-5 reaches the offset of node-2, and only then requests votes from the masters.",
                        this::elect),
                new Step("node-2 becomes a replica of node-5, and the link recovers.", this::demote),
                new Step("node-2 redirects client-a to the new master with MOVED.", this::redirect));
    }

    private String fill(Stage stage) {
        return stage.fill(CLIENT, MASTER, REPLICA) + "; " + stage.keys(REPLICA) + ".";
    }

    private String lag(Stage stage) {
        latency = stage.inject(Map.of(
                "kind", "latency",
                "a", List.of(MASTER),
                "b", List.of(REPLICA),
                "latency", "2s",
                "planes", List.of("replication")));
        Stage.Writes writes = stage.writeTo(MASTER, CLIENT, 10);
        stage.expectReplica(REPLICA, MASTER);
        return writes + "; " + stage.keys(MASTER) + ", " + stage.keys(REPLICA) + ".";
    }

    private String request(Stage stage) {
        keysBehind = stage.storedKeys(MASTER) - stage.storedKeys(REPLICA);
        stage.mark();
        String reply = stage.command(REPLICA, "CLUSTER", "FAILOVER");
        stage.advance(1);
        stage.expect(reply.equals("OK"), "the reply OK");
        stage.expect(keysBehind > 0, "node-5 to lag");
        stage.expectReplica(REPLICA, MASTER);
        return "The reply is " + reply + "; 1s later, " + stage.roleAndKeys(REPLICA) + ".";
    }

    private String elect(Stage stage) {
        stage.awaitElection(REPLICA);
        stage.expect(stage.lostWrites().isEmpty(), "node-5 to catch up before the election");
        took = stage.sinceMark();
        return "After " + took + ", " + stage.roleAndKeys(REPLICA) + ".";
    }

    private String demote(Stage stage) {
        stage.heal(latency);
        stage.await("replica-of", MASTER, REPLICA);
        stage.await("converged");
        return stage.roleAndKeys(MASTER) + ".";
    }

    private String redirect(Stage stage) {
        Stage.Writes writes = stage.writeTo(REPLICA, CLIENT, 10);
        stage.expect(writes.moved() > 0, "a MOVED redirect");
        return writes + " after " + Stage.count(writes.moved(), "MOVED redirect") + "; " + stage.keys(REPLICA) + ".";
    }

    @Override
    public String outcome(Stage stage) {
        stage.expectNoLoss(REPLICA);
        return "node-5 was " + Stage.count(keysBehind, "write") + " behind, and the failover took " + took + ".";
    }

    @Override
    public String conclusion() {
        return "A manual failover pauses writes until the replica has caught up.";
    }
}
