package io.clusterjar.control.operation;

import io.clusterjar.ActiveFault;
import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.access.Handles;
import io.clusterjar.control.action.Advance;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.action.Wait;
import io.clusterjar.control.action.WaitCondition;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Runs one manual failover with the commands of an operator, and collects the equivalent Java statements. */
final class ManualFailover {
    /** The cluster time that a promotion may take. A cluster abandons a manual failover after 5 seconds. */
    static final Duration LIMIT = Duration.ofSeconds(15);

    /** The cluster time within which a sentinel reads a replica's priority from {@code INFO}. */
    private static final Duration SENTINEL_INFO_PERIOD = Duration.ofSeconds(11);

    /** The time for which a standalone master pauses writes until its replica has caught up. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

    /** Arguments that differ between runs. */
    private enum Address {
        HOST,
        PORT
    }

    private final Session session;
    private final RedisDeployment deployment;
    private final ClusterNode old;
    private final ClusterNode replica;
    private final FailoverRoutes.Mode mode;
    private final List<Code> statements = new ArrayList<>();

    ManualFailover(Session session, ClusterNode old, ClusterNode replica, FailoverRoutes.Mode mode) {
        this.session = session;
        this.deployment = session.deployment();
        this.old = old;
        this.replica = replica;
        this.mode = mode;
    }

    List<Code> statements() {
        return List.copyOf(statements);
    }

    ClusterNode inCluster() {
        if (mode != FailoverRoutes.Mode.TAKEOVER && isHealthy()) {
            awaitCurrentConfiguration();
        }
        if (mode == FailoverRoutes.Mode.DEFAULT) {
            requireRunningMaster();
            execute(replica, "CLUSTER", "FAILOVER");
            awaitSwap("It needs a link to its master and the votes of a majority of masters, which it cannot request"
                    + " again for up to four node timeouts after an election. `mode=takeover` needs neither.");
        } else {
            execute(replica, "CLUSTER", "FAILOVER", mode.name());
            await(
                    replica::isMaster,
                    "It needs the votes of a majority of masters, which it cannot request again for up"
                            + " to four node timeouts after an election. `mode=takeover` needs no votes.");
            statements.add(Wait.until(WaitCondition.MASTER, replica).java());
        }
        return replica;
    }

    private boolean isHealthy() {
        return deployment.nodes().stream().allMatch(ClusterNode::isRunning)
                && deployment.activeFaults().stream()
                        .allMatch(fault ->
                                fault.kind() == ActiveFault.Kind.FREEZE || fault.kind() == ActiveFault.Kind.SPEED);
    }

    /**
     * Gives gossip the time to spread a recent migration or failover. Masters do not vote for a replica whose slots or
     * epoch are outdated, and ignore one that they still list as a master. A cluster that does not converge still gets
     * its election.
     */
    private void awaitCurrentConfiguration() {
        BooleanSupplier current = () -> deployment.queryAtomically(() -> deployment.isConverged()
                && replica.configEpoch() == old.configEpoch()
                && Handles.deployment(deployment).topology().agreeOnRoles());
        if (!current.getAsBoolean() && tryAwait(current)) {
            statements.add(Code.of(
                    "#.await().fastForward().until($, () -> #.isConverged() && $.configEpoch() == $.configEpoch()"
                            + " && #.masters().stream().allMatch(master -> String.valueOf("
                            + "master.execute($, $, $.id())).contains($.id())));",
                    replica.name() + " has the current configuration",
                    replica,
                    old,
                    "CLUSTER",
                    "REPLICAS",
                    old,
                    replica));
        }
    }

    ClusterNode standalone(EmbeddedRedis redis) {
        if (redis.hasManagedFailover()) {
            requireDefaultMode("a deployment with managed failover");
            redis.failover(replica);
            statements.add(Code.of("#.failover($);", replica));
            return replica;
        }
        List<ClusterNode> followers = new ArrayList<>(deployment.replicasOf(old));
        followers.remove(replica);
        switch (mode) {
            case DEFAULT -> {
                requireRunningMaster();
                execute(
                        old,
                        "FAILOVER",
                        "TO",
                        Address.HOST,
                        Address.PORT,
                        "TIMEOUT",
                        Long.toString(CATCH_UP_TIMEOUT.toMillis()));
                awaitSwap("It needs a link to its master to catch up. `mode=force` does not.");
            }
            case FORCE -> {
                execute(replica, "REPLICAOF", "NO", "ONE");
                if (old.isRunning()) {
                    followers.add(old);
                }
            }
            case TAKEOVER -> throw ApiException.unsupported("`mode=takeover` requires a cluster; use `mode=force`");
        }
        followers.forEach(follower -> execute(follower, "REPLICAOF", Address.HOST, Address.PORT));
        return replica;
    }

    /**
     * Asks a sentinel to fail over, and returns the new master.
     *
     * @param preferReplica false to leave the choice of the replica to the sentinel
     */
    ClusterNode withSentinels(EmbeddedSentinel redis, boolean preferReplica) {
        requireDefaultMode("a Sentinel deployment");
        SentinelNode sentinel = redis.sentinels().stream()
                .filter(SentinelNode::isRunning)
                .findFirst()
                .orElseThrow(() -> ApiException.conflict("No sentinel is running"));
        String name = session.topology()
                .masterNameOf(replica)
                .orElseThrow(() -> ApiException.conflict("The sentinels do not report " + old.name() + " as a master"));
        if (!preferReplica || deployment.replicasOf(old).size() == 1) {
            return promote(redis, sentinel, name);
        }
        // SENTINEL FAILOVER cannot name a replica, so this one gets the best priority for the time being.
        String priority = priority();
        execute(replica, "CONFIG", "SET", "replica-priority", "1");
        try {
            deployment.clock().advance(SENTINEL_INFO_PERIOD);
            statements.add(new Advance(SENTINEL_INFO_PERIOD).java());
            ClusterNode promoted = promote(redis, sentinel, name);
            if (promoted != replica) {
                throw ApiException.conflict(
                        sentinel.name() + " promoted " + promoted.name() + " instead of " + replica.name());
            }
            return promoted;
        } finally {
            if (replica.isRunning()) {
                execute(replica, "CONFIG", "SET", "replica-priority", priority);
            }
        }
    }

    private ClusterNode promote(EmbeddedSentinel redis, SentinelNode sentinel, String name) {
        sentinel.execute("SENTINEL", "FAILOVER", name);
        statements.add(Code.of("$.execute($);", sentinel, List.of("SENTINEL", "FAILOVER", name)));
        await(
                () -> redis.findMasterOf(name).filter(master -> master != old).isPresent(),
                sentinel.name() + " needs a link to it.");
        statements.add(
                Wait.untilReplaced(new Shard(Shard.By.NAME, name, false), old).java());
        return redis.masterNamed(name);
    }

    private String priority() {
        Object reply = Objects.requireNonNull(replica.execute("CONFIG", "GET", "replica-priority"));
        return String.valueOf(
                reply instanceof Map<?, ?> values ? values.get("replica-priority") : ((List<?>) reply).get(1));
    }

    private void requireDefaultMode(String deploymentKind) {
        if (mode != FailoverRoutes.Mode.DEFAULT) {
            throw ApiException.unsupported("`mode=" + Json.name(mode) + "` is not supported by " + deploymentKind);
        }
    }

    private void requireRunningMaster() {
        if (!old.isRunning()) {
            throw ApiException.conflict(
                    "The master " + old.name() + " is " + Json.name(old.state()) + "; use `mode=force`");
        }
    }

    /** Runs a command whose arguments are strings or parts of the replica's {@link Address}. */
    private void execute(ClusterNode node, Object... arguments) {
        String host = Handles.server(replica).announcedHost();
        Code hostCode = host.equals(replica.host()) ? Code.of("$.host()", replica) : Code.of("$", host);
        Map<Object, String> values = Map.of(Address.HOST, host, Address.PORT, Integer.toString(replica.port()));
        Map<Object, Object> java =
                Map.of(Address.HOST, hostCode, Address.PORT, Code.of("String.valueOf($.port())", replica));
        node.execute(Stream.of(arguments)
                .map(word -> values.getOrDefault(word, word.toString()))
                .toArray(String[]::new));
        statements.add(Code.of(
                "$.execute($);",
                node,
                Stream.of(arguments).map(word -> java.getOrDefault(word, word)).toList()));
    }

    private void awaitSwap(String hint) {
        await(() -> replica.isMaster() && old.isLinkedTo(replica), hint);
        statements.add(Wait.until(WaitCondition.REPLICA_OF, old, replica).java());
    }

    private void await(BooleanSupplier done, String hint) {
        if (!tryAwait(done)) {
            String message = replica.name() + " did not replace " + old.name() + " within " + Durations.cli(LIMIT)
                    + " of cluster time. " + hint;
            throw new ApiException(409, "timeout", message, null);
        }
    }

    /** Waits for up to {@link #LIMIT} of cluster time. A clock that is frozen or slow is advanced. */
    private boolean tryAwait(BooleanSupplier done) {
        ClusterClock clock = deployment.clock();
        Instant end = clock.now().plus(LIMIT);
        AtomicBoolean met = new AtomicBoolean();
        deployment.await().until("the failover to " + replica.name() + " proceeds", () -> {
            met.set(done.getAsBoolean());
            return met.get()
                    || clock.isFrozen()
                    || clock.speed() < 1
                    || !clock.now().isBefore(end);
        });
        Duration left = Duration.between(clock.now(), end);
        return met.get() || (!left.isNegative() && clock.advanceUntil(done, left));
    }
}
