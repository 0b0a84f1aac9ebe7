package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** Applications whose Redis is configured by files that disable the default user. */
@SpringBootTest(
        classes = SampleApplication.class,
        properties = {"spring.data.redis.username=shop", "spring.data.redis.password=shop-secret"})
@EmbeddedRedisSentinel(
        configFile = {"classpath:production/redis.conf", "classpath:production/sentinel.conf"},
        initialData = "classpath:production/carts.redis")
@DirtiesContext
@Tag("slow")
class ProductionFilesTest {
    @EmbeddedRedisStandalone(aclFile = "a.acl")
    private static final class First {}

    @EmbeddedRedisStandalone(aclFile = "a.acl")
    private static final class Same {}

    @EmbeddedRedisStandalone(aclFile = "b.acl")
    private static final class Other {}

    @Test
    void shouldConnectWhenAnAnnotationNamesTheFiles(
            @Autowired StringRedisTemplate redis, @Autowired EmbeddedSentinel deployment) {
        assertThat(deployment.masterNames()).containsExactly("carts");
        assertThat(redis.opsForValue().get("cart:1")).isEqualTo("book");
    }

    @Test
    void shouldConnectWhenPropertiesNameTheFiles() {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(SampleApplication.class)
                .properties(
                        "clusterjar.enabled=true",
                        "clusterjar.password=shop-secret",
                        "clusterjar.config-file=classpath:production/redis.conf",
                        "clusterjar.acl-file=classpath:production/users.acl",
                        "clusterjar.initial-data=classpath:production/carts.redis")
                .run()) {
            assertThat(context.getBean(StringRedisTemplate.class).opsForValue().get("cart:1"))
                    .isEqualTo("book");
            assertThat(context.getBean(EmbeddedRedis.class).overriddenDirectives())
                    .hasSize(3);
        }
    }

    @Test
    void shouldShareAContextOnlyWhenTheFilesAreTheSame() {
        DeploymentContextCustomizerFactory factory = new DeploymentContextCustomizerFactory();
        assertThat(factory.createContextCustomizer(First.class, List.of()))
                .isEqualTo(factory.createContextCustomizer(Same.class, List.of()))
                .isNotEqualTo(factory.createContextCustomizer(Other.class, List.of()));
    }
}
