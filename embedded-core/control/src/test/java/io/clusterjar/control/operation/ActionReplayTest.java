package io.clusterjar.control.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ActiveFault;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.ServerVersion;
import io.clusterjar.Twemproxy;
import io.clusterjar.control.ApiFixture;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.JavaWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the Java of every kind of action, and checks that each one changes a second deployment in the same way. */
@Tag("slow")
class ActionReplayTest {
    private static final String FAULTS = """
            {'kind':'partition','a':['node-1'],'b':['node-2']}
            {'kind':'partition','a':['node-1','app'],'b':['node-2'],'mode':'reset','oneWay':true,'planes':['bus','client']}
            {'kind':'isolate','a':['node-1','app']}
            {'kind':'isolate','a':['node-1'],'mode':'hold'}
            {'kind':'cut','a':['node-1','node-2'],'b':['node-3'],'share':0.5,'mode':'reset'}
            {'kind':'latency','a':['node-1'],'b':['node-2'],'latency':'20ms','jitter':'PT0.0005S','oneWay':true}
            {'kind':'latency','b':['*'],'latency':'1s'}
            {'kind':'loss','probability':1e-4,'planes':['bus']}
            {'kind':'bandwidth','a':['*'],'bytesPerSecond':5000000000}
            {'kind':'flaky','a':['node-1'],'up':'1s','down':'2s'}
            {'kind':'slice','a':['node-1'],'maxBytes':3,'gap':'1ms'}
            {'kind':'close-after','a':['node-1'],'bytes':0}
            {'kind':'drop-idle','a':['app'],'timeout':'5m'}
            {'kind':'tcp-retries','retries':5}
            {'kind':'drop-messages','a':['node-1'],'b':['node-2','node-3'],'types':['ping','pong']}
            {'kind':'duplicate-messages'}
            {'kind':'request','match':{'commands':['GET','CONFIG GET'],'key':'\\"Plane\\\\u000a\\n*/','argument':'NX'},'effect':{'error':'oom'}}
            {'kind':'request','match':{'access':'reads','nodes':['node-1'],'first':2},'effect':{'error':'ERR no'}}
            {'kind':'request','match':{'access':'writes','client':'app','clientName':'x','nth':3},'effect':{'delay':'1s'}}
            {'kind':'request','effect':{'drop':'within-reply'}}
            {'kind':'request','effect':{'crash':'before-replication'}}
            {'kind':'request','effect':{'moved':'node-2'}}
            {'kind':'request','effect':{'ask':'node-2'}}
            {'kind':'request','effect':{'reply':'ok'}}
            {'kind':'request','effect':{'reply':'nil'}}
            {'kind':'request','effect':{'string':'text'}}
            {'kind':'request','effect':{'integer':7}}
            {'kind':'request','effect':{'array':['x','y']}}
            {'kind':'crash','node':'node-4'}
            {'kind':'crash','node':'node-4','powerLoss':true}
            {'kind':'pause','node':'node-5'}
            {'kind':'pause','node':'node-5','duration':'1h'}
            {'kind':'fail-fsync','node':'node-6'}
            {'kind':'full-disk','node':'node-6'}
            {'kind':'slow-disk','node':'node-6','duration':'5ms'}
            {'kind':'skew','node':'node-6','offset':'-90s'}
            {'kind':'drift','node':'node-6','rate':1.5}
            {'kind':'address','node':'node-6'}
            {'kind':'address','node':'node-6','successor':'node-5'}
            {'kind':'loading','node':'node-6'}
            {'kind':'isolate','a':['master(b)','app']}
            {'text':'hold-messages masters all types=ping'}
            {'text':'request replicas key=a*,*b string=\\"x; y\\"'}
            """;

    /** {@code LAST} stands for the ID of the latest fault. */
    private static final String CLUSTER = """
            POST /v1/reset
            POST /v1/nodes {}
            POST /v1/reshard {'slots':2,'from':['node-1','node-2'],'to':'node-8'}
            DELETE /v1/nodes/node-8
            POST /v1/nodes {'replicaOf':'node-3'}
            DELETE /v1/nodes/node-9
            PUT /v1/clock {'frozen':true,'speed':2.5}
            POST /v1/clock/advance {'duration':'1500ms'}
            PUT /v1/journal {'showInTimeline':true}
            PUT /v1/journal
            DELETE /v1/journal
            POST /v1/reshard {'key':'b','to':'node-2','holdAt':'opened'}
            POST /v1/faults/LAST/advance {'step':'taken'}
            DELETE /v1/faults/LAST
            POST /v1/reshard {'ranges':[[10,11],[13,13]],'to':'node-2','atomic':true}
            POST /v1/reshard {'ranges':[[20,20]],'to':'node-2','atomic':true,'holdAt':'copied'}
            POST /v1/faults/LAST/advance {'step':'handoff'}
            POST /v1/faults/LAST/cancel
            POST /v1/rebalance {'weights':{'node-1':1.001}}
            POST /v1/rebalance
            POST /v1/faults {'kind':'hold-messages','types':['publish']}
            POST /v1/faults/LAST/release
            POST /v1/faults/LAST/discard
            POST /v1/connections/reset {'a':['node-1'],'planes':['client']}
            POST /v1/clock/advance {'duration':'30s'}
            POST /v1/failover {'node':'node-5'}
            POST /v1/clock/advance {'duration':'30s'}
            POST /v1/failover {'node':'node-6','mode':'force'}
            POST /v1/await {'condition':'converged','fastForward':true}
            POST /v1/nodes/node-1/stop
            POST /v1/await {'condition':'down','node':'node-1'}
            POST /v1/await {'condition':'suspected','node':'node-1','fastForward':true}
            POST /v1/await {'condition':'master-changed','node':'node-1','fastForward':true,'timeout':'2m'}
            POST /v1/await {'condition':'sees-failed','node':'node-5','other':'node-1','fastForward':true}
            POST /v1/await {'condition':'master-is','node':'node-4','slot':100}
            POST /v1/await {'condition':'master-known','key':'a'}
            POST /v1/await {'condition':'master','node':'node-4'}
            POST /v1/nodes/node-1/restart
            POST /v1/await {'condition':'replica-of','node':'node-1','other':'node-4','fastForward':true}
            POST /v1/await {'condition':'replica','node':'node-1'}
            POST /v1/await {'condition':'running','node':'node-1'}
            POST /v1/await {'condition':'node-cluster-ok','node':'node-1','fastForward':true}
            POST /v1/await {'condition':'cluster-ok','fastForward':true}
            POST /v1/await {'condition':'replicated','fastForward':true}
            POST /v1/faults {'kind':'isolate','a':['node-1']}
            POST /v1/await {'condition':'cluster-down','node':'node-1','fastForward':true}
            DELETE /v1/faults
            POST /v1/reset
            PUT /v1/clock {'frozen':true}
            """;

    private static final String SENTINEL = """
            PUT /v1/clock {'frozen':true}
            POST /v1/failover {'node':'node-3'}
            POST /v1/await {'condition':'master-changed','node':'node-1'}
            POST /v1/faults {'kind':'pause','node':'sentinel-2'}
            POST /v1/nodes/sentinel-2/resume
            POST /v1/nodes/node-2/restart {'version':'redis-7.4'}
            POST /v1/nodes/node-2/restart {'withoutData':true}
            """;

    private static final String STANDALONE = """
            DELETE /v1/nodes/twemproxy-1
            PUT /v1/clock {'frozen':true}
            POST /v1/failover {'node':'node-3'}
            POST /v1/failover {'node':'node-2','mode':'force'}
            DELETE /v1/faults
            PUT /v1/clock {'frozen':false}
            PUT /v1/clock {'speed':3}
            PUT /v1/clock {'speed':1}
            """;

    private record Step(String request, String state) {}

    private final StringBuilder methods = new StringBuilder();
    private final StringBuilder imports = new StringBuilder();
    private final Map<Class<?>, List<Step>> expected = new HashMap<>();

    @Test
    void shouldReachSameStatesWhenJavaOfActionsIsReplayed(@TempDir Path directory) throws Exception {
        String faults = FAULTS.lines()
                .map(body -> "POST /v1/faults " + body + "\nDELETE /v1/faults/LAST\n")
                .collect(Collectors.joining());
        EmbeddedClusterBuilder clusters =
                EmbeddedCluster.builder().masters(3).replicas(1).version(ServerVersion.VALKEY_9_1);
        List<Supplier<RedisDeployment>> deployments = List.of(
                clusters::start, EmbeddedSentinel.builder().replicas(2)::start, ActionReplayTest::standaloneWithProxy);
        EmbeddedCluster cluster = clusters.start();
        cluster.addMaster(); // the reset removes it, so added nodes have other names than in the replay
        record(cluster, CLUSTER + faults);
        record(deployments.get(1).get(), SENTINEL);
        record(deployments.get(2).get(), STANDALONE);

        try (URLClassLoader loader = compile(directory)) {
            for (Supplier<RedisDeployment> factory : deployments) {
                try (RedisDeployment deployment = factory.get()) {
                    List<String> states = new ArrayList<>();
                    Runnable afterAction = () -> states.add(state(deployment));
                    loader.loadClass("Replay")
                            .getMethod("run", deployment.getClass(), Runnable.class)
                            .invoke(null, deployment, afterAction);
                    List<Step> steps = expected.get(deployment.getClass());
                    assertThat(states).hasSameSizeAs(steps);
                    for (int i = 0; i < steps.size(); i++) {
                        assertThat(states.get(i))
                                .as(steps.get(i).request())
                                .isEqualTo(steps.get(i).state());
                    }
                }
            }
        }
    }

    @Test
    void shouldFindFaultByDescriptionWhenNoActionDeclaresIt(@TempDir Path directory) throws Exception {
        EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).start();
        try (ApiFixture api = new ApiFixture(cluster)) {
            String isolation = api.post("/v1/faults", "{'kind':'isolate','a':['node-3']}")
                    .ok()
                    .at("/fault/id")
                    .asString();
            api.session().actions().clear();
            api.delete("/v1/faults/" + isolation).ok();
            Resharding held = cluster.reshard("b").to(cluster.node("node-2"), ReshardStep.OPENED);
            long migration = cluster.activeFault(held).orElseThrow().id();
            api.post("/v1/faults/" + migration + "/advance", "{'step':'all-moved'}")
                    .ok();
            addMethod(api);

            cluster.reset();
            Resharding again = cluster.reshard("b").to(cluster.node("node-2"), ReshardStep.OPENED);
            Fault isolatedAgain = cluster.network().isolate(cluster.node("node-3"));
            try (URLClassLoader loader = compile(directory)) {
                loader.loadClass("Replay")
                        .getMethod("run", EmbeddedCluster.class, Runnable.class)
                        .invoke(null, cluster, (Runnable) () -> {});
            }
            assertThat(isolatedAgain.isActive()).isFalse();
            assertThat(again.step()).isEqualTo(ReshardStep.ALL_MOVED);
        }
    }

    private static RedisDeployment standaloneWithProxy() {
        EmbeddedRedis redis = EmbeddedRedis.builder().replicas(2).start();
        redis.proxy(Twemproxy.defaults());
        return redis;
    }

    private void record(RedisDeployment deployment, String script) {
        List<Step> steps = new ArrayList<>();
        List<Action> actions = new ArrayList<>();
        try (ApiFixture api = new ApiFixture(deployment)) {
            api.session().clientView("app");
            long last = 0;
            for (String line : script.lines().toList()) {
                String[] words = line.replace("LAST", Long.toString(last)).split(" ", 3);
                ApiFixture.Response response =
                        api.send(words[0], words[1], words.length > 2 ? words[2].replace('\'', '"') : "");
                assertThat(response.status()).as(line + ": " + response.text()).isLessThan(300);
                actions.addAll(api.session()
                        .actions()
                        .after(response.json().at("/action/id").asLong() - 1));
                steps.add(new Step(line, state(deployment)));
                long newest = deployment.activeFaults().stream()
                        .mapToLong(ActiveFault::id)
                        .max()
                        .orElse(0);
                last = response.json().at("/fault/id").asLong(newest);
            }
            addMethod(api, actions);
        }
        expected.put(deployment.getClass(), steps);
    }

    private void addMethod(ApiFixture api) {
        addMethod(api, api.session().actions().all());
    }

    private void addMethod(ApiFixture api, List<Action> actions) {
        methods.append("public static void run("
                + api.session().deployment().getClass().getName() + " "
                + api.session().topology().variable() + ", Runnable afterAction) {\n");
        JavaWriter java = new JavaWriter(api.session().topology(), variable -> true);
        for (Action action : actions) {
            assertThat(java.write(action.operation().render().java())).isEqualTo(action.java());
            methods.append(action.java()).append("\nafterAction.run();\n");
        }
        methods.append("}\n");
        imports.append(java.imports());
    }

    private static String state(RedisDeployment deployment) {
        deployment.clock().advance(Duration.ZERO); // delivers the messages that are in flight
        return deployment.queryAtomically(() ->
                deployment.activeFaults().stream().map(ActiveFault::description).toList()
                        + deployment.servers().stream()
                                .map(server -> server.state() + " " + server.version())
                                .toList()
                                .toString()
                        + deployment.masters().stream()
                                .map(master -> master.index() + " " + master.slots())
                                .toList());
    }

    private URLClassLoader compile(Path directory) throws IOException {
        String source = imports + "public class Replay {\n" + methods + "}\n";
        Path file = Files.writeString(directory.resolve("Replay.java"), source);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "-proc:none", "-cp", System.getProperty("java.class.path"), file.toString());
        assertThat(status).as(errors.toString(Charset.defaultCharset())).isZero();
        return new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
    }
}
