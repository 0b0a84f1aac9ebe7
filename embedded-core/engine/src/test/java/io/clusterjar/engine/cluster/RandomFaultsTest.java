package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.cluster.SimulatedBus.FakeNode;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects random crashes, restarts and partitions. No node may vote twice in an epoch, and the cluster must converge
 * after healing.
 */
class RandomFaultsTest {
    private static final int STEPS = 30;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Tier.select(1, 3, 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldConvergeWhenAllFaultsAreHealed(int seed) {
        SimulatedBus bus = new SimulatedBus();
        bus.formCluster(3, 2);
        RandomSource random = SimulatedBus.random(seed * 7919L);
        List<String> plan = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            FakeNode one = bus.nodes.get(random.nextInt(bus.nodes.size()));
            FakeNode other = bus.nodes.get(random.nextInt(bus.nodes.size()));
            switch (random.nextInt(5)) {
                case 0 -> {
                    if (one.up) {
                        plan.add("crash " + one.number);
                        one.crash();
                    }
                }
                case 1 -> {
                    if (!one.up) {
                        plan.add("restart " + one.number);
                        one.restart();
                    }
                }
                case 2 -> {
                    if (one != other && !one.unreachable.contains(other)) {
                        plan.add("cut " + one.number + " from " + other.number);
                        one.partitionFrom(other);
                    }
                }
                case 3 -> {
                    plan.add("heal " + one.number);
                    one.heal();
                }
                default -> {
                    if (one.up && one.self().isReplica() && one.self().master() != null) {
                        plan.add("fail over to " + one.number);
                        one.stateMachine.startManualFailover(random.nextInt(2) == 0, bus.nowMs);
                        one.stateMachine.runDeferred(bus.nowMs);
                    }
                }
            }
            bus.run(random.nextInt(4000));
        }
        for (FakeNode member : bus.nodes) {
            member.heal();
            if (!member.up) {
                member.restart();
            }
        }
        boolean converged = bus.runUntil(120_000, () -> isConverged(bus));
        assertThat(converged).describedAs(() -> plan + "\n" + views(bus)).isTrue();
        for (FakeNode member : bus.nodes) {
            assertThat(member.log.stream().filter(s -> s.startsWith("voted")).toList())
                    .describedAs("votes of " + member.number + " in " + plan)
                    .doesNotHaveDuplicates();
        }
        Map<String, Integer> winners = new HashMap<>();
        for (FakeNode member : bus.nodes) {
            for (String line : member.log) {
                if (line.startsWith("elected")) {
                    assertThat(winners.put(line, member.number))
                            .describedAs(line)
                            .isNull();
                }
            }
        }
    }

    private static boolean isConverged(SimulatedBus bus) {
        FakeNode first = bus.nodes.get(0);
        List<Long> epochs = new ArrayList<>();
        for (FakeNode member : bus.nodes) {
            if (!member.stateMachine.state().ok()) {
                return false;
            }
            KnownNode self = member.self();
            if (self.isMaster()) {
                epochs.add(self.configEpoch());
            } else if (!followsAnOwner(self, bus.nodes.size())) {
                return false;
            }
            for (int slot = 0; slot < Slots.COUNT; slot += 512) {
                KnownNode owner = member.stateMachine.state().owner(slot);
                KnownNode firstOwner = first.stateMachine.state().owner(slot);
                if (owner == null || firstOwner == null || !owner.id().equals(firstOwner.id())) {
                    return false;
                }
            }
        }
        return epochs.stream().distinct().count() == epochs.size();
    }

    /** As in Redis, a replica can go on following a demoted master. */
    private static boolean followsAnOwner(KnownNode replica, int hops) {
        KnownNode master = replica.master();
        if (master == null || hops == 0) {
            return false;
        }
        return master.isMaster() ? !master.slots().isEmpty() : followsAnOwner(master, hops - 1);
    }

    private static String views(SimulatedBus bus) {
        StringBuilder text = new StringBuilder();
        for (FakeNode member : bus.nodes) {
            text.append(member.number)
                    .append(member.up ? "" : " down")
                    .append(" ok=")
                    .append(member.stateMachine.state().ok());
            text.append('\n')
                    .append(new String(
                            io.clusterjar.engine.cluster.gossip.NodesFile.write(member.stateMachine.state())));
        }
        return text.toString();
    }
}
