package io.clusterjar.junit5;

import io.clusterjar.Journal;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeclaredChaos;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.junit5.DeploymentAnnotations.Declaration;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.opentest4j.TestAbortedException;

/** Starts, resets and closes deployments, resolves parameters and reports failures. */
abstract sealed class DeploymentExtension
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler,
                InvocationInterceptor
        permits ClusterjarExtension, RegisteredExtension {
    private static final Namespace NAMESPACE = Namespace.create(DeploymentExtension.class);

    /** Returns the deployment that this extension manages in a context. */
    abstract Optional<Declaration> declared(ExtensionContext context);

    /** Returns true if this extension, rather than a nearer one, resolves the parameters of a context. */
    abstract boolean resolvesParameters(ExtensionContext context);

    /** Creates per-test instances in the test's context, so that constructors can receive its deployment. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        var declared = declared(context).orElse(null);
        if (declared == null) {
            return;
        }
        DeploymentAnnotations.checkLifeCycleMethods(context);
        DeploymentHolder running = DeploymentStore.running(context, declared).orElse(null);
        if (running != null && hasBeforeAll(context.getRequiredTestClass())) {
            running.resetIfUsed();
            running.removedSetUp().beforeClass(context.getRequiredTestClass());
        }
        if (declared.context() == context && declared.isShared()) {
            DeploymentStore.start(declared);
        }
    }

    private static boolean hasBeforeAll(Class<?> testClass) {
        return !AnnotationSupport.findAnnotatedMethods(testClass, BeforeAll.class, HierarchyTraversalMode.TOP_DOWN)
                .isEmpty();
    }

    /** Starts or resets the deployment of a test before a constructor with parameters runs. */
    final void prepareConstructor(Class<?> testClass, ExtensionContext context) {
        boolean hasParameters = false;
        for (Constructor<?> constructor : testClass.getDeclaredConstructors()) {
            hasParameters |= constructor.getParameterCount() > 0;
        }
        if (hasParameters && context.getTestMethod().isPresent() && !SimulatedClusterExtension.isSimulated(context)) {
            declared(context).ifPresent(declared -> DeploymentStore.of(context, declared));
        }
    }

    /** Throws the abort that {@link #resolveParameter} has postponed. */
    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> constructor, ExtensionContext context)
            throws Throwable {
        TestAbortedException abort =
                context.getStore(NAMESPACE).remove(Thread.currentThread(), TestAbortedException.class);
        if (abort != null) {
            throw abort;
        }
        prepareConstructor(constructor.getTargetClass(), context);
        return invocation.proceed();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (SimulatedClusterExtension.isSimulated(context)) {
            return;
        }
        DeploymentAnnotations.requireChaosOnTest(context);
        declared(context)
                .flatMap(declared -> DeploymentStore.of(context, declared))
                .ifPresent(holder -> requireEngineSupport(context, holder.deployment()));
    }

    /** Aborts a test whose parameters the engine does not support. JUnit would otherwise fail it. */
    private static void requireEngineSupport(ExtensionContext context, RedisDeployment deployment) {
        if (deployment.engine() == NodeEngine.EMBEDDED) {
            return;
        }
        for (Parameter parameter : context.getRequiredTestMethod().getParameters()) {
            if (parameter.isAnnotationPresent(View.class) || parameter.getType() == Journal.class) {
                throw new TestAbortedException("parameter=" + parameter
                        + " requires engine EMBEDDED, but the engine is " + deployment.engine());
            }
        }
    }

    /** Adds the report to failures from other sources, such as another extension. Throws the error of a fault plan. */
    @Override
    public void afterEach(ExtensionContext context) {
        Throwable failure = context.getExecutionException().orElse(null);
        if (failure != null) {
            FailureHandler.attachReport(failure, context);
        }
        for (DeploymentHolder holder : DeploymentStore.running(context)) {
            DeclaredChaos.throwUnreported(holder.deployment());
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return !SimulatedClusterExtension.isSimulated(context)
                && (DeploymentParameters.supports(parameter) || ClientParameters.isClient(parameter))
                && resolvesParameters(context)
                && !OtherResolvers.supply(parameter, context, () -> hasCluster(context));
    }

    private boolean hasCluster(ExtensionContext context) {
        return declared(context)
                .flatMap(declared -> DeploymentStore.of(context, declared))
                .filter(holder -> DeploymentMode.of(holder.deployment()) == DeploymentMode.CLUSTER)
                .isPresent();
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        try {
            ParameterRequest request = new ParameterRequest(parameter, context, declared(context));
            if (DeploymentParameters.supports(parameter)) {
                return DeploymentParameters.resolve(request);
            }
            SpringCheck.onClientInjected(context);
            return ClientParameters.resolve(request);
        } catch (TestAbortedException abort) {
            if (!(parameter.getDeclaringExecutable() instanceof Constructor)) {
                throw abort;
            }
            // JUnit would report an engine limit as a failure to resolve the parameter.
            context.getStore(NAMESPACE).put(Thread.currentThread(), abort);
            return null;
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw FailureHandler.withReport(failure, context);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw FailureHandler.withReport(failure, context);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw FailureHandler.withReport(failure, context);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw FailureHandler.withReport(failure, context);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw FailureHandler.withReport(failure, context);
    }

    @Override
    public void interceptDynamicTest(
            Invocation<@Nullable Void> invocation, DynamicTestInvocationContext dynamic, ExtensionContext context)
            throws Throwable {
        try {
            invocation.proceed();
        } catch (Throwable failure) {
            throw FailureHandler.withReport(failure, context);
        }
    }
}
