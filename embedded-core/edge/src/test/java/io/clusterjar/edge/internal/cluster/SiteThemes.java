package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The sequences of faults with which an episode starts. Independent random faults would rarely produce them. */
final class SiteThemes {
    enum Theme {
        RANDOM_FAULTS,
        RESYNCS,
        FROZEN_MASTER,
        HUNG_DISK,
        FIREWALL,
        FULL_HEAP,
        BROKEN_LINK,
        LATE_BOOT,
        RESHARD,
        OPERATOR,
        LAGGING_COPY,
        WRONG_MTU,
        NO_SPACE_FOR_SNAPSHOT;

        /** Tests pin lower seeds, so those keep their themes. */
        private static final long FIRST_SEED_WITH_ALL = 100_000;

        static int countAt(long seed) {
            return seed < FIRST_SEED_WITH_ALL ? 11 : values().length;
        }
    }

    static final int BACKLOG_BYTES = 16 * 1024;
    private static final long FAILOVER_LIMIT_MS = 30_000;

    private final SimulatedSite site;
    private final Random random;
    private final SiteWorkload workload;
    private final SiteFaults faults;
    private final SiteOperator operator;
    private final SiteOracle oracle;

    /** A key of the shard on which the theme concentrates. */
    private final String key;

    private final ClusterNode master;
    private final List<ClusterNode> replicas;
    private final int home;
    private final int other;

    /** Chooses the shard and the machines for one episode of a healthy site. */
    SiteThemes(SimulatedSite site, SiteWorkload workload, SiteFaults faults, SiteOperator operator, SiteOracle oracle) {
        this.site = site;
        this.workload = workload;
        this.faults = faults;
        this.operator = operator;
        this.oracle = oracle;
        random = site.random;
        key = site.pick(SiteWorkload.KEYS);
        replicas = new ArrayList<>(oracle.copies(key));
        master = replicas.remove(0);
        Collections.shuffle(replicas, random);
        home = site.machineOf(master);
        other = (home + 1 + random.nextInt(site.machines() - 1)) % site.machines();
    }

    /** Injects the faults of a theme. Returns true if they must stay while availability is checked. */
    boolean play(Theme theme) throws InterruptedException {
        site.note("episode: " + theme + " around " + key + " on " + master.name());
        return switch (theme) {
            case RANDOM_FAULTS -> {
                faults.injectSome(7);
                yield false;
            }
            case RESYNCS -> passing(this::resyncInARow);
            case FROZEN_MASTER -> passing(this::wakeAReplacedMaster);
            case RESHARD -> passing(this::reshard);
            case OPERATOR -> passing(this::administer);
            case LAGGING_COPY -> passing(this::leaveALaggingCopy);
            case HUNG_DISK -> lasting(this::hangDisk);
            case FIREWALL -> lasting(() -> faults.dropIncoming(home));
            case FULL_HEAP -> lasting(() -> faults.fillHeap(home));
            case BROKEN_LINK -> lasting(this::breakLink);
            case LATE_BOOT -> lasting(this::bootLate);
            case WRONG_MTU -> lasting(this::writeBehindAWrongMtu);
            case NO_SPACE_FOR_SNAPSHOT -> lasting(this::cutPowerWithLittleSpace);
        };
    }

    private boolean passing(Runnable theme) throws InterruptedException {
        theme.run();
        if (random.nextInt(3) == 0) {
            faults.injectSome(3);
        }
        return false;
    }

    /** Some lasting faults hit a site that is still recovering from others. */
    private boolean lasting(Runnable theme) throws InterruptedException {
        if (random.nextInt(3) == 0) {
            faults.injectSome(3);
            faults.heal();
            machines().forEach(faults::start);
        }
        theme.run();
        return true;
    }

    /** One replica after another misses more than the backlog, and the master crashes while they catch up. */
    private void resyncInARow() {
        for (int index = 0; index < 20; index++) {
            store("filler" + index, 1);
        }
        for (ClusterNode replica : replicas) {
            workload.write(home, key, true);
            Fault dead =
                    faults.disturb(home, "drop-open " + master.name() + " " + replica.name() + " planes=replication");
            store("large", BACKLOG_BYTES + 1);
            workload.run(10);
            dead.close();
            workload.run(500 + random.nextInt(1500));
        }
        if (random.nextInt(3) > 0) { // without an acknowledgement, the master sends nothing after the snapshot
            replicas.forEach(replica -> faults.disturb(
                    home,
                    "partition " + replica.name() + " " + master.name() + " planes=replication oneWay=true mode=hold"));
        }
        workload.run(random.nextInt(10_000));
        faults.crash(home);
    }

    private void store(String name, int lengthBytes) {
        workload.clients.call(
                home, workload.clients.options(false), "SET", "{" + key + "}" + name, "x".repeat(lengthBytes));
    }

    /** The master of a quiet shard wakes before its network, and gets commands that change nothing in its old data. */
    private void wakeAReplacedMaster() {
        workload.writersPaused = true;
        workload.registers.call(home, key, SiteRegisters.Action.DEL);
        workload.run(random.nextInt(3000));
        Runnable wake = faults.freeze(home);
        long endMs = site.nowMs() + FAILOVER_LIMIT_MS;
        do {
            workload.run(3000);
        } while (!workload.registers.call(other, key, SiteRegisters.Action.SET).isEmpty() && site.nowMs() < endMs);
        site.note("machine " + home + " wakes");
        wake.run();
        workload.registers.call(
                home,
                key,
                site.pick(List.of(SiteRegisters.Action.DEL, SiteRegisters.Action.GET, SiteRegisters.Action.CAS)));
        workload.writersPaused = false;
        faults.runAWhile();
    }

    /** The nodes keep their heartbeats only if the driver hangs too, because in virtual time its calls fsync. */
    private void hangDisk() {
        site.frozen.set(home, random.nextInt(4) > 0);
        faults.hangDisk(home);
    }

    private void writeBehindAWrongMtu() {
        faults.dropLargePackets(home);
        store("large", DataPathFaults.MTU_BYTES);
    }

    /** After a power cut, each replica needs a snapshot. */
    private void cutPowerWithLittleSpace() {
        String value = DataPathFaults.noise(DataPathFaults.SPILLING_BYTES);
        workload.clients.call(home, workload.clients.options(true), "SET", "{" + key + "}large", value);
        faults.leaveNoSpaceForSnapshots(home);
        machines().forEach(faults::cutPower);
        machines().forEach(faults::start);
    }

    private void breakLink() {
        faults.breakLink(home, other, random.nextBoolean());
        faults.runAWhile();
        if (random.nextBoolean()) {
            site.nodes(other).forEach(operator::failOver);
        } else if (random.nextBoolean()) {
            int machine = random.nextInt(site.machines());
            faults.crash(machine);
            faults.runAWhile();
            faults.start(machine);
        }
    }

    private void bootLate() {
        machines().forEach(faults::cutPower);
        faults.breakLink(home, other, random.nextInt(4) == 0);
        machines().filter(machine -> machine != home).forEach(faults::start);
        workload.run(random.nextInt(20_000));
        faults.start(home);
    }

    /** A slot moves to a master whose replicas lag, and which then loses power. */
    private void reshard() {
        String moved = site.pick(SiteWorkload.KEYS.stream()
                .filter(each -> !oracle.copies(each).contains(master))
                .toList());
        faults.disturb(home, "partition " + master.name() + " rest planes=replication");
        operator.reshard(moved, oracle.copies(moved).get(0), master);
        workload.run(random.nextInt(2000));
        faults.cutPower(home);
    }

    private void administer() {
        operator.turnAofOff(random.nextBoolean() ? master : site.pick(oracle.copies(key)));
        for (int count = 1 + random.nextInt(5); count > 0; count--) {
            ClusterNode node = site.pick(oracle.copies(key));
            switch (random.nextInt(4)) {
                case 0 -> operator.failOver(node);
                case 1 -> operator.maintain(node);
                default -> operator.rearrange(node, site.pick(site.cluster.nodes()));
            }
            workload.run(random.nextInt(2000));
        }
        faults.crash(home);
    }

    /** One replica lags, so each confirmation needs both other copies. */
    private void leaveALaggingCopy() {
        List<ClusterNode> needed = new ArrayList<>(oracle.copies(key));
        if (replicas.size() > 1) {
            needed.remove(replicas.get(0));
            faults.disturb(
                    home, "partition " + master.name() + " " + replicas.get(0).name() + " planes=replication");
        }
        workload.write(home, key, true);
        if (replicas.size() > 1 && random.nextInt(3) == 0) {
            needed.forEach(node -> faults.disturb(site.machineOf(node), "partition " + node.name() + " rest"));
            operator.failOver(replicas.get(0));
            workload.run(random.nextInt(20_000));
            faults.crash(home);
        } else {
            cutPowerWithABadDisk(needed);
        }
    }

    /** One of the needed copies has a hung or outdated disk, and the other returns late. */
    private void cutPowerWithABadDisk(List<ClusterNode> needed) {
        Collections.shuffle(needed, random);
        int weak = site.machineOf(needed.get(0));
        int late = site.machineOf(needed.getLast());
        boolean hangs = random.nextBoolean();
        if (hangs) {
            faults.hangDisk(weak);
        } else {
            faults.copyDisk(weak);
        }
        for (int count = 0; count < 3; count++) {
            workload.run(100);
            workload.write(home, key, true);
        }
        machines().forEach(faults::cutPower);
        faults.heal();
        machines().filter(machine -> machine != late).forEach(faults::start);
        if (!hangs) { // in time to recognise the outdated disk
            workload.run(random.nextInt(9000));
            faults.start(late);
        }
    }

    private IntStream machines() {
        return IntStream.range(0, site.machines());
    }
}
