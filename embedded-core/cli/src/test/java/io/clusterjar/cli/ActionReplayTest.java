package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ActiveFault;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.control.ControlServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The command line that the API reports for an action must produce the same action. */
@Tag("slow")
class ActionReplayTest {
    private static final Pattern SHELL_WORD = Pattern.compile("(?:[^\\s'\"\\\\]|\\\\'|'[^']*'|\"[^\"]*\")+");
    private static final Pattern QUOTED = Pattern.compile("\\\\(')|(['\"])(.*?)\\2");

    /** Requests for every kind of action that a cluster has. Each runs in the state that the previous ones left. */
    private static final String CLUSTER = """
            PUT /v1/clients/shop {'placeWith':'node-1'}
            PUT /v1/clients/web {}
            POST /v1/clients/shop/writes {'count':3}
            POST /v1/clients/shop/writes {'count':1,'key':'--stop'}
            POST /v1/clients/shop/writes {'count':2,'key':'--a b'}
            PUT /v1/clients/shop/writer {'key':'k','interval':'50ms'}
            DELETE /v1/clients/shop/writer
            POST /v1/nodes/node-1/commands {'args':['ECHO','@file \\u0027quoted\\u0027 --json']}
            POST /v1/nodes/node-1/commands {'args':['LRANGE','b','0','-1']}
            POST /v1/nodes/node-1/commands {'args':['GET','foo'],'followRedirects':true}
            POST /v1/nodes/node-1/commands {'line':'SET foo \\u0022\\\\xff\\u0022','followRedirects':true}
            PUT /v1/clients/old {}
            DELETE /v1/clients/old
            POST /v1/faults {'kind':'partition','a':['node-1','shop'],'b':['node-2','node-3']}
            DELETE /v1/faults/1
            POST /v1/faults {'kind':'partition','a':['node-1'],'b':['node-4'],'mode':'hold','oneWay':true}
            POST /v1/faults {'kind':'isolate','a':['node-5','web'],'mode':'reset','planes':['bus','client']}
            POST /v1/faults {'kind':'latency','a':['node-1'],'latency':'200ms'}
            POST /v1/faults {'kind':'latency','a':['node-1'],'b':['web'],'latency':'1s','jitter':'5ms','oneWay':true}
            POST /v1/faults {'kind':'request','match':{'commands':['GET']},'effect':{'error':'ERR injected'}}
            DELETE /v1/faults
            POST /v1/faults {'kind':'pause','node':'node-6'}
            POST /v1/nodes/node-6/resume {}
            POST /v1/faults {'kind':'pause','node':'node-6','duration':'1m'}
            POST /v1/faults {'kind':'crash','node':'node-5','powerLoss':true}
            POST /v1/await {'condition':'down','node':'node-5','timeout':'5s'}
            POST /v1/nodes/node-5/restart {'withoutData':true}
            POST /v1/nodes/node-5/restart {'version':'redis-7.4'}
            POST /v1/nodes/node-5/stop {}
            POST /v1/reset {}
            POST /v1/chaos {'text':'@1h+1s pause node-4; @2h+1s crash master(k)','seed':2,'duration':'3h'}
            POST /v1/connections/reset {'a':['*']}
            DELETE /v1/chaos
            PUT /v1/clock {'frozen':true}
            POST /v1/clock/advance {'duration':'1500ms'}
            PUT /v1/clock {'frozen':false}
            PUT /v1/clock {'speed':2.5}
            PUT /v1/clock {'speed':1}
            POST /v1/reshard {'to':'node-1','slots':2,'from':['node-2','node-3']}
            POST /v1/reshard {'to':'node-2','ranges':[[0,1],[5,5]]}
            POST /v1/reshard {'to':'node-1','key':'foo','holdAt':'half-moved'}
            DELETE /v1/faults
            POST /v1/await {'condition':'converged','fastForward':true}
            POST /v1/failover {'node':'node-5','mode':'takeover'}
            POST /v1/await {'condition':'replica-of','node':'node-2','other':'node-5','fastForward':true}
            POST /v1/await {'condition':'master-is','node':'node-5','slot':0}
            POST /v1/faults {'kind':'crash','node':'node-1'}
            POST /v1/await {'condition':'master-changed','node':'node-1','key':'foo','fastForward':true}
            """;

    private static final String SENTINEL = """
            POST /v1/failover {}
            POST /v1/await {'condition':'master-is','node':'node-2','masterName':'mymaster','fastForward':true}
            POST /v1/faults {'kind':'isolate','a':['sentinel-1']}
            """;

    private final Path home;

    ActionReplayTest(@TempDir Path home) {
        this.home = home;
    }

    @Test
    void shouldRepeatEachActionWhenItsCommandLineRunsOnAnotherCluster() throws IOException {
        try (EmbeddedCluster original = EmbeddedCluster.builder().replicas(1).start();
                EmbeddedCluster copy = EmbeddedCluster.builder().replicas(1).start()) {
            assertThat(replay(CLUSTER, original, copy))
                    .contains(
                            "client",
                            "write",
                            "exec",
                            "inject",
                            "chaos",
                            "api",
                            "heal",
                            "resume",
                            "await",
                            "restart",
                            "stop",
                            "reset",
                            "clock",
                            "advance",
                            "reshard",
                            "failover");
            assertThat(copy.masterOf("foo").name()).isEqualTo("node-4");
        }
    }

    @Test
    void shouldRepeatEachActionWhenItsCommandLineRunsOnAnotherSentinelDeployment() throws IOException {
        try (EmbeddedSentinel original = EmbeddedSentinel.builder().start();
                EmbeddedSentinel copy = EmbeddedSentinel.builder().start()) {
            replay(SENTINEL, original, copy);
            assertThat(copy.masterNamed("mymaster").name()).isEqualTo("node-2");
        }
    }

    /** Sends each request to one deployment and its command line to the other. Returns the commands that ran. */
    private List<String> replay(String script, RedisDeployment original, RedisDeployment copy) throws IOException {
        List<String> commands = new ArrayList<>();
        try (ControlServer originalServer = ControlServer.start(original);
                ControlServer copyServer = ControlServer.start(copy)) {
            ApiClient api = new ApiClient(originalServer.uri(), originalServer.token());
            for (String line : script.lines().toList()) {
                String[] request = line.replace('\'', '"').split(" ", 3);
                JsonNode expected = Json.parse(api.send(request[0], request[1], request.length > 2 ? request[2] : null))
                        .path("action");
                List<String> words = split(expected.path("cli").asString());
                assertThat(words.remove(0)).isEqualTo("clusterjar");
                commands.add(words.get(0));
                if (!words.get(0).equals("api")) {
                    words.add(1, "--json");
                }

                JsonNode actual = Json.parse(
                                Invocation.start(Invocation.environment(home, copyServer), words.toArray(String[]::new))
                                        .succeeds())
                        .path("action");

                for (String field : List.of("cli", "java")) {
                    assertThat(actual.path(field)).as(line).isEqualTo(expected.path(field));
                }
                assertThat(faults(copy)).as(line).isEqualTo(faults(original));
            }
        }
        return commands;
    }

    private static List<String> faults(RedisDeployment deployment) {
        return deployment.activeFaults().stream().map(ActiveFault::description).toList();
    }

    /** Splits a line like a POSIX shell. */
    static List<String> split(String line) {
        return new ArrayList<>(SHELL_WORD
                .matcher(line)
                .results()
                .map(word -> QUOTED.matcher(word.group())
                        .replaceAll(part -> Matcher.quoteReplacement(part.group(1) != null ? "'" : part.group(3))))
                .toList());
    }
}
