package io.clusterjar.devtime;

import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import org.springframework.boot.test.context.TestConfiguration;

/** A top-level class, because Spring 7.1 adds a nested configuration to every nested test. */
@TestConfiguration(proxyBeanMethods = false)
@EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
class ResettingConfiguration {}
