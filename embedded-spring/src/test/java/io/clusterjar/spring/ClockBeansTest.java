package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.BlockingCall;
import io.clusterjar.RedisDeployment;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** The properties {@code clusterjar.clock.*}. */
@DirtiesContext
@SpringBootTest(
        classes = ClockBeansTest.BootBeans.class,
        properties = {"clusterjar.clock.bean=true", "clusterjar.clock.lettuce=true"})
@EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
class ClockBeansTest {
    private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

    @EnableAutoConfiguration
    static class BootBeans {}

    static class OwnBeans {
        @Bean
        Clock shopClock() {
            return Clock.system(TOKYO);
        }

        @Bean
        LettuceConnectionFactory factory(Environment environment) {
            return new LettuceConnectionFactory(
                    "127.0.0.1", environment.getRequiredProperty(ConnectionProperties.PREFIX + "port", Integer.class));
        }
    }

    private static ConfigurableApplicationContext start(String... properties) {
        return new SpringApplicationBuilder(OwnBeans.class)
                .web(WebApplicationType.NONE)
                .properties("clusterjar.enabled=true")
                .properties(properties)
                .run();
    }

    private static void assertTimesOutInClusterTime(RedisDeployment redis, StringRedisTemplate template) {
        template.opsForValue().set("k", "v");
        redis.clock().freeze();
        redis.node(0).pause();
        BlockingCall<String> call =
                redis.await().inBackground(() -> template.opsForValue().get("k"));

        redis.clock().advance(Duration.ofSeconds(59));
        assertThat(call.isDone()).isFalse();
        redis.clock().advance(Duration.ofSeconds(1));

        assertThat(call.isDone()).isTrue();
        assertThatThrownBy(call::result).isInstanceOf(QueryTimeoutException.class);
    }

    @RepeatedTest(2)
    void shouldFollowClusterTimeWhenTheContextIsCached(
            @Autowired RedisDeployment redis, @Autowired StringRedisTemplate template, @Autowired Clock clock) {
        assertTimesOutInClusterTime(redis, template);
        assertThat(clock.instant()).isEqualTo(redis.clock().now());
    }

    @Test
    void shouldChangeTheApplicationsOwnBeans() {
        try (var context = start("clusterjar.clock.bean=true", "clusterjar.clock.lettuce=true")) {
            RedisDeployment redis = context.getBean(RedisDeployment.class);

            assertTimesOutInClusterTime(
                    redis, new StringRedisTemplate(context.getBean(LettuceConnectionFactory.class)));
            assertThat(context.getBean(Clock.class).instant())
                    .isEqualTo(redis.clock().now());
            assertThat(context.getBean(Clock.class).getZone()).isEqualTo(TOKYO);
        }
    }

    @Test
    void shouldChangeNothingByDefault() {
        try (var context = start()) {
            assertThat(context.getBean(Clock.class)).isEqualTo(Clock.system(TOKYO));
            assertThat(context.getBean(LettuceConnectionFactory.class)
                            .getClientConfiguration()
                            .getClientResources())
                    .isEmpty();
        }
    }
}
