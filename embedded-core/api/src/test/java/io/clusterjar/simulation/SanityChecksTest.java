package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterjarException;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.check.Checker;
import io.clusterjar.check.CounterChecker;
import io.clusterjar.check.History;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.Kind;
import io.clusterjar.check.LinearizabilityChecker;
import io.clusterjar.check.ListChecker;
import io.clusterjar.check.LossChecker;
import io.clusterjar.check.LossContract;
import io.clusterjar.check.Models;
import io.clusterjar.check.RegisterChecker;
import io.clusterjar.check.SetChecker;
import io.clusterjar.check.Verdict;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sweep that has tested nothing fails, and its corrected twin passes. */
class SanityChecksTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Simulation PLAIN = Simulation.of(EmbeddedRedis.builder())
            .duration(Duration.ofSeconds(5))
            .seeds("1..2");

    private static Simulation of(Consumer<Run> test) {
        return PLAIN.workload(run -> run.thread("test", () -> test.accept(run)));
    }

    /** Sends commands once a second, and ignores their errors as an application's handler would. */
    private static Simulation repeating(String... commands) {
        return of(run -> {
            for (; !run.isOver(); run.sleep(SECOND)) {
                for (String command : commands) {
                    try {
                        run.client("shop").execute(command.split(" "));
                    } catch (ClusterjarException _) {
                        run.reached("refused");
                    }
                }
            }
        });
    }

    private static void assertFails(Simulation simulation, SanityCheck check, String cause) {
        SimulationResult result = simulation.run();
        assertThat(result.failures()).isEmpty();
        assertThat(result.unchecked()).singleElement().asString().contains(cause, "waive SanityCheck." + check);
        assertThatThrownBy(result::assertPassed).hasMessageContaining(cause);
        simulation.waive(check).run().assertPassed();
    }

    @Test
    void shouldFailWhenTheWorkloadEndsBeforeItsFaults() {
        FaultPlan late = FaultPlan.parse("@2s+1s pause node-1");
        Simulation early = of(run -> run.client("shop").set("k", "v")).faults(late);

        assertFails(early, SanityCheck.FAULTS, "No fault met the workload");
        assertFails(early.endsWithThreads(), SanityCheck.FAULTS, "No fault met the workload");
        assertThat(early.replay(early.runSeed(1).replayLine()).passed()).isTrue();
        early.invariants(Invariants.replicaIsAPrefix()).run().assertPassed();
        repeating("PING").faults(late).run().assertPassed();
    }

    @Test
    void shouldPassWhenOnlyOneSeedMeetsAFault() {
        of(run -> run.sleep(SECOND.multipliedBy(run.seed() == 1 ? 4 : 1)))
                .faults(FaultPlan.parse("@2s+1s pause node-1"))
                .run()
                .assertPassed();
    }

    @Test
    void shouldFailWhenAStepMatchesNoCommand() {
        Simulation counting = repeating("INCR visits");

        assertFails(
                counting.faults(FaultPlan.parse("@0s+4s request all commands=INCRBY drop=before-reply")),
                SanityCheck.STEPS,
                "commands=INCRBY");
        counting.faults(FaultPlan.parse("@0s+4s request all commands=INCR drop=before-reply"))
                .run()
                .assertPassed();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HEXPIRE h 1 FIELDS 1 f         | rejected HEXPIRE every time: ERR unknown command
            SET k v; SET k v IFEQ w        | rejected SET IFEQ every time: ERR syntax error
            MULTI; SET k v IFEQ w; EXEC    | rejected SET IFEQ
            SET k v; LPUSH k v             | rejected LPUSH every time: WRONGTYPE
            EVAL return(1) 0; EVAL nil() 0 | Error compiling script
            EVAL x.y() 0                   | nonexistent global variable
            EVALSHA ffffffffffffffffffffffffffffffffffffffff 0 | NOSCRIPT
            XREADGROUP GROUP g c STREAMS s > | NOGROUP
            """)
    void shouldFailWhenACommandIsAlwaysInvalid(String commands, String cause) {
        assertFails(repeating(commands.split("; ")), SanityCheck.COMMANDS, cause);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CLIENT MAINT_NOTIFICATIONS ON; HELLO 4",
                "SADD s; SADD s member",
                "SET k v PX 100 IFEQ w; DELEX k IFEQ v; EVAL return(1) 0",
                "RENAME absent other",
                "EVAL return(redis.error_reply('ERR(sold-out)')) 0",
                "EVALSHA 572625a1039fb30b308c236ab7091a2bd7724d22 0; SCRIPT FLUSH; EVAL return(2) 0; SCRIPT FLUSH"
            })
    void shouldIgnoreProbesAndErrorsThatDependOnTheData(String commands) {
        repeating(commands.split("; ")).run().assertPassed();
    }

    @Test
    void shouldIgnoreAnInjectedError() {
        repeating("SET k v")
                .faults(FaultPlan.parse("@0s+5s request all commands=SET error=\"ERR unknown command\""))
                .run()
                .assertPassed();
    }

    @Test
    void shouldFailWhenAScheduledTaskNeverRuns() {
        assertFails(
                of(run -> run.schedule(Duration.ofHours(1), () -> run.fail("final", "is wrong"))),
                SanityCheck.SCHEDULED_TASKS,
                "SanityChecksTest.java:");
        PLAIN.workload(SanityChecksTest::tick).run().assertPassed();
    }

    private static void tick(Run run) {
        run.schedule(SECOND, () -> tick(run));
    }

    @Test
    void shouldFailWhenACheckerSeesNoOperationInAnySeed() {
        LongFunction<Simulation> recordingIn = seed -> of(run -> {
            SimulatedClient client = run.client("shop");
            (run.seed() == seed ? client.recordIn(run.history()) : client).sadd("orders", "1");
            new SetChecker().check(run.history().only(Kind.ADD)).orThrow();
        });

        assertFails(recordingIn.apply(0), SanityCheck.HISTORY, "SetChecker has seen no operation");
        assertThat(recordingIn.apply(0).runSeed(1).passed()).isFalse();
        recordingIn.apply(2).run().assertPassed();
        assertFails(
                repeating("SET k v").invariants(Invariants.lostWritesAreExcused(LossContract.of(SECOND))),
                SanityCheck.HISTORY,
                "lost-writes-are-excused has seen no operation");
    }

    @Test
    void shouldNotPassAnEmptyHistoryOutsideASimulation() {
        assertThat(List.<Checker>of(
                        new SetChecker(),
                        new ListChecker(),
                        new CounterChecker(),
                        new RegisterChecker(),
                        new LossChecker(),
                        new LinearizabilityChecker<>(Models.register())))
                .allSatisfy(checker ->
                        assertThat(checker.check(new History()).answer()).isEqualTo(Verdict.Answer.UNKNOWN));
    }

    @Test
    void shouldFailWhenATestReadsAnAddressButSendsNothing() {
        assertFails(of(run -> run.reached(run.redis().uri())), SanityCheck.CLIENTS, "the agent");
        of(run -> run.reached(run.redis().node(0).address())).run().assertPassed();
        of(run -> run.redis().node(0).execute("SET", "k", run.redis().uri()))
                .run()
                .assertPassed();
    }

    @Test
    void shouldRefuseASettingWithoutEffect() {
        assertThatThrownBy(Simulation.of(EmbeddedRedis.builder().tls())::run)
                .hasMessageContaining("tls() has no effect");
        assertThatThrownBy(Simulation.of(EmbeddedSentinel.builder().runScripts())::run)
                .hasMessageContaining("runScripts() has no effect");
    }

    @Test
    void shouldRestartWithTheInitialData(@TempDir Path directory) throws IOException {
        Path data = Files.writeString(directory.resolve("prices.redis"), "SET price 7");
        try (EmbeddedRedis redis = EmbeddedRedis.builder().initialData(data).startStepped(1)) {
            redis.node(0).execute("SET", "price", "8");
            redis.node(0).crash(CrashMode.POWER_LOSS);
            redis.node(0).restart();

            redis.await()
                    .untilAsserted(() ->
                            assertThat(redis.node(0).execute("GET", "price")).isEqualTo("7"));
        }
    }
}
