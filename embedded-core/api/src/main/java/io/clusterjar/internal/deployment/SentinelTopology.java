package io.clusterjar.internal.deployment;

import io.clusterjar.ClusterjarException;
import io.clusterjar.RedisErrorException;
import io.clusterjar.engine.port.net.Address;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Named masters with their replicas, and the sentinels that monitor them. */
public final class SentinelTopology extends DeploymentTopology {
    private final List<String> names;
    private final List<Server> sentinels;

    public SentinelTopology(Deployment deployment, List<String> names) {
        super(deployment);
        this.names = names;
        sentinels = deployment.servers().stream().filter(Server::isSentinel).toList();
    }

    @Override
    public List<Server> sentinels() {
        return sentinels;
    }

    @Override
    public List<String> masterNames() {
        return names;
    }

    @Override
    public Optional<Server> advertisedMaster() {
        return deployment.findMasterOfSlot(0);
    }

    @Override
    public String uri() {
        return ConnectionUri.ofSentinels(deployment, sentinels, names.getFirst());
    }

    @Override
    public Server masterNamed(String name) {
        Server reported = deployment.query(() -> reportedMasterOrNull(name));
        if (reported == null) {
            throw new ClusterjarException(
                    "No running sentinel reports a master for " + name + "\n" + deployment.summary());
        }
        return reported;
    }

    /** Returns the master reported by the running sentinel with the highest configuration epoch. */
    private @Nullable Server reportedMasterOrNull(String name) {
        if (!names.contains(name)) {
            throw new IllegalArgumentException("name=" + name + " is not one of " + names);
        }
        Server newest = null;
        for (Server sentinel : sentinels) {
            if (sentinel.isRunning()
                    && (newest == null
                            || sentinel.sentinel().configEpochOf(name)
                                    > newest.sentinel().configEpochOf(name))) {
                newest = sentinel;
            }
        }
        return newest == null ? null : newest.sentinel().masterNamed(name).orElse(null);
    }

    /** Returns the current master for each name, or the initial master if no sentinel is running. */
    @Override
    public List<Server> mastersForProxies() {
        return deployment.query(
                () -> names.stream().map(this::reportedOrInitialMaster).toList());
    }

    private Server reportedOrInitialMaster(String name) {
        Server reported = reportedMasterOrNull(name);
        return reported == null ? nodes().get(names.indexOf(name)) : reported;
    }

    /** Returns the reported master only if it is running and has the master role. */
    @Override
    public @Nullable Server masterOrNull(String key) {
        Server reported = reportedMasterOrNull(key);
        return reported != null && reported.isRunning() && reported.isMaster() ? reported : null;
    }

    @Override
    public @Nullable Server masterOfSlotOrNull(int slot) {
        return masterOrNull(names.getFirst());
    }

    @Override
    public @Nullable Server onlyMasterOfSlotOrNull(int slot) {
        if (names.size() > 1) {
            throw new ClusterjarException(
                    "The master of a slot is ambiguous: the sentinels monitor " + names + ". Use masterNamed(name)");
        }
        return masterOfSlotOrNull(slot);
    }

    @Override
    boolean isReady() {
        return replicated()
                && sentinels.stream().allMatch(sentinel -> sentinel.sentinel().isStable(names));
    }

    /**
     * Clients skip a replica with {@code master-link-status err}, so sentinels must not report that after the start.
     */
    @Override
    public void propagateTopology() {
        deployment.query(() -> {
            sentinels.stream()
                    .filter(Server::isRunning)
                    .map(sentinel -> sentinel.managedNode().sentinel().stateMachine())
                    .forEach(stateMachine -> stateMachine.masters().stream()
                            .filter(master -> names.contains(master.name()))
                            .forEach(stateMachine::onReplicasInSync));
            return null;
        });
    }

    /** Requires that the sentinels agree on each master, suspect no running node, and that replicas are in sync. */
    @Override
    public boolean isConsistent() {
        return agreeOnMasters()
                && nodes().stream().filter(Server::isRunning).noneMatch(this::isUnconverged)
                && replicated();
    }

    private boolean agreeOnMasters() {
        for (String name : names) {
            Server master = masterOrNull(name);
            if (master == null) {
                return false;
            }
            for (Server sentinel : sentinels) {
                if (sentinel.isRunning()
                        && (sentinel.sentinel().masterNamed(name).orElse(null) != master
                                || sentinel.sentinel().isFailingOver(name))) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public boolean hasMissedFailover(Server node) {
        return correctMasterOrNull(node) != null;
    }

    /** Returns the address that the sentinels will send to a replica of the wrong master, or null if none is due. */
    private @Nullable Address correctMasterOrNull(Server node) {
        if (!node.isRunning() || node.isMaster() || replicatesReportedMaster(node) || !agreeOnMasters()) {
            return null;
        }
        return sentinels.stream()
                .filter(Server::isRunning)
                .flatMap(sentinel -> sentinel.sentinel().masterOfReplica(node, names).stream())
                .findFirst()
                .orElse(null);
    }

    /** Corrects the replicas that have missed a failover, because playing {@code failover-timeout} takes too long. */
    @Override
    public boolean tryConverge() {
        Set<Server> corrected = new HashSet<>();
        while (deployment
                .await()
                .fastForward()
                .tryUntil(() -> isSettled() || nextToCorrect(corrected).isPresent())) {
            Optional<Server> next = deployment.query(() -> nextToCorrect(corrected));
            if (next.isEmpty()) {
                return super.tryConverge();
            }
            corrected.add(next.get());
            deployment.atSafepoint(() -> correct(next.get()));
        }
        return false;
    }

    private Optional<Server> nextToCorrect(Set<Server> corrected) {
        return nodes().stream()
                .filter(node -> !corrected.contains(node) && hasMissedFailover(node))
                .findFirst();
    }

    private void correct(Server replica) {
        Address master = correctMasterOrNull(replica);
        if (master == null) {
            return;
        }
        try {
            var _ = replica.administer("REPLICAOF", master.host(), Integer.toString(master.port()));
        } catch (RedisErrorException e) { // it is loading or busy
            deployment.note(replica.name() + " rejected REPLICAOF, so a sentinel will correct it: " + e.getMessage());
        }
    }

    /** Returns true if a node is suspected, or is neither a reported master nor the replica of one. */
    private boolean isUnconverged(Server node) {
        boolean isReportedMaster = names.stream().anyMatch(name -> masterOrNull(name) == node);
        return !isReportedMaster && !replicatesReportedMaster(node)
                || sentinels.stream()
                        .anyMatch(sentinel ->
                                sentinel.isRunning() && sentinel.sentinel().suspects(node));
    }

    private boolean replicatesReportedMaster(Server node) {
        return node.master()
                .filter(master -> names.stream().anyMatch(name -> masterOrNull(name) == master))
                .isPresent();
    }
}
