package io.clusterjar.devtime;

import io.clusterjar.spring.EmbeddedRedisCluster;
import org.springframework.boot.test.context.TestConfiguration;

@TestConfiguration(proxyBeanMethods = false)
@EmbeddedRedisCluster(masters = 3, replicas = 1)
class AnnotatedRedisConfiguration {}
