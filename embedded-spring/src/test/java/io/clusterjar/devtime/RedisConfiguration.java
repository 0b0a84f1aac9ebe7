package io.clusterjar.devtime;

import io.clusterjar.EmbeddedCluster;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Bean;

@TestConfiguration(proxyBeanMethods = false)
class RedisConfiguration {
    @Bean
    @ServiceConnection
    EmbeddedCluster redis() {
        return EmbeddedCluster.builder().masters(3).replicas(1).start();
    }
}
