package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterjarException;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.cluster.SiteOracle.Service;
import io.clusterjar.edge.internal.cluster.SiteThemes.Theme;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.config.SimulatedDisk;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One seed of the site simulation. An episode injects faults, checks what the site serves while some of them stay, and
 * then checks the whole site after they have ended. The seed selects the shape and the theme of the first episode.
 */
final class SiteRun {
    /** Machines and replicas. The length shares no factor with the number of themes, so every pair occurs. */
    private static final int[][] SHAPES = {
        {3, 2}, {3, 2}, {3, 2}, {3, 2}, {3, 2}, {3, 2}, {3, 2}, {3, 2}, {3, 2}, {3, 2},
        {3, 2}, {3, 2}, {3, 1}, {4, 2}, {2, 1}, {4, 1}, {3, 0}, {5, 2}, {3, 1}, {3, 2}
    };

    /** These have found a fault with {@code confirmReplies(false)}, which two in seven of the other seeds have too. */
    private static final Set<Long> UNCONFIRMED_SEEDS = Set.of(167L, 560L, 20_782L);

    private static final long RECOVERY_LIMIT_MS = 180_000;

    /** Most of a run's time goes into the drivers' polls. Lower seeds, and a quarter of the rest, run all of them. */
    private static final long FIRST_SEED_WITH_BACKOFF = 200;

    private final String name;
    private final Theme firstTheme;
    private final SimulatedSite site;
    private final Random random;
    private final SiteOracle oracle;
    private final SiteWorkload workload;
    private final SiteOperator operator;
    private final SiteFaults faults;
    private SimulatedOutbox outbox;
    private boolean themeOnly;

    private record Options(
            ServerVersion version,
            boolean fsyncsAlways,
            boolean rewritesOften,
            boolean slowResyncs,
            boolean queuesEvents,
            boolean usesNames,
            boolean driversBackOff,
            boolean confirmsReplies) {
        static Options draw(long seed, Theme theme) {
            Random random = new Random(seed * 0x9e3779b97f4a7c15L);
            ServerVersion[] versions = ServerVersion.values();
            return new Options(
                    random.nextBoolean() ? ServerVersion.REDIS_7_2 : versions[random.nextInt(versions.length)],
                    random.nextInt(3) < (theme == Theme.HUNG_DISK ? 2 : 1),
                    random.nextBoolean(),
                    random.nextInt(3) == 0 || theme == Theme.RESYNCS,
                    random.nextInt(4) == 0,
                    random.nextInt(3) == 0,
                    random.nextInt(4) > 0 && seed >= FIRST_SEED_WITH_BACKOFF,
                    seed % 7 != 1 && seed % 7 != 4 && !UNCONFIRMED_SEEDS.contains(seed));
        }
    }

    /** Creates a run that adds to {@code totals}. {@code bug} can be null. */
    SiteRun(long seed, InjectedBug bug, SiteOracle.Totals totals) {
        int[] shape = SHAPES[(int) (seed % SHAPES.length)];
        firstTheme = Theme.values()[(int) (seed % Theme.countAt(seed))];
        Options options = Options.draw(seed, firstTheme);
        name = "seed " + seed + " (" + shape[0] + " machines, replicas=" + shape[1] + ")";
        site = new SimulatedSite(seed, shape[0], shape[0], shape[1], options.usesNames, builder -> {
            builder.version(options.version)
                    .config("appendfsync", options.fsyncsAlways ? "always" : "everysec")
                    .config("auto-aof-rewrite-min-size", options.rewritesOften ? "4kb" : "64mb")
                    .config("repl-backlog-size", options.slowResyncs ? "" + SiteThemes.BACKLOG_BYTES : "1mb");
            Handles.settings(builder).addCompletion(resolved -> {
                SiteSettings.outboxLimits(resolved.config(), new QueueLimits(1_000_000, 1 << 30));
                resolved.config().simulatedDisk(new SimulatedDisk(options.slowResyncs ? 100 : 0));
                SiteSettings.confirmReplies(resolved.config(), options.confirmsReplies);
                if (bug != null) {
                    resolved.config().inject(bug);
                }
            });
        });
        site.note(options.toString());
        site.driversBackOff = options.driversBackOff;
        random = site.random;
        oracle = new SiteOracle(site, totals);
        oracle.repliesAreConfirmed = options.confirmsReplies;
        workload = new SiteWorkload(site, oracle);
        workload.queuesEvents = options.queuesEvents;
        workload.clients.repliesAreConfirmed = options.confirmsReplies;
        operator = new SiteOperator(site, workload, oracle);
        faults = new SiteFaults(site, workload, oracle, operator);
    }

    /** Like {@link #check}, but ends after the episode with the seed's theme. */
    Violation checkTheme() throws InterruptedException {
        themeOnly = true;
        return check();
    }

    /** Returns the first violation, or null. */
    Violation check() throws InterruptedException {
        NodeLogs logs = new NodeLogs(site);
        if (Boolean.getBoolean("clusterjar.test.siteLogs")) {
            logs.start();
        }
        try {
            if (workload.queuesEvents) {
                runWithEvents();
            } else {
                runEpisodes();
            }
            return null;
        } catch (Violation e) {
            site.note("checker: not " + e.property);
            return new Violation(name, e, site.describe());
        } catch (RuntimeException e) {
            throw new IllegalStateException(name + ": " + e + "\n" + String.join("\n", site.log), e);
        } finally {
            logs.close();
            site.close();
            if (outbox != null) {
                outbox.close();
            }
        }
    }

    /** Each write also queues an event, which must reach a central server once. */
    private void runWithEvents() throws InterruptedException {
        outbox = new SimulatedOutbox(site);
        machines().forEach(outbox::startForwarder);
        runEpisodes();
        workload.writersPaused = true;
        outbox.stalls = false;
        workload.run(15_000); // longer than a write can take
        await(outbox::findBacklog);
        workload.checkEvents(outbox.delivered());
        if (outbox.reportedLost > 0) {
            throw new Violation(Violation.Property.SAFE, outbox.reportedLost + " events were reported as lost");
        }
    }

    private void runEpisodes() throws InterruptedException {
        machines().forEach(faults::start);
        machines().forEach(workload::startWriter);
        recover();
        runEpisode(firstTheme);
        if (themeOnly) {
            return;
        }
        if (site.machines() > 3 && random.nextInt(3) > 0) {
            runResizes();
        } else {
            runEpisode(Theme.RANDOM_FAULTS);
        }
    }

    /** Removes a machine under faults, and adds it again with an empty disk under further faults. */
    private void runResizes() throws InterruptedException {
        int leaving = random.nextInt(site.machines());
        site.note("episode: resizes");
        oracle.onRearranged();
        faults.keepsAddresses = true;
        resizeUnderFaults(leaving, false);
        await(() -> tryResize(leaving, false));
        faults.keepsAddresses = false;
        workload.checkSafety();

        faults.crash(leaving);
        faults.replace(leaving);
        resizeUnderFaults(leaving, true);
        if (faults.hasAffectedADisk()
                && site.health(0).toString().matches(".*no (intact )?copy of slots \\d+ is (reachable|left).*")) {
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
        workload.run(random.nextInt(3000));
        faults.injectSome(7);
        faults.heal();
        machines().forEach(faults::start);
        await(() -> returned.get() ? "" : "the resize has not returned");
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

    private void runEpisode(Theme theme) throws InterruptedException {
        workload.run(random.nextInt(3000));
        if (new SiteThemes(site, workload, faults, operator, oracle).play(theme)) {
            Map<String, Service> demands = oracle.demandService();
            awaitService(demands);
            workload.run(random.nextInt(30_000)); // the site may not have reacted yet, or may undo its repair
            awaitService(demands);
            faults.heal();
        } else {
            faults.heal();
            while (2 * up().size() <= site.machines()) {
                faults.start(random.nextInt(site.machines()));
            }
            if (up().size() < site.machines()) {
                checkMajority();
            }
        }
        machines().forEach(faults::start);
        recover();
    }

    private void awaitService(Map<String, Service> demands) {
        List<Integer> gateways = oracle.gateways();
        site.note("checker: machines " + gateways + " must serve " + demands);
        await(() -> findRejection(gateways, demands::get));
    }

    /** While machines stay away, the others serve what they must. They serve the rest too, or name the remedy. */
    private void checkMajority() {
        awaitService(oracle.demandService());
        if (workload.clients.repliesAreConfirmed) {
            return; // a shard without a majority answers nothing
        }
        await(() -> up().stream()
                        .allMatch(machine -> site.health(machine).toString().contains("accept-data-loss"))
                ? ""
                : findRejection(Service.PLAIN_WRITES));
        workload.checkSafety();
        if (random.nextInt(3) == 0 && !findRejection(Service.PLAIN_WRITES).isEmpty()) {
            acceptTheLoss();
        }
    }

    /** Follows the advice of the health, for machines that never return with their disks. */
    private void acceptTheLoss() {
        site.acceptDataLoss(up().get(0));
        oracle.onLossAccepted();
        await(() -> findRejection(Service.PLAIN_WRITES));
        int[] replaced = machines().filter(machine -> !site.isUp(machine)).toArray();
        IntStream.of(replaced).forEach(faults::replace);
        IntStream.of(replaced).forEach(machine -> await(() -> tryResize(machine, true)));
    }

    private void recover() {
        await(() -> firstOf(List.of(
                this::findDisorder,
                () -> findRejection(Service.CONFIRMED_WRITES),
                () -> workload.registers.readAll(site.pick(up())),
                this::findDisorder)));
        workload.checkRecovered();
        oracle.onRecovered();
        faults.reset();
    }

    private static String firstOf(List<Supplier<String>> obstacles) {
        return obstacles.stream()
                .map(Supplier::get)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse("");
    }

    private String findDisorder() {
        return machines()
                .filter(machine -> !site.isClean(machine))
                .mapToObj(machine -> "machine " + machine + " is " + site.health(machine))
                .findFirst()
                .orElseGet(() -> site.misplacement(site.machines()));
    }

    private String findRejection(Service service) {
        return findRejection(up(), key -> service);
    }

    private String findRejection(List<Integer> gateways, Function<String, Service> demands) {
        for (String key : SiteWorkload.KEYS) {
            if (demands.apply(key) == Service.NONE) {
                continue;
            }
            int machine = site.pick(gateways);
            boolean confirm = demands.apply(key) == Service.CONFIRMED_WRITES;
            String failure = workload.write(machine, key, confirm);
            if (confirm && failure.isEmpty()) {
                failure = workload.readBack(machine, key);
            }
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
