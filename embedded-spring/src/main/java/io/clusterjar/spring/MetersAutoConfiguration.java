package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;

/** Registers Micrometer meters for the embedded Redis. */
@AutoConfiguration
@ConditionalOnProperty("clusterjar.enabled")
@ConditionalOnClass(MeterBinder.class)
class MetersAutoConfiguration {
    @Bean
    MeterBinder embeddedRedisMeters(RedisDeployment embeddedRedis) {
        return new NodeMeters(embeddedRedis);
    }
}
