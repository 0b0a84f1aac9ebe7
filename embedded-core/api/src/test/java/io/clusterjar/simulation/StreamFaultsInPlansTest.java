package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.client.UnknownOutcomeException;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stream faults on virtual streams, and their steps in fault plans. */
class StreamFaultsInPlansTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "slice all rest maxBytes=3 oneWay=true",
                "close-after node-1 rest bytes=0 planes=client share=0.5",
                "drop-idle node-1 client(shop) timeout=60s",
                "latency node-1 rest latency=0.005ms oneWay=true share=0.25"
            })
    void shouldPrintTheSameTextWhenAStepIsParsed(String text) {
        assertThat(FaultSpec.parse(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "slice all rest bytes=0",
                "slice all rest bytes=1 gap=0",
                "close all rest bytes=-1",
                "idle all rest timeout=0",
                "close all rest bytes=1 share=1.5"
            })
    void shouldRejectAStepWhenAnOptionIsOutOfRange(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FaultSpec.parse(text))
                .withMessageContaining("must be");
    }

    @Test
    void shouldSliceOnlyTheReplyWhenTheStepIsOneWay() {
        play("slice all rest bytes=1 gap=10 way=one", run -> {
            long startMs = run.nowMs();
            assertThat(run.client("shop").get("key")).isEqualTo("book");
            assertThat(run.nowMs() - startMs).isEqualTo(90); // ten bytes
        });
    }

    @Test
    void shouldExecuteButLoseTheReplyWhenTheConnectionCloses() {
        play("close all rest bytes=2 way=one", run -> {
            assertThatThrownBy(() -> run.client("shop").incr("n")).isInstanceOf(UnknownOutcomeException.class);
            assertThat(run.deployment().node(0).execute("GET", "n")).isEqualTo("1");
        });
    }

    @Test
    void shouldLoseTheRequestAndReconnectWhenTheConnectionWasIdle() {
        play("idle all rest timeout=5000", run -> {
            SimulatedClient client = run.client("shop");
            for (int i = 0; i < 3; i++) {
                run.sleep(Duration.ofSeconds(3));
                client.incr("n");
            }
            run.sleep(Duration.ofSeconds(6));
            assertThatThrownBy(() -> client.incr("n")).isInstanceOf(UnknownOutcomeException.class);
            assertThat(client.get("n")).isEqualTo("3");
        });
    }

    @Test
    void shouldDropOnlyTheOpenConnectionWhenInjectedLater() {
        play("drift node-1 rate=1", run -> {
            SimulatedClient client = run.client("shop");
            client.incr("n");

            run.deployment().inject(FaultSpec.parse("drop-open node-1 client(shop)"));

            long startMs = run.nowMs();
            assertThatThrownBy(() -> client.incr("n")).isInstanceOf(UnknownOutcomeException.class);
            assertThat(run.nowMs() - startMs).as("no reset ends the wait").isGreaterThanOrEqualTo(1000);
            assertThat(client.get("n")).isEqualTo("1");
        });
    }

    @Test
    void shouldKeepAReplicaLinkedButStaleWhenItsConnectionIsDropped() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(1)) {
            for (boolean heal : new boolean[] {true, false}) {
                Fault fault = redis.inject(FaultSpec.parse("drop-open node-1 node-2 planes=replication"));
                redis.node(0).execute("SET", "key" + heal, "book");

                redis.clock().advance(Duration.ofSeconds(30));
                assertThat(redis.node(1).isLinkedTo(redis.node(0))).isTrue();
                assertThat(redis.node(1).execute("GET", "key" + heal)).isNull();

                if (heal) {
                    fault.close();
                }
                redis.clock().advance(Duration.ofSeconds(heal ? 2 : 35)); // a reset, or else repl-timeout
                assertThat(redis.node(1).execute("GET", "key" + heal)).isEqualTo("book");
            }
        }
    }

    @Test
    void shouldConvergeAndRepeatWhenStreamFaultsAffectAllPlanes() {
        Simulation simulation = Simulation.of(
                        EmbeddedCluster.builder().masters(3).replicas(1))
                .faults(FaultPlan.parse("""
                        @0+20000 slice all rest bytes=500 share=0.5
                        @2000+10000 close all rest bytes=9000 share=0.5
                        @5000+10000 idle all rest timeout=900
                        """))
                .duration(Duration.ofSeconds(20));

        SeedResult result = simulation.runSeed(1);

        assertThat(result.passed()).as(result::report).isTrue();
        assertThat(simulation.runSeed(1)).isEqualTo(result);
    }

    @Test
    void shouldParseTheGeneratedPlanWhenAMixHasStreamFaults() {
        FaultPlan plan = Simulation.of(EmbeddedRedis.builder())
                .faults(FaultMix.parse("standard perMinute=60 slice=50 close=50 idle=50"))
                .planOf(1);

        assertThat(plan.toString()).contains(" slice ", " close-after ", " drop-idle ", "share=0.5");
        assertThat(FaultPlan.parse(plan.toString())).isEqualTo(plan);
    }

    /** Runs the body one second after the fault has started, with a client that is already connected. */
    private static void play(String fault, Consumer<Run> body) {
        Simulation.of(EmbeddedRedis.builder())
                .faults(FaultPlan.parse("@1000+30000 " + fault))
                .duration(Duration.ofSeconds(30))
                .workload(run -> run.thread("test", () -> {
                    run.client("shop").set("key", "book");
                    run.sleep(Duration.ofSeconds(2));
                    body.accept(run);
                }))
                .run()
                .assertPassed();
    }
}
