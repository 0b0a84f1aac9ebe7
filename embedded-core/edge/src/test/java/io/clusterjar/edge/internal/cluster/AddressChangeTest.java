package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.monitor.MachineStatus;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.AdminGuard;
import io.clusterjar.engine.site.MachineRequests;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One machine on a scripted network. No socket connects to its addresses, which are reserved for documentation. */
class AddressChangeTest {
    private static final String FIRST = "203.0.113.1";
    private static final String SECOND = "203.0.113.11";
    private static final String PEER = "203.0.113.2";
    private static final String DEAD = "203.0.113.3";

    private final MachineLink link = new MachineLink();
    private final EmbeddedCluster cluster = startNodes();
    private final List<Server> nodes =
            cluster.nodes().stream().map(Handles::server).toList();
    private final int port = nodes.get(0).clientAddress().port();
    private final ClusterSettings settings =
            new ClusterSettings(List.of(new Address("own", port), new Address("peer", port)), 2, 1, 0);
    private final Network network = new Network();
    private final OwnAddress address = new OwnAddress(settings, nodes, network);
    private final Monitor monitor = new Monitor("own", List.of(), false);

    private EmbeddedCluster startNodes() {
        EmbeddedClusterBuilder builder =
                ClusterLauncher.siteBuilder(new ClusterSettings(List.of(new Address("site", 7000)), 2, 0, 0));
        Handles.settings(builder).addCompletion(resolved -> resolved.config().machineLink(link));
        return builder.port(7000).startStepped(1);
    }

    @AfterEach
    void close() {
        monitor.close();
        network.close();
        cluster.close();
    }

    @Test
    void shouldKeepItsAddressWhenTheRecordsOfItsNameRotate() throws Exception {
        network.own.add(SECOND);
        Set<String> announced = new HashSet<>();

        for (int round = 0; round < 8; round++) {
            network.records.put("own", round % 2 == 0 ? List.of(FIRST, SECOND) : List.of(SECOND, FIRST));
            network.listedByPeer = List.of(round % 4 < 2 ? FIRST : SECOND, PEER);
            address.update(null);
            announced.add(link.announcedIp());
        }

        assertThat(announced).containsExactly(FIRST);
    }

    @Test
    void shouldKeepTheRecordThatAPeerUsesWhenItIsNotTheFirst() throws Exception {
        network.own.add(SECOND);
        network.records.put("own", List.of(FIRST, SECOND));

        for (String listed : List.of(SECOND, FIRST)) {
            network.listedByPeer = List.of(listed, PEER);
            address.update(null);
            assertThat(link.announcedIp()).isEqualTo(SECOND);
        }
    }

    @Test
    void shouldFollowItsNameWhenTheFormerAddressStillAnswers() throws Exception {
        address.update(null);
        network.own.add(SECOND);
        network.records.put("own", List.of(SECOND));
        network.listedByPeer = List.of(SECOND, PEER);

        address.update(null);

        assertThat(link.announcedIp()).isEqualTo(SECOND);
    }

    @Test
    void shouldNotKeepDiallingADeadMachineWhenOnlyAPeerListsIt() throws Exception {
        network.listedByPeer = List.of(DEAD, PEER);

        for (int round = 0; round < 10; round++) {
            address.update(null);
            network.sleep(1000);
        }

        assertThat(link.announcedIp()).isEqualTo(FIRST);
        assertThat(network.timeouts).containsExactly(DEAD);

        network.own.add(DEAD); // a router now forwards that address to this machine
        network.sleep(60_000);
        address.update(null);
        assertThat(link.announcedIp()).isEqualTo(DEAD);
    }

    @Test
    void shouldAnnounceItsHomeBehindNatWhenItsNameDoesNotResolve() throws Exception {
        OwnNodes.forEach(nodes, node -> node.admission().settleAt(FIRST + ":" + port));
        network.records.put("own", List.of());

        address.update(null);

        assertThat(link.announcedIp()).isEqualTo(FIRST);
    }

    @Test
    void shouldNotBeReadyWhenItRestartsAtAnAddressThatItDoesNotKnow() throws Exception {
        found();
        nodes.forEach(Server::restart);
        network.own.clear();
        ClusterDriver driver = driver();

        driver.runRound();

        assertThat(monitor.health().isReady()).isFalse();
        assertThat(monitor.health().reasonCodes())
                .contains("ADDRESS_UNAVAILABLE")
                .doesNotContain("MISCONFIGURED");

        network.own.add(FIRST);
        driver.runRound();
        assertThat(monitor.health().reasonCodes()).doesNotContain("ADDRESS_UNAVAILABLE");
    }

    @Test
    void shouldNotBeReadyWhileItRedirectsToLoopback() throws Exception {
        ClusterDriver driver = driver();
        found();
        driver.runRound();
        assertThat(monitor.health().isReady()).as("%s", monitor.health()).isTrue();

        send("CONFIG SET cluster-announce-hostname localhost cluster-preferred-endpoint-type hostname");
        driver.runRound();
        assertThat(monitor.health().isReady()).isFalse();
        assertThat(monitor.health().reasons()).anyMatch(text -> text.contains("redirects clients to localhost"));

        send("CONFIG SET cluster-preferred-endpoint-type ip");
        driver.runRound();
        assertThat(monitor.health().isReady()).as("%s", monitor.health()).isTrue();
    }

    @Test
    void shouldReportMisconfiguredOnlyWhenAnAddressStaysWrong() throws Exception {
        ClusterDriver driver = driver();
        found();
        driver.runRound();

        for (int change = 0; change < 2; change++) {
            network.own.clear();
            driver.runRound();
            assertThat(monitor.health().reasonCodes()).contains("SETTLING").doesNotContain("MISCONFIGURED");

            network.sleep(60_000);
            driver.runRound();
            assertThat(monitor.health().reasonCodes()).contains("MISCONFIGURED");

            network.own.add(FIRST);
            driver.runRound();
        }
    }

    @Test
    void shouldCloseConnectionsWhenNoRoundUsesThem() throws Exception {
        driver().runRound();

        assertThat(network.idleLimitMs).isBetween(SettledSite.MAX_AGE_MS + 1, 30_000L);
    }

    private ClusterDriver driver() {
        return new ClusterDriver(settings, nodes, network, new ClusterReporter(monitor));
    }

    /** Gives all slots to the first node, and introduces it to the second. */
    private void found() throws IOException {
        send("CLUSTER ADDSLOTSRANGE 0 16383");
        send("CLUSTER MEET 127.0.0.1 " + (port + 1));
        cluster.clock().advance(Duration.ofSeconds(3));
    }

    /** Sends a command to the first node, as its driver would. */
    private void send(String command) throws IOException {
        Address first = new Address(FIRST, port);
        network.require(first, AdminGuard.DRIVE.toArray(String[]::new));
        network.require(first, command.split(" ", -1));
    }

    /** Leads {@link #own} to the nodes, answers the status request at {@link #PEER}, and times out elsewhere. */
    private final class Network implements NodeAccess {
        final Set<String> own = new HashSet<>(Set.of(FIRST));
        final Map<String, List<String>> records = new HashMap<>(Map.of("own", List.of(FIRST), "peer", List.of(PEER)));
        final List<String> timeouts = new ArrayList<>();
        List<String> listedByPeer = List.of(FIRST, PEER);
        long idleLimitMs = -1;

        private final NodeAccess inner = new SiteAccess(nodes.get(0));
        private long nowMs;

        @Override
        public Reply call(Address node, Duration timeout, byte[]... command) throws IOException {
            if (own.contains(node.host())) {
                return inner.call(nodes.get(node.port() - port).clientAddress(), timeout, command);
            } else if (!node.host().equals(PEER)) {
                timeouts.add(node.host());
                nowMs += timeout.toMillis();
                throw new SocketTimeoutException("Connect timed out");
            } else if (command.length < 2
                    || !new String(command[1], StandardCharsets.UTF_8).equals(MachineRequests.OPTION)) {
                throw new IOException("Connection reset");
            }
            return status();
        }

        private Reply status() {
            List<String> peers =
                    listedByPeer.stream().map(ip -> ip + ":" + port).toList();
            var first = new MachineStatus.Node("node-1", "", port, "master", 0, "", "", false, 0, 0);
            List<String> fields =
                    new MachineStatus("peer", true, true, List.of(), List.of(), 0, peers, List.of(first)).encode();
            return new Reply(new RespValue.Array(fields.stream()
                    .<RespValue>map(field -> new RespValue.Bulk(field.getBytes(StandardCharsets.UTF_8)))
                    .toList()));
        }

        @Override
        public NameResolver.Answer resolve(String host) {
            return new NameResolver.Answer(records.getOrDefault(host, List.of()), false);
        }

        @Override
        public void closeIdle(long idleMs) {
            idleLimitMs = idleMs;
        }

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public void sleep(long durationMs) {
            nowMs += durationMs;
        }

        @Override
        public void close() {
            inner.close();
        }
    }
}
