package io.clusterjar.control.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterjar.ClusterNode;
import io.clusterjar.LostWrite;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.http.Router;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.TopologyStrategy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a story uses to act on its deployment and to observe it. Every change goes through a route of the API, so that
 * it has a Java line and a command line and is part of the exported test. Used by one thread at a time.
 *
 * <p>The clock stays frozen. Only {@link #advance} and the waits move it, so the time between steps has no effect.
 */
final class Stage {
    /** The hash tag of the keys that the stories write. In a cluster of three masters, node-2 owns its slot. */
    static final String TAG = "user";

    private final Router router;
    private final Session session;
    private final List<Action> stepActions = new ArrayList<>();
    private final Set<Long> ownActionIds = new HashSet<>();
    private final List<String> unmet = new ArrayList<>();
    private final Map<Long, String> openFaults = new LinkedHashMap<>();
    private final Map<String, Long> crashes = new HashMap<>();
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
        long id = response.path("action").path("id").asLong();
        ownActionIds.add(id);
        session.actions().after(id - 1).stream()
                .filter(action -> action.id() == id)
                .forEach(stepActions::add);
        return response;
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
        // Without its fault, a condition never holds, so the step fails without advancing the clock.
        openFaults.forEach((id, description) -> {
            if (!isActive(id)) {
                throw new IllegalStateException(
                        "The fault \"" + description + "\" has been healed, but this step needs it");
            }
        });
        if (otherActions() > 0) {
            new BoundedWait(this, fields).advanceUntil(condition);
        }
        Map<String, Object> body = new HashMap<>(fields);
        body.put("condition", condition);
        body.put("fastForward", true);
        return call("POST", "/v1/await", body);
    }

    /** Injects a fault and returns its ID. */
    long inject(Map<String, Object> fault) {
        JsonNode injected = call("POST", "/v1/faults", fault);
        long id = injected.path("fault").path("id").asLong();
        openFaults.put(id, injected.path("action").path("description").asText());
        return id;
    }

    void crash(String node) {
        crashes.put(node, inject(Map.of("kind", "crash", "node", node)));
    }

    void restart(String node) {
        openFaults.remove(crashes.remove(node));
        call("POST", "/v1/nodes/" + node + "/restart", Map.of());
    }

    /** Heals a fault, unless the viewer has already done so. */
    void heal(long fault) {
        openFaults.remove(fault);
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
        acknowledged += reply.path("acknowledged").asInt();
        return new Writes(
                count,
                reply.path("acknowledged").asInt(),
                reply.path("redirects").path("moved").asInt(),
                reply.path("redirects").path("ask").asInt(),
                reply.path("lastError").asText(""));
    }

    /** Writes like {@link #write}, and expects every write to be acknowledged. */
    Writes writeAll(String client, int count) {
        Writes writes = write(client, count);
        expect(writes.allAcknowledged(), "the writes of " + client + " to be acknowledged");
        return writes;
    }

    /** Sends a command to a node, and returns the reply as redis-cli prints it. */
    String command(String node, String... args) {
        return call("POST", "/v1/nodes/" + node + "/commands", Map.of("args", List.of(args)))
                .path("text")
                .asText()
                .strip();
    }

    // ---- observations

    private boolean isActive(long fault) {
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

    List<LostWrite> lostWrites() {
        return deployment().lostWrites();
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

    String sinceMark() {
        return String.format(Locale.ROOT, "%.1fs", (session.timeMs() - markMs) / 1000.0);
    }

    static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    // ---- the verdict

    /** Makes the verdict unexpected unless {@code holds}. The expectation completes "the script expected ...". */
    void expect(boolean holds, String expectation) {
        if (!holds && !unmet.contains(expectation)) {
            unmet.add(expectation);
        }
    }

    /** Expects that no write was lost and that {@code master} has every key. Returns the observed numbers. */
    String expectNoLoss(String master) {
        int lost = lostWrites().size();
        expect(lost == 0, "no lost write");
        expect(node(master).isMaster() && node(master).keyCount() == acknowledged, master + " to serve every key");
        return lost + " of " + acknowledged + " acknowledged writes lost";
    }

    List<String> unmetExpectations() {
        return List.copyOf(unmet);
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
