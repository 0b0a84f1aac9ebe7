package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Derives from the injected faults what each shard may lose and must serve. All that it reads from the nodes is where
 * the copies were when the site was last healthy.
 */
final class SiteOracle {
    /** What a shard owes its clients. */
    enum Service {
        NONE,
        PLAIN_WRITES,
        CONFIRMED_WRITES
    }

    /** Counts of shards. Each shard counts once in each episode. */
    static final class Totals {
        int checked;
        int outdated;
        int accepted;
        int lost;
        int required;
        int notRequired;

        @Override
        public String toString() {
            return checked + " shards checked; excused " + outdated + " for an outdated disk and " + accepted
                    + " for acceptDataLoss(), of which " + lost + " lost a write; under lasting faults, " + required
                    + " had to serve and " + notRequired + " did not";
        }
    }

    /** A restarted copy waits at least three node timeouts for the others. Reconnecting can take one of them. */
    private static final long UNRECOGNISED_MS = 10_000;

    private static final long POLL_MS = 500;
    private static final long NEVER = Long.MAX_VALUE;

    private static final class Shard {
        final List<ClusterNode> copies = new ArrayList<>();
        long excusedFromMs = NEVER;
        boolean hasLost;
    }

    private record Link(int one, int other) {}

    private final SimulatedSite site;
    private final Totals totals;
    private final List<Shard> shards = new ArrayList<>();
    private final Map<String, Shard> shardsByKey = new TreeMap<>();
    private final List<ClusterNode> badDisks = new ArrayList<>();
    private final List<Link> brokenLinks = new ArrayList<>();
    private final BitSet disturbed = new BitSet();
    private final BitSet halfAlive = new BitSet();
    private boolean rearranged;

    /** True if the nodes confirm every reply, so that a shard without a majority owes no plain writes. */
    boolean repliesAreConfirmed;

    SiteOracle(SimulatedSite site, Totals totals) {
        this.site = site;
        this.totals = totals;
    }

    /** Ends all excuses, and records the placement of a healthy site. */
    void onRecovered() {
        totals.checked += shards.size();
        totals.lost += (int) shards.stream().filter(shard -> shard.hasLost).count();
        Map<ClusterNode, Shard> byMaster = new LinkedHashMap<>();
        for (String key : SiteWorkload.KEYS) {
            shardsByKey.put(key, byMaster.computeIfAbsent(site.cluster.masterOf(key), master -> new Shard()));
        }
        byMaster.forEach((master, shard) -> {
            shard.copies.add(master);
            shard.copies.addAll(site.cluster.replicasOf(master));
        });
        shards.clear();
        shards.addAll(byMaster.values());
        badDisks.clear();
        rearranged = false;
    }

    /** Returns the copies of a key at the last recovery, with the master first. */
    List<ClusterNode> copies(String key) {
        return List.copyOf(shardsByKey.get(key).copies);
    }

    /** Records a fault that can keep a machine from answering another. */
    void onDisturbed(int machine) {
        disturbed.set(machine);
    }

    void onHalfAlive(int machine) {
        halfAlive.set(machine);
    }

    /** Records a cut in one or both directions. */
    void onBrokenLink(int one, int other) {
        brokenLinks.add(new Link(one, other));
        brokenLinks.add(new Link(other, one));
    }

    void onHealed() {
        disturbed.clear();
        halfAlive.clear();
        brokenLinks.clear();
    }

    /** Records that an operator moves slots or copies, so that any node can hold any key. */
    void onRearranged() {
        rearranged = true;
    }

    void onBadDisk(List<ClusterNode> nodes) {
        badDisks.addAll(nodes);
    }

    /** Applies the guarantee's exception to nodes that have forgotten what they stored from {@code sinceMs} on. */
    void onOutdatedDisk(List<ClusterNode> nodes, long sinceMs) {
        onBadDisk(nodes);
        int machine = site.machineOf(nodes.get(0));
        for (Shard shard : shards) {
            if (!Collections.disjoint(holders(shard), nodes)) {
                site.startThread("oracle", () -> excuseIfUnrecognised(shard, machine, sinceMs));
            }
        }
    }

    private void excuseIfUnrecognised(Shard shard, int machine, long sinceMs) {
        for (long waitedMs = 0; shards.contains(shard); site.run(POLL_MS)) {
            boolean reachesAll = holders(shard).stream()
                    .map(site::machineOf)
                    .allMatch(other -> isHealthy(other) && reaches(machine, other));
            waitedMs += site.isUp(machine) && !reachesAll ? POLL_MS : 0;
            if (waitedMs > UNRECOGNISED_MS) {
                totals.outdated += excuse(shard, sinceMs) ? 1 : 0;
                return;
            }
        }
    }

    /** Excuses the shards that have fewer than half of their copies left. Any half has every confirmed write. */
    void onLossAccepted() {
        for (Shard shard : shards) {
            if (rearranged || 2 * intactMachines(shard).size() < shard.copies.size()) {
                totals.accepted += excuse(shard, 0) ? 1 : 0;
            }
        }
    }

    /** Returns true for the shard's first excuse. */
    private boolean excuse(Shard shard, long fromMs) {
        site.note("checker: " + shard.copies.stream().map(ClusterNode::name).toList() + " may lose writes from "
                + fromMs + "ms on");
        boolean first = shard.excusedFromMs == NEVER;
        shard.excusedFromMs = Math.min(shard.excusedFromMs, fromMs);
        return first;
    }

    boolean mayLose(String key, long confirmedAtMs) {
        Shard shard = shardsByKey.get(key);
        return shard != null && confirmedAtMs >= shard.excusedFromMs;
    }

    void onExcusedLoss(String key) {
        shardsByKey.get(key).hasLost = true;
    }

    /** Returns what each key must get through the {@link #gateways} while the present faults last. */
    Map<String, Service> demandService() {
        int required = (int) shards.stream()
                .filter(shard -> serviceOf(shard) != Service.NONE)
                .count();
        totals.required += required;
        totals.notRequired += shards.size() - required;
        Map<String, Service> demands = new TreeMap<>();
        shardsByKey.forEach((key, shard) -> demands.put(key, serviceOf(shard)));
        return demands;
    }

    private Service serviceOf(Shard shard) {
        if (rearranged || gateways().isEmpty()) {
            return Service.NONE;
        }
        List<Integer> intact = intactMachines(shard);
        boolean hasMajority = intact.stream()
                .anyMatch(one ->
                        2 * intact.stream().filter(other -> reaches(one, other)).count() > shard.copies.size());
        if (site.replicas() >= 2) {
            return hasMajority ? Service.CONFIRMED_WRITES : Service.NONE;
        } else if (!survivesWithFewCopies() || (repliesAreConfirmed && !hasMajority)) {
            return Service.NONE;
        }
        return hasMajority ? Service.CONFIRMED_WRITES : Service.PLAIN_WRITES;
    }

    /** Fewer than three copies survive either broken links, or the absence of one machine for each replica. */
    private boolean survivesWithFewCopies() {
        int away = site.machines() - healthy().size();
        return badDisks.isEmpty()
                && halfAlive.isEmpty()
                && 2 * away < site.machines()
                && away <= (brokenLinks.isEmpty() ? site.replicas() : 0);
    }

    /** Returns the healthy machines that reach all healthy machines, and whose disk still describes the site. */
    List<Integer> gateways() {
        return healthy().stream()
                .filter(machine -> Collections.disjoint(site.nodes(machine), badDisks))
                .filter(machine -> healthy().stream().allMatch(other -> reaches(machine, other)))
                .toList();
    }

    private List<ClusterNode> holders(Shard shard) {
        return rearranged ? site.cluster.nodes() : shard.copies;
    }

    private List<Integer> intactMachines(Shard shard) {
        return shard.copies.stream()
                .filter(node -> !badDisks.contains(node))
                .map(site::machineOf)
                .filter(this::isHealthy)
                .toList();
    }

    private List<Integer> healthy() {
        return IntStream.range(0, site.machines())
                .filter(this::isHealthy)
                .boxed()
                .toList();
    }

    private boolean isHealthy(int machine) {
        return site.isAwake(machine) && !halfAlive.get(machine) && !disturbed.get(machine);
    }

    private boolean reaches(int one, int other) {
        return !brokenLinks.contains(new Link(one, other));
    }
}
