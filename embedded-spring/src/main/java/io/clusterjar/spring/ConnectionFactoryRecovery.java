package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientAddresses;
import io.clusterjar.frameworks.Reflected;
import io.clusterjar.frameworks.SeedAddress;
import io.clusterjar.frameworks.recovery.JedisRecovery;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.clusterjar.frameworks.recovery.Polling;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import io.lettuce.core.api.StatefulConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;

/**
 * Recovers a Lettuce or Jedis connection factory of Spring Data Redis. The factory keeps running, because
 * listeners and background threads hold its connections. Its shared connections also stay: Spring would reopen one
 * under the factory's lock, which deadlocks on an event loop.
 */
final class ConnectionFactoryRecovery implements RecoverableClient {
    private static final String POOLING = "LettucePoolingConnectionProvider";

    /** The time in which the application closes a connection after its error. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final Reflected factory;
    private final RedisDeployment deployment;

    ConnectionFactoryRecovery(Object factory, RedisDeployment deployment) {
        this.factory = new Reflected(factory);
        this.deployment = deployment;
    }

    /**
     * Returns true if the factory is known to have no address of the deployment. It may still reach the deployment
     * through the user's proxy, so a recovery tests its connections and repairs the broken ones.
     */
    static boolean hasOtherAddress(Object factory, RedisDeployment deployment) {
        Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(factory), factory);
        List<SeedAddress> addresses = ClientAddresses.of(target);
        return !addresses.isEmpty() && addresses.stream().noneMatch(it -> it.hasBelongedTo(deployment));
    }

    @Override
    public void recover() {
        boolean elsewhere = hasOtherAddress(factory.as(Object.class), deployment);
        if (!factory.isA("LettuceConnectionFactory")) {
            recoverJedis(elsewhere ? JedisRecovery::clearBrokenPools : JedisRecovery::recover);
        } else if (!factory.field("client").isNull()) { // Otherwise, the factory is stopped.
            LettuceRecovery client = new LettuceRecovery(factory.field("client").as(Object.class), deployment);
            if (elsewhere) {
                client.tryReconnect();
            } else {
                refreshProviders(); // Drops the nodes that the cleanup has removed.
                client.recover();
                refreshProviders(); // Lettuce may meanwhile have installed the roles of the last test.
            }
            if (client.hasLostAConnection()) {
                sharedConnections().forEach(ConnectionFactoryRecovery::replace);
                if (!Polling.atMost(CLOSE_TIMEOUT, "lost connections are closed", () -> !client.hasLostAConnection())) {
                    throw new IllegalStateException(
                            "A connection that the application holds, such as a subscription, is lost"
                                    + " because Lettuce's autoReconnect is off. Turn it on, or add @DirtiesContext to tests with faults");
                }
            }
        }
    }

    @Override
    public boolean hasAbandonedPop() {
        Object client = factory.isA("LettuceConnectionFactory")
                ? factory.field("client").value()
                : null;
        return client != null
                && !hasOtherAddress(factory.as(Object.class), deployment)
                && new LettuceRecovery(client, deployment).hasAbandonedPop();
    }

    private List<Reflected> sharedConnections() {
        return Stream.of(factory.field("connection"), factory.field("reactiveConnection"))
                .filter(shared ->
                        !shared.isNull() && !shared.field("connection").isNull())
                .toList();
    }

    /** Discards idle connections, and gives the master/replica connections in use the roles that a new one finds. */
    private void refreshProviders() {
        List<Reflected> inUse = new ArrayList<>();
        sharedConnections().forEach(shared -> inUse.add(shared.field("connection")));
        Reflected provider = factory.field("connectionProvider").field("delegate");
        if (provider.isA(POOLING)) {
            for (Reflected each : List.of(
                    provider, factory.field("reactiveConnectionProvider").field("delegate"))) {
                inUse.addAll(each.field("poolRef").call("keySet").elements());
                inUse.addAll(each.field("asyncPoolRef").call("keySet").elements());
                clearPools(each);
            }
            provider = provider.field("connectionProvider");
        }
        inUse.removeIf(connection -> !connection.isA("StatefulRedisMasterReplicaConnectionImpl"));
        if (!inUse.isEmpty()) {
            inUse.forEach(it -> LettuceRecovery.cancelRefresh(it.as(Object.class)));
            Reflected fresh = provider.call("getConnection", StatefulConnection.class);
            Reflected nodes = routingOf(fresh).field("knownNodes");
            fresh.call("close");
            inUse.stream()
                    .map(ConnectionFactoryRecovery::routingOf)
                    .filter(it -> !it.isNull()) // Closed meanwhile.
                    .filter(it -> !describe(it.field("knownNodes")).equals(describe(nodes)))
                    .forEach(it -> it.call("setKnownNodes", nodes));
        }
    }

    private static Reflected routingOf(Reflected connection) {
        return connection.call("getChannelWriter").field("masterReplicaConnectionProvider");
    }

    private static List<String> describe(Reflected nodes) {
        return nodes.elements().stream().map(Reflected::toString).sorted().toList();
    }

    private static void clearPools(Reflected provider) {
        if (provider.isA(POOLING)) {
            provider.field("pools").elements().forEach(pool -> pool.call("clear"));
            provider.field("asyncPools").elements().forEach(pool -> pool.call("clear"));
        }
    }

    /** Opens the next connection on this thread, and without the factory's lock. */
    private static void replace(Reflected shared) {
        Reflected provider = shared.field("connectionProvider");
        provider.call("release", shared.field("connection"));
        clearPools(provider.field("delegate"));
        Object next = null; // After a failure, Spring connects at the next use.
        try {
            next = provider.call("getConnection", StatefulConnection.class).value();
        } finally {
            shared.set("connection", next);
        }
    }

    private void recoverJedis(Consumer<JedisRecovery> recovery) {
        for (Reflected client : List.of(factory.field("pool"), factory.field("redisClient", "cluster"))) {
            if (!client.isNull()) {
                recovery.accept(new JedisRecovery(client.as(Object.class)));
            }
        }
        Reflected topology = factory.field("topologyProvider");
        if (topology.hasField("cached")) {
            topology.set("cached", null);
        }
    }
}
