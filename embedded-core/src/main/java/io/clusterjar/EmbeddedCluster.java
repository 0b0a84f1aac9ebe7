package io.clusterjar;

import io.clusterjar.base.Bytes;
import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.Member;
import io.clusterjar.net.Address;
import io.clusterjar.node.NodeFacts;
import io.clusterjar.node.NodeInside;
import io.clusterjar.slot.SlotSet;
import io.clusterjar.slot.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A Redis Cluster in this JVM. Real clients connect over real ports and cannot tell it from Redis 7.2; the test owns
 * its network, its clock and its nodes' lives.
 *
 * <pre>{@code
 * try (var cluster = EmbeddedCluster.builder().masters(3).replicas(1).start()) {
 *     ClusterNode old = cluster.masterOf("cart:42");
 *     try (Fault cut = cluster.network().isolate(old)) {
 *         cluster.clock().advance(Duration.ofSeconds(20));
 *         cluster.await().masterOf("cart:42").isNot(old);
 *     }
 *     cluster.await().converged();
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
public final class EmbeddedCluster extends RedisDeployment {
    /** Slots that tests hold on their way. Changed at safepoints. */
    private final List<Resharding> held = new ArrayList<>();

    EmbeddedCluster(Launcher launcher, @Nullable Tls tls) {
        super(launcher, tls);
    }

    /** Says what to start. */
    public static EmbeddedClusterBuilder builder() {
        return new EmbeddedClusterBuilder();
    }

    // ---- who owns what

    /**
     * The master of the slot that {@code key} is in: the running node that holds itself for its owner, the one with the
     * greatest epoch when several do; when none does, the node that the others believe to be it.
     *
     * @throws IllegalStateException when the slot is nobody's, or a node's that is outside
     */
    public ClusterNode masterOf(String key) {
        Objects.requireNonNull(key, "key");
        return masterOfSlot(slotOf(key));
    }

    /** As {@link #masterOf}, for a slot, 0 to 16383. */
    public ClusterNode masterOfSlot(int slot) {
        checkSlot(slot);
        ClusterNode owner = query(() -> ownerOf(slot));
        if (owner == null) {
            Optional<Address> outside = query(() -> nodes().stream()
                    .filter(ClusterNode::isRunning)
                    .flatMap(node -> node.member().ownerOf(slot).stream())
                    .findFirst());
            throw new ClusterjarException("slot " + slot + " is "
                    + outside.map(at -> "owned by " + at + ", a node outside").orElse("nobody's") + "\n"
                    + describe());
        }
        return owner;
    }

    /**
     * A running replica of {@link #masterOf} the key; the first in the nodes' order.
     *
     * @throws IllegalStateException when it has none
     */
    public ClusterNode replicaOf(String key) {
        Objects.requireNonNull(key, "key");
        ClusterNode master = masterOf(key);
        List<ClusterNode> replicas = replicasOf(master);
        if (replicas.isEmpty()) {
            throw new ClusterjarException(master + " has no running replica\n" + describe());
        }
        return replicas.get(0);
    }

    /** The slot of a key, by CRC16 and the hash tag rule: 0 to 16383. */
    public static int slotOf(String key) {
        Objects.requireNonNull(key, "key");
        byte[] bytes = Bytes.utf8(key);
        return Slots.slotOf(bytes, 0, bytes.length);
    }

    static void checkSlot(int slot) {
        if (slot < 0 || slot >= Slots.COUNT) {
            throw new IllegalArgumentException("slot=" + slot + " is not within 0 to " + (Slots.COUNT - 1));
        }
    }

    @Override
    @Nullable
    ClusterNode masterOrNull(String key) {
        return masterOfSlotOrNull(slotOf(key));
    }

    @Override
    @Nullable
    ClusterNode masterOfSlotOrNull(int slot) {
        checkSlot(slot);
        ClusterNode best = null;
        for (ClusterNode node : nodes()) {
            if (node.isRunning()
                    && node.member().owns(slot)
                    && (best == null || node.configEpoch() > best.configEpoch())) {
                best = node;
            }
        }
        return best;
    }

    private @Nullable ClusterNode ownerOf(int slot) {
        ClusterNode owner = masterOfSlotOrNull(slot);
        if (owner != null) {
            return owner;
        }
        for (ClusterNode node : nodes()) {
            if (node.isRunning()) {
                ClusterNode believed =
                        node.member().ownerOf(slot).flatMap(this::nodeAt).orElse(null);
                if (believed != null) {
                    return believed;
                }
            }
        }
        return null;
    }

    /** A client inside the JVM, which follows redirects. The caller closes it. */
    public LocalClient client() {
        checkOpen();
        return new LocalClient(this, null);
    }

    /**
     * A client inside the JVM, which follows redirects, in the name of a user of the nodes: it may what {@code ACL} lets that user do.
     * A wrong password is told by the first command, as a {@link RedisErrorException}. The caller closes it.
     */
    public LocalClient client(String user, String password) {
        checkOpen();
        return new LocalClient(this, null, user, password);
    }

    // ---- slots that move, nodes that come and go

    /**
     * Says that so many slots are to get another master: {@code reshard(1000).from(a).to(b)}. Nothing moves before
     * {@link Reshard#to(ClusterNode)}.
     *
     * @param slots how many, 1 to 16384
     */
    public Reshard reshard(int slots) {
        if (slots < 1 || slots > Slots.COUNT) {
            throw new IllegalArgumentException("slots=" + slots + " is not within 1 to " + Slots.COUNT);
        }
        requireOurs("reshard(..)");
        return Reshard.of(this, slots);
    }

    /** Says that the slot that {@code key} is in is to get another master. */
    public Reshard reshard(String key) {
        Objects.requireNonNull(key, "key");
        requireOurs("reshard(..)");
        return Reshard.of(this, List.of(slotOf(key)));
    }

    /** Says that these slots are to get another master, whoever has them. */
    public Reshard reshard(SlotRange first, SlotRange... others) {
        Objects.requireNonNull(others, "others");
        Objects.requireNonNull(first, "first");
        SlotSet slots = new SlotSet();
        slots.set(first.first(), first.last());
        for (SlotRange range : others) {
            slots.set(range.first(), range.last());
        }
        List<Integer> all = new ArrayList<>(slots.count());
        slots.forEach(all::add);
        requireOurs("reshard(..)");
        return Reshard.of(this, all);
    }

    /**
     * Moves slots until every running master has as many as the others, also those that had none; as few as can be.
     *
     * @return what was moved
     * @throws IllegalStateException as {@link Reshard#to(ClusterNode)}
     */
    public ReshardProgress rebalance() {
        return rebalance(Map.of(), progress -> {});
    }

    /**
     * As {@link #rebalance()}, with shares of your choice.
     *
     * @param weights of masters, 0 or more; a master that is not named has 1, and one with 0 gives all its slots away
     * @param hears is told after each slot how far it is, on the caller's thread
     */
    public ReshardProgress rebalance(Map<ClusterNode, Double> weights, Consumer<ReshardProgress> hears) {
        Objects.requireNonNull(weights, "weights");
        Objects.requireNonNull(hears, "hears");
        requireOurs("rebalance()");
        return new Operator(this).rebalance(weights, hears);
    }

    /**
     * Starts one more master, which has no slots yet: {@link #rebalance()} gives it its share. It has the parameters of the
     * first node, a port that is free, and the next name. When this returns, all running nodes know it.
     *
     * <p>{@link #reset()} ends it. A cluster with a {@linkplain DeploymentBuilder#directory directory} has it again when it
     * is opened again.
     *
     * @throws StartFailedException when it cannot start
     * @throws IllegalStateException when no node runs
     */
    public ClusterNode addMaster() {
        requireOurs("addMaster()");
        return new Operator(this).add(null);
    }

    /**
     * Starts one more replica, as {@link #addMaster()} starts a master. When this returns, it is in sync with its master.
     *
     * @param master a running master
     * @throws IllegalArgumentException when {@code master} is a replica
     * @throws IllegalStateException when {@code master} does not run, or the clock is frozen: synchronising takes time
     */
    public ClusterNode addReplica(ClusterNode master) {
        ClusterNode.requireIn(this, "master", master);
        requireOurs("addReplica(..)");
        return new Operator(this).add(master);
    }

    /**
     * Takes a node out for good. Its slots go to the other masters with their keys, its replicas follow the masters that
     * have fewest, and all others forget it; then it is stopped, and its files are gone. {@link #reset()} brings those back
     * that the cluster began with.
     *
     * @throws IllegalArgumentException when it is the last master
     * @throws IllegalStateException when it is down and slots are still its own, or on their way to it: somebody
     *     has to take its place first
     */
    public void removeNode(ClusterNode node) {
        ClusterNode.requireIn(this, "node", node);
        requireOurs("removeNode(..)");
        new Operator(this).remove(node);
    }

    /** Slots are held on their way. */
    void hold(Resharding resharding) {
        Behind.atSafepoint(launcher(), () -> held.add(resharding));
    }

    /** They are held no more. */
    void release(Resharding resharding) {
        launcher().ifOpen(() -> held.remove(resharding));
    }

    @Override
    List<String> otherFaults() {
        return held.stream().map(Resharding::description).toList();
    }

    @Override
    void healOthers() {
        List<Resharding> all = Behind.ask(() -> launcher().query(() -> List.copyOf(held)));
        if (!all.isEmpty()) {
            await().clusterOk(); // nodes that were just started take no keys yet
            all.forEach(Resharding::close);
        }
    }

    /** What is held on its way to {@code target}. */
    List<Resharding> heldFor(ClusterNode target) {
        return query(() -> held.stream()
                .filter(resharding -> resharding.target() == target)
                .toList());
    }

    @Override
    void forgetOthers() {
        List.copyOf(held).forEach(Resharding::over);
    }

    // ---- how it stands

    /**
     * Clients are not told of a replica that has nothing of its master's stream yet: its data may still be loading.
     * Slots may be on their way, where nodes go on with what they began in an earlier life.
     */
    @Override
    boolean isReady() {
        return agreed()
                && replicated()
                && nodes().stream().allMatch(node -> node.isMaster() || node.replicationOffset() > 0);
    }

    /** Also spreads role changes, such as that of a replaced master which a reopened directory has brought back. */
    @Override
    void announce() {
        if (!isReal() && !launcher().isReplayable() && !query(this::agreeOnRoles)) {
            Behind.run(launcher()::announce);
            if (network().faults().isEmpty() && !clock().isFrozen()) {
                await().standing("all nodes agree on roles", this::agreeOnRoles);
            }
        }
        super.announce();
    }

    private boolean agreeOnRoles() {
        List<NodeInside> running = nodes().stream()
                .filter(ClusterNode::isRunning)
                .map(node -> node.member().node().inside())
                .toList();
        return running.stream().allMatch(node -> running.stream().allMatch(node::knowsRoleOf));
    }

    @Override
    boolean isSettled() {
        return nodes().stream()
                        .filter(ClusterNode::isRunning)
                        .noneMatch(node -> suspectsRunning(node.member().facts()))
                && replicated();
    }

    @Override
    boolean converged() {
        return agreed()
                && nodes().stream().noneMatch(node -> node.member().hasOpenSlots())
                && replicated()
                && nodes().stream().noneMatch(this::isFailoverPending);
    }

    /**
     * Returns whether a node that is down or paused still owns slots, and the cluster has yet to detect the failure or
     * to promote a replica. Requires that the running nodes agree on the slot owners.
     */
    private boolean isFailoverPending(ClusterNode owner) {
        if (owner.isRunning()) {
            return false;
        }
        List<ClusterNode> running =
                nodes().stream().filter(ClusterNode::isRunning).toList();
        Member observer = running.get(0).member();
        boolean ownsSlots = owner.slots().stream()
                .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                .anyMatch(slot ->
                        observer.ownerOf(slot).filter(owner.member()::isAt).isPresent());
        return ownsSlots
                && running.stream()
                        .anyMatch(
                                node -> !node.seesFailed(owner) || node.master().equals(Optional.of(owner)));
    }

    /** Whether nodes run, and all that do serve, suspect none of each other, and see the same owner of every slot. */
    private boolean agreed() {
        @Nullable Long map = null;
        for (ClusterNode node : nodes()) {
            if (!node.isRunning()) {
                continue;
            }
            NodeFacts facts = node.member().facts();
            if (!facts.clusterOk() || suspectsRunning(facts)) {
                return false;
            }
            long digest = node.member().slotMapDigest();
            if (map != null && map != digest) {
                return false;
            }
            map = digest;
        }
        return map != null;
    }

    private boolean suspectsRunning(NodeFacts facts) {
        return nodes().stream()
                .filter(ClusterNode::isRunning)
                .map(node -> node.member().address())
                .anyMatch(address ->
                        facts.suspected().contains(address) || facts.failed().contains(address));
    }
}
