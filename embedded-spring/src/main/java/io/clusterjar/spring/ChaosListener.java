package io.clusterjar.spring;

import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeclaredChaos;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.TestContext;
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

    @Override
    public void beforeTestExecution(TestContext test) {
        if (!checked
                && test.hasApplicationContext()
                && test.getApplicationContext().containsBean(DeploymentBeans.NAME)) {
            AnnotationCheck.requireChaosOnTests(test.getTestClass());
            checked = true;
        }
        EmbeddedRedisChaos declared =
                AnnotatedElementUtils.findMergedAnnotation(test.getTestMethod(), EmbeddedRedisChaos.class);
        if (declared == null) {
            declared = TestAnnotations.find(test.getTestClass(), EmbeddedRedisChaos.class);
        }
        if (declared == null) {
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
