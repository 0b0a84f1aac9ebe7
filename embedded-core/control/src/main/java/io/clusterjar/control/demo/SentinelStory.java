package io.clusterjar.control.demo;

import java.util.List;
import java.util.Map;

/** Sentinels detect a crashed master, promote a replica and reconfigure the other nodes. */
final class SentinelStory implements Story {
    private static final String MASTER = "node-1";
    private static final String MASTER_NAME = "mymaster";
    private static final String CLIENT = "client-a";

    /** down-after-milliseconds, less the second between two pings. */
    private static final long MIN_DETECTION_MS = 29_000;

    private String promoted = "";
    private String took = "";

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(
                        "client-a queries the sentinels for the master, and writes to node-1, which has two replicas.",
                        this::fill),
                new Step("node-1 crashes.", this::crash),
                new Step(
                        "After 20s the sentinels still name node-1, because down-after-milliseconds is 30s.",
                        this::waitInVain),
                new Step(
                        "A quorum of sentinels marks node-1 as down and elects a leader, which promotes a replica.",
                        this::promote),
                new Step("The leader points the other replica at the new master.", this::repoint),
                new Step("client-a queries the sentinels again, and writes to the new master.", this::write),
                new Step("node-1 restarts as a master, and the sentinels turn it into a replica.", this::rejoin));
    }

    private String fill(Stage stage) {
        return stage.fill(CLIENT, MASTER, "node-2", "node-3") + "; " + stage.keys("node-2") + ", "
                + stage.keys("node-3") + ".";
    }

    private String crash(Stage stage) {
        stage.expectMaster(MASTER);
        stage.crash(MASTER);
        stage.mark();
        return stage.role(MASTER) + "; " + stage.role("node-2") + ".";
    }

    private String waitInVain(Stage stage) {
        stage.requireDown(MASTER);
        stage.advance(20);
        stage.expectSinceMark(20);
        stage.expect(stage.masters().isEmpty(), "no failover within 20s");
        stage.expect(countNaming(stage, MASTER) > 0, "the sentinels to name node-1");
        return sentinelsNaming(stage, MASTER) + ".";
    }

    private String promote(Stage stage) {
        stage.requireDown(MASTER);
        stage.expect(stage.masters().isEmpty(), "no promotion until this step");
        promoted = stage.await("master-changed", Map.of("masterName", MASTER_NAME, "node", MASTER))
                .path("master")
                .asString("");
        took = stage.sinceMark();
        stage.expect(stage.sinceMarkMs() >= MIN_DETECTION_MS, "the promotion to wait for down-after-milliseconds");
        return "After " + took + ", " + stage.role(promoted) + "; " + sentinelsNaming(stage, promoted) + ".";
    }

    private String repoint(Stage stage) {
        String other = promoted.equals("node-2") ? "node-3" : "node-2";
        stage.await("replica-of", other, promoted);
        // Sentinels announce a new configuration every 2s.
        stage.advance(3);
        return stage.role(other) + "; " + sentinelsNaming(stage, promoted) + ".";
    }

    private String write(Stage stage) {
        return stage.writeTo(promoted, CLIENT, 10) + "; " + stage.keys(promoted) + ".";
    }

    private String rejoin(Stage stage) {
        stage.expect(!stage.node(MASTER).isRunning(), "node-1 to be down until this step");
        stage.restart(MASTER);
        stage.mark();
        stage.await("replica-of", MASTER, promoted);
        return "After " + stage.sinceMark() + ", " + stage.roleAndKeys(MASTER) + ".";
    }

    private static String sentinelsNaming(Stage stage, String node) {
        return countNaming(stage, node) + " of " + stage.topology().sentinels().size() + " sentinels name " + node
                + " as the master";
    }

    private static long countNaming(Stage stage, String node) {
        List<String> address = List.of(
                stage.node(node).host(), Integer.toString(stage.node(node).port()));
        return stage.topology().sentinels().stream()
                .filter(sentinel -> sentinel.isRunning()
                        && address.equals(sentinel.execute("SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER_NAME)))
                .count();
    }

    @Override
    public String outcome(Stage stage) {
        stage.expectNoLoss(promoted);
        return promoted + " replaced node-1 " + took + " after the crash.";
    }

    @Override
    public String conclusion() {
        return "Most of a Sentinel failover is the wait for down-after-milliseconds.";
    }
}
