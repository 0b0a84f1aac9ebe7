package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterjar.EmbeddedRedis;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Bean;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** The default request recording. The contexts have no auto-configuration, so they start quickly. */
class RecordingDefaultTest {
    private static final String PROPERTY = "clusterjar.record-requests";

    @TestConfiguration(proxyBeanMethods = false)
    static class NoBeans {}

    @TestConfiguration(proxyBeanMethods = false)
    static class ServiceBean {
        @Bean
        @ServiceConnection
        EmbeddedRedis redis() {
            return EmbeddedRedis.builder().start();
        }
    }

    @DirtiesContext
    @SpringJUnitConfig(NoBeans.class)
    @EmbeddedRedisStandalone
    static class WithAnnotation {}

    @DirtiesContext
    @SpringJUnitConfig(ServiceBean.class)
    static class WithServiceConnection {}

    private static void withDeploymentOf(Class<?> test, Consumer<EmbeddedRedis> check) throws Exception {
        TestContextManager manager = new TestContextManager(test);
        try {
            check.accept(manager.getTestContext().getApplicationContext().getBean(EmbeddedRedis.class));
        } finally {
            manager.afterTestClass();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {WithAnnotation.class, WithServiceConnection.class})
    void shouldFindLostWritesWhenNothingIsConfigured(Class<?> test) throws Exception {
        withDeploymentOf(test, redis -> {
            redis.client().set("cart:42", "book");
            redis.node(0).crash();
            redis.node(0).restart();

            assertThat(redis.lostWrites()).hasSize(1);
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {WithAnnotation.class, WithServiceConnection.class})
    void shouldNotRecordWhenThePropertyIsFalse(Class<?> test) throws Exception {
        System.setProperty(PROPERTY, "false");
        try {
            withDeploymentOf(
                    test,
                    redis -> assertThatIllegalStateException()
                            .isThrownBy(redis::lostWrites)
                            .withMessageContaining("does not record"));
        } finally {
            System.clearProperty(PROPERTY);
        }
    }
}
