package io.clusterjar.api.skipping;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeSnapshot;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.SentinelNode;
import io.clusterjar.TimelineBatch;
import io.clusterjar.TimelineEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Records the timeline and the state of every node at the end of a round. */
final class Inspector {
    private static final Set<String> INFO_FIELDS = Set.of(
            "uptime_in_seconds",
            "blocked_clients",
            "aof_enabled",
            "aof_rewrites",
            "sync_full",
            "sync_partial_ok",
            "sync_partial_err",
            "role",
            "connected_slaves",
            "master_link_status",
            "repl_backlog_active",
            "db0");
    /**
     * Fields that are compared until a node takes part in a resynchronisation. That happens at a random time, which
     * shifts every later save point, and decides whether a former master first expires its old keys.
     */
    private static final Set<String> FIELDS_UNTIL_RESYNC = Set.of(
            "rdb_saves",
            "rdb_last_save_time",
            "rdb_changes_since_last_save",
            "expired_keys",
            "expired_subkeys",
            "expired_fields");

    /** Events that count or quote heartbeats. */
    private static final Set<String> HEARTBEAT_EVENTS = Set.of("message", "drop");
    /** Fields that count heartbeats or hold a random delay. */
    private static final Set<String> HEARTBEAT_FIELDS = Set.of("offset", "stopped", "delayMs");
    /** The steps of detection and agreement. Which node takes which step first is random; their results are compared. */
    private static final Set<String> NEGOTIATION_EVENTS = Set.of(
            "suspected",
            "fail",
            "recovered",
            "state",
            "epoch",
            "slots-seen",
            "election-scheduled",
            "election-asked",
            "election-barred",
            "vote-granted",
            "vote-refused",
            "elected",
            "sentinel");

    private final RedisDeployment deployment;
    private final Schedule schedule;
    private final Observations observations;
    private final Observations epochs;
    private final boolean hasFieldTtls;
    private final long originMs;
    private final Set<String> resynchronised = new HashSet<>();
    private long cursor;
    private boolean sawFailedElection;

    Inspector(
            RedisDeployment deployment,
            Schedule schedule,
            Observations observations,
            Observations epochs,
            boolean hasFieldTtls) {
        this.deployment = deployment;
        this.schedule = schedule;
        this.observations = observations;
        this.epochs = epochs;
        this.hasFieldTtls = hasFieldTtls;
        originMs = deployment.timeline().now().toMillis();
        cursor = deployment.timeline().cursor();
    }

    boolean sawFailedElection() {
        return sawFailedElection;
    }

    void inspect() {
        TimelineBatch batch = deployment.timeline().eventsAfter(cursor, Integer.MAX_VALUE);
        assertThat(batch.missed()).as("events evicted from the timeline").isZero();
        cursor = batch.cursor();
        batch.events().forEach(this::record);
        deployment.nodes().forEach(this::inspect);
        if (deployment instanceof EmbeddedSentinel monitored) {
            monitored.sentinels().stream()
                    .filter(SentinelNode::isRunning)
                    .forEach(sentinel ->
                            inspect(sentinel, monitored.masterNames().get(0)));
        }
    }

    private void record(TimelineEvent event) {
        long timeMs = event.time().toMillis() - originMs;
        String kind = event.kind();
        String lane = event.lane().orElse("deployment");
        sawFailedElection |= event.text().contains("-failover-abort");
        if (kind.equals("link-up")) {
            resynchronised.add(lane);
            event.other().ifPresent(resynchronised::add);
        }
        boolean negotiation = NEGOTIATION_EVENTS.contains(kind);
        boolean reacting = schedule.disturbanceAt(timeMs) >= 0;
        if (HEARTBEAT_EVENTS.contains(kind) || (negotiation && reacting)) {
            return;
        }
        Map<String, Object> fields = new TreeMap<>(event.fields());
        fields.keySet().removeAll(HEARTBEAT_FIELDS);
        // During a reaction, only events of the same kind have a fixed order: a timeout may race with an election.
        String source = lane + " timeline" + (reacting ? " " + kind : "");
        (negotiation ? epochs : observations)
                .add(source, timeMs, kind + " " + event.other().orElse("") + " " + fields);
    }

    private void inspect(ClusterNode node) {
        NodeSnapshot state = node.snapshot();
        observations.add(
                node.name() + " state",
                state.state() + " " + state.role() + " of " + state.master().map(ClusterNode::name) + ", link up "
                        + state.isLinkUp() + ", slots " + state.slots() + ", ok " + state.isClusterOk()
                        + ", suspects " + names(state.suspectedNodes()) + ", failed " + names(state.failedNodes())
                        + ", keys " + state.keyCount());
        epochs.add(node.name() + " epochs", state.configEpoch() + " " + state.currentEpoch());
        if (node.isRunning()) {
            recordInfo(node);
            recordData(node);
        }
    }

    private static List<String> names(List<ClusterNode> nodes) {
        return nodes.stream().map(ClusterNode::name).toList();
    }

    private void recordInfo(ClusterNode node) {
        String info = String.valueOf(node.execute("INFO", "server", "clients", "persistence", "stats", "replication"));
        info.lines().forEach(line -> {
            String field = line.substring(0, Math.max(0, line.indexOf(':')));
            if (INFO_FIELDS.contains(field)
                    || (FIELDS_UNTIL_RESYNC.contains(field) && !resynchronised.contains(node.name()))) {
                observations.add(node.name() + " INFO", line);
            }
        });
    }

    /** Records a digest of the data, and the TTLs of the keys that the node serves. */
    private void recordData(ClusterNode node) {
        String source = node.name() + " data";
        observations.add(source, String.valueOf(node.execute("DEBUG", "DIGEST")));
        if (!(node.execute("KEYS", "*") instanceof List<?> keys)) {
            throw new AssertionError("KEYS did not return a list");
        }
        try (LocalClient client = node.client()) {
            if (deployment instanceof EmbeddedCluster) {
                client.execute("READONLY");
            }
            for (String key : keys.stream().map(String::valueOf).sorted().toList()) {
                observations.add(source, key + " " + ttls(client, key));
            }
        }
    }

    private String ttls(LocalClient client, String key) {
        try {
            boolean hasFields = hasFieldTtls && "hash".equals(client.execute("TYPE", key));
            return String.valueOf(
                    hasFields ? client.execute("HPTTL", key, "FIELDS", "2", "f", "g") : client.execute("PTTL", key));
        } catch (RedisErrorException refusal) {
            return String.valueOf(refusal.getMessage());
        }
    }

    private void inspect(SentinelNode sentinel, String master) {
        observations.add(
                sentinel.name() + " state",
                "master " + sentinel.masterNamed(master).map(ClusterNode::name) + ", tilt " + sentinel.isTilted()
                        + ", suspects "
                        + names(deployment.nodes().stream()
                                .filter(sentinel::suspects)
                                .toList()) + ", "
                        + quorum(sentinel, master));
        epochs.add(
                sentinel.name() + " epochs",
                sentinel.configEpochOf(master) + " " + sentinel.currentEpoch() + ", failing over "
                        + sentinel.isFailingOver(master));
    }

    private static String quorum(SentinelNode sentinel, String master) {
        try {
            return String.valueOf(sentinel.execute("SENTINEL", "CKQUORUM", master));
        } catch (RedisErrorException noQuorum) {
            return String.valueOf(noQuorum.getMessage());
        }
    }
}
