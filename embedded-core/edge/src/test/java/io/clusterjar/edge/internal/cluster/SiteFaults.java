package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.simulation.plan.FaultSpec;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Injects faults into a simulated site, and reports them to the {@link SiteOracle}. Between two calls of {@link
 * #reset}, at most one disk loses data.
 */
final class SiteFaults {
    private static final int NONE = -1;

    private final SimulatedSite site;
    private final SiteWorkload workload;
    private final Random random;
    private final SiteOracle oracle;
    private final SiteOperator operator;
    private final List<Runnable> repairs = new ArrayList<>();
    private final BitSet hungDisks = new BitSet();
    private int affectedDisk = NONE;
    /** The old copy of the affected disk, to which it has yet to return. */
    private Fault oldCopy;

    private long copiedAtMs;
    /** True while an operator refers to a machine by its address. */
    boolean keepsAddresses;

    SiteFaults(SimulatedSite site, SiteWorkload workload, SiteOracle oracle, SiteOperator operator) {
        this.oracle = oracle;
        this.operator = operator;
        this.workload = workload;
        this.site = site;
        random = site.random;
    }

    /** Injects between one and {@code max} random faults, and lets time pass after each. */
    void injectSome(int max) throws InterruptedException {
        for (int count = 1 + random.nextInt(max); count > 0; count--) {
            injectOne();
            runAWhile();
        }
    }

    void runAWhile() {
        workload.run(random.nextInt(site.pick(List.of(300, 3000, 12_000, 30_000))));
    }

    private void injectOne() throws InterruptedException {
        int machine = random.nextInt(site.machines());
        switch (random.nextInt(25)) {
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
            case 10 -> copyDisk(machine);
            case 11, 12 -> damageDisk(machine);
            case 13, 16 -> disturbAddresses(machine);
            case 14 -> slowDown(machine);
            case 15 -> fillHeap(machine);
            case 17, 18 -> leaveOnlyALaggingReplica();
            case 19 -> hangDisk(machine);
            case 20 -> dropIncoming(machine);
            case 21 -> freeze(machine);
            case 22 -> operator.failOver(site.pick(site.nodes(machine)));
            case 23 -> operator.maintain(site.pick(site.nodes(machine)));
            default -> heal();
        }
    }

    void crash(int machine) {
        if (site.isUp(machine)) {
            site.crash(machine, random.nextBoolean() ? CrashMode.PROCESS : CrashMode.POWER_LOSS);
        }
    }

    /** Cuts the power of a machine. A file can then be longer than the data that reached the disk. */
    void cutPower(int machine) {
        site.crash(machine, CrashMode.POWER_LOSS);
        if (random.nextInt(4) == 0) {
            damage(site.pick(site.nodes(machine)), "mode=extra-zeros bytes=" + site.pick("1", "512", "4096"));
        }
    }

    /** Cuts the power of all machines. Some return at once. */
    private void cutPower() {
        machines().filter(site::isUp).forEach(this::cutPower);
        machines().filter(machine -> random.nextInt(3) > 0).forEach(this::start);
    }

    private void close(int machine) throws InterruptedException {
        if (site.isAwake(machine) && !hungDisks.get(machine)) {
            site.close(machine);
        }
    }

    void start(int machine) {
        if (site.isUp(machine) || hungDisks.get(machine)) {
            return;
        }
        if (machine == affectedDisk && oldCopy != null) {
            site.note("the disk of " + machine + " returns to its old copy");
            oldCopy.close();
            oldCopy = null;
            oracle.onOutdatedDisk(site.nodes(machine), copiedAtMs);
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

    /** Keeps every fsync from returning. Only a power cycle ends that, and the machine cannot start meanwhile. */
    void hangDisk(int machine) {
        if (site.isUp(machine) && !hungDisks.get(machine)) {
            oracle.onHalfAlive(machine);
            hungDisks.set(machine);
            site.nodes(machine).forEach(node -> inject("slow-disk " + node.name() + " duration=1h"));
        }
    }

    void fillHeap(int machine) {
        oracle.onHalfAlive(machine);
        inject("full-heap " + names(machine));
    }

    void dropIncoming(int machine) {
        site.note("a firewall drops the connections to " + machine);
        oracle.onHalfAlive(machine);
        repairs.add(new Firewall(site, machine, false).inject());
    }

    void dropLargePackets(int machine) {
        oracle.onHalfAlive(machine);
        repairs.add(DataPathFaults.dropLargePackets(site, machine));
    }

    void leaveNoSpaceForSnapshots(int machine) {
        oracle.onHalfAlive(machine);
        repairs.add(DataPathFaults.leaveNoSpaceForSnapshots(site, machine));
    }

    /** Suspends a machine and its network. Returns an action that wakes only the machine. */
    Runnable freeze(int machine) {
        site.frozen.set(machine, site.isUp(machine));
        List<Fault> pauses = site.nodes(machine).stream()
                .filter(ClusterNode::isRunning)
                .map(node -> injectForGood("pause " + node.name()))
                .toList();
        Runnable wake = () -> {
            site.frozen.clear(machine);
            pauses.forEach(Fault::close);
        };
        repairs.add(wake);
        disturb(machine, "partition " + names(machine) + " rest");
        return wake;
    }

    void breakLink(int from, int to, boolean oneWay) {
        oracle.onBrokenLink(from, to);
        inject("partition " + names(from) + " " + names(to) + " oneWay=" + oneWay);
    }

    private void disturbNetwork(int machine) {
        int other = random.nextInt(site.machines());
        String links = names(machine) + " " + (other == machine ? "rest" : names(other));
        disturb(
                machine,
                switch (random.nextInt(8)) {
                    case 0, 1 -> "partition " + links;
                    case 2 -> "partition " + links + " oneWay=true";
                    case 3 -> "partition " + links + " planes=" + site.pick("replication", "bus");
                    case 4 -> "cut " + links + " planes=replication";
                    case 5, 6 -> "drop-open " + links + site.pick("", " planes=replication", " planes=bus");
                    default -> "latency " + links + " latency=" + site.pick("20ms", "300ms") + " jitter=20ms";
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
        disturb(site.machineOf(lagging), "partition " + master.name() + " " + lagging.name() + " planes=replication");
        workload.run(3000);
        others.forEach(node -> disturb(site.machineOf(node), "partition " + node.name() + " rest"));
        workload.run(random.nextInt(20_000));
    }

    private void stepClock(int machine) {
        String offset = site.pick("-90s", "90s", "-3s", "-30d", "30d");
        site.nodes(machine).forEach(node -> inject("skew " + node.name() + " offset=" + offset));
    }

    private void slowDown(int machine) {
        String fault = site.pick("slow-disk %s duration=700ms", "pause %s duration=3s", "pause %s duration=9s");
        if (site.isUp(machine)) {
            site.nodes(machine).stream()
                    .filter(ClusterNode::isRunning)
                    .forEach(node -> disturb(machine, fault.formatted(node.name())));
        }
    }

    /** Takes a copy of a disk, to which it returns at the machine's next start. */
    void copyDisk(int machine) {
        if (claimDisk(machine)) {
            copiedAtMs = site.nowMs();
            oldCopy = injectForGood("rollback-disk " + names(machine));
        }
    }

    /** Returns false if the guarantee covers no further fault of a disk. */
    private boolean claimDisk(int machine) {
        if (affectedDisk != NONE || site.replicas() == 0) {
            return false;
        }
        affectedDisk = machine;
        return true;
    }

    private void damageDisk(int machine) {
        if (!claimDisk(machine)) {
            return;
        }
        crash(machine);
        if (random.nextInt(4) == 0) {
            oracle.onBadDisk(site.nodes(machine));
            injectForGood("lose-disk " + names(machine));
        } else {
            damageAnyFile(site.pick(site.nodes(machine)));
        }
        if (random.nextBoolean()) {
            start(machine);
        }
    }

    private void damageAnyFile(ClusterNode node) {
        String mode = site.pick("torn-tail", "zeroed-tail", "changed-byte", "empty", "missing");
        String file = site.pick("*.incr.aof", "*.incr.aof", "*.base.*", "*.manifest", "nodes.conf", "promise");
        damage(node, "mode=" + mode + " file=" + file + " bytes=" + (1 + random.nextInt(2000)));
        if (file.equals("*.incr.aof") && !mode.equals("missing")) {
            oracle.onOutdatedDisk(List.of(node), 0); // an AOF without its end looks like an older version
        } else {
            oracle.onBadDisk(List.of(node));
        }
    }

    private void damage(ClusterNode node, String parameters) {
        try {
            injectForGood("damage-file " + node.name() + " " + parameters);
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
            machines().forEach(oracle::onDisturbed);
            inject("dns " + site.pick("all", names(machine))
                    + site.pick(" fail=true", " delay=9s", " delay=2s fail=true"));
        }
        if (random.nextBoolean() && !keepsAddresses && !hungDisks.get(machine)) {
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

    /** Injects a fault that can keep a machine from answering. */
    Fault disturb(int machine, String fault) {
        oracle.onDisturbed(machine);
        return inject(fault);
    }

    private Fault inject(String text) {
        Fault fault = injectForGood(text);
        repairs.add(fault::close);
        return fault;
    }

    private Fault injectForGood(String fault) {
        site.note(fault);
        return site.cluster.inject(FaultSpec.parse(fault));
    }

    /** Heals everything but the machines that are down. Those with a hung disk lose power. */
    void heal() {
        site.note("heal");
        hungDisks.stream().filter(site::isUp).forEach(this::cutPower);
        hungDisks.clear();
        repairs.forEach(Runnable::run);
        repairs.clear();
        oracle.onHealed();
    }

    /** Returns true if a disk has been lost, damaged or rolled back. */
    boolean hasAffectedADisk() {
        return affectedDisk != NONE && oldCopy == null;
    }

    /** Allows the next fault of a disk, once the site has recovered. */
    void reset() {
        if (oldCopy == null) {
            affectedDisk = NONE;
        }
    }

    private IntStream machines() {
        return IntStream.range(0, site.machines());
    }

    private String names(int machine) {
        return site.nodes(machine).stream().map(ClusterNode::name).collect(Collectors.joining(","));
    }
}
