package io.clusterjar.agent.kiosk;

import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.data.redis.core.StringRedisTemplate;

/** An application for every supported Spring Boot version. It needs Redis to start. */
@SpringBootApplication
public class Kiosk {
    @Bean
    ApplicationRunner opening(StringRedisTemplate redis) {
        return arguments -> {
            LoggerFactory.getLogger(Kiosk.class).error("The kiosk opens");
            redis.opsForValue().set("open", "yes");
        };
    }

    @Bean
    @ConditionalOnWebApplication
    Object counter() {
        return new Object();
    }

    @Bean
    @Profile("broken")
    Object till() {
        throw new IllegalStateException("The till is broken");
    }
}
