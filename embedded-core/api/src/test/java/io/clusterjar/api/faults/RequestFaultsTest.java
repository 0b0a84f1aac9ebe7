package io.clusterjar.api.faults;

import static io.clusterjar.Moment.AFTER_REPLY;
import static io.clusterjar.Moment.BEFORE_COMMAND;
import static io.clusterjar.Moment.BEFORE_REPLICATION;
import static io.clusterjar.Moment.BEFORE_REPLY;
import static io.clusterjar.Moment.WITHIN_REPLY;
import static io.clusterjar.RedisError.LOADING;
import static io.clusterjar.RequestPattern.command;
import static io.clusterjar.RequestPattern.writes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.Moment;
import io.clusterjar.NodeState;
import io.clusterjar.Plane;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RequestFault;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests request faults as one node's client sees them: over TCP, over TLS and in virtual time. */
abstract class RequestFaultsTest {
    private static final String KEY = "cart:42";
    private static final String OK = "+OK\r\n";

    private EmbeddedCluster cluster;
    private ClusterNode master;
    private ClusterNode replica;
    private RespClient client;
    private final List<AutoCloseable> open = new ArrayList<>();

    static class OverTcpTest extends RequestFaultsTest {
        @Override
        EmbeddedCluster start(EmbeddedClusterBuilder builder) {
            return builder.start();
        }

        @Override
        Socket connect(ClusterNode node, ClientView view) throws IOException {
            return new Socket(node.host(), view.portOf(node));
        }
    }

    static class OverTlsTest extends RequestFaultsTest {
        @Override
        EmbeddedCluster start(EmbeddedClusterBuilder builder) {
            return builder.tls().start();
        }

        @Override
        Socket connect(ClusterNode node, ClientView view) throws IOException {
            return node.deployment().tls().sslContext().getSocketFactory().createSocket(node.host(), view.portOf(node));
        }
    }

    static class InVirtualTimeTest extends RequestFaultsTest {
        @Override
        EmbeddedCluster start(EmbeddedClusterBuilder builder) {
            return builder.startStepped(7);
        }

        @Override
        Socket connect(ClusterNode node, ClientView view) throws IOException {
            Socket socket = view.socket();
            socket.connect(new InetSocketAddress(node.host(), node.port()));
            return socket;
        }
    }

    abstract EmbeddedCluster start(EmbeddedClusterBuilder builder);

    abstract Socket connect(ClusterNode node, ClientView view) throws IOException;

    private Socket connect(ClusterNode node) throws IOException {
        return connect(node, cluster.clientView("shop"));
    }

    @BeforeEach
    void setUp() throws IOException {
        cluster = start(EmbeddedCluster.builder().masters(3).replicas(1));
        master = cluster.masterOf(KEY);
        replica = cluster.replicaOf(KEY);
        client = client(master);
    }

    @AfterEach
    void tearDown() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
        cluster.close();
    }

    private RespClient client(ClusterNode node) throws IOException {
        RespClient made = new RespClient(connect(node));
        open.add(made);
        return made;
    }

    private void assertDisconnects(String... args) {
        assertThatThrownBy(() -> client.call(args)).isInstanceOf(UncheckedIOException.class);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    // ---- Replies

    @Test
    void shouldAnswerTheNthWithAnError() {
        client.call("SET", KEY, "book");
        RequestFault fault =
                cluster.when(command("get").key("cart:*").on(master).nth(2)).answerError(LOADING);

        assertThat(client.call("GET", KEY)).isEqualTo("$4\r\nbook\r\n");
        assertThat(client.call("GET", "{cart:42}x")).isEqualTo("$-1\r\n");
        assertThat(client.call("GET", KEY)).startsWith("-LOADING ");
        assertThat(client.call("GET", KEY)).isEqualTo("$4\r\nbook\r\n");
        assertThat(fault.matched()).isEqualTo(3);
        assertThat(fault.acted()).isEqualTo(1);
    }

    @Test
    void shouldSendTheStubbedReply() {
        cluster.when(command("GET").key(KEY)).answer("lie");
        cluster.when(command("JSON.GET").key("doc").with("$.name")).answer(List.of("a", 7));
        cluster.when(command("SET")).answerOk();

        assertThat(client.call("GET", KEY)).isEqualTo("$3\r\nlie\r\n");
        assertThat(client.call("JSON.GET", "doc", "$.name")).isEqualTo("*2\r\n$1\r\na\r\n:7\r\n");
        assertThat(client.call("SET", KEY, "x")).isEqualTo(OK);
        assertThat(master.execute("EXISTS", KEY)).isEqualTo(0L);
    }

    @Test
    void shouldRedirectTheConfiguredNumberOfTimes() {
        ClusterNode other = cluster.masterOf("{b}");
        cluster.when(command("GET").first(2)).answerMoved(other);
        cluster.when(command("GET").nth(3)).answerAsk(other);
        int slot = EmbeddedCluster.slotOf(KEY);
        String address = cluster.clientView("shop").addressOf(other);

        assertThat(client.call("GET", KEY)).isEqualTo("-MOVED " + slot + " " + address + "\r\n");
        assertThat(client.call("GET", KEY)).isEqualTo("-MOVED " + slot + " " + address + "\r\n");
        assertThat(client.call("GET", KEY)).isEqualTo("-ASK " + slot + " " + address + "\r\n");
        assertThat(client.call("GET", KEY)).isEqualTo("$-1\r\n");
    }

    @Test
    void shouldMatchLateArgumentsAndLongKeys() {
        ClusterNode other = cluster.masterOf("{b}");
        String[] manyKeys = new String[301];
        Arrays.setAll(manyKeys, i -> i == 0 ? "MGET" : "{cart:42}:" + i);
        String longKey = "k".repeat(3000);
        cluster.when(command("MGET").key("{cart:42}:300")).answerError("ERR the last key");
        cluster.when(command("MGET").with("*:299").with("mget")).answerError("ERR never");
        cluster.when(command("GET").key("*" + longKey)).answerMoved(other);

        assertThat(client.call(manyKeys)).isEqualTo("-ERR the last key\r\n");
        assertThat(client.call("GET", longKey)).startsWith("-MOVED " + EmbeddedCluster.slotOf(longKey) + " ");
        cluster.healAll();
        cluster.when(command("MGET").with("*:299")).answerError("ERR a late word");
        assertThat(client.call(manyKeys)).isEqualTo("-ERR a late word\r\n");
    }

    // ---- Delays

    @Test
    void shouldLetOnlyThatClientWaitWhenARequestIsDelayed() throws IOException {
        cluster.when(command("GET").key(KEY)).delay(Duration.ofMinutes(1));
        RespClient other = client(master);

        client.send(bytes("GET"), bytes(KEY));
        client.send(bytes("PING"));
        awaitInfo("blocked_clients:1");
        assertThat(other.call("SET", KEY, "late")).isEqualTo(OK);
        long startMs = cluster.clock().now().toEpochMilli();
        cluster.clock().advance(Duration.ofMinutes(1));

        assertThat(new String(client.read(), StandardCharsets.ISO_8859_1)).isEqualTo("$4\r\nlate\r\n");
        assertThat(cluster.clock().now().toEpochMilli() - startMs).isBetween(50_000L, 180_000L);
        assertThat(new String(client.read(), StandardCharsets.ISO_8859_1)).isEqualTo("+PONG\r\n");
    }

    /** Models a client with a shorter timeout, which never learns that the command ran. */
    @Test
    void shouldRunADelayedRequestWhoseClientHasGivenUp() throws IOException {
        cluster.when(command("INCR").key(KEY)).delay(Duration.ofMinutes(1));
        try (RespClient gone = new RespClient(connect(master))) {
            gone.send(bytes("INCR"), bytes(KEY));
            gone.send(bytes("INCR"), bytes(KEY));
            awaitInfo("blocked_clients:1");
        }

        cluster.await().fastForward().until("both are done", () -> "2".equals(master.execute("GET", KEY)));

        awaitInfo("connected_clients:1");
    }

    private void awaitInfo(String line) {
        cluster.await().until(line, () -> ((String) master.execute("INFO", "clients")).contains(line + "\r\n"));
    }

    @Test
    void shouldAnswerLateWhenADelayAndAnErrorArePlanned() {
        cluster.when(command("GET")).answerError("ERR later");
        cluster.when(command("GET")).delay(Duration.ofMillis(5));

        assertThat(client.call("GET", KEY)).isEqualTo("-ERR later\r\n");
        assertThat(client.call("GET")).isEqualTo("-ERR later\r\n");
    }

    @Test
    void shouldRejectAMalformedRequestAfterItsDelay() {
        cluster.when(command("GET", "NO.SUCH")).delay(Duration.ofMillis(5));

        assertThat(client.call("GET")).contains("wrong number of arguments");
        assertThat(client.call("NO.SUCH")).contains("unknown command");
    }

    @Test
    void shouldRejectAPatternForAnUnknownCommand() {
        assertThatThrownBy(() -> command("GET").fromClient("")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> cluster.when(command("GETT")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("command=GETT is not a known command; did you mean GET?");
        assertThatThrownBy(() -> cluster.when(command("CONFIG GETT").nth(2)))
                .hasMessage("command=CONFIG GETT is not a known command; did you mean CONFIG GET?");
        cluster.when(command("HEXPIRE", "XACKDEL", "config get", "ft.search"))
                .answerOk()
                .close(); // Two newer commands, a known subcommand and a module command.
    }

    // ---- Dropped connections

    @Test
    void shouldHaveDoneTheWriteWhenItsReplyIsLost() {
        cluster.when(writes().key(KEY)).dropConnection(BEFORE_REPLY);

        assertDisconnects("SET", KEY, "book");

        assertThat(master.execute("GET", KEY)).isEqualTo("book");
        cluster.await().replicated();
        assertThat(replica.keyCount()).isEqualTo(1);
    }

    @Test
    void shouldNotExecuteWhenDroppedBeforeTheCommand() {
        cluster.when(command("SET")).dropConnection(BEFORE_COMMAND);

        client.send(bytes("PING"));
        client.send(bytes("SET"), bytes(KEY), bytes("book"));
        client.send(bytes("SET"), bytes("{cart:42}behind"), bytes("book"));

        assertThat(client.read()).isEqualTo(bytes("+PONG\r\n"));
        assertThatThrownBy(client::read).isInstanceOf(UncheckedIOException.class);
        assertThat(master.keyCount()).isZero();
    }

    @Test
    void shouldSendHalfAReplyWhenTheConnectionEndsWithinIt() throws IOException {
        master.execute("SET", KEY, "x".repeat(100_000));
        cluster.when(command("GET")).dropConnection(WITHIN_REPLY);
        try (Socket socket = connect(master)) {
            socket.getOutputStream().write(bytes("GET " + KEY + "\r\n"));

            assertThat(socket.getInputStream().readAllBytes())
                    .startsWith(bytes("$100000\r\nxxx"))
                    .hasSize(50_005);
        }
    }

    @Test
    void shouldGiveTheWholeReplyWhenTheConnectionEndsAfterIt() {
        cluster.when(command("GET")).dropConnection(AFTER_REPLY);

        assertThat(client.call("GET", KEY)).isEqualTo("$-1\r\n");
        assertDisconnects("PING");
    }

    // ---- Crashes

    @Test
    void shouldLoseTheWriteWhenTheNodeDiesBeforeItsReplication() {
        RequestFault fault = cluster.when(command("SET").key(KEY)).crashNode(BEFORE_REPLICATION);

        assertDisconnects("SET", KEY, "book");
        cluster.await().node(master).isDown();

        assertThat(cluster.faults())
                .containsExactlyInAnyOrder(
                        "request all commands=SET key=" + KEY + " crash=before-replication", "crash " + master.name());
        assertThat(cluster.recentEvents()).anyMatch(line -> line.endsWith(master.name() + ": crashed"));
        cluster.await().fastForward().masterOf(KEY).is(replica);
        assertThat(replica.execute("GET", KEY)).isNull();
        fault.close();
        cluster.healAll();
        assertThat(cluster.faults()).isEmpty();
        cluster.await().fastForward().converged();
    }

    @Test
    void shouldKeepTheWriteWhenTheNodeDiesBeforeTheReplyOnly() {
        cluster.when(command("SET").key(KEY)).crashNode(BEFORE_REPLY);

        assertDisconnects("SET", KEY, "book");
        cluster.await().node(master).isDown();
        cluster.await().fastForward().masterOf(KEY).is(replica);

        assertThat(replica.execute("GET", KEY)).isEqualTo("book");
    }

    @Test
    void shouldHaveAnsweredWhenTheNodeDiesAfterTheReply() {
        cluster.when(command("SET").key(KEY)).crashNode(AFTER_REPLY);

        assertThat(client.call("SET", KEY, "book")).isEqualTo(OK);

        cluster.await().node(master).isDown();
    }

    @Test
    void shouldNotDieWhenTheNodeRefusesTheCommand() throws IOException {
        ClusterNode other = cluster.masterOf("{b}");
        cluster.when(command("SET").key(KEY)).crashNode(BEFORE_REPLY);

        assertThat(client(other).call("SET", KEY, "book")).startsWith("-MOVED ");

        assertThat(other.isRunning()).isTrue();
    }

    @Test
    void shouldServeAgainWhenTheNodeThatDiedBeforeACommandIsStarted() throws IOException {
        cluster.when(command("SET").first(1)).crashNode(BEFORE_COMMAND);

        assertDisconnects("SET", KEY, "book");
        cluster.await().node(master).isDown();
        master.restart();
        cluster.await().fastForward().clusterOk();

        assertThat(client(master).call("SET", KEY, "book")).isEqualTo(OK);
    }

    // ---- Custom actions

    @Test
    void shouldLoseAnAcknowledgedWriteWhenTheTestCutsItsReplication() {
        cluster.when(command("SET").key(KEY))
                .run(
                        BEFORE_REPLICATION,
                        () -> cluster.network().partition(master, replica, Cut.BLACKHOLE.on(Plane.REPLICATION)));

        assertThat(client.call("SET", KEY, "book")).isEqualTo(OK);

        cluster.clock().advance(Duration.ofMillis(100));
        assertThat(master.execute("GET", KEY)).isEqualTo("book");
        assertThat(replica.keyCount()).isZero();
    }

    @Test
    void shouldLoseTheWriteWhenTheTestItselfKillsTheNodeBeforeItsReplication() {
        cluster.when(command("SET").key(KEY)).run(BEFORE_REPLICATION, () -> master.crash(CrashMode.PROCESS));

        assertDisconnects("SET", KEY, "book");

        assertThat(master.state()).isEqualTo(NodeState.DOWN);
        cluster.await().fastForward().masterOf(KEY).is(replica);
        assertThat(replica.keyCount()).isZero();
    }

    @Test
    void shouldActInTheOrderOfTheMoments() {
        List<Moment> moments = new ArrayList<>();
        for (Moment moment : List.of(AFTER_REPLY, BEFORE_REPLY, BEFORE_REPLICATION, BEFORE_COMMAND)) {
            cluster.when(command("SET")).run(moment, () -> moments.add(moment));
        }

        assertThat(client.call("SET", KEY, "book")).isEqualTo(OK);
        assertThat(client.call("PING")).isEqualTo("+PONG\r\n");

        assertThat(cluster.queryAtomically(() -> List.copyOf(moments)))
                .containsExactly(BEFORE_COMMAND, BEFORE_REPLICATION, BEFORE_REPLY, AFTER_REPLY);
    }

    @Test
    void shouldMatchByClientViewOrName() throws IOException {
        ClientView away = cluster.clientView("away");
        RespClient other = new RespClient(connect(master, away));
        open.add(other);
        cluster.when(command("GET").from(away)).answerMoved(replica);
        cluster.when(command("INCR").fromClient("billing")).answerError(LOADING);

        assertThat(client.call("GET", KEY)).isEqualTo("$-1\r\n");
        assertThat(other.call("GET", KEY)).endsWith(" " + away.addressOf(replica) + "\r\n");
        assertThat(other.call("INCR", KEY)).isEqualTo(":1\r\n");
        other.call("CLIENT", "SETNAME", "billing");
        assertThat(other.call("INCR", KEY)).startsWith("-LOADING ");
    }

    // ---- Transactions and scripts

    @Test
    void shouldAbortTheTransactionWhenACommandIsAnsweredWithAnError() {
        cluster.when(command("GET")).answerError(LOADING);

        assertThat(client.call("MULTI")).isEqualTo(OK);
        assertThat(client.call("GET", KEY)).startsWith("-LOADING ");
        assertThat(client.call("SET", KEY, "x")).isEqualTo("+QUEUED\r\n");
        assertThat(client.call("EXEC")).startsWith("-EXECABORT ");
        assertThat(client.call("PING")).isEqualTo("+PONG\r\n");
    }

    @Test
    void shouldAnswerWithinExecWhenACommandOfATransactionIsAnswered() {
        RequestFault fault = cluster.when(command("GET")).answer("lie");

        client.call("MULTI");
        assertThat(client.call("GET", KEY)).isEqualTo("+QUEUED\r\n");
        assertThat(client.call("INCR", KEY)).isEqualTo("+QUEUED\r\n");
        assertThat(client.call("EXEC")).isEqualTo("*2\r\n$3\r\nlie\r\n:1\r\n");
        assertThat(fault.acted()).isEqualTo(1);
    }

    @Test
    void shouldActBeforeACommandWhenATransactionQueuesIt() {
        List<String> done = new ArrayList<>();
        cluster.when(command("INCR")).run(BEFORE_COMMAND, () -> done.add("before"));
        cluster.when(command("INCR")).run(BEFORE_REPLICATION, () -> done.add("after"));

        client.call("MULTI");
        client.call("INCR", KEY);
        client.call("DISCARD");
        assertThat(cluster.queryAtomically(() -> List.copyOf(done))).containsExactly("before");
        client.call("MULTI");
        client.call("INCR", KEY);
        assertThat(client.call("EXEC")).isEqualTo("*1\r\n:1\r\n");
        assertThat(cluster.queryAtomically(() -> List.copyOf(done))).containsExactly("before", "before", "after");
    }

    @Test
    void shouldDropTheExecReplyWhenAQueuedCommandMatches() {
        cluster.when(command("INCR")).dropConnection(BEFORE_REPLY);

        client.call("MULTI");
        client.call("INCR", KEY);
        assertDisconnects("EXEC");

        assertThat(master.execute("GET", KEY)).isEqualTo("1");
    }

    @Test
    void shouldMatchCommandsInScripts() {
        cluster.when(command("GET").key(KEY).nth(1)).answerError("ERR planned");
        cluster.when(command("GET").key(KEY).nth(2)).answer("lie");
        String script = "return redis.call('GET', KEYS[1])";

        assertThat(client.call("EVAL", script, "1", KEY)).startsWith("-ERR planned");
        assertThat(client.call("EVAL", script, "1", KEY)).isEqualTo("$3\r\nlie\r\n");
        cluster.when(command("INCR")).dropConnection(BEFORE_REPLY);
        assertDisconnects("EVAL", "return redis.call('INCR', KEYS[1])", "1", KEY);

        assertThat(master.execute("GET", KEY)).isEqualTo("1");
    }

    @Test
    void shouldDropTheReplyWhenABlockedClientIsServed() throws IOException {
        cluster.when(command("BLPOP")).dropConnection(BEFORE_REPLY);
        client.send(bytes("BLPOP"), bytes(KEY), bytes("0"));
        awaitInfo("blocked_clients:1");

        assertThat(client(master).call("RPUSH", KEY, "a")).isEqualTo(":1\r\n");

        assertThatThrownBy(client::read).isInstanceOf(UncheckedIOException.class);
        assertThat(master.keyCount()).isZero();
    }

    // ---- Fault lifecycle

    @Test
    void shouldBeAFaultOfTheNetworkUntilThatIsHealed() {
        RequestFault fault = cluster.when(command("GET").key(KEY).on(master)).answerError(LOADING);
        client.call("GET", KEY);

        String description = "request " + master.name() + " commands=GET key=" + KEY + " error=LOADING";
        assertThat(cluster.network().faults()).containsExactly(description);
        assertThat(cluster.describe()).contains(description);
        assertThat(fault.isActive()).isTrue();
        cluster.network().heal();

        assertThat(client.call("GET", KEY)).isEqualTo("$-1\r\n");
        assertThat(fault.isActive()).isFalse();
        assertThat(cluster.faults()).isEmpty();
        assertThat(cluster.timeline().jsonLines())
                .contains("\"what\":\"" + description + "\"")
                .contains("\"what\":\"client GET " + KEY + "\"")
                .contains("\"stopped\":1");
    }

    @Test
    void shouldSurviveANodeRestart() throws IOException {
        RequestFault fault = cluster.when(command("GET")).answerError(LOADING);
        master.restart();
        RespClient again = client(master);

        assertThat(again.call("GET", KEY)).startsWith("-LOADING");
        fault.close();
        fault.close();

        assertThat(again.call("GET", KEY)).doesNotStartWith("-LOADING");
    }

    @Test
    void shouldNotMatchNodeExecute() {
        cluster.when(command("GET")).answerError(LOADING);

        assertThat(master.execute("GET", KEY)).isNull();
    }

    @Test
    void shouldMatchLocalClients() {
        cluster.when(command("GET").nth(1)).answerError("ERR planned");
        cluster.when(command("GET").nth(2)).delay(Duration.ofMillis(20));
        cluster.when(command("INCR")).dropConnection(BEFORE_REPLY);
        cluster.when(command("SET")).crashNode(BEFORE_REPLICATION);
        try (LocalClient local = cluster.client()) {
            assertThatThrownBy(() -> local.get(KEY)).isInstanceOf(RedisErrorException.class);
            assertThat(local.get(KEY)).isNull();
            assertThatThrownBy(() -> local.incr(KEY)).hasMessageContaining("closed the connection");
            assertThat(master.execute("GET", KEY)).isEqualTo("1");
            assertThatThrownBy(() -> local.set(KEY, "x")).hasMessageContaining("killed before it replied");
        }
        cluster.await().node(master).isDown();
    }
}
