package io.clusterjar.junit5;

import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.frameworks.DeclaredChaos;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Runs the plan of {@link RedisChaos}. It starts once the parameters are resolved, so that injected clients connect to
 * a healthy deployment. It stops after the failure report has captured the state.
 */
final class ChaosExtension implements InvocationInterceptor, AfterTestExecutionCallback {
    private static final Namespace NAMESPACE = Namespace.create(ChaosExtension.class);

    /** Hides the handle from JUnit, which would close it again with the store. */
    private record Started(Chaos chaos) {}

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        start(context);
        invocation.proceed();
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        start(context);
        invocation.proceed();
    }

    /** One plan covers all dynamic tests of a factory. */
    @Override
    public <T extends @Nullable Object> T interceptTestFactoryMethod(
            Invocation<T> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        start(context);
        return invocation.proceed();
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        Started started = context.getStore(NAMESPACE).remove(context.getUniqueId(), Started.class);
        if (started != null) {
            started.chaos.close();
        }
    }

    private static void start(ExtensionContext context) {
        RedisChaos declared = find(context).orElseThrow();
        if (SimulatedClusterExtension.isSimulated(context)) {
            throw new ExtensionConfigurationException(
                    "@RedisChaos does not apply to a simulation; use @SimulatedCluster(faults = ..)");
        }
        List<DeploymentHolder> running = DeploymentStore.running(context);
        if (running.size() != 1) {
            throw new ExtensionConfigurationException("@RedisChaos requires one deployment, but the test has "
                    + running.size()
                    + (running.isEmpty()
                            ? "; add @RedisCluster, @RedisStandalone or @RedisSentinel, or use @EmbeddedRedisChaos with Spring"
                            : "; call chaos(..) on one of them"));
        }
        try {
            ChaosSpec spec =
                    DeclaredChaos.spec(declared.faults(), declared.seed(), declared.duration(), declared.speed());
            Chaos chaos = running.getFirst().deployment().chaos(spec);
            context.getStore(NAMESPACE).put(context.getUniqueId(), new Started(chaos));
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException("@RedisChaos: " + e.getMessage(), e);
        }
    }

    /** Returns the nearest annotation: on the method, its class or an enclosing class. */
    static Optional<RedisChaos> find(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), RedisChaos.class)
                .or(() -> context.getParent().flatMap(ChaosExtension::find));
    }
}
