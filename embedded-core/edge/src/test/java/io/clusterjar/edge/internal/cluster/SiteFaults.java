package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.simulation.plan.FaultSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Injects random faults into a simulated site. Between two calls of {@link #reset}, at most one disk is affected. */
final class SiteFaults {
    private static final int NONE = -1;

    private final SimulatedSite site;
    private final SiteWorkload workload;
    private final Random random;
    private final List<Fault> active = new ArrayList<>();
    private int affectedDisk = NONE;
    /** The old copy of the affected disk, to which it has yet to return. */
    private Fault oldCopy;

    private boolean outdated;
    /** True while an operator refers to a machine by its address. */
    boolean keepsAddresses;

    SiteFaults(SimulatedSite site, SiteWorkload workload) {
        this.workload = workload;
        this.site = site;
        random = site.random;
    }

    void injectOne() throws InterruptedException {
        int machine = random.nextInt(site.machines());
        switch (random.nextInt(20)) {
            case 0, 1 -> crash(machine);
            case 2 -> {
                crash(machine);
                start(machine);
            }
            case 3 -> cutPower();
            case 4 -> close(machine);
            case 5, 6 -> start(machine);
            case 7, 8 -> disturbNetwork(machine);
            case 9 -> stepClock(machine);
            case 10, 11, 12 -> affectDisk(machine);
            case 13, 16 -> disturbAddresses(machine);
            case 14 -> slowDown(machine);
            case 15 -> inject("full-heap " + names(machine));
            case 17, 18 -> leaveOnlyALaggingReplica();
            default -> heal();
        }
    }

    void crash(int machine) {
        if (site.isUp(machine)) {
            site.crash(machine, random.nextBoolean() ? CrashMode.PROCESS : CrashMode.POWER_LOSS);
        }
    }

    /** Cuts the power of a machine. A file can then be longer than the data that reached the disk. */
    private void cutPower(int machine) {
        site.crash(machine, CrashMode.POWER_LOSS);
        if (random.nextInt(4) == 0) {
            damage(machine, "mode=extra-zeros bytes=" + pick("1", "512", "4096"));
        }
    }

    /** Cuts the power of all machines. Some return at once. */
    private void cutPower() {
        machines().filter(site::isUp).forEach(this::cutPower);
        machines().filter(machine -> random.nextInt(3) > 0).forEach(this::start);
    }

    private void close(int machine) throws InterruptedException {
        if (site.isUp(machine)) {
            site.close(machine);
        }
    }

    void start(int machine) {
        if (site.isUp(machine)) {
            return;
        }
        if (machine == affectedDisk && oldCopy != null) {
            site.note("the disk of " + machine + " returns to its old copy");
            oldCopy.close();
            oldCopy = null;
            outdated = true;
        }
        site.start(machine, false);
    }

    /** Starts a machine that is down with an empty disk. */
    void replace(int machine) {
        if (machine == affectedDisk && oldCopy != null) {
            oldCopy.close();
            oldCopy = null;
        }
        site.start(machine, true);
    }

    private void disturbNetwork(int machine) {
        int other = random.nextInt(site.machines());
        String links = names(machine) + " " + (other == machine ? "rest" : names(other));
        inject(
                switch (random.nextInt(8)) {
                    case 0, 1 -> "partition " + links;
                    case 2 -> "partition " + links + " oneWay=true";
                    case 3 -> "partition " + links + " planes=" + pick("replication", "bus");
                    case 4 -> "cut " + links + " planes=replication";
                    case 5, 6 -> "drop-open " + links + pick("", " planes=replication", " planes=bus");
                    default -> "latency " + links + " latency=" + pick("20ms", "300ms") + " jitter=20ms";
                });
    }

    /** Lets one replica fall behind, and then removes the other copies, but not their machines, which still vote. */
    private void leaveOnlyALaggingReplica() {
        List<ClusterNode> replicas = site.cluster.replicas();
        ClusterNode lagging = replicas.isEmpty() ? null : replicas.get(random.nextInt(replicas.size()));
        ClusterNode master = lagging == null ? null : lagging.master().orElse(null);
        if (master == null || master.equals(lagging)) { // after a swap, it can have its own address as the master's
            return;
        }
        List<ClusterNode> others = new ArrayList<>(site.cluster.replicasOf(master));
        others.remove(lagging);
        others.add(master);
        inject("partition " + master.name() + " " + lagging.name() + " planes=replication");
        workload.run(3000);
        others.forEach(node -> inject("partition " + node.name() + " rest"));
        workload.run(random.nextInt(20_000));
    }

    private void stepClock(int machine) {
        String offset = pick("-90s", "90s", "-3s", "-30d", "30d");
        site.nodes(machine).forEach(node -> inject("skew " + node.name() + " offset=" + offset));
    }

    private void slowDown(int machine) {
        String fault = pick("slow-disk %s duration=700ms", "pause %s duration=3s", "pause %s duration=9s");
        if (site.isUp(machine)) {
            site.nodes(machine).stream()
                    .filter(ClusterNode::isRunning)
                    .forEach(node -> inject(fault.formatted(node.name())));
        }
    }

    private void affectDisk(int machine) {
        if (affectedDisk != NONE || site.replicas() == 0) {
            return;
        }
        affectedDisk = machine;
        int kind = random.nextInt(6);
        if (kind < 2) {
            oldCopy = injectForGood("rollback-disk " + names(machine));
            return;
        }
        crash(machine);
        if (kind == 2) {
            injectForGood("lose-disk " + names(machine));
        } else {
            outdated = true; // a file without its end looks like an older version
            damage(
                    machine,
                    "mode=" + pick("torn-tail", "zeroed-tail", "changed-byte", "empty", "missing") + " file="
                            + pick("*.incr.aof", "*.incr.aof", "*.base.*", "*.manifest", "nodes.conf", "promise")
                            + " bytes=" + (1 + random.nextInt(2000)));
        }
        if (random.nextBoolean()) {
            start(machine);
        }
    }

    private void damage(int machine, String parameters) {
        try {
            injectForGood("damage-file "
                    + site.nodes(machine)
                            .get(random.nextInt(1 + site.replicas()))
                            .name() + " " + parameters);
        } catch (RuntimeException e) {
            assertThat(e).hasMessageContaining("matches no file");
        }
    }

    private void disturbAddresses(int machine) {
        if (!site.usesNames) {
            swapAddresses(machine, random.nextInt(site.machines()));
            return;
        }
        if (random.nextBoolean()) {
            inject("dns " + pick("all", names(machine)) + pick(" fail=true", " delay=9s", " delay=2s fail=true"));
        }
        if (random.nextBoolean() && !keepsAddresses) {
            crash(machine);
            start(machine);
            injectForGood("address " + names(machine) + " permanent=true host=127.0.0." + (2 + random.nextInt(3)));
        }
    }

    private void swapAddresses(int one, int other) {
        if (one != other && !keepsAddresses) {
            crash(one);
            crash(other);
            injectForGood("address " + names(one) + " swapWith=" + names(other));
            start(one);
        }
    }

    private void inject(String fault) {
        active.add(injectForGood(fault));
    }

    private Fault injectForGood(String fault) {
        site.note(fault);
        return site.cluster.inject(FaultSpec.parse(fault));
    }

    /** Heals everything but the machines that are down. */
    void heal() {
        site.note("heal");
        active.forEach(Fault::close);
        active.clear();
    }

    /** Returns true if a disk has been lost, damaged or rolled back. */
    boolean hasAffectedADisk() {
        return affectedDisk != NONE && oldCopy == null;
    }

    /** Returns the nodes that have returned from an old copy. */
    List<ClusterNode> outdatedNodes() {
        return outdated ? site.nodes(affectedDisk) : List.of();
    }

    /** Allows the next fault of a disk, once the site has recovered. */
    void reset() {
        if (oldCopy == null) {
            affectedDisk = NONE;
            outdated = false;
        }
    }

    private IntStream machines() {
        return IntStream.range(0, site.machines());
    }

    private String names(int machine) {
        return site.nodes(machine).stream().map(ClusterNode::name).collect(Collectors.joining(","));
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
