package io.clusterjar.control.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RequestPattern;
import io.clusterjar.ReshardStep;
import io.clusterjar.control.ApiFixture;
import io.clusterjar.control.http.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandTest {
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(0).start();
    private final ClusterNode node = cluster.masterOf("k");

    @AutoClose
    private final ApiFixture api = new ApiFixture(cluster);

    @AfterEach
    void reset() {
        api.session().reset();
    }

    private static ApiFixture.Response send(ApiFixture api, String node, String line) {
        return api.send("POST", "/v1/nodes/" + node + "/commands", Json.write(Map.of("line", line)));
    }

    private String text(String line) {
        return send(api, node.name(), line).ok().get("text").asString();
    }

    private static String refusal(ApiFixture api, String node, String line) {
        JsonNode error = send(api, node, line).error(400);
        assertThat(error.get("code").asString()).as(line).isEqualTo("command-refused");
        return error.get("message").asString();
    }

    private static ServerSocketChannel listener() throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        listener.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0))
                .configureBlocking(false);
        return listener;
    }

    @Test
    void shouldPrintRepliesAsRedisCliDoes() {
        assertThat(text("set k \"a\\x00\\n\\\"é\"")).isEqualTo("OK");
        assertThat(text("GET k")).isEqualTo("\"a\\x00\\n\\\"\\xc3\\xa9\"");
        assertThat(text("ECHO 'it\\'s \\n'")).isEqualTo("\"it's \\\\n\"");
        assertThat(text("EVAL \"return {1, {'a', {}}, false, 4, 5, 6, 7, 8, 9, {'b', 'c'}}\" 0"))
                .isEqualTo(String.join(
                        "\n",
                        " 1) (integer) 1",
                        " 2) 1) \"a\"",
                        "    2) (empty array)",
                        " 3) (nil)",
                        " 4) (integer) 4",
                        " 5) (integer) 5",
                        " 6) (integer) 6",
                        " 7) (integer) 7",
                        " 8) (integer) 8",
                        " 9) (integer) 9",
                        "10) 1) \"b\"",
                        "    2) \"c\""));
        assertThat(text("CLUSTER INFO")).startsWith("cluster_state:ok\ncluster_slots");
        assertThat(text("EVAL \"return {ok='\\x1b[2J'}\" 0")).isEqualTo("\\x1b[2J");
        assertThat(text("NOPE")).startsWith("(error) ERR unknown command");
        assertThat(send(api, node.name(), "INCR k").ok().get("error").asBoolean())
                .isTrue();
        assertThat(node.execute("ACL", "USERS")).isEqualTo(List.of("default"));
    }

    @Test
    void shouldReachAnIsolatedNodeAndShowTheUsualAddresses() {
        ClusterNode other = cluster.masters().stream()
                .filter(master -> master != node)
                .findFirst()
                .orElseThrow();
        cluster.network().isolate(other);
        assertThat(send(api, other.name(), "GET k").ok().get("text").asString())
                .isEqualTo("(error) MOVED " + EmbeddedCluster.slotOf("k") + " " + node.address());
    }

    private ApiFixture.Response follow(ClusterNode first, String line) {
        return api.send(
                "POST",
                "/v1/nodes/" + first.name() + "/commands",
                Json.write(Map.of("line", line, "followRedirects", true)));
    }

    private ClusterNode otherMaster() {
        return cluster.masters().stream()
                .filter(master -> master != node)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldFollowMovedOnRequestAndNameTheNodeThatAnswered() {
        ClusterNode other = otherMaster();
        JsonNode unfollowed = send(api, other.name(), "INCR k").ok();
        assertThat(unfollowed.get("node").asString()).isEqualTo(other.name());
        assertThat(unfollowed.get("redirects")).isEmpty();

        cluster.network().isolate(other);
        JsonNode followed = follow(other, "INCR k").ok();
        assertThat(followed.get("text").asString()).isEqualTo("(integer) 1");
        assertThat(followed.get("node").asString()).isEqualTo(node.name());
        assertThat(followed.get("redirects"))
                .extracting(JsonNode::asString)
                .containsExactly("MOVED " + EmbeddedCluster.slotOf("k") + " " + node.address());
        assertThat(followed.at("/action/java").asString()).contains("cluster.client()");

        node.crash();
        assertThat(follow(other, "INCR k").error(409).get("message").asString())
                .startsWith("The redirect leads to " + node.name() + ", which is down");
    }

    @Test
    void shouldFollowAskWhenACommandOrScriptUsesAMigratingSlot() {
        ClusterNode target = otherMaster();
        cluster.reshard("k").to(target, ReshardStep.OPENED);
        assertThat(follow(node, "INCR k").ok().get("node").asString()).isEqualTo(target.name());
        JsonNode script = follow(target, "EVAL \"return redis.call('INCR', KEYS[1])\" 1 k")
                .ok();
        assertThat(script.get("text").asString()).isEqualTo("(integer) 2");
        assertThat(script.get("redirects"))
                .extracting(redirect -> redirect.asString().split(" ", 2)[0])
                .containsExactly("MOVED", "ASK");
    }

    @Test
    void shouldReturnARedirectWhenItLoopsOrLeavesTheDeployment() throws IOException {
        cluster.when(RequestPattern.command("GET")).answerMoved(node);
        JsonNode loop = follow(node, "GET k").ok();
        assertThat(loop.get("text").asString()).startsWith("(error) MOVED");
        assertThat(loop.get("redirects")).hasSize(CommandRunner.MAX_REDIRECTS);

        try (ServerSocketChannel outside = listener()) {
            String redirect = "MOVED 1 127.0.0.1:" + outside.socket().getLocalPort();
            cluster.when(RequestPattern.command("INCR")).answerError(redirect);
            assertThat(follow(node, "INCR k").ok().get("text").asString()).isEqualTo("(error) " + redirect);
            assertThat(outside.accept()).isNull();
        }
    }

    @Test
    void shouldGiveUpWhenThereIsNoUsableReply() {
        cluster.clock().freeze();
        assertThat(text("BLPOP k 0")).contains("no reply while the clock is frozen");
        cluster.await()
                .until(
                        "the client is gone",
                        () -> String.valueOf(node.execute("INFO", "clients")).contains("blocked_clients:0"));
        text("SETRANGE k " + CommandRunner.MAX_REPLY_BYTES + " x");
        assertThat(text("GET k")).contains("larger than");
        assertThat(text("EVAL 'local t = {} for i = 1, 40 do t = {t} end return t' 0"))
                .contains("nested");
        assertThat(refusal(api, node.name(), "subscribe c")).contains("streams messages");
        assertThat(refusal(api, node.name(), "DEBUG SLEEP 100")).contains("pause the node");
        node.pause();
        assertThat(send(api, node.name(), "PING").error(409).get("message").asString())
                .contains("paused");
        node.crash();
        assertThat(send(api, node.name(), "PING").error(409).get("message").asString())
                .contains("down");
    }

    @Test
    @Tag("slow")
    void shouldLetTheUserKillAnEndlessScript() {
        node.execute("CONFIG", "SET", "busy-reply-threshold", "1");
        assertThat(text("EVAL 'while true do end' 0")).contains("SCRIPT KILL");
        assertThat(text("GET k")).startsWith("(error) BUSY");
        assertThat(text("SCRIPT KILL")).isEqualTo("OK");
        cluster.await().until("the script has ended", () -> text("PING").equals("PONG"));
    }

    @Test
    void shouldRefuseCommandsThatChooseFiles(@TempDir Path directory) {
        String path = "'" + directory + "'";
        for (String line : List.of(
                "CONFIG SET dir " + path,
                "cOnFiG sEt hz 11 DiR " + path,
                "CONFIG SET dbfilename x",
                "CONFIG SET tls-cert-file " + path,
                "CONFIG REWRITE",
                "ACL LOAD",
                "acl save",
                "MODULE LOAD " + path,
                "DEBUG RELOAD")) {
            assertThat(refusal(api, node.name(), line)).contains("cannot read or write files");
        }
        assertThat(refusal(api, node.name(), "MULTI")).contains("new connection");
        assertThat(refusal(api, node.name(), "DEBUG SET-DISABLE-DENY-SCRIPTS 1"))
                .contains("not among");
        assertThat(text("CONFIG SET hz 11")).isEqualTo("OK");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldNeverMakeANodeConnectOutsideTheDeployment() throws IOException {
        try (ServerSocketChannel outside = listener()) {
            int port = outside.socket().getLocalPort();
            text("SET k v");
            for (String line : List.of(
                    "REPLICAOF 127.0.0.1 %d",
                    "slaveof 127.0.0.1 %d",
                    "MIGRATE 127.0.0.1 %d k 0 100",
                    "CLUSTER MEET 127.0.0.1 %d",
                    "CLUSTER MEET 127.0.0.1 " + node.port() + " %d",
                    "CONFIG SET cluster-announce-bus-port %d",
                    "CONFIG SET replica-announce-port %d")) {
                assertThat(refusal(api, node.name(), line.formatted(port))).contains("outside the deployment");
            }
            for (String call : List.of(
                    "'MIG'..'RATE', '127.0.0.1', %1$d, 'k', 0, 100", "'cluster', 'meet', '127.0.0.1', %1$d, %1$d")) {
                assertThat(text("EVAL \"return redis.call(" + call.formatted(port) + ")\" 1 k"))
                        .contains("ACL failure");
            }
            assertThat(text("CLUSTER MEET 127.0.0.1 " + cluster.node(0).port())).isEqualTo("OK");
            cluster.clock().advance(Duration.ofSeconds(1));
            assertThat(outside.accept()).isNull();
        }
    }

    @Test
    void shouldJudgeARenamedCommandByItsOriginalName(@TempDir Path directory) {
        try (ApiFixture own = new ApiFixture(EmbeddedRedis.builder()
                .config("rename-command", "ECHO \"\"")
                .config("rename-command", "CONFIG ECHO")
                .start())) {
            assertThat(refusal(own, "node-1", "ECHO SET dir '" + directory + "'"))
                    .contains("CONFIG SET", "files");
            assertThat(send(own, "node-1", "ECHO GET hz").ok().get("text").asString())
                    .isEqualTo("1) \"hz\"\n2) \"10\"");
        }
    }

    @Test
    void shouldRefuseScriptsAndOutsideAddressesAtSentinels(@TempDir Path directory) throws IOException {
        try (ApiFixture own = new ApiFixture(EmbeddedSentinel.builder().start());
                ServerSocketChannel outside = listener()) {
            String address = "127.0.0.1 " + outside.socket().getLocalPort();
            assertThat(refusal(
                            own,
                            "sentinel-1",
                            "SENTINEL SET mymaster quorum 2 notification-script '" + directory + "'"))
                    .contains("run programs");
            assertThat(refusal(own, "sentinel-1", "SENTINEL MONITOR other " + address + " 1"))
                    .contains("outside");
            refusal(
                    own,
                    "sentinel-1",
                    "SENTINEL CONFIG SET announce-port " + outside.socket().getLocalPort());
            for (String name : List.of("a,b", "\"a\\nb\"")) {
                assertThat(refusal(own, "sentinel-1", "SENTINEL MONITOR " + name + " " + address + " 1"))
                        .contains("a comma or a control character");
            }
            assertThat(refusal(own, "node-1", "PUBLISH __sentinel__:hello x")).contains("outside");
            assertThat(send(own, "node-1", "EVAL \"return redis.call('publish', '__sentinel__:hello', 'x')\" 0")
                            .ok()
                            .get("text")
                            .asString())
                    .contains("ACL failure");
            assertThat(send(own, "sentinel-1", "SENTINEL SET mymaster quorum 2")
                            .ok()
                            .get("text")
                            .asString())
                    .isEqualTo("OK");
        }
    }

    @Test
    void shouldRefuseWhenCommandCouldAddLinesOrLockTheApiOut(@TempDir Path directory) throws IOException {
        assertThat(refusal(api, node.name(), "CONFIG SET availability-zone a")).contains("cannot be set");
        assertThat(refusal(api, node.name(), "CONFIG SET hz 10 save \"1\\r\\n1\""))
                .contains("control character");
        for (String line : List.of("ACL SETUSER default off", "acl deluser alice clusterjar-script")) {
            assertThat(refusal(api, node.name(), line)).contains("use another user");
        }
        Path users = Files.writeString(directory.resolve("users.acl"), "user default off\nuser app on >pw ~* +@all");
        try (ApiFixture own = new ApiFixture(
                EmbeddedRedis.builder().aclFile(users).password("pw").start())) {
            assertThat(refusal(own, "node-1", "ACL DELUSER app")).contains("connect as app");
        }
    }

    @Test
    void shouldKeepPasswordsOutOfActions() {
        JsonNode action =
                send(api, node.name(), "ACL SETUSER alice on >hunter2").ok().get("action");
        assertThat(action.toString()).contains("alice").doesNotContain("hunter2");
        assertThat(refusal(api, node.name(), "CONFIG SET requirepass hunter2")).doesNotContain("hunter2");
    }

    @Test
    void shouldNameTheFieldWhenInputIsInvalid() {
        for (String line : List.of(
                " ",
                "GET \"k",
                "GET 'k'x",
                "GET " + "k".repeat(CommandRoute.MAX_COMMAND_BYTES),
                String.join(" ", Collections.nCopies(CommandRoute.MAX_ARGS + 1, "k")))) {
            assertThat(send(api, node.name(), line).error(400).get("field").asString())
                    .isEqualTo("line");
        }
        api.post("/v1/nodes/node-1/commands", "{}").error(400);
        api.post("/v1/nodes/node-1/commands", "{'line':'PING','args':['PING']}").error(400);
        api.post("/v1/nodes/node-9/commands", "{'args':['PING']}").error(404);
    }
}
