package io.clusterjar.control.demo;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LostWrites;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.WriteCounts;
import io.clusterjar.control.action.Advance;
import io.clusterjar.control.client.Writers;
import io.clusterjar.control.http.Router;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.TopologyStrategy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a story uses to act on its deployment and to observe it. Every change goes through a route of the API, so that
 * it has a Java line and a command line and is part of the exported test. Used by one thread at a time.
 *
 * <p>The clock stays frozen. Only {@link #advance} and the waits move it, so the time between steps has no effect.
 */
final class Stage {
    /** The hash tag of the keys that the stories write. In a cluster of three masters, node-2 owns its slot. */
    static final String TAG = "user";

    /** Long enough for a failover with the default timeouts, also under Sentinel. */
    private static final Duration SETTLE_LIMIT = Duration.ofMinutes(1);

    private final Router router;
    private final Session session;
    private final List<Action> stepActions = new ArrayList<>();
    private final Set<Long> ownActionIds = new HashSet<>();
    private final List<String> unmet = new ArrayList<>();
    private final Map<Long, String> faults = new HashMap<>();
    private @Nullable Long generation;
    private int acknowledged;
    private long markMs;

    /** The replies to a batch of writes. */
    record Writes(int sent, int acknowledged, int moved, int asked, String lastError) {
        boolean allAcknowledged() {
            return acknowledged == sent;
        }

        boolean allRefusedWith(String code) {
            return acknowledged == 0 && lastError.startsWith(code);
        }

        @Override
        public String toString() {
            return acknowledged + " of " + count(sent, "write") + " acknowledged"
                    + (lastError.isEmpty() ? "" : " (" + lastError.replaceFirst("\\.$", "") + ")");
        }
    }

    Stage(Router router, Session session) {
        this.router = router;
        this.session = session;
    }

    // ---- actions

    JsonNode call(String method, String path, @Nullable Object body) {
        JsonNode response = router.call(session, method, path, body);
        long id = response.path("action").path("id").asLong(0);
        ownActionIds.add(id);
        session.actions().after(id - 1).stream()
                .filter(action -> action.id() == id)
                .forEach(stepActions::add);
        Writers.of(session).catchUp(); // or a write of the viewer's writer could follow the step's observations
        return response;
    }

    /** Freezes the clock if the viewer has let it run. Throws after a reset, which has undone the earlier steps. */
    void beginStep() {
        if (!deployment().clock().isFrozen()) {
            freeze();
        }
        if (generation != null && generation != session.generation()) {
            throw new IllegalStateException("The deployment has been reset, which has undone the earlier steps");
        }
        generation = session.generation();
    }

    /** Stops the viewer's writers, so that the counts of the verdict are final. */
    void stopWriters() {
        for (JsonNode client : router.call(session, "GET", "/v1/clients", null).path("clients")) {
            if (client.path("writing").asBoolean(false)) {
                call("DELETE", "/v1/clients/" + client.path("name").asString("") + "/writer", null);
            }
        }
    }

    /** Advances the clock until the nodes have converged, so that a pending failover is part of the verdict. */
    void settle() {
        if (!deployment().isConverged()) {
            Instant start = deployment().clock().now();
            deployment().clock().advanceUntil(deployment()::isConverged, SETTLE_LIMIT);
            recordAdvance(Duration.between(start, deployment().clock().now()));
        }
    }

    /** Logs time that has passed without a route, because the exported test needs it too. */
    void recordAdvance(Duration passed) {
        Action action = session.actions().add(new Advance(passed));
        ownActionIds.add(action.id());
        stepActions.add(action);
    }

    void freeze() {
        call("PUT", "/v1/clock", Map.of("frozen", true));
    }

    void advance(int seconds) {
        call("POST", "/v1/clock/advance", Map.of("duration", seconds + "s"));
    }

    /** Fast-forwards until a condition of {@code POST /v1/await} holds for up to two nodes. */
    void await(String condition, String... nodes) {
        if (nodes.length > 0 && !node(nodes[0]).isRunning()) {
            throw new IllegalStateException(role(nodes[0]) + ", but this step needs it to run");
        }
        Map<String, Object> body = new HashMap<>();
        for (int i = 0; i < nodes.length; i++) {
            body.put(i == 0 ? "node" : "other", nodes[i]);
        }
        await(condition, body);
    }

    JsonNode await(String condition, Map<String, Object> fields) {
        new BoundedWait(this, fields).advanceUntil(condition);
        Map<String, Object> body = new HashMap<>(fields);
        body.put("condition", condition);
        body.put("fastForward", true);
        return call("POST", "/v1/await", body);
    }

    /** Injects a fault and returns its ID. */
    long inject(Map<String, Object> fault) {
        JsonNode injected = call("POST", "/v1/faults", fault);
        long id = injected.path("fault").path("id").asLong(0);
        faults.put(id, injected.path("fault").path("description").asString(""));
        return id;
    }

    void crash(String node) {
        inject(Map.of("kind", "crash", "node", node));
    }

    void restart(String node) {
        call("POST", "/v1/nodes/" + node + "/restart", Map.of());
    }

    /** Heals a fault, unless the viewer has already done so. */
    void heal(long fault) {
        if (isActive(fault)) {
            call("DELETE", "/v1/faults/" + fault, null);
        }
    }

    void placeClient(String client, String node) {
        call("PUT", "/v1/clients/" + client, Map.of("placeWith", node));
    }

    /** Writes new keys with the hash tag {@link #TAG}. */
    Writes write(String client, int count) {
        return write(client, count, TAG);
    }

    Writes write(String client, int count, String tag) {
        JsonNode reply = call("POST", "/v1/clients/" + client + "/writes", Map.of("count", count, "key", tag));
        acknowledged += reply.path("acknowledged").asInt(0);
        return new Writes(
                count,
                reply.path("acknowledged").asInt(0),
                reply.path("redirects").path("moved").asInt(0),
                reply.path("redirects").path("ask").asInt(0),
                reply.path("lastError").asString(""));
    }

    /** Writes like {@link #write}, and expects {@code node} to acknowledge and store every write. */
    Writes writeTo(String node, String client, int count) {
        long before = storedKeys(node);
        Writes writes = write(client, count);
        expect(
                writes.allAcknowledged() && node(node).isMaster() && storedKeys(node) >= before + count,
                node + " to acknowledge " + count(count, "new key"));
        return writes;
    }

    /** Writes ten keys to a master, and waits until its replicas have them. */
    Writes fill(String client, String master, String... replicas) {
        Writes writes = writeTo(master, client, 10);
        await("replicated");
        advance(1);
        for (String replica : replicas) {
            expectReplica(replica, master);
        }
        return writes;
    }

    /** Waits until a replica is promoted, and expects that this has not happened before. */
    void awaitElection(String replica) {
        expect(!node(replica).isMaster(), replica + " to be a replica until this step");
        await("master", replica);
    }

    /** Sends a command to a node, and returns the reply as redis-cli prints it. */
    String command(String node, String... args) {
        return call("POST", "/v1/nodes/" + node + "/commands", Map.of("args", List.of(args)))
                .path("text")
                .asString("")
                .strip();
    }

    // ---- observations

    boolean isActive(long fault) {
        return deployment().activeFaults().stream().anyMatch(active -> active.id() == fault);
    }

    RedisDeployment deployment() {
        return session.deployment();
    }

    TopologyStrategy topology() {
        return session.topology();
    }

    ClusterNode node(String name) {
        return session.node("node", name);
    }

    /** Returns the number of writes that the story's clients got acknowledged. */
    int acknowledged() {
        return acknowledged;
    }

    /** Returns the number of writes that the nodes have acknowledged to any client. */
    long acknowledgedByNodes() {
        return deployment().writeCounts().stream()
                .mapToLong(WriteCounts::acknowledged)
                .sum();
    }

    LostWrites lostWrites() {
        return deployment().lostWrites();
    }

    /** Returns the number of keys of a node, or 0 unless it is running. */
    long storedKeys(String name) {
        return node(name).isRunning() ? node(name).keyCount() : 0;
    }

    /** Returns the running nodes that claim to be the master of {@link #TAG}. */
    List<ClusterNode> masters() {
        return deployment().nodes().stream()
                .filter(node -> node.isRunning()
                        && node.isMaster()
                        && (!topology().hasSlots() || node.owns(EmbeddedCluster.slotOf(TAG))))
                .toList();
    }

    /** Returns a phrase such as {@code node-5 is a replica of node-2}. */
    String role(String name) {
        ClusterNode node = node(name);
        if (!node.isRunning()) {
            return name + " is " + node.state().name().toLowerCase(Locale.ROOT);
        }
        return name
                + (node.isMaster() ? " is a master" : " is a replica")
                + node.master().map(master -> " of " + master.name()).orElse("");
    }

    /** Returns a phrase such as {@code node-5 is a master and has 10 keys}. */
    String roleAndKeys(String name) {
        return role(name)
                + (node(name).isRunning() ? " and has " + count(node(name).keyCount(), "key") : "");
    }

    /** Returns a phrase such as {@code node-5 has 10 keys}. */
    String keys(String name) {
        return node(name).isRunning() ? name + " has " + count(node(name).keyCount(), "key") : role(name);
    }

    /** Returns the names of the running nodes that match, or {@code no node}. */
    String nodesThat(Predicate<ClusterNode> condition) {
        String names = deployment().nodes().stream()
                .filter(node -> node.isRunning() && condition.test(node))
                .map(ClusterNode::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "no node" : names;
    }

    /** Sets the time from which {@link #sinceMark} counts. */
    void mark() {
        markMs = session.timeMs();
    }

    long sinceMarkMs() {
        return session.timeMs() - markMs;
    }

    String sinceMark() {
        return String.format(Locale.ROOT, "%.1fs", sinceMarkMs() / 1000.0);
    }

    /** Expects the time since the mark that a step's text states, give or take a second. */
    void expectSinceMark(int seconds) {
        expect(Math.abs(sinceMarkMs() - seconds * 1000L) < 1000, seconds + "s to have passed, not " + sinceMark());
    }

    static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    // ---- expectations

    /** Fails the step if the viewer has healed a fault, without which its wait cannot end. */
    void require(long fault) {
        if (!isActive(fault)) {
            throw new IllegalStateException(
                    "The fault \"" + faults.get(fault) + "\" has been healed, but this step needs it");
        }
    }

    /** Fails the step if the viewer has restarted a crashed node. */
    void requireDown(String name) {
        if (node(name).state() != NodeState.DOWN) {
            throw new IllegalStateException("The crash of " + name + " has been healed, but this step needs it");
        }
    }

    /** Marks the step or the verdict as unexpected unless {@code holds}. The expectation completes "expected ...". */
    void expect(boolean holds, String expectation) {
        if (!holds && !unmet.contains(expectation)) {
            unmet.add(expectation);
        }
    }

    void expectMaster(String name) {
        expect(masters().contains(node(name)), name + " to be the master");
    }

    void expectReplica(String name, String master) {
        expect(
                node(name).isRunning() && node(master).isRunning() && node(name).isLinkedTo(node(master)),
                name + " to be a connected replica of " + master);
    }

    /** Expects that no write was lost and that {@code master} has the keys of the story. */
    void expectNoLoss(String master) {
        expect(lostWrites().isEmpty(), "no lost write");
        expectMaster(master);
        expect(storedKeys(master) >= acknowledged, master + " to have every key");
    }

    /** Returns the unmet expectations since the last call. */
    List<String> takeUnmetExpectations() {
        List<String> taken = List.copyOf(unmet);
        unmet.clear();
        return taken;
    }

    /** Returns the actions since the last call. */
    List<Action> takeActions() {
        List<Action> taken = List.copyOf(stepActions);
        stepActions.clear();
        return taken;
    }

    /** Returns the number of logged actions that the viewer made. */
    long otherActions() {
        return session.actions().all().stream()
                .filter(action -> !ownActionIds.contains(action.id()))
                .count();
    }
}
