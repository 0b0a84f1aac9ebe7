package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestContextManager;

/** Customizer settings reach both the nodes and the application. */
@SpringBootTest(classes = SampleApplication.class)
@EmbeddedRedisCluster(masters = 1, config = "hz=20", customizer = CustomizerTest.Secret.class)
class CustomizerTest {
    static class Secret implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            builder.password("from the customizer").masters(2).config("hz", "30");
        }
    }

    static class Wrong implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            builder.eventLoops(0);
        }
    }

    @SpringBootTest(classes = SampleApplication.class)
    @EmbeddedRedisCluster(customizer = Wrong.class)
    static class WithWrong {}

    @Test
    void shouldOverrideAttributesAndPublishProperties(
            @Autowired EmbeddedCluster cluster, @Value("${spring.data.redis.password}") String password) {
        assertThat(cluster.masters()).hasSize(2);
        assertThat(String.valueOf(cluster.node(0).execute("CONFIG", "GET", "hz")))
                .contains("30");
        assertThat(password).isEqualTo("from the customizer");
    }

    @Test
    void shouldNameTheCustomizerWhenItSetsAnInvalidValue() {
        assertThatThrownBy(() ->
                        new TestContextManager(WithWrong.class).getTestContext().getApplicationContext())
                .hasStackTraceContaining(
                        "customizer " + Wrong.class.getName() + ": eventLoops=0 is not within 1 to 64");
    }
}
