package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ActiveFault;
import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.BusMessageType;
import io.clusterjar.ChaosSpec;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.CutMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LoadCause;
import io.clusterjar.Network;
import io.clusterjar.OldAddress;
import io.clusterjar.Plane;
import io.clusterjar.RequestPattern;
import io.clusterjar.ReshardStep;
import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.control.ControlServer;
import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.FaultType;
import io.clusterjar.simulation.plan.FaultSpec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Every kind of fault is the same in Java, in a plan, over HTTP, on the command line and in an action's Java. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EveryFaultKindTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).start();
    private final ControlServer server = ControlServer.start(cluster);
    private final ApiClient api = new ApiClient(server.uri(), server.token());
    private final Path home;

    /**
     * One fault in each front end.
     *
     * @param text the text form, or the command line of a kind that has its own route
     * @param fields the JSON fields after the kind, or the path and body of that route
     */
    private record Case(String text, String fields, Runnable java) {}

    EveryFaultKindTest(@TempDir Path home) {
        this.home = home;
    }

    @AfterAll
    void close() {
        server.close();
        cluster.close();
    }

    /** A new kind does not compile until it has a case. */
    private Case caseOf(Kind kind) {
        ClusterNode one = cluster.node("node-1");
        ClusterNode two = cluster.node("node-2");
        ClusterNode replica = cluster.node("node-4");
        Network network = cluster.network();
        Network.Link link = network.link(one, two);
        String pair = "'a':['node-1'],'b':['node-2'],";
        String node = "'node':'node-4'";
        return switch (kind) {
            case PARTITION ->
                new Case(
                        "partition node-1 node-2 mode=reset",
                        pair + "'mode':'reset'",
                        () -> network.partition(one, two, Cut.RESET));
            case ISOLATE ->
                new Case(
                        "isolate node-1,client(app)",
                        "'a':['node-1','app']",
                        () -> network.isolate(one, cluster.clientView("app")));
            case CUT ->
                new Case(
                        "cut node-1 node-2 share=0.5",
                        pair + "'share':0.5",
                        () -> link.share(0.5).cut(CutMode.BLACKHOLE));
            case LATENCY ->
                new Case(
                        "latency clients all latency=1s oneWay=true",
                        "'a':['*'],'latency':'1s'",
                        () -> network.requestsFromClients().latency(SECOND));
            case LOSS ->
                new Case(
                        "loss all rest probability=0.1 planes=bus",
                        "'probability':0.1,'planes':['bus']",
                        () -> network.allLinks().on(Plane.BUS).loss(0.1));
            case BANDWIDTH ->
                new Case(
                        "bandwidth node-1 rest bytesPerSecond=9000",
                        "'a':['node-1'],'bytesPerSecond':9000",
                        () -> network.linksOf(one).bandwidth(9000));
            case FLAKY ->
                new Case(
                        "flaky node-1 node-2 up=1s down=1s",
                        pair + "'up':'1s','down':'1s'",
                        () -> link.flaky(SECOND, SECOND));
            case SLICE ->
                new Case(
                        "slice node-1 node-2 maxBytes=9 gap=1s",
                        pair + "'maxBytes':9,'gap':'1s'",
                        () -> link.slice(9, SECOND));
            case CLOSE_AFTER ->
                new Case("close-after node-1 node-2 bytes=0", pair + "'bytes':0", () -> link.closeAfter(0));
            case DROP_IDLE ->
                new Case("drop-idle node-1 node-2 timeout=1s", pair + "'timeout':'1s'", () -> link.dropIdle(SECOND));
            case HOLD_MESSAGES ->
                new Case(
                        "hold-messages node-1 node-2 types=ping",
                        pair + "'types':['ping']",
                        () -> network.messages(BusMessageType.PING)
                                .from(one)
                                .to(two)
                                .hold());
            case DROP_MESSAGES ->
                new Case(
                        "drop-messages node-1 node-2",
                        "'a':['node-1'],'b':['node-2']",
                        () -> network.messages().from(one).to(two).drop());
            case DUPLICATE_MESSAGES ->
                new Case(
                        "duplicate-messages node-2 node-1",
                        "'a':['node-2'],'b':['node-1']",
                        () -> network.messages().from(two).to(one).duplicate());
            case REQUEST ->
                new Case(
                        "request node-1 commands=GET first=2 error=\"ERR a; b\"",
                        "'match':{'nodes':['node-1'],'commands':['get'],'first':2},'effect':{'error':'ERR a; b'}",
                        () -> cluster.when(RequestPattern.command("GET").on(one).first(2))
                                .answerError("ERR a; b"));
            case TCP_RETRIES -> new Case("tcp-retries retries=3", "'retries':3", () -> network.tcpRetries(3));
            case PAUSE ->
                new Case(
                        "pause node-4 duration=1h",
                        node + ",'duration':'1h'",
                        () -> replica.pause(Duration.ofHours(1)));
            case CRASH ->
                new Case(
                        "crash node-4 powerLoss=true",
                        node + ",'powerLoss':true",
                        () -> replica.crash(CrashMode.POWER_LOSS));
            case FAIL_FSYNC ->
                new Case("fail-fsync node-4", node, () -> replica.disk().failFsync());
            case FULL_DISK ->
                new Case("full-disk node-4", node, () -> replica.disk().full());
            case SLOW_DISK ->
                new Case(
                        "slow-disk node-4 duration=1s",
                        node + ",'duration':'1s'",
                        () -> replica.disk().slow(SECOND));
            case SKEW ->
                new Case(
                        "skew node-4 offset=-1s",
                        node + ",'offset':'-1s'",
                        () -> replica.clock().skew(SECOND.negated()));
            case DRIFT ->
                new Case(
                        "drift node-4 rate=1.5",
                        node + ",'rate':1.5",
                        () -> replica.clock().drift(1.5));
            case SPEED ->
                new Case("speed factor=2", "'factor':2", () -> cluster.clock().speed(2));
            case FREEZE ->
                new Case("freeze", "'text':null", () -> cluster.clock().freeze());
            case ADDRESS ->
                new Case(
                        "address node-4 oldAddress=silent",
                        node + ",'oldAddress':'silent'",
                        () -> replica.restartAtNewAddress(OldAddress.SILENT));
            case LOADING -> new Case("loading node-4", node, () -> replica.holdLoading(LoadCause.RESTART));
            case RING -> asSpec("ring node-1,node-2,node-3,node-4", "'a':['node-1','node-2','node-3','node-4']");
            case BRIDGE -> asSpec("bridge node-1 node-2", "'a':['node-1'],'b':['node-2']");
            case FAILOVER -> asSpec("failover node-4 mode=force", node + ",'mode':'force'");
            case CONFIG -> asSpec("config node-4 name=timeout value=60", node + ",'name':'timeout','value':'60'");
            case MOVE -> asSpec("move node-2 from=0", "'node':'node-2','from':0");
            case WIPE -> asSpec("wipe node-4", node);
            case DAMAGE_FILE ->
                asSpec(
                        "damage-file node-4 mode=missing file=nodes.conf",
                        node + ",'mode':'missing','file':'nodes.conf'");
            case LOSE_DISK -> asSpec("lose-disk node-4", node);
            case ROLLBACK_DISK -> asSpec("rollback-disk node-4", node);
            case DROP_OPEN -> asSpec("drop-open node-1 node-2 planes=bus", pair + "'planes':['bus']");
            case FULL_HEAP -> asSpec("full-heap node-4", node);
            case DNS -> asSpec("dns node-4 delay=1s", node + ",'delay':'1s'");
            case CALL -> asSpec("call clients action=crash", "'node':'clients','action':'crash'");
            case CHAOS ->
                new Case(
                        "chaos \"@1h+1s pause node-4\" --seed 7",
                        "/v1/chaos {'text':'@1h+1s pause node-4','seed':7}",
                        () -> cluster.chaos(ChaosSpec.of("@1h+1s pause node-4").seed(7)));
            case MIGRATION ->
                new Case(
                        "reshard --to node-2 --key b --hold-at opened",
                        "/v1/reshard {'to':'node-2','key':'b','holdAt':'opened'}",
                        () -> cluster.reshard("b").to(two, ReshardStep.OPENED));
        };
    }

    /** Returns the case of a kind that has no Java method of its own. */
    private Case asSpec(String text, String fields) {
        return new Case(text, fields, () -> cluster.inject(FaultSpec.parse(text)));
    }

    /** Returns the kinds that apply to a test deployment. */
    static Set<Kind> kinds() {
        return EnumSet.complementOf(EnumSet.of(Kind.DNS, Kind.CALL));
    }

    @Test
    void shouldRefuseAFaultOfCallsWhenNoApplicationIsSimulated() {
        assertThatThrownBy(caseOf(Kind.CALL).java()::run).hasMessageContaining("needs a simulation of an application");
        assertThatThrownBy(() -> post(Kind.CALL)).hasMessageContaining("needs a simulation of an application");
    }

    @Test
    void shouldRefuseAFaultOfNamesWhenTheDeploymentIsNoSite() {
        assertThatThrownBy(caseOf(Kind.DNS).java()::run).hasMessageContaining("needs the machines of an EdgeSite");
        assertThatThrownBy(() -> post(Kind.DNS)).hasMessageContaining("needs the machines of an EdgeSite");
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldGiveTheSameFaultWhenAnyFrontEndInjectsIt(Kind kind) {
        Case fault = caseOf(kind);
        List<FaultSpec> expected = specsAfter(() -> caseOf(kind).java().run());
        // A bridge is listed as the partition that it is.
        assertThat(expected).extracting(FaultSpec::faultKind).contains(kind == Kind.BRIDGE ? Kind.PARTITION : kind);

        assertThat(specsAfter(() -> post(kind))).as("HTTP").isEqualTo(expected);
        boolean injectable = FaultTable.of(kind).isInjectable();
        assertThat(specsAfter(() -> run((injectable ? "inject " : "") + fault.text())))
                .as("command line")
                .isEqualTo(expected);
        if (injectable) {
            assertThat(specsAfter(() -> runAsStep(fault.text()))).as("plan").isEqualTo(expected);
            assertThat(api.get("/v1/fault-kinds").findValuesAsString("name"))
                    .contains(FaultTable.of(kind).name());
        }
    }

    @Test
    void shouldGiveTheSameFaultWhenItsActionIsRepeated() throws Exception {
        StringBuilder source = new StringBuilder("import io.clusterjar.*; import io.clusterjar.simulation.plan.*;"
                + " import java.time.*; import java.util.*; public class Actions {\n");
        Map<Kind, List<FaultSpec>> expected = new EnumMap<>(Kind.class);
        for (Kind kind : kinds()) {
            List<JsonNode> actions = new ArrayList<>();
            expected.put(kind, specsAfter(() -> actions.add(post(kind).path("action"))));
            source.append("public static void " + kind + "(EmbeddedCluster cluster) {"
                    + actions.get(0).path("java").asString() + "}\n");
            String[] cli = ActionReplayTest.split(actions.get(0).path("cli").asString()).stream()
                    .skip(1)
                    .toArray(String[]::new);
            assertThat(specsAfter(() -> run(cli))).as(actions.get(0).toString()).isEqualTo(expected.get(kind));
        }
        Path file = Files.writeString(home.resolve("Actions.java"), source + "}");
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "-proc:none", "-cp", System.getProperty("java.class.path"), file.toString());
        assertThat(status).as(errors.toString(Charset.defaultCharset())).isZero();

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {home.toUri().toURL()}, getClass().getClassLoader())) {
            for (Kind kind : kinds()) {
                restore();
                loader.loadClass("Actions")
                        .getMethod(kind.name(), EmbeddedCluster.class)
                        .invoke(null, cluster);
                assertThat(cluster.activeFaults()).extracting(ActiveFault::spec).isEqualTo(expected.get(kind));
            }
        }
    }

    @Test
    void shouldListEveryKindWhenHelpIsRequested() {
        String help = run("inject --help");

        assertThat(FaultTable.all())
                .filteredOn(FaultType::isInjectable)
                .allMatch(type -> help.matches("(?s).*\n  " + type.name() + "\\s.*"));
    }

    private List<FaultSpec> specsAfter(Runnable injection) {
        restore();
        injection.run();
        List<ActiveFault> faults = cluster.activeFaults();
        // A plan is listed before the faults of its steps.
        return faults.stream()
                .filter(fault -> fault.kind() != Kind.CHAOS || faults.size() == 1)
                .map(ActiveFault::spec)
                .toList();
    }

    private void restore() {
        cluster.reset();
        cluster.clientView("app");
        cluster.node("node-1").execute("SET", "b", "a key to move");
    }

    private JsonNode post(Kind kind) {
        String fields = caseOf(kind).fields();
        String[] request = fields.startsWith("/")
                ? fields.split(" ", 2)
                : new String[] {"/v1/faults", "{'kind':'" + FaultTable.of(kind).name() + "'," + fields + "}"};
        try {
            return api.post(request[0], Json.parse(request[1].replace('\'', '"')));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void runAsStep(String fault) {
        cluster.chaos(ChaosSpec.of("@0s+1h " + fault));
        cluster.await().until("the step starts", () -> cluster.activeFaults().size() > 1);
    }

    /** Runs a line after the shell has removed its quotes. */
    private String run(String line) {
        return run(ActionReplayTest.split(line).toArray(String[]::new));
    }

    private String run(String[] words) {
        return Invocation.start(Invocation.environment(home, server), words).succeeds();
    }
}
