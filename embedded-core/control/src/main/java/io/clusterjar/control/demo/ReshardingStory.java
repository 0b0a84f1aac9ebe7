package io.clusterjar.control.demo;

import io.clusterjar.EmbeddedCluster;
import java.util.List;
import java.util.Map;

/** One slot migrates step by step, and the client follows ASK and then MOVED. */
final class ReshardingStory implements Story {
    private static final String SOURCE = "node-2";
    private static final String TARGET = "node-1";
    private static final String CLIENT = "client-a";
    private static final int SLOT = EmbeddedCluster.slotOf(Stage.TAG);

    /** The first key in byte order, which therefore migrates with the first half. */
    private static final String FIRST_KEY = "{" + Stage.TAG + "}:" + CLIENT + ":1";

    private long migration;
    private int asked;
    private int moved;

    @Override
    public List<Step> steps() {
        return List.of(
                new Step("client-a writes keys with the hash tag {user}, whose slot belongs to node-2.", this::fill),
                new Step("The slot is marked as importing on node-1 and as migrating on node-2.", this::open),
                new Step(
                        "node-2 answers writes of new keys with ASK, so client-a sends each of them to node-1 after"
                                + " ASKING.",
                        this::writeNewKeys),
                new Step("MIGRATE moves half of the old keys, and node-2 answers ASK for those too.", this::moveHalf),
                new Step(
                        "Without ASKING, node-1 sends a client back to node-2, which still owns the slot.",
                        this::readWithoutAsking),
                new Step("The remaining keys move, and node-1 becomes the owner of the slot.", this::finish),
                new Step("node-2 now answers MOVED, so client-a updates its slot map once.", this::writeAfterwards));
    }

    private String fill(Stage stage) {
        Stage.Writes writes = stage.writeTo(SOURCE, CLIENT, 10);
        stage.advance(1);
        return writes + "; " + owner(stage);
    }

    private String open(Stage stage) {
        stage.expectMaster(SOURCE);
        migration = stage.call("POST", "/v1/reshard", Map.of("to", TARGET, "key", Stage.TAG, "holdAt", "opened"))
                .path("fault")
                .path("id")
                .asLong(0);
        stage.advance(1);
        return keys(stage) + "; " + owner(stage);
    }

    private String writeNewKeys(Stage stage) {
        Stage.Writes writes = stage.writeTo(TARGET, CLIENT, 5);
        asked = writes.asked();
        stage.expect(asked == writes.sent() && writes.moved() == 0, "one ASK per write during the migration");
        stage.advance(1);
        return writes + " after " + Stage.count(asked, "ASK redirect") + "; " + keys(stage) + ".";
    }

    private String moveHalf(Stage stage) {
        if (!stage.isActive(migration)) {
            throw new IllegalStateException("The migration has ended, but this step needs it");
        }
        long before = stage.storedKeys(SOURCE);
        stage.call("POST", "/v1/faults/" + migration + "/advance", Map.of("step", "half-moved"));
        stage.expect(stage.storedKeys(SOURCE) < before, "keys to leave node-2");
        return keys(stage) + "; " + read(stage, SOURCE, "ASK");
    }

    private String readWithoutAsking(Stage stage) {
        return read(stage, TARGET, "MOVED");
    }

    private static String read(Stage stage, String node, String redirect) {
        String reply = stage.command(node, "GET", FIRST_KEY);
        stage.expect(reply.contains(redirect + " " + SLOT), node + " to reply " + redirect);
        return "GET " + FIRST_KEY + " on " + node + ": " + reply;
    }

    private String finish(Stage stage) {
        stage.advance(1);
        stage.expect(stage.isActive(migration), "the migration to last until this step");
        stage.heal(migration);
        stage.await("converged");
        stage.expectMaster(TARGET);
        return keys(stage) + "; " + owner(stage);
    }

    private String writeAfterwards(Stage stage) {
        stage.advance(1);
        Stage.Writes writes = stage.writeTo(TARGET, CLIENT, 5);
        moved = writes.moved();
        stage.expect(moved == 1 && writes.asked() == 0, "a single MOVED after the migration");
        return writes + " after " + Stage.count(moved, "MOVED redirect") + "; " + keys(stage) + ".";
    }

    private static String keys(Stage stage) {
        return stage.keys(SOURCE) + ", " + stage.keys(TARGET);
    }

    private static String owner(Stage stage) {
        return stage.nodesThat(node -> node.isMaster() && node.owns(SLOT)) + " owns slot " + SLOT + ".";
    }

    @Override
    public String outcome(Stage stage) {
        stage.expectNoLoss(TARGET);
        return "The script's writes followed " + asked + " ASK and " + moved + " MOVED; " + owner(stage);
    }

    @Override
    public String conclusion() {
        return "ASK redirects one command, and MOVED changes the client's slot map.";
    }
}
