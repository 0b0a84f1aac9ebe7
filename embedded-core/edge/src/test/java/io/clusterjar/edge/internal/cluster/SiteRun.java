package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterjarException;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.cluster.SiteWorkload.Violation;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.config.QueueLimits;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One seed of the site simulation. An episode injects faults, checks what a majority of the machines serves while the
 * others stay away, and then checks the whole site after they have returned.
 */
final class SiteRun {
    /** Machines and replicas. */
    private static final int[][] SHAPES = {
        {3, 2}, {3, 1}, {4, 2}, {2, 1}, {3, 2}, {4, 1}, {3, 1}, {5, 2}, {3, 2}, {3, 0}
    };

    private static final int EPISODES = 2;
    private static final long RECOVERY_LIMIT_MS = 180_000;

    private final long seed;
    private final SimulatedSite site;
    private final Random random;
    private final SiteWorkload workload;
    private final SiteFaults faults;
    /** The length of the log when the site was last healthy. */
    private int healthyAt;

    /** Creates a run. {@code bug} can be null. */
    SiteRun(long seed, InjectedBug bug) {
        this.seed = seed;
        int[] shape = SHAPES[(int) (seed % SHAPES.length)];
        Random options = new Random(seed * 0x9e3779b97f4a7c15L);
        ServerVersion[] versions = ServerVersion.values();
        site = new SimulatedSite(seed, shape[0], shape[0], shape[1], seed % 3 == 2, builder -> {
            builder.version(
                            options.nextBoolean()
                                    ? ServerVersion.REDIS_7_2
                                    : versions[options.nextInt(versions.length)])
                    .config("appendfsync", options.nextInt(3) == 0 ? "always" : "everysec")
                    .config("auto-aof-rewrite-min-size", options.nextBoolean() ? "4kb" : "64mb");
            Handles.settings(builder)
                    .addCompletion(resolved -> resolved.config().outboxLimits(new QueueLimits(1_000_000, 1 << 30)));
            if (bug != null) {
                Handles.settings(builder)
                        .addCompletion(resolved -> resolved.config().inject(bug));
            }
        });
        random = site.random;
        workload = new SiteWorkload(site);
        faults = new SiteFaults(site, workload);
    }

    /** Returns the first violation, or null. */
    Violation check() throws InterruptedException {
        return check(null);
    }

    /** Like {@link #check()}, but each write also queues an event, which must reach a central server once. */
    Violation checkWithEvents() throws InterruptedException {
        try (SimulatedOutbox outbox = new SimulatedOutbox(site)) {
            workload.queuesEvents = true;
            machines().forEach(outbox::startForwarder);
            return check(outbox);
        }
    }

    private Violation check(SimulatedOutbox outbox) throws InterruptedException {
        try (site) {
            try {
                machines().forEach(faults::start);
                machines().forEach(workload::startWriter);
                recover();
                for (int episode = 0; episode < EPISODES; episode++) {
                    if (site.machines() > Math.max(3, 1 + site.replicas()) && random.nextInt(3) == 0) {
                        runResizes();
                    } else {
                        runEpisode();
                    }
                }
                if (outbox != null) {
                    workload.writersPaused = true;
                    workload.run(160_000); // longer than a request can stall
                    await(outbox::findBacklog);
                    workload.checkEvents(outbox.delivered());
                }
                return null;
            } catch (Violation e) {
                return new Violation(e.property, "seed " + seed + ", " + e.getMessage() + "\n" + site.describe());
            } catch (RuntimeException e) {
                throw new IllegalStateException("seed " + seed + ": " + e + "\n" + String.join("\n", site.log), e);
            }
        }
    }

    private void injectFaults() throws InterruptedException {
        workload.run(random.nextInt(3000));
        for (int count = 1 + random.nextInt(7); count > 0; count--) {
            faults.injectOne();
            excuseUnrecognisedDisk();
            workload.run(random.nextInt(List.of(300, 3000, 12_000, 30_000).get(random.nextInt(4))));
        }
        faults.heal();
    }

    /** Removes a machine under faults, and adds it again with an empty disk under further faults. */
    private void runResizes() throws InterruptedException {
        int leaving = random.nextInt(site.machines());
        faults.keepsAddresses = true;
        resizeUnderFaults(leaving, false);
        await(() -> tryResize(leaving, false));
        faults.keepsAddresses = false;
        workload.checkSafety();

        faults.crash(leaving);
        faults.replace(leaving);
        resizeUnderFaults(leaving, true);
        if (faults.hasAffectedADisk() && site.health(0).toString().matches(".*no copy of slots \\d+ is reachable.*")) {
            site.acceptDataLoss(0); // a new shard has lost its only copy, which has no confirmed write
        }
        await(() -> tryResize(leaving, true));
        recover();
    }

    private void resizeUnderFaults(int machine, boolean add) throws InterruptedException {
        AtomicBoolean returned = new AtomicBoolean();
        site.startThread("operator", () -> {
            site.note("result: " + tryResize(machine, add));
            returned.set(true);
        });
        injectFaults();
        machines().forEach(faults::start);
        await(() -> returned.get() ? "" : "the resize has not returned");
        excuseUnrecognisedDisk();
    }

    /** Returns the cause of a failure, or an empty string. */
    private String tryResize(int machine, boolean add) {
        site.note((add ? "add " : "remove ") + machine);
        try {
            site.resize((machine + 1) % site.machines(), machine, add);
            return "";
        } catch (ClusterjarException e) {
            return e.getMessage();
        }
    }

    private void runEpisode() throws InterruptedException {
        injectFaults();
        while (2 * up().size() <= site.machines()) {
            faults.start(random.nextInt(site.machines()));
        }
        if (up().size() < site.machines()) {
            checkMajority();
        }
        machines().forEach(faults::start);
        recover();
    }

    /** Without a fault of a disk, the running machines hold a current copy if each shard has one more than is away. */
    private void checkMajority() {
        int away = site.machines() - up().size();
        int copies = 1 + site.replicas();
        boolean mustServe = !faults.hasAffectedADisk() && away <= copies / 2 && site.replicas() > 0;
        boolean mustConfirm = mustServe && copies - away > copies / 2;
        site.note(away + " machines stay away");
        await(() -> {
            String failure = findRejection(mustConfirm);
            boolean explained = up().stream()
                    .allMatch(machine -> site.health(machine).toString().contains("accept-data-loss"));
            return explained && !mustServe ? "" : failure;
        });
        excuseUnrecognisedDisk();
        workload.checkSafety();
        if (random.nextInt(3) == 0 && !findRejection(false).isEmpty()) {
            acceptTheLoss();
        }
    }

    /** Follows the advice of the health, for machines that never return with their disks. */
    private void acceptTheLoss() {
        site.acceptDataLoss(up().get(0));
        workload.forgetWrites();
        await(() -> findRejection(false));
        int[] replaced = machines().filter(machine -> !site.isUp(machine)).toArray();
        IntStream.of(replaced).forEach(faults::replace);
        IntStream.of(replaced).forEach(machine -> await(() -> tryResize(machine, true)));
    }

    private void recover() {
        await(() -> {
            String misplacement = site.misplacement(site.machines());
            return machines()
                    .filter(machine -> !site.isClean(machine))
                    .mapToObj(machine -> "machine " + machine + " is " + site.health(machine))
                    .findFirst()
                    .orElse(misplacement.isEmpty() ? findRejection(true) : misplacement);
        });
        excuseUnrecognisedDisk();
        workload.checkSafety();
        faults.reset();
        healthyAt = site.log.size();
    }

    /** Applies the one exception of the guarantee: an outdated copy waited in vain for one that could recognise it. */
    private void excuseUnrecognisedDisk() {
        List<String> since = site.log.subList(healthyAt, site.log.size());
        if (faults.outdatedNodes().stream().anyMatch(node -> since.stream()
                .anyMatch(line -> line.contains(node.name() + " continues without the")))) {
            workload.forgetWrites();
        }
    }

    private String findRejection(boolean confirm) {
        for (String key : SiteWorkload.KEYS) {
            int machine = up().get(random.nextInt(up().size()));
            String failure = workload.write(machine, key, confirm);
            if (!failure.isEmpty()) {
                return "machine " + machine + " rejects " + key + ": " + failure;
            }
        }
        return "";
    }

    private void await(Supplier<String> obstacle) {
        long deadlineMs = site.nowMs() + RECOVERY_LIMIT_MS;
        for (String found = obstacle.get(); !found.isEmpty(); found = obstacle.get()) {
            if (site.nowMs() > deadlineMs) {
                throw new Violation(Violation.Property.AVAILABLE, found);
            }
            excuseUnrecognisedDisk();
            workload.run(1000);
        }
    }

    private IntStream machines() {
        return IntStream.range(0, site.machines());
    }

    private List<Integer> up() {
        return machines().filter(site::isUp).boxed().toList();
    }
}
