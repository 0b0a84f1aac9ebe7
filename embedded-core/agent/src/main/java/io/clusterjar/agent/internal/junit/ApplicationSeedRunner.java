package io.clusterjar.agent.internal.junit;

import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.agent.internal.junit.ReloadedTest.Step;
import io.clusterjar.agent.internal.run.ApplicationSpec;
import io.clusterjar.agent.internal.run.Driver;
import io.clusterjar.junit5.internal.SeedInvocation;
import io.clusterjar.junit5.internal.SeedReport;
import io.clusterjar.junit5.internal.SeedShrinker;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.opentest4j.TestAbortedException;

/** Runs one seed. It skips JUnit's calls of the test's methods, and makes them in the simulation instead. */
final class ApplicationSeedRunner implements ParameterResolver, InvocationInterceptor {
    private final SeedInvocation seed;
    private final ApplicationSpec application;
    private final List<Step> beforeAndTest = new ArrayList<>();

    ApplicationSeedRunner(SeedInvocation seed, ApplicationSpec application) {
        this.seed = seed;
        this.application = application;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return RunParameters.supports(parameter.getParameter().getType());
    }

    /** Returns a placeholder, because each run provides its own values. */
    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return null;
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        postpone(invocation, call, context);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        invocation.skip();
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        postpone(invocation, call, context);
        Method method = call.getExecutable();
        List<Object> objects = context.getRequiredTestInstances().getAllInstances();
        ApplicationSpec workload = workload(method, objects, _ -> true);
        Simulation simulation = seed.request().simulation().workload(workload);
        try (PreparedRun prepared = seed.prepare(simulation, context)) {
            SeedResult result = Reruns.play(
                    simulation,
                    prepared,
                    workload,
                    workload,
                    violation -> !(violation.getCause() instanceof TestAbortedException));
            SeedReport.check(
                    result,
                    prepared.run(),
                    context,
                    original -> simulation.workload(
                            workload(method, objects, other -> SeedShrinker.isSameFailure(original, other, method))));
            seed.onPassed(prepared, result);
        } catch (Throwable e) {
            throw ReportableFailure.of(e);
        }
    }

    private void postpone(
            Invocation<?> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        invocation.skip();
        List<Object> objects = context.getRequiredTestInstances().getAllInstances();
        int target = 0;
        while (objects.get(target) != call.getTarget().orElseThrow()) {
            target++;
        }
        beforeAndTest.add(new Step(target, call.getExecutable(), call.getArguments()));
    }

    /**
     * @param counts selects the failures of the test's methods that fail the run
     *
     */
    private ApplicationSpec workload(Method method, List<Object> objects, Predicate<Throwable> counts) {
        List<Step> after = afterEach(objects);
        return application.driver(new Driver(method.getName(), (loader, instances) -> {
            try {
                new ReloadedTest(loader, instances, objects).run(beforeAndTest, after);

            } catch (Exception | AssertionError e) {
                if (counts.test(e)) {
                    throw e;
                } // Shrinking ignores a different failure.
            }
        }));
    }

    private static List<Step> afterEach(List<Object> objects) {
        List<Step> steps = new ArrayList<>();
        for (int target = objects.size() - 1; target >= 0; target--) {
            for (Method method : AnnotationSupport.findAnnotatedMethods(
                    objects.get(target).getClass(), AfterEach.class, HierarchyTraversalMode.BOTTOM_UP)) {
                steps.add(new Step(target, method, List.of()));
            }
        }
        return steps;
    }
}
