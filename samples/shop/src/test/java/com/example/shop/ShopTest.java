package com.example.shop;

import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisCluster;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.test.context.SpringBootTest;

/**
 * Starts the shop against a cluster that is reset for each test. Uses the production settings, with longer timeouts for
 * busy build machines. Test classes that add no configuration share the context and the cluster.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(properties = "spring.data.redis.timeout=2s")
@EmbeddedRedisCluster(masters = 3, replicas = 1, betweenTests = BetweenTests.RESET)
@interface ShopTest {}
