package io.clusterjar.api.faults;

import static io.clusterjar.RequestPattern.anyRequest;
import static io.clusterjar.RequestPattern.command;
import static io.clusterjar.RequestPattern.reads;
import static io.clusterjar.RequestPattern.writes;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.ActiveFault;
import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.BusMessageType;
import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.CutMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.Moment;
import io.clusterjar.OldAddress;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisError;
import io.clusterjar.ReshardStep;
import io.clusterjar.access.Handles;
import io.clusterjar.runtime.NodeRuntime;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes every kind of fault from Java to its spec, its text, and back into a deployment and a plan. */
class FaultKindsTest {
    private static final Logger LOGGER = Logger.getLogger("io.clusterjar");
    private static final Duration START = ofMillis(203);
    private static final Duration LENGTH = ofSeconds(2);
    private static final Set<Kind> REAL_TIME = EnumSet.of(Kind.SPEED, Kind.FREEZE);
    private static final Set<Kind> ONLY_LISTED = EnumSet.of(Kind.CHAOS, Kind.MIGRATION);
    /** These change no traffic by themselves, and have their own tests. */
    private static final Set<Kind> NEED_ANOTHER_EVENT = EnumSet.of(Kind.ROLLBACK_DISK, Kind.DNS, Kind.CALL);
    /** Gives every run the same timers. */
    private static final String NO_EFFECT = "drift node-1 rate=1";

    private static final String WITHOUT_FAULT = observe(NO_EFFECT, run -> {});

    /** @param listed the description of the active fault, if it is not the text itself */
    record Case(String text, String listed, Function<RedisDeployment, Fault> java) {
        Case(String text, Function<RedisDeployment, Fault> java) {
            this(text, text, java);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    static List<Case> cases() {
        List<Case> all = new ArrayList<>(networkCases());
        all.addAll(requestCases());
        all.addAll(nodeCases());
        return all;
    }

    private static List<Case> networkCases() {
        return List.of(
                new Case(
                        "partition node-1 node-2,node-3 mode=reset oneWay=true planes=bus",
                        it -> it.network()
                                .partition(
                                        List.of(it.node(0)),
                                        List.of(it.node(1), it.node(2)),
                                        Cut.RESET.on(Plane.BUS).oneWay())),
                new Case("isolate node-1,client(app)", it -> it.network().isolate(it.node(0), it.clientView("app"))),
                new Case(
                        "cut node-1 rest mode=hold share=1",
                        it -> it.network().linksOf(it.node(0)).cut(CutMode.HOLD)),
                new Case(
                        "latency node-1 node-4 latency=0.25ms jitter=1.5s",
                        it -> it.network()
                                .link(it.node(0), it.node(3))
                                .latency(Duration.ofNanos(250_000), ofMillis(1500))),
                new Case(
                        "loss all rest probability=0.3 share=0.5",
                        it -> it.network().allLinks().share(0.5).loss(0.3)),
                new Case(
                        "bandwidth all clients bytesPerSecond=10 oneWay=true",
                        it -> it.network().repliesToClients().bandwidth(10)),
                new Case(
                        "flaky node-2 rest up=100ms down=1s",
                        it -> it.network().linksOf(it.node(1)).flaky(ofMillis(100), ofSeconds(1))),
                new Case(
                        "slice clients all maxBytes=3 gap=20ms oneWay=true",
                        it -> it.network().requestsFromClients().slice(3, ofMillis(20))),
                new Case(
                        "close-after all rest bytes=9 planes=client",
                        it -> it.network().allLinks().on(Plane.CLIENT).closeAfter(9)),
                new Case(
                        "drop-idle node-1 rest timeout=10ms",
                        it -> it.network().linksOf(it.node(0)).dropIdle(ofMillis(10))),
                new Case(
                        "hold-messages node-1 node-2",
                        it -> it.network()
                                .messages()
                                .from(it.node(0))
                                .to(it.node(1))
                                .hold()),
                new Case(
                        "drop-messages all node-2 types=ping",
                        it -> it.network()
                                .messages(BusMessageType.PING)
                                .to(it.node(1))
                                .drop()),
                new Case(
                        "duplicate-messages all all",
                        it -> it.network().messages().duplicate()),
                new Case("tcp-retries retries=0", it -> it.network().tcpRetries(0)));
    }

    private static List<Case> requestCases() {
        return List.of(
                new Case(
                        "request node-1 commands=GET,SET key=* first=2 error=LOADING",
                        it -> it.when(command("SET", "GET")
                                        .key("*")
                                        .on(it.node(0))
                                        .first(2))
                                .answerError(RedisError.LOADING)),
                new Case(
                        "request all access=writes error=\"ERR a; \\\"b\\\", c\"",
                        it -> it.when(writes()).answerError("ERR a; \"b\", c")),
                new Case(
                        "request all argument=k1 client=app delay=300ms",
                        it -> it.when(anyRequest().with("k1").from(it.clientView("app")))
                                .delay(ofMillis(300))),
                new Case(
                        "request all access=reads nth=2 drop=within-reply",
                        it -> it.when(reads().nth(2)).dropConnection(Moment.WITHIN_REPLY)),
                new Case(
                        "request all access=reads first=3 moved=node-2",
                        it -> it.when(reads().first(3)).answerMoved(it.node(1))),
                new Case(
                        "request all access=reads nth=1 ask=node-2",
                        it -> it.when(reads().nth(1)).answerAsk(it.node(1))),
                new Case(
                        "request all access=reads reply=ok",
                        it -> it.when(reads()).answerOk()),
                new Case(
                        "request all access=writes reply=nil",
                        it -> it.when(writes()).answer(null)),
                new Case(
                        "request all access=reads string=\"a\\nb\"",
                        it -> it.when(reads()).answer("a\nb")),
                new Case(
                        "request all access=reads integer=-7",
                        it -> it.when(reads()).answer(-7)),
                new Case(
                        "request all access=reads array=a,\"\",\"b,c\"",
                        it -> it.when(reads()).answer(List.of("a", "", "b,c"))));
    }

    private static List<Case> nodeCases() {
        return List.of(
                new Case("pause node-1 duration=700ms", it -> it.node(0).pause(ofMillis(700))),
                new Case("crash node-1 powerLoss=true", it -> it.node(0).crash(CrashMode.POWER_LOSS)),
                new Case("fail-fsync node-1", it -> it.node(0).disk().failFsync()),
                new Case("full-disk node-1", it -> it.node(0).disk().full()),
                new Case(
                        "slow-disk node-1 duration=400ms",
                        it -> it.node(0).disk().slow(ofMillis(400))),
                new Case("skew node-1 offset=-1h", it -> it.node(0).clock().skew(Duration.ofHours(-1))),
                new Case("drift node-1 rate=2.5", it -> it.node(0).clock().drift(2.5)),
                new Case("address node-4 oldAddress=silent", it -> it.node(3).restartAtNewAddress(OldAddress.SILENT)),
                new Case("address node-4 successor=node-5", it -> it.node(3).restartAtNewAddress(it.node(4))),
                new Case("loading node-4", it -> it.node(3).holdLoading(LoadCause.RESTART)),
                built("ring node-1,node-2,node-3,node-4", Kind.RING, Map.of("a", "node-1,node-2,node-3,node-4")),
                new Case(
                        "bridge node-1 node-2",
                        "partition node-1 node-2",
                        it -> it.network().partition(it.node(0), it.node(1))),
                built("failover node-4 mode=force", Kind.FAILOVER, Map.of("node", "node-4", "mode", "force")),
                built(
                        "config node-1 name=min-replicas-to-write value=3",
                        Kind.CONFIG,
                        Map.of("node", "node-1", "name", "min-replicas-to-write", "value", 3)),
                built("move node-2 from=0", Kind.MOVE, Map.of("node", "node-2", "from", 0)),
                built("wipe node-4", Kind.WIPE, Map.of("node", "node-4")),
                built(
                        "damage-file node-1 mode=torn-tail bytes=3",
                        Kind.DAMAGE_FILE,
                        Map.of("node", "node-1", "mode", "torn-tail", "bytes", 3)),
                built("lose-disk node-1", Kind.LOSE_DISK, Map.of("node", "node-1")),
                built("drop-open node-1 rest planes=bus", Kind.DROP_OPEN, Map.of("a", "node-1", "planes", "bus")),
                built("full-heap node-1", Kind.FULL_HEAP, Map.of("node", "node-1")),
                built("address node-4 host=127.0.0.2", Kind.ADDRESS, Map.of("node", "node-4", "host", "127.0.0.2")),
                built("address node-4 swapWith=node-5", Kind.ADDRESS, Map.of("node", "node-4", "swapWith", "node-5")));
    }

    /** Returns the case of a kind that has no Java method of its own. */
    private static Case built(String text, Kind kind, Map<String, ?> arguments) {
        return new Case(text, it -> it.inject(FaultSpec.of(kind, arguments)));
    }

    /** A node warns when its disk is full. */
    @BeforeAll
    static void silenceWarnings() {
        LOGGER.setLevel(Level.SEVERE);
    }

    @AfterAll
    static void restoreWarnings() {
        LOGGER.setLevel(null);
    }

    @Test
    void shouldHaveACaseForEveryKind() {
        Set<Kind> covered = EnumSet.copyOf(REAL_TIME);
        covered.addAll(ONLY_LISTED);
        covered.addAll(NEED_ANOTHER_EVENT);
        cases().forEach(each -> covered.add(FaultSpec.parse(each.text).faultKind()));

        assertThat(covered).containsExactly(Kind.values());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldHaveTheSameEffectWhenInjectedFromJavaTextOrAPlan(Case each) {
        List<String> listed = new ArrayList<>();

        String fromJava = observe(NO_EFFECT, run -> {
            Fault fault = each.java.apply(run.deployment());
            listed.add(fault.description());
            listed.add(run.deployment().activeFault(fault).orElseThrow().spec().toString());
        });
        String fromText = observe(NO_EFFECT, run -> run.deployment().inject(FaultSpec.parse(each.text)));
        String fromPlan = observe(each.text, run -> {});

        assertThat(listed).containsExactly(each.listed, each.listed);
        assertThat(FaultSpec.parse(each.text)).hasToString(each.text);
        assertThat(fromJava)
                .as(each.text)
                .isNotEqualTo(WITHOUT_FAULT)
                .isEqualTo(fromText)
                .isEqualTo(fromPlan);
    }

    /**
     * Returns digests of all traffic and of the replies that a client has received, while the fault is active. The
     * isolations of node-3 create new connections and give TCP something to retransmit.
     */
    private static String observe(String step, Consumer<Run> injection) {
        List<String> seen = new ArrayList<>();
        List<String> observed = new ArrayList<>();
        SeedResult result = Simulation.of(EmbeddedCluster.builder()
                        .masters(3)
                        .replicas(1)
                        .nodeTimeout(ofSeconds(1))
                        .config("appendonly", "yes")
                        .config("appendfsync", "always"))
                .faults(FaultPlan.parse("@204ms+1ms isolate node-3 mode=reset; @500ms+1s isolate node-3")
                        .with(START, Duration.ofHours(1), FaultSpec.parse(step)))
                .duration(START.plus(LENGTH).plusMillis(1))
                .workload(run -> {
                    run.deployment().clientView("app");
                    send(run, run.client("app"), 0, seen);
                    run.schedule(START, () -> injection.accept(run));
                    run.schedule(START.plus(LENGTH), () -> {
                        NodeRuntime runtime =
                                Handles.deployment(run.deployment()).launcher().runtime();
                        long traffic = ((VirtualTimeRuntime) runtime).traceHash();
                        observed.add(traffic + " " + seen.hashCode());
                        run.fail("observed", "The repair is not part of the effect");
                    });
                })
                .runSeed(1);
        assertThat(result.violation().orElseThrow()).hasMessageContaining("The repair is not");
        return observed.get(0);
    }

    private static void send(Run run, SimulatedClient client, int number, List<String> seen) {
        String key = "k" + number / 2 % 7;
        var _ = (number % 2 == 0 ? client.executeAsync("SET", key, "v", "EX", "100") : client.executeAsync("GET", key))
                .whenComplete((reply, error) -> seen.add(number + ":" + (error == null ? reply : error.getMessage())));
        run.schedule(ofMillis(13), () -> send(run, client, number + 1, seen));
    }

    @Test
    void shouldControlTheClockWhenInjectedFromJavaTextOrAPlan() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            redis.clock().speed(2.5);
            redis.clock().freeze();
            List<String> texts = redis.activeFaults().stream()
                    .map(fault -> fault.spec().toString())
                    .toList();
            assertThat(texts).containsExactly("speed factor=2.5", "freeze");

            redis.healAll();
            texts.forEach(text -> redis.inject(FaultSpec.parse(text)));
            assertThat(redis.clock().speed()).isEqualTo(2.5);
            assertThat(redis.clock().isFrozen()).isTrue();

            redis.healAll();
            Chaos chaos = redis.chaos(ChaosSpec.of("@0s+1h speed factor=2.5; @1ms+1h freeze"));
            redis.await().until("the plan freezes the clock", redis.clock()::isFrozen);
            assertThat(redis.clock().speed()).isEqualTo(2.5);
            chaos.await();
            assertThat(redis.faults()).isEmpty();
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Simulation.of(EmbeddedRedis.builder()).faults(FaultPlan.parse("@1s+1s freeze")))
                .withMessageStartingWith("step=@1s+1s freeze needs real time");
    }

    @Test
    void shouldDescribeButNotInjectWhatOnlyJavaCanStart() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(2).startStepped(1)) {
            cluster.reshard("b").to(cluster.node(1), ReshardStep.OPENED);
            cluster.chaos(ChaosSpec.of("@1m+1m pause node-1"));
            cluster.when(reads()).run(Moment.BEFORE_REPLY, () -> {});
            cluster.when(reads()).answer(1.5);

            assertThat(cluster.activeFaults())
                    .extracting(fault -> fault.spec().toString())
                    .containsExactly(
                            "migration node-2 slot=3300",
                            "chaos seed=1 duration=2m",
                            "request all access=reads java=run(BEFORE_REPLY)",
                            "request all access=reads java=answer");
            for (ActiveFault fault : cluster.activeFaults()) {
                assertThat(FaultSpec.parse(fault.description()).faultKind()).isEqualTo(fault.kind());
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> cluster.inject(fault.spec()))
                        .withMessageContaining("only describes");
            }
        }
    }
}
