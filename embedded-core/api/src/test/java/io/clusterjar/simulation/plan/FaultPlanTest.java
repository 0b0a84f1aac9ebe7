package io.clusterjar.simulation.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.simulation.PlanSteps;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FaultPlanTest {
    /** {@code Files.readString} and a shell's {@code $(cat file)} keep the mark. */
    @ParameterizedTest
    @ValueSource(strings = {"", "# saved on Windows\r\n"})
    void shouldIgnoreAByteOrderMarkWhenTheTextIsFromAFile(String comment) {
        String start = "\uFEFF" + comment;
        FaultPlan plan = FaultPlan.parse("@1s+1s crash node-1");

        assertThat(FaultPlan.parse(start + "@1s+1s crash node-1\r\n")).isEqualTo(plan);
        assertThat(FaultSource.parse(start + "@1s+1s crash node-1\r\n")).isEqualTo(plan);
        assertThat(FaultSource.parse(start + "standard\r\n")).isEqualTo(FaultMix.parse("standard"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cut node-1,node-4 rest",
                "cut node-1,node-4 node-2,node-3 planes=BUS,REPLICATION way=one mode=RESET",
                "cut client(inside) node-2",
                "cut node-1,client(inside),client(b) rest planes=CLIENT",
                "cut node-2,master(a,b),replicas all mode=RESET",
                "slow client(inside) master(k) latency=1000 jitter=0",
                "ring all",
                "bridge node-1,node-2 node-4,node-5",
                "slow node-1 rest latency=50000 jitter=10000",
                "lossy node-1 node-2,node-3 probability=0.1 planes=REPLICATION",
                "flaky master(cart:42) rest up=2000 down=1500",
                "narrow all rest bytes=20000",
                "crash minority",
                "pause replica(a=b)",
                "skew masters by=-30000",
                "drift replicas rate=1.2",
                "disk node-2 kind=FULL",
                "disk node-2 kind=SLOW by=300",
                "messages all node-4 types=FAILOVER_AUTH_ACK action=HOLD",
                "requests master(cart:42) command=SET key=cart:* nth=3 crash=BEFORE_REPLICATION",
                "requests all command=CONFIG|GET error=LOADING",
                "requests node-1,node-2 delay=300",
                "requests replicas drop=WITHIN_REPLY"
            })
    void shouldRoundTripThroughText(String fault) {
        FaultPlan plan = FaultPlan.parse("@100+2000 " + fault);

        assertThat(FaultPlan.parse(plan.inOneLine())).isEqualTo(plan);
        assertThat(FaultPlan.parse(plan.toString())).isEqualTo(plan);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "@0+60 latency node-1 rest latency=200ms | length=60 needs a unit, such as 60s or 60ms",
                "@5+1s isolate node-1 | start=5 needs a unit",
                "@0+60 freeze | length=60 needs a unit",
                "@0+1s latency node-1 200ms | such as latency=200ms",
                "@0+1s loss node-1 rest 0.1 | such as probability=0.1",
                "crash node-1 | must be @<start>+<length>"
            })
    void shouldSuggestTheCorrectionWhenAStepIsMalformed(String step, String hint) {
        assertThatThrownBy(() -> FaultPlan.parse(step)).hasMessageContaining(hint);
    }

    @Test
    void shouldSkipCommentsWhenTheyPrecedeAPlanOrAMix() {
        assertThat(FaultSource.parse("# c\n@2s+20s crash node-1")).isEqualTo(FaultPlan.parse("@2s+20s crash node-1"));
        assertThat(FaultSource.parse("# c\r\nstandard\r\n")).isInstanceOf(FaultMix.class);
    }

    @Test
    void shouldRejectANumberThatOverflows() {
        assertThatThrownBy(() -> FaultPlan.parse("@1+1 move node-1 from=99999999999"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("from=99999999999 must be between 0 and 16383");
    }

    @Test
    void shouldAcceptCommentsExtraSpacesAndMixedCase() {
        assertThat(FaultPlan.parse("""
                # the first rack; it comes back
                @100+2000 Cut node-1, client(inside) rest  mode=reset planes=bus, client

                  # and the other one
                @5000+10 slow node-2 rest latency=1000; @6000+10 crash node-3 mode=power_loss
                """).toString()).isEqualTo("""
                        @100ms+2s isolate node-1,client(inside) mode=reset planes=client,bus
                        @5s+10ms latency node-2 rest latency=1ms
                        @6s+10ms crash node-3 powerLoss=true
                        """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cut node-1",
                "100 cut node-1 rest",
                "@1+ cut node-1 rest",
                "@1+1 fly node-1",
                "@1+1 crash node-1 node-2",
                "@1+1 crash x",
                "@1+1 crash 1",
                "@1+1 crash node-0",
                "@1+1 crash clients",
                "@1+1 pause node-1,clients",
                "@1+1 cut client() rest",
                "@1+1 cut client(a b) rest",
                "@1+1 cut node-1,rest all",
                "@1+1 cut rest all",
                "@1+1 cut node-1, rest",
                "@1+1 messages all rest types=PING action=DROP",
                "@1+1 skew node-1 by=9000000000000000",
                "@1+9000000000000000 pause node-1",
                "@1+1 skew node-1",
                "@1+1 skew node-1 by=x",
                "@1+1 crash node-1 color=red",
                "@1+1 cut node-1 rest mode=GREEN",
                "@1+1 cut node-1 rest way=sideways",
                "@1+1 cut node-1 rest planes=",
                "@1+1 crash -1",
                "@1+1 crash rest",
                "@1+1 lossy node-1 rest probability=2",
                "@1+1 slow node-1 rest latency=-1 jitter=0",
                "@1+1 drift node-1 rate=0",
                "@1+1 flaky node-1 rest up=0 down=0",
                "@1+1 narrow node-1 rest bytes=0",
                "@1+1 requests node-1",
                "@1+1 requests node-1 error=NONSENSE",
                "@1+1 requests node-1 delay=0",
                "@1+1 requests client(c) delay=5",
                "@1+1 requests node-1 delay=5 drop=AFTER_REPLY",
                "@1+1 requests node-1 nth=-1 delay=5",
                "@1+1 requests node-1 key=a;b delay=5"
            })
    void shouldRefuseWhenAPlanCannotBeRead(String text) {
        assertThatThrownBy(() -> FaultPlan.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldNameTheStepAndTheValidValuesWhenAStepIsInvalid() {
        assertThatThrownBy(() -> FaultPlan.parse("@1+1 crash node-1; @5+5 crash node-2 mode=FOO"))
                .hasMessage("step=@5+5 crash node-2 mode=FOO: mode=FOO must be one of [process, power-loss]");
        assertThatThrownBy(() -> FaultPlan.parse("@5+5 explode node-2"))
                .hasMessageContaining("use one of [partition, ");
    }

    @Test
    void shouldSuggestTheNameWhenANodeIsSelectedByIndex() {
        assertThatThrownBy(() -> FaultPlan.parse("@1+1 cut 0,3 rest"))
                .hasMessageContaining("select nodes by name, starting at node-1; the node at index 0 is node-1");
    }

    @Test
    void shouldFormatComposedSelectors() {
        Selector side = Selector.client("b").and(Selector.nodes(0)).and(Selector.parse("node-3,node-1"));

        assertThat(side).hasToString("node-1,node-3,client(b)").isEqualTo(Selector.parse("node-1,node-3,client(b)"));
        assertThat(Selector.client("a").and(Selector.client("b"))).hasToString("client(a),client(b)");
        assertThat(Selector.nodes(5, 0)).isEqualTo(Selector.parse("node-1,node-6"));
    }

    static List<FaultSpec> specs() {
        Duration odd = Duration.ofNanos(7_654_321);
        Selector node = Selector.nodes(0);
        return List.of(
                FaultSpec.of(Kind.LATENCY, Map.of("a", node, "latency", odd, "jitter", odd)),
                FaultSpec.of(Kind.FLAKY, Map.of("a", node, "up", odd, "down", odd)),
                FaultSpec.of(Kind.SKEW, Map.of("node", node, "offset", odd.negated())),
                FaultSpec.of(Kind.SLOW_DISK, Map.of("node", node, "duration", odd)),
                FaultSpec.of(Kind.REQUEST, Map.of("nodes", node, "delay", odd)),
                FaultSpec.of(Kind.ISOLATE, Map.of("a", Selector.client("x").and(node))));
    }

    @ParameterizedTest
    @MethodSource("specs")
    void shouldRoundTripFaultsThatAreBuiltInCode(FaultSpec fault) {
        assertThat(FaultSpec.parse(fault.toString())).isEqualTo(fault);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "crash node-9 | node-9 does not exist; the deployment has node-1 to node-6",
                "cut node-1,node-7 rest | node-7 does not exist",
                "cut node-1 node-2,node-70,client(c) | node-70 does not exist",
            })
    void shouldRejectUnknownNodes(String fault, String why) {
        FaultPlan plan = FaultPlan.parse("@1+1 crash node-1; @5+5 " + fault);
        Simulation simulation =
                Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1));

        assertThatThrownBy(() -> simulation.faults(plan))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("step=@5ms+5ms " + FaultSpec.parse(fault) + ": " + why);
        assertThatThrownBy(() -> simulation.runSeed(1, plan)).hasMessageContaining(why);
        assertThatThrownBy(() ->
                        simulation.prepare(simulation.runSeed(1).replayLine().replace("size=3x1", "size=3x0")
                                + " steps=@1+1 crash node-5"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource({"crash replicas,2,0", "pause replica(k),2,0", "crash minority,2,1"})
    void shouldRejectASelectorThatCanNeverMatch(String fault, int masters, int replicas) {
        FaultPlan plan = FaultPlan.parse("@5+5 " + fault);
        Simulation simulation =
                Simulation.of(EmbeddedCluster.builder().masters(masters).replicas(replicas));

        assertThatThrownBy(() -> simulation.faults(plan))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(fault.substring(6) + " matches nothing");
        Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1)).faults(plan);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"ring all | 3", "ring node-1,node-2,node-3 | 6"})
    void shouldRefuseARingOnWhichAllAreNeighbours(String fault, int masters) {
        Simulation simulation = Simulation.of(EmbeddedCluster.builder().masters(masters));

        assertThatThrownBy(() -> simulation.faults(FaultPlan.parse("@5+5 " + fault)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(fault + " has no effect: a ring needs at least 4 nodes");
        for (long seed = 0; seed < 100; seed++) {
            assertThat(FaultMix.standard()
                            .plan(seed, new Topology(3, 0, 1000), Duration.ofMinutes(5))
                            .steps())
                    .noneMatch(step -> step.fault().faultKind() == Kind.RING);
        }
    }

    @Test
    void shouldOmitMissingNodesWhenTheClusterIsSmaller() {
        FaultPlan plan = FaultPlan.parse("""
                @1+1 cut node-1,node-5 rest
                @2+1 crash node-6
                @3+1 pause replicas
                @4+1 cut client(c) node-4,master(k)
                """);

        assertThat(plan.within(new Topology(2, 0, 1000)).inOneLine())
                .isEqualTo("@1ms+1ms isolate node-1; @4ms+1ms partition client(c) master(k)");
    }

    @Test
    void shouldKeepALaterClockFaultWhenAnEarlierOneEnds() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(1).startStepped(1)) {
            for (String fault : List.of("skew node-1 by=%s000", "drift node-1 rate=%s")) {
                Fault earlier = PlanSteps.inject(cluster, fault.formatted(3));
                Fault later = PlanSteps.inject(cluster, fault.formatted(2));
                earlier.close();
                assertThat(later.isActive()).isTrue();
            }
            assertThat(cluster.node(0).clock().skew()).isEqualTo(Duration.ofSeconds(2));
            assertThat(cluster.node(0).clock().drift()).isEqualTo(2);
        }
    }

    @Test
    void shouldGenerateNoStepAfterTheEnd() {
        Topology topology = new Topology(3, 1, 15_000);
        Duration end = Duration.ofSeconds(30);
        for (long seed = 0; seed < Tier.select(50, 500); seed++) {
            assertThat(FaultMix.standard()
                            .perMinute(60)
                            .plan(seed, topology, end)
                            .steps())
                    .allMatch(step -> step.at().compareTo(end) < 0);
        }
    }

    @Test
    void shouldGenerateTheSamePlanWhenTheSeedIsTheSame() {
        Topology topology = new Topology(3, 1, 15_000);
        for (long seed = 0; seed < Tier.select(20, 200); seed++) {
            FaultPlan plan = FaultMix.standard().plan(seed, topology, Duration.ofMinutes(5));
            FaultPlan again = FaultMix.standard().plan(seed, topology, Duration.ofMinutes(5));

            assertThat(again).isEqualTo(plan);
            assertThat(FaultPlan.parse(plan.inOneLine())).isEqualTo(plan);
            assertThat(again.hash()).isEqualTo(plan.hash());
        }
    }
}
