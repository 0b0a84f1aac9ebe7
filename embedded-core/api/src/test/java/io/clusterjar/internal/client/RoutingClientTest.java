package io.clusterjar.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.Moment;
import io.clusterjar.RedisError;
import io.clusterjar.RequestPattern;
import io.clusterjar.ReshardStep;
import io.clusterjar.ServerNode;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.SocketConnection.Login;
import io.clusterjar.internal.client.SocketConnection.Options;
import io.clusterjar.internal.client.SocketConnection.Tls;
import io.clusterjar.internal.client.Transport.NotSentException;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client uses real sockets, and knows nothing but one seed address. */
class RoutingClientTest {
    private static final class Client implements AutoCloseable {
        final Address seed;
        final SocketTransport<Address> transport;
        final RoutingClient<Address> router;
        Route<Address> route;

        Client(Address seed, @Nullable Tls tls, String... credentials) {
            this.seed = seed;
            transport = SocketTransport.byAddress(
                    List.of(seed), new Options(60_000, 1 << 20, new Login(List.of(credentials), true), tls));
            router = new RoutingClient<>(new Route.Policy(5, 1, true), transport);
        }

        /** Executes a command whose second word is its key. */
        String execute(String... command) throws IOException {
            int slot = EmbeddedCluster.slotOf(command[1]);
            Address owner = router.slots().owner(slot);
            route = router.route(slot, owner != null ? owner : seed);
            return router.execute(route, RequestArgs.utf8(command)).text();
        }

        Address discover(MasterQuery query) throws IOException {
            return router.discover(query, List.of(seed));
        }

        @Override
        public void close() {
            transport.close();
        }
    }

    private static Address addressOf(ServerNode node) {
        return new Address(node.host(), node.port());
    }

    private static ClusterNode otherMaster(EmbeddedCluster cluster) {
        return cluster.masters().stream()
                .filter(node -> node != cluster.masterOf("k"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldFollowASlotWhenItMigratesInAClusterWithTlsAndAPassword() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(2)
                        .replicas(0)
                        .tls()
                        .password("secret")
                        .start();
                Client client = new Client(
                        addressOf(otherMaster(cluster)), new Tls(cluster.tls().sslContext(), true), "secret")) {
            Address source = addressOf(cluster.masterOf("k"));
            assertThat(client.discover(new MasterQuery.OfSlot(EmbeddedCluster.slotOf("k"))))
                    .isEqualTo(source);
            assertThat(client.execute("INCR", "k")).isEqualTo("1");
            assertThat(client.route.redirects()).extracting(Redirect::ask).containsExactly(false);
            assertThat(client.execute("INCR", "k")).isEqualTo("2");
            assertThat(client.route.redirects()).isEmpty();

            Fault migration = cluster.reshard("k").to(otherMaster(cluster), ReshardStep.ALL_MOVED);
            assertThat(client.execute("INCR", "k")).isEqualTo("3");
            assertThat(client.route.redirects()).extracting(Redirect::ask).containsExactly(true);
            assertThat(client.execute("MGET", "k", "{k}missing")).startsWith("TRYAGAIN");
            migration.close();
            assertThat(client.execute("INCR", "k")).isEqualTo("4");
            assertThat(client.route.owner()).isEqualTo(client.seed);
        }
    }

    @Test
    void shouldUseTheNodesThatItHasLearnedWhenItsSeedIsReplaced() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(3)
                        .replicas(1)
                        .config("cluster-preferred-endpoint-type", "unknown-endpoint")
                        .start();
                Client client = new Client(addressOf(cluster.masterOf("k")), null)) {
            client.execute("INCR", "k");
            client.discover(
                    new MasterQuery.OfSlot(otherMaster(cluster).slots().get(0).first()));
            cluster.await().replicated();
            ClusterNode old = cluster.masterOf("k");
            old.crash();
            ClusterNode promoted = cluster.await().fastForward().masterOf("k").isNot(old);
            cluster.await().fastForward().converged();
            client.transport.close();

            assertThat(client.execute("INCR", "k")).isEqualTo("2");
            assertThat(client.route.node()).isEqualTo(addressOf(promoted));
        }
    }

    @Test
    void shouldRetryOnlyWhenTheCommandWasNotExecuted() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                Client client = new Client(addressOf(redis.node(0)), null)) {
            redis.when(RequestPattern.command("INCR").first(1)).answerError(RedisError.TRYAGAIN);
            assertThat(client.execute("INCR", "k")).isEqualTo("1");

            redis.when(RequestPattern.command("INCR").first(1)).dropConnection(Moment.BEFORE_REPLY);
            assertThatThrownBy(() -> client.execute("INCR", "k"))
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(NotSentException.class);
            assertThat(client.execute("GET", "k")).isEqualTo("2");
        }
    }

    @Test
    void shouldSendNothingWhenThePasswordIsWrong() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().password("secret").start();
                Client client = new Client(addressOf(redis.node(0)), null, "wrong")) {
            assertThatThrownBy(() -> client.execute("INCR", "k"))
                    .isInstanceOf(NotSentException.class)
                    .hasMessageContaining("authentication failed: WRONGPASS");
        }
    }

    @Test
    void shouldFindTheMasterWhenItKnowsASentinelOrAnyNode() throws IOException {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().start();
                Client sentinel = new Client(addressOf(redis.sentinel(0)), null);
                Client replica = new Client(addressOf(redis.replicas().get(0)), null);
                Client master = new Client(addressOf(redis.masterNamed("mymaster")), null)) {
            assertThat(sentinel.discover(new MasterQuery.Named("mymaster"))).isEqualTo(master.seed);
            assertThat(replica.discover(new MasterQuery.ByRole())).isEqualTo(master.seed);
            assertThat(master.discover(new MasterQuery.ByRole())).isEqualTo(master.seed);
            assertThatThrownBy(() -> sentinel.discover(new MasterQuery.Named("other")))
                    .hasMessageContaining("knows no master");
            assertThatThrownBy(() -> master.discover(new MasterQuery.OfSlot(0)))
                    .hasMessageContaining("cluster support disabled");
        }
    }

    @Test
    void shouldLimitTheSeedsWhenRepliesNameManyAddresses() {
        try (Client client = new Client(new Address("127.0.0.1", 1), null)) {
            for (int port = 1; port <= SocketTransport.MAX_SEEDS + 1; port++) {
                assertThat(client.transport.nodeAt("", port, client.seed)).isEqualTo(client.seed.withPort(port));
            }
            assertThat(client.transport.seeds()).hasSize(SocketTransport.MAX_SEEDS);
        }
    }

    @Test
    @Tag("slow")
    void shouldFollowRedirectsBetweenRealServers() throws IOException {
        String busPort = Integer.toString(FreePorts.next());
        try (RealRedis first = RealRedis.start("--cluster-enabled", "yes", "--cluster-port", busPort);
                RealRedis second = RealRedis.start(
                        "--cluster-enabled", "yes", "--cluster-port", Integer.toString(FreePorts.next()));
                RespClient source = first.connect();
                RespClient target = second.connect();
                EmbeddedRedis waiter = EmbeddedRedis.builder().start();
                Client client = new Client(new Address("127.0.0.1", second.port()), null)) {
            source.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            target.call("CLUSTER", "MEET", "127.0.0.1", String.valueOf(first.port()), busPort);
            String sourceId = idOf(source);
            String targetId = idOf(target);
            waiter.await()
                    .until(
                            "the cluster has formed",
                            () -> source.call("CLUSTER", "NODES").contains(targetId)
                                    && source.call("CLUSTER", "INFO").contains("cluster_state:ok")
                                    && target.call("CLUSTER", "INFO").contains("cluster_state:ok"));
            int slot = EmbeddedCluster.slotOf("k");
            assertThat(client.discover(new MasterQuery.OfSlot(slot)).port()).isEqualTo(first.port());
            assertThat(client.execute("INCR", "k")).isEqualTo("1");
            assertThat(client.route.node().port()).isEqualTo(first.port());

            target.call("CLUSTER", "SETSLOT", String.valueOf(slot), "IMPORTING", sourceId);
            source.call("CLUSTER", "SETSLOT", String.valueOf(slot), "MIGRATING", targetId);
            assertThat(client.execute("INCR", "{k}new")).isEqualTo("1");
            assertThat(client.route.redirects()).containsExactly(new Redirect(true, slot, "127.0.0.1", second.port()));
        }
    }

    private static String idOf(RespClient server) {
        return server.call("CLUSTER", "MYID").replaceAll("(?s).*([0-9a-f]{40}).*", "$1");
    }
}
