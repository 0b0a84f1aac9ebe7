package io.clusterjar.control.demo;

import io.clusterjar.ClusterNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A master loses both replicas, receives one from another master, and survives its own crash through it. */
final class ReplicaMigrationStory implements Story {
    private static final String MASTER = "node-2";
    private static final String CLIENT = "client-a";

    /** The limit of the wait for a migration, which Redis delays by 5s. */
    private static final int MAX_MIGRATION_SECONDS = 30;

    private static final int POLL_SECONDS = 3;

    private final List<String> crashed = new ArrayList<>();
    private final List<String> spares = new ArrayList<>();
    private String migrant = "";

    @Override
    public List<Step> steps() {
        return List.of(
                new Step("client-a writes to node-2, one of three masters with two replicas each.", this::fill),
                new Step("Both replicas of node-2 crash, so no node could replace it.", this::crashReplicas),
                new Step("After the node timeout both are marked as FAIL, which makes node-2 an orphan.", this::fail),
                new Step(
                        "A replica of another master migrates to node-2, because its own master keeps one replica"
                                + " (cluster-migration-barrier 1).",
                        this::migrate),
                new Step("The new replica copies the data of node-2.", this::synchronize),
                new Step("Now node-2 crashes too.", this::crashMaster),
                new Step("The migrated replica is elected and serves the slots of node-2.", this::elect));
    }

    private String fill(Stage stage) {
        Stage.Writes writes = stage.fill(CLIENT, MASTER);
        stage.expect(runningReplicas(stage).size() == 2, "node-2 to have two replicas");
        return writes + "; " + replicas(stage);
    }

    private String crashReplicas(Stage stage) {
        runningReplicas(stage).forEach(replica -> crashed.add(replica.name()));
        if (crashed.isEmpty()) {
            throw new IllegalStateException("node-2 has no running replica, but this step needs one");
        }
        stage.expectMaster(MASTER);
        stage.expect(crashed.size() == 2, "node-2 to have two replicas");
        crashed.forEach(stage::crash);
        stage.deployment().nodes().stream()
                .filter(node -> node.isRunning() && !node.isMaster())
                .forEach(node -> spares.add(node.name()));
        stage.mark();
        return "Crashed: " + String.join(", ", crashed) + "; " + replicas(stage);
    }

    private String fail(Stage stage) {
        crashed.forEach(stage::requireDown);
        crashed.forEach(replica -> stage.await("sees-failed", MASTER, replica));
        stage.expect(runningReplicas(stage).isEmpty(), "node-2 to have no replica");
        return "node-2 marks " + String.join(" and ", crashed) + " as FAIL after " + stage.sinceMark() + "; "
                + replicas(stage);
    }

    private String migrate(Stage stage) {
        for (int waited = 0; runningReplicas(stage).isEmpty(); waited += POLL_SECONDS) {
            if (waited >= MAX_MIGRATION_SECONDS) {
                throw new IllegalStateException("No replica migrated to node-2 within " + waited + "s");
            }
            stage.advance(POLL_SECONDS);
        }
        migrant = runningReplicas(stage).getFirst().name();
        stage.expect(spares.contains(migrant), "a replica of another master to migrate");
        return "After " + stage.sinceMark() + ", " + stage.role(migrant) + ".";
    }

    private String synchronize(Stage stage) {
        stage.await("replica-of", migrant, MASTER);
        return stage.keys(migrant) + ".";
    }

    private String crashMaster(Stage stage) {
        stage.crash(MASTER);
        stage.mark();
        return stage.role(MASTER) + "; " + stage.roleAndKeys(migrant) + ".";
    }

    private String elect(Stage stage) {
        stage.requireDown(MASTER);
        stage.expect(stage.masters().isEmpty(), "no election until this step");
        migrant = stage.await("master-changed", Map.of("key", Stage.TAG, "node", MASTER))
                .path("master")
                .asString("");
        stage.expect(spares.contains(migrant), "a migrated replica to be elected");
        String elected = "After " + stage.sinceMark() + ", " + stage.role(migrant);
        stage.await("cluster-ok");
        return elected + "; " + stage.writeTo(migrant, CLIENT, 10) + ".";
    }

    private static List<ClusterNode> runningReplicas(Stage stage) {
        return stage.deployment().nodes().stream()
                .filter(node -> node.isRunning()
                        && node.master().filter(stage.node(MASTER)::equals).isPresent())
                .toList();
    }

    private static String replicas(Stage stage) {
        return "node-2 has " + Stage.count(runningReplicas(stage).size(), "running replica") + ".";
    }

    @Override
    public String outcome(Stage stage) {
        stage.expectNoLoss(migrant);
        return migrant + " replaced node-2 after " + (crashed.size() + 1) + " nodes of its shard crashed.";
    }

    @Override
    public String conclusion() {
        return "A spare replica protects whichever master needs it.";
    }
}
