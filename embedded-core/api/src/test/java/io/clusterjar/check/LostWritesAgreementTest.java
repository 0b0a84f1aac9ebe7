package io.clusterjar.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LostWrite;
import io.clusterjar.LostWrites;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.WritesBesideNodes;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares {@code lostWrites()} with the keys that are read back. {@code -Dclusterjar.test.seeds=1000} widens the simulation. */
class LostWritesAgreementTest {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);
    private static final long FIRST_SEED = Long.getLong("clusterjar.test.seed", 1);

    private final AtomicInteger losses = new AtomicInteger();

    @Test
    @Tag("slow")
    void shouldAgreeWithTheLossCheckerWhenFaultsAreRandom() {
        assertAgreement(FIRST_SEED, FIRST_SEED + Long.getLong("clusterjar.test.seeds", 8) - 1);
    }

    @Test
    void shouldReportAKeyThatAFailoverLeftOnTheTargetOfAMigration() {
        assertAgreement(235, 235);
    }

    private void assertAgreement(long firstSeed, long lastSeed) {
        Simulation.of(EmbeddedCluster.builder()
                        .masters(3)
                        .replicas(1)
                        .nodeTimeout(NODE_TIMEOUT)
                        .recordRequests(true))
                .faults(FaultMix.standard().perMinute(20))
                .duration(Duration.ofSeconds(30))
                .workload(new WritesBesideNodes())
                .invariants(new Agreement())
                .seedRange(firstSeed, lastSeed)
                .run()
                .assertPassed();

        assertThat(losses.get()).as("lost writes in all seeds").isPositive();
    }

    private final class Agreement implements Invariant {
        @Override
        public String name() {
            return "lost-writes-agree";
        }

        @Override
        public Watch begin(Scene scene) {
            WriteLedger checker = WriteLedger.of(scene, LossContract.of(NODE_TIMEOUT));
            return new Watch() {
                @Override
                public void atEnd() {
                    compare(checker.report(), scene);
                }
            };
        }

        private void compare(LossReport report, Scene scene) {
            LostWrites found = scene.deployment().lostWrites();
            Set<String> expected = new TreeSet<>();
            report.lost().forEach(loss -> expected.add(textOf(loss)));
            Set<String> judged = new TreeSet<>();
            Set<String> reported = new TreeSet<>();
            for (LostWrite write : found) {
                reported.add(String.join(" ", write.args()));
                judged.add(String.join(" ", write.args()) + write.isPermitted());
            }
            Set<String> missed = new TreeSet<>(expected);
            missed.removeAll(reported);
            // The checker sees only the elements that a client knows to be written, and no overwritten register value.
            Set<String> wrong = new TreeSet<>();
            for (Operation write : scene.history().operations()) {
                String text = write.key() + " " + write.argument();
                boolean visible = write.kind() == Kind.ADD || write.kind() == Kind.APPEND;
                if (visible && write.outcome() == Outcome.OK && reported.contains(text) && !expected.contains(text)) {
                    wrong.add(text);
                }
                if (write.outcome() == Outcome.OK) {
                    write.result().stream().filter(_ -> isFinalRead(write)).forEach(value -> {
                        if (reported.contains(write.key() + " " + value)) {
                            wrong.add(write.key() + " " + value);
                        }
                    });
                }
            }
            report.lost().stream()
                    .filter(loss -> !judged.contains(textOf(loss) + loss.excused()))
                    .map(this::textOf)
                    .forEach(wrong::add);
            losses.addAndGet(expected.size());
            if (!missed.isEmpty() || !wrong.isEmpty() || !found.isComplete()) {
                throw new InvariantViolation(name(), "missed " + missed + ", wrong " + wrong + "\n" + found);
            }
        }

        private String textOf(LossReport.Loss loss) {
            return loss.write().key() + " " + loss.write().argument();
        }

        private boolean isFinalRead(Operation operation) {
            return operation.client().equals("at the end");
        }
    }
}
