package io.clusterjar.anyboot;

import static io.clusterjar.anyboot.ReportedApplication.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.anyboot.Application.Client;
import io.clusterjar.anyboot.ReportedApplication.Cluster;
import io.clusterjar.anyboot.ReportedApplication.Sentinel;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.util.ReflectionTestUtils;

/** The report of a failed test finds the connection factories, whatever other beans the context has. */
@Tag("slow")
class FactoryLookupTest {
    private ReportedApplication application;

    @Test
    void shouldFindAFactoryThatOnlyATemplateHolds() {
        start(new Application(Client.LETTUCE, Cluster.class));
        var factory = new LettuceConnectionFactory(
                new RedisClusterConfiguration(application.deployment().addresses()));
        factory.afterPropertiesSet();
        try {
            StringRedisTemplate orders = new StringRedisTemplate(factory);
            context().getBeanFactory().registerSingleton("orders", orders);
            orders.hasKey(KEY);
            application.failOver(ClusterNode::pause);

            assertThat(application.advice()).contains("'orders'").doesNotContain("Template");
        } finally {
            factory.destroy();
        }
    }

    @Test
    void shouldFindTheFactoryOfAParentContext() {
        start(new Application(Client.LETTUCE, Cluster.class));
        application.failOver(ClusterNode::pause);
        try (var child = new GenericApplicationContext(context())) {
            child.refresh();

            assertThat(new ReportedApplication(child).advice()).contains("refresh.period");
        }
    }

    @Test
    void shouldGiveAdviceWhileAnotherThreadCreatesABean() {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<String> bean = new CompletableFuture<>();
        start(new Application(Client.LETTUCE, Sentinel.class)
                .bean(
                        "slow",
                        String.class,
                        () -> {
                            entered.complete(null);
                            return bean.join();
                        },
                        definition -> definition.setLazyInit(true)));
        application.failOver(ClusterNode::pause);
        new Thread(() -> context().getBean("slow")).start();
        try {
            assertThat(entered.thenApplyAsync(_ -> application.advice()))
                    .succeedsWithin(30, TimeUnit.SECONDS)
                    .asString()
                    .contains("readFrom");
        } finally {
            bean.complete("created");
        }
    }

    @Test
    void shouldKeepTheReportWhenAFactoryCannotBeInspected() {
        Object unknown = Application.implement(LettuceClientConfiguration.class, Map.of(), _ -> {});
        start(new Application(Client.LETTUCE, Cluster.class));
        application.failOver(ClusterNode::pause);
        var factory = context().getBean(LettuceConnectionFactory.class);
        var settings = factory.getClientConfiguration();
        ReflectionTestUtils.setField(factory, "clientConfiguration", unknown);
        try {
            assertThat(application.advice()).startsWith("Cannot inspect the connections of Lettuce: ");
        } finally {
            ReflectionTestUtils.setField(factory, "clientConfiguration", settings);
        }
    }

    interface Absent {}

    static class Outer implements Absent {
        public static class Nested {}
    }

    @Test
    void shouldGiveAdviceWhenTheEnclosingClassOfABeanCannotBeLoaded() throws Exception {
        start(new Application(Client.LETTUCE, Sentinel.class));
        Object bean = new WithoutAbsent()
                .loadClass(Outer.Nested.class.getName())
                .getConstructor()
                .newInstance();
        context().getBeanFactory().registerSingleton("nested", bean);
        assertThat(application.advice()).isEmpty();

        application.failOver(ClusterNode::pause);

        assertThat(application.advice()).contains("readFrom");
    }

    private static final class WithoutAbsent extends ClassLoader {
        WithoutAbsent() {
            super(null);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.equals(Absent.class.getName())) {
                throw new ClassNotFoundException(name);
            }
            try (InputStream file = Outer.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                byte[] bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @AfterEach
    void stop() {
        application.close();
    }

    private void start(Application configured) {
        application = ReportedApplication.start(configured);
    }

    private ConfigurableApplicationContext context() {
        return application.context();
    }
}
