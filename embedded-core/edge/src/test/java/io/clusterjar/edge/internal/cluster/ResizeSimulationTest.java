package io.clusterjar.edge.internal.cluster;

import static io.clusterjar.edge.internal.cluster.ResizedSite.names;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.site.slots.SlotMove;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.testing.Tier;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Resizes sites under confirmed writes, with faults at chosen requests of a move. {@code -Dclusterjar.test.seeds} sets
 * the number of seeds, and {@code -Dclusterjar.test.seed} the first.
 */
@Tag("slow")
class ResizeSimulationTest {
    static LongStream seeds() {
        long first = Long.getLong("clusterjar.test.seed", 0);
        return LongStream.range(first, first + Long.getLong("clusterjar.test.seeds", Tier.select(1, 1, 4)));
    }

    static Stream<InjectedBug> rules() {
        return Stream.of(InjectedBug.values())
                .filter(rule -> rule.name().startsWith("SITE_MOVE_"))
                .filter(rule -> Tier.isLong() || rule == InjectedBug.SITE_MOVE_DELETES_UNCONFIRMED);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldFinishByItselfAndKeepConfirmedWritesUnderFaults(long seed) throws InterruptedException {
        new Run(seed).check();
    }

    @ParameterizedTest
    @MethodSource("rules")
    void shouldLoseAConfirmedWriteOnlyWhenARuleIsBroken(InjectedBug rule) {
        challenge(rule, false);

        assertThatThrownBy(() -> challenge(rule, true)).hasMessageStartingWith(ResizedSite.LOST);
    }

    /** Adds a machine, with the faults against which a rule protects. */
    private static void challenge(InjectedBug rule, boolean broken) {
        try (ResizedSite run = new ResizedSite(
                1,
                4,
                3,
                2,
                builder -> Handles.settings(builder).addCompletion(resolved -> {
                    if (broken) {
                        resolved.config().inject(rule);
                    }
                }))) {
            run.start(3);
            run.request(3, true);
            run.runTo(SlotRequest.FREEZE, 2);
            switch (rule) {
                case SITE_MOVE_DOES_NOT_FREEZE -> writeAfterTheCopy(run);
                case SITE_MOVE_COPIES_UNCOMMITTED -> undoTheFreeze(run);
                case SITE_MOVE_DELETES_UNCONFIRMED -> undoTheCopy(run);
                case SITE_MOVE_OBEYS_GOSSIP, SITE_MOVE_TRUSTS_NODES_CONF -> promoteAReplicaThatMissedTheGossip(run);
                default -> throw new AssertionError("no faults are known for " + rule);
            }
            run.finish(4, -1);
        }
    }

    private static void writeAfterTheCopy(ResizedSite run) {
        run.runTo(SlotRequest.ACCEPT, 0);
        run.writeAt(run.source, run.movingKey(run.source));
    }

    private static void undoTheFreeze(ResizedSite run) {
        ClusterNode source = run.source;
        List<ClusterNode> replicas = run.site.cluster.replicasOf(source);
        String key = run.movingKey(run.target);
        run.inject("partition " + source.name() + " " + names(replicas) + " planes=replication");
        run.tryRunTo(SlotRequest.HAND, 0, 6000);
        source.crash(CrashMode.POWER_LOSS);
        run.call(replicas.get(0), "CLUSTER", "FAILOVER", "TAKEOVER");
        run.site.run(3000);
        run.writeAt(replicas.get(0), key);
        source.restart();
    }

    private static void undoTheCopy(ResizedSite run) {
        ClusterNode target = run.target;
        List<ClusterNode> replicas = run.site.cluster.replicasOf(target);
        run.inject("partition " + target.name() + " " + names(replicas) + " planes=replication");
        run.tryRunTo(SlotRequest.MEASURE, 0, 6000);
        target.crash(CrashMode.POWER_LOSS);
        run.call(replicas.get(0), "CLUSTER", "FAILOVER", "TAKEOVER");
        run.site.run(3000);
        target.restart();
    }

    private static void promoteAReplicaThatMissedTheGossip(ResizedSite run) {
        ClusterNode source = run.source;
        ClusterNode replica = run.site.cluster.replicasOf(source).get(0);
        String key = run.movingKey(run.target);
        run.rationed = true;
        run.inject("cut " + replica.name() + " rest planes=bus");
        run.runTo(SlotRequest.RELEASE, 0);
        run.proceed();
        run.site.run(1000);
        run.call(replica, "CLUSTER", "FAILOVER", "TAKEOVER");
        run.heal();
        run.site.run(3000);
        run.writeAt(replica, key);
    }

    /** One seed. At most one disk is lost or rolled back. */
    static final class Run {
        /** Machines before and after, and replicas. */
        private static final int[][] SHAPES = {
            {3, 4, 2}, {4, 3, 1}, {3, 4, 1}, {4, 3, 2}, {2, 3, 1}, {3, 2, 1}, {2, 3, 0}, {3, 2, 0}, {5, 4, 2}
        };

        private static final int MAX_EPISODES = 5;
        private static final List<SlotRequest> POINTS = List.of(
                SlotRequest.RESERVE,
                SlotRequest.FREEZE,
                SlotRequest.COMMIT,
                SlotRequest.IMPORT,
                SlotRequest.WRITE,
                SlotRequest.ACCEPT,
                SlotRequest.HAND,
                SlotRequest.FINISH,
                SlotRequest.RELEASE);

        private final ResizedSite run;
        private final SimulatedSite site;
        private final Random random;
        private final int shards;
        private final int removed;
        /** True if the removed machine is down from the start. */
        private final boolean abandoned;

        /** False for half of the sites with one replica, which then must serve while a copy is away. */
        private final boolean confirmsReplies;

        private int affectedDisk = -1;
        private Fault oldCopy;

        Run(long seed) {
            int[] shape = SHAPES[(int) (seed % SHAPES.length)];
            Random options = new Random(seed * 0x9e3779b97f4a7c15L);
            ServerVersion[] versions = ServerVersion.values();
            confirmsReplies = shape[2] != 1 || seed % 2 != 0;
            int machines = Math.max(shape[0], shape[1]);
            run = new ResizedSite(
                    seed,
                    machines,
                    shape[0],
                    shape[2],
                    builder -> SimulatedSite.confirmReplies(builder, confirmsReplies)
                            .version(
                                    options.nextBoolean()
                                            ? ServerVersion.REDIS_7_2
                                            : versions[options.nextInt(versions.length)])
                            .config("appendfsync", options.nextInt(3) == 0 ? "always" : "everysec")
                            .config("auto-aof-rewrite-min-size", options.nextBoolean() ? "4kb" : "64mb"));
            site = run.site;
            random = site.random;
            shards = shape[1];
            removed = shape[1] < shape[0] ? random.nextInt(shape[0]) : -1;
            abandoned = removed >= 0 && shape[2] > 0 && shards > 2 && random.nextInt(3) == 0;
        }

        void check() throws InterruptedException {
            try (run) {
                run.startWriters();
                run.machines().forEach(run::start);
                run.rationed = true;
                if (abandoned) {
                    affectedDisk = removed;
                    run.crash(removed, CrashMode.POWER_LOSS);
                } else if (site.replicas() > 0 && random.nextInt(4) == 0) {
                    affectedDisk = random.nextInt(site.machines());
                    oldCopy = site.cluster.inject(FaultSpec.parse("rollback-disk " + names(site.nodes(affectedDisk))));
                }
                run.request(removed < 0 ? site.machines() - 1 : removed, removed < 0);
                run.runTo(SlotRequest.FREEZE, 0);
                for (int episode = 0; episode < MAX_EPISODES && runToAPoint(episode); episode++) {
                    runEpisode();
                }
                excuseUnrecognisedDisk();
                run.finish(shards, removed);
            }
        }

        /** Returns false if no slots are left to move. The first point can be in the move that founds a shard. */
        private boolean runToAPoint(int episode) {
            int skipped = random.nextInt(episode > 0 && random.nextInt(4) == 0 ? 6 : 2);
            return run.tryRunTo(POINTS.get(random.nextInt(POINTS.size())), skipped, 60_000);
        }

        private void start(int machine) {
            if (!abandoned || machine != removed) {
                run.start(machine);
            }
        }

        /** Injects faults at one or two points of a move, and lets the site recover. */
        private void runEpisode() throws InterruptedException {
            if (random.nextBoolean()) {
                disturb(involvedMaster());
                run.tryRunTo(POINTS.get(random.nextInt(POINTS.size())), 0, random.nextInt(6000));
            }
            stop(random.nextInt(4) == 0 ? random.nextInt(site.machines()) : site.machineOf(involvedMaster()));
            if (random.nextInt(4) > 0) { // otherwise the request is delayed beyond the recovery
                run.proceed();
            }
            site.run(random.nextInt(random.nextBoolean() ? 1000 : 20_000));
            run.heal();
            if (random.nextBoolean()) {
                run.proceed();
                checkAvailability();
            }
            run.machines().forEach(this::start);
            site.run(random.nextInt(5000));
        }

        private ClusterNode involvedMaster() {
            return random.nextBoolean() ? run.source : run.target;
        }

        private void disturb(ClusterNode master) {
            List<ClusterNode> replicas = master.isMaster() ? site.cluster.replicasOf(master) : List.of();
            String one = (replicas.isEmpty() ? master : replicas.get(random.nextInt(replicas.size()))).name();
            run.inject(
                    switch (random.nextInt(8)) {
                        case 0, 1 -> "partition " + master.name() + " rest planes=replication";
                        case 2 -> "cut " + one + " rest planes=bus";
                        case 3 -> "partition " + one + " rest";
                        case 4 -> "partition " + master.name() + " rest planes=bus";
                        case 5 -> "latency " + master.name() + " rest latency=700ms jitter=100ms";
                        case 6 -> "partition " + names(site.nodes(0)) + " rest oneWay=true";
                        default -> "partition " + names(site.nodes(site.machineOf(master))) + " rest";
                    });
        }

        private void stop(int machine) throws InterruptedException {
            int kind = random.nextInt(8);
            if (kind < 2) {
                run.cutPower();
            } else if (kind == 2 && machine != affectedDisk && site.isUp(machine)) {
                site.close(machine);
            } else if (kind == 3 && affectedDisk < 0 && site.replicas() > 0) {
                affectedDisk = machine;
                run.crash(machine, CrashMode.POWER_LOSS);
                site.start(machine, true);
            } else if (kind < 7) {
                run.crash(machine, random.nextBoolean() ? CrashMode.PROCESS : CrashMode.POWER_LOSS);
            }
            if (oldCopy != null && !site.isUp(affectedDisk)) {
                site.note("the disk of " + affectedDisk + " returns to its old copy");
                oldCopy.close();
                oldCopy = null;
            }
            run.machines().filter(each -> kind < 2 && random.nextInt(4) > 0).forEach(this::start);
        }

        /**
         * Every key is served while one machine is away, and with two replicas also confirmed. A shard with one replica
         * has no majority then, so it serves only if it does not confirm its replies.
         */
        private void checkAvailability() {
            List<Integer> down =
                    run.machines().filter(each -> !site.isUp(each)).boxed().toList();
            if (site.replicas() > (confirmsReplies ? 1 : 0)
                    && Math.min(shards, site.machines() - 1) > 2
                    && down.size() == 1
                    && affectedDisk < 0) {
                site.note("machine " + down.get(0) + " stays away");
                run.await(() -> {
                    String failure = run.findRejection(site.replicas() == 2);
                    return site.cluster.nodes().stream().anyMatch(this::mayBlockItsSlots) ? "" : failure;
                });
            }
        }

        /** A new shard has one copy at first. With one replica, a shard cannot commit while a machine is away. */
        private boolean mayBlockItsSlots(ClusterNode node) {
            SlotRecord record = node.isRunning() ? run.recordOf(node) : null;
            SlotMove move = record == null ? null : record.move();
            return move != null
                    && ((removed < 0 && move.slots().count() == 1)
                            || (site.replicas() == 1 && move.stage() == SlotMove.Stage.FROZEN));
        }

        /** Applies the one exception of the guarantee: an outdated copy waited in vain for one that could recognise it. */
        private void excuseUnrecognisedDisk() {
            if (oldCopy != null) {
                oldCopy.close();
            } else if (site.log.stream().anyMatch(line -> line.contains("returns to its old copy"))
                    && site.nodes(affectedDisk).stream()
                            .anyMatch(node -> site.log.stream()
                                    .anyMatch(line -> line.contains(node.name() + " continues without the")))) {
                run.forgetWrites();
            }
        }
    }
}
