package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.recovery.JedisRecovery;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import io.clusterjar.frameworks.recovery.Reflected;
import java.util.List;

/**
 * Recovers a Lettuce or Jedis connection factory of Spring Data Redis 2.7 or later. The factory keeps running, because
 * listeners and background threads hold its connections.
 */
final class ConnectionFactoryRecovery implements RecoverableClient {
    private final Reflected factory;
    private final RedisDeployment deployment;

    ConnectionFactoryRecovery(Object factory, RedisDeployment deployment) {
        this.factory = new Reflected(factory);
        this.deployment = deployment;
    }

    @Override
    public void recover() {
        if (factory.isA("LettuceConnectionFactory")) {
            recoverLettuce();
        } else {
            recoverJedis();
        }
    }

    private void recoverLettuce() {
        Object client = factory.field("client").value();
        if (client == null) {
            return; // The factory is stopped.
        }
        // Only a new master/replica connection has the new roles. With a pool, the shared connection is now idle.
        factory.call("resetConnection");
        for (String name : List.of("connectionProvider", "reactiveConnectionProvider")) {
            Reflected provider = factory.field(name).field("delegate");
            if (provider.isA("LettucePoolingConnectionProvider")) {
                provider.field("pools").elements().forEach(pool -> pool.call("clear"));
                provider.field("asyncPools").elements().forEach(pool -> pool.call("clear"));
            }
        }
        new LettuceRecovery(client, deployment).recover();
    }

    private void recoverJedis() {
        for (Reflected client : List.of(factory.field("pool"), factory.field("redisClient", "cluster"))) {
            if (!client.isNull()) {
                new JedisRecovery(client.as(Object.class)).recover();
            }
        }
        Reflected topology = factory.field("topologyProvider");
        if (topology.hasField("cached")) {
            topology.set("cached", null);
        }
    }
}
