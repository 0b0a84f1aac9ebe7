package io.clusterjar.anyboot;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.lettuce.core.ReadFrom;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration.LettuceClientConfigurationBuilder;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestExecutionListener;

/** A running application whose test can fail. It bypasses Spring's context cache, so equal ones can coexist. */
record ReportedApplication(ConfigurableApplicationContext context) implements AutoCloseable {
    static final String KEY = "cart:42";

    /** Shorter than Lettuce's default timeout, after which a badly configured client can also recover. */
    static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(45);

    @EmbeddedRedisCluster(replicas = 1)
    static class Cluster {}

    @EmbeddedRedisSentinel
    static class Sentinel {}

    /** Starts the application and connects it. Spring Boot's logging cannot start on two threads at once. */
    static synchronized ReportedApplication start(Application application) {
        ReportedApplication started = new ReportedApplication(application.run());
        started.writeWithRetry();
        started.deployment().await().replicated();
        return started;
    }

    static Application customized(Application application, Consumer<LettuceClientConfigurationBuilder> settings) {
        Object customizer = Application.implement(
                Application.bootType("LettuceClientConfigurationBuilderCustomizer"),
                Map.of(),
                builder -> settings.accept((LettuceClientConfigurationBuilder) builder));
        return application.with(context -> context.getBeanFactory().registerSingleton("customizer", customizer));
    }

    static Application readingFromUpstream(Application application) {
        return customized(application, builder -> builder.readFrom(ReadFrom.UPSTREAM));
    }

    RedisDeployment deployment() {
        return context.getBean(RedisDeployment.class);
    }

    ClusterNode master() {
        return deployment() instanceof EmbeddedSentinel sentinel
                ? sentinel.masterNamed("mymaster")
                : ((EmbeddedCluster) deployment()).masterOf(KEY);
    }

    /** Injects a fault into the master, and returns that node once it is replaced. */
    ClusterNode failOver(Consumer<ClusterNode> fault) {
        ClusterNode master = master();
        fault.accept(master);
        var await = deployment().await().fastForward();
        if (deployment() instanceof EmbeddedSentinel) {
            await.masterNamed("mymaster").isNot(master);
        } else {
            await.masterOf(KEY).isNot(master);
        }
        return master;
    }

    void write() {
        context.getBean(StringRedisTemplate.class).opsForValue().set(KEY, "book");
    }

    void writeWithRetry() {
        deployment().await().atMost(RECOVERY_TIMEOUT).untilAsserted(this::write);
    }

    /** Returns the advice for a test that fails for a reason of its own. */
    String advice() {
        return adviceFor(new AssertionError("the cart is empty"));
    }

    /** Returns the lines of the report between its title and its description of the deployment. */
    String adviceFor(Throwable failure) {
        TestContext test = (TestContext) Application.implement(
                TestContext.class,
                Map.of(
                        "getTestException",
                        failure,
                        "hasApplicationContext",
                        true,
                        "getApplicationContext",
                        context,
                        "getTestClass",
                        ReportedApplication.class,
                        "getTestMethod",
                        Runnable.class.getMethods()[0]),
                _ -> {});
        TestExecutionListener listener = new TestContextManager(Object.class)
                .getTestExecutionListeners().stream()
                        .filter(it -> it.getClass().getSimpleName().equals("FailedTestListener"))
                        .findFirst()
                        .orElseThrow();
        try {
            listener.afterTestExecution(test);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        Throwable[] suppressed = failure.getSuppressed();
        return suppressed[suppressed.length - 1]
                .getMessage()
                .lines()
                .skip(1)
                .takeWhile(line -> line.matches("(a failover|Cannot inspect|  ).*"))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        context.close();
    }
}
