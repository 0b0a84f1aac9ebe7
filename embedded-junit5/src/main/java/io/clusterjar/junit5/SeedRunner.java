package io.clusterjar.junit5;

import io.clusterjar.junit5.internal.SeedInvocation;
import io.clusterjar.junit5.internal.SeedReport;
import io.clusterjar.junit5.internal.SeedShrinker;
import io.clusterjar.junit5.internal.SimulationRequest;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Runs one seed: starts the cluster, resolves parameters, runs the method in the simulation and reports a failure. */
final class SeedRunner implements ParameterResolver, InvocationInterceptor {
    private final SeedInvocation seed;
    private final SimulationRequest request;
    /** The resources of the current shrinking run. */
    private final List<AutoCloseable> shrinkingResources = new ArrayList<>();
    /** The current shrinking run, or null during the original run. */
    private @Nullable Run shrinking;

    SeedRunner(SeedInvocation seed) {
        this.seed = seed;
        this.request = seed.request();
    }

    /** Creates an instance per seed, so that its constructor can receive that seed's cluster. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return SimulatedParameters.supports(parameter);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        RunResource resource = runResource(context);
        Run current = shrinking;
        if (current != null) {
            return SimulatedParameters.resolve(parameter, context, current, request.toString(), shrinkingResources);
        }
        return SimulatedParameters.resolve(
                parameter, context, resource.prepared.run(), request.toString(), resource.closeables);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        PreparedRun prepared = runResource(context).prepared;
        SeedResult result =
                prepared.play(run -> run.thread(method.getExecutable().getName(), () -> {
                    try {
                        invocation.proceed();
                    } catch (Exception | Error e) {
                        throw e;
                    } catch (Throwable e) {
                        throw new IllegalStateException(e);
                    }
                }));
        try {
            SeedReport.check(
                    result,
                    prepared.run(),
                    context,
                    failure -> request.simulation().workload(run -> {
                        SimulatedParameters.close(shrinkingResources); // Resources of the previous run.
                        run.thread(method.getExecutable().getName(), () -> rerun(run, failure, method, context));
                    }));
            seed.onPassed(prepared, result);
        } finally {
            shrinking = null;
            SimulatedParameters.close(shrinkingResources);
        }
    }

    /** Calls the test method with the parameters of a shrinking run. */
    private void rerun(
            Run run, Throwable original, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
        shrinking = run;
        try {
            context.getExecutableInvoker().invoke(method.getExecutable(), context.getRequiredTestInstance());
        } catch (Exception | AssertionError e) {
            if (SeedShrinker.isSameFailure(original, e, method.getExecutable())) {
                throw e;
            } // A different failure does not count.
        }
    }

    private RunResource runResource(ExtensionContext context) {
        return new ResourceScope(context)
                .getOrCompute(
                        "simulation run",
                        RunResource.class,
                        () -> new RunResource(seed.prepare(request.simulation(), context)));
    }

    @SuppressWarnings("deprecation") // JUnit before 5.13 closes nothing else
    private static final class RunResource implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        private final PreparedRun prepared;
        private final List<AutoCloseable> closeables = new ArrayList<>();

        RunResource(PreparedRun prepared) {
            this.prepared = prepared;
        }

        @Override
        public void close() {
            try (prepared) {
                SimulatedParameters.close(closeables);
            }
        }
    }
}
