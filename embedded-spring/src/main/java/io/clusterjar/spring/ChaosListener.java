package io.clusterjar.spring;

import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeclaredChaos;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;

/** Runs the plan of {@link EmbeddedRedisChaos} during each test. Registered in {@code META-INF/spring.factories}. */
final class ChaosListener implements TestExecutionListener, Ordered {
    /** After a test the order is reversed, so {@link FailedTestListener} reports the state before it is healed. */
    private static final int ORDER = 3_600;

    private static final String ATTRIBUTE = ChaosListener.class.getName();

    /** One listener serves one test class. */
    private volatile boolean checked;

    @Override
    public int getOrder() {
        return ORDER;
    }

    /** Returns the annotation that applies to a test. */
    static @Nullable EmbeddedRedisChaos find(Class<?> testClass, Method method) {
        EmbeddedRedisChaos onMethod = AnnotatedElementUtils.findMergedAnnotation(method, EmbeddedRedisChaos.class);
        return onMethod != null
                ? onMethod
                : TestContextAnnotationUtils.findMergedAnnotation(testClass, EmbeddedRedisChaos.class);
    }

    @Override
    public void beforeTestExecution(TestContext test) {
        EmbeddedRedisChaos declared = find(test.getTestClass(), test.getTestMethod());
        if (declared == null) {
            if (!checked
                    && test.hasApplicationContext()
                    && test.getApplicationContext().containsBean(DeploymentBeans.NAME)) {
                AnnotationCheck.requireChaosOnTests(test.getTestClass());
                checked = true;
            }
            return;
        }
        RedisDeployment deployment = DeploymentBeans.deploymentIn(test.getApplicationContext());
        if (deployment == null) {
            throw new IllegalStateException("@EmbeddedRedisChaos requires one deployment in the context; add"
                    + " @EmbeddedRedisCluster, @EmbeddedRedisStandalone or @EmbeddedRedisSentinel");
        }
        try {
            ChaosSpec spec =
                    DeclaredChaos.spec(declared.faults(), declared.seed(), declared.duration(), declared.speed());
            test.setAttribute(ATTRIBUTE, deployment.chaos(spec));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("@EmbeddedRedisChaos: " + e.getMessage(), e);
        }
    }

    @Override
    public void afterTestExecution(TestContext test) {
        if (test.removeAttribute(ATTRIBUTE) instanceof Chaos chaos) {
            chaos.close();
        }
    }

    /** Fails a test that started a plan itself and left its error unreported. */
    @Override
    public void afterTestMethod(TestContext test) {
        if (test.hasApplicationContext()) {
            test.getApplicationContext()
                    .getBeansOfType(RedisDeployment.class, false, false)
                    .values()
                    .forEach(DeclaredChaos::throwUnreported);
        }
    }
}
