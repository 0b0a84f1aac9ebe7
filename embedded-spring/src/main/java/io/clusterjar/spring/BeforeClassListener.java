package io.clusterjar.spring;

import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Cleans up the faults of an earlier class before {@code @BeforeAll} methods run, and before Spring 7 restarts the
 * beans of a paused context. Registered in {@code META-INF/spring.factories}.
 */
final class BeforeClassListener implements TestExecutionListener, Ordered {
    /** One listener serves one test class. */
    private final AtomicBoolean started = new AtomicBoolean();

    /** Any other listener can restart the context. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Precedes {@link #beforeTestClass} if the class has one test instance. */
    @Override
    public void prepareTestInstance(TestContext test) {
        beforeTestClass(test);
    }

    @Override
    public void beforeTestClass(TestContext test) {
        if (started.getAndSet(true)) {
            return;
        }
        BetweenTests mode = CleanupSettings.of(test.getTestClass()).mode();
        if (mode != BetweenTests.KEEP && test.hasApplicationContext()) {
            ContextCleanup cleanup = ContextCleanup.in(cachedContext(test));
            if (cleanup != null) {
                cleanup.betweenClasses(test.getTestClass(), mode);
                cleanup.removedSetUp().beforeClass(test.getTestClass());
            }
        }
    }

    /** Reads the default cache directly, because every public way to a paused context restarts it. */
    private static ApplicationContext cachedContext(TestContext test) {
        DirectFieldAccessor fields = new DirectFieldAccessor(test);
        String contexts = "cacheAwareContextLoaderDelegate.contextCache.contextMap";
        if (fields.isReadableProperty("mergedConfig")
                && fields.isReadableProperty(contexts)
                && fields.getPropertyValue(contexts) instanceof Map<?, ?> cache
                && cache.get(fields.getPropertyValue("mergedConfig")) instanceof ApplicationContext context) {
            return context;
        }
        return test.getApplicationContext();
    }
}
