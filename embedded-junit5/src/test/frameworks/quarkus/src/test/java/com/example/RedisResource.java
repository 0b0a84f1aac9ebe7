package com.example;

import io.clusterjar.EmbeddedCluster;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

public class RedisResource implements QuarkusTestResourceLifecycleManager {
    private EmbeddedCluster cluster;

    @Override
    public Map<String, String> start() {
        cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .start();
        String hosts = "redis://" + String.join(",redis://", cluster.addresses());
        return Map.of("quarkus.redis.client-type", "cluster", "quarkus.redis.hosts", hosts);
    }

    @Override
    public void inject(TestInjector injector) {
        injector.injectIntoFields(cluster, new TestInjector.MatchesType(EmbeddedCluster.class));
    }

    @Override
    public void stop() {
        cluster.close();
    }
}
