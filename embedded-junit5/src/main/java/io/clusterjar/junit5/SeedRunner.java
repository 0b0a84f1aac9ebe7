package io.clusterjar.junit5;

import io.clusterjar.check.InvariantViolation;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.frameworks.DefaultRecording;
import io.clusterjar.frameworks.FailedTest.Subject;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultStep;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/** Runs one seed: starts the cluster, resolves parameters, runs the method in the simulation and reports a failure. */
final class SeedRunner implements ParameterResolver, BeforeEachCallback, InvocationInterceptor, TestWatcher {
    private static final String WORKLOAD = "workload";

    private final SimulationRequest request;
    private final Function<Simulation, PreparedRun> preparer;
    private final List<ParameterContext> resolved = new ArrayList<>();
    private @Nullable SeedShrinker shrinker;

    /** @param preparer prepares the run */
    SeedRunner(SimulationRequest request, Function<Simulation, PreparedRun> preparer) {
        this.request = request;
        this.preparer = preparer;
    }

    /** Creates an instance per seed, so that its constructor can receive that seed's cluster. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        boolean isSupported = SimulatedParameters.supports(parameter);
        if (isSupported
                && ResourceScope.of(parameter, context) instanceof ConstructorScope
                && DeploymentAnnotations.find(context).isPresent()) {
            throw new ExtensionConfigurationException(ParameterRequest.methodDeploymentInConstructor());
        }
        return isSupported;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        ConstructorScope.handOver(context);
    }

    @Override
    public void testDisabled(ExtensionContext context, Optional<String> reason) {
        ConstructorScope.discard(context);
    }

    @Override
    public void testAborted(ExtensionContext context, Throwable cause) {
        ConstructorScope.discard(context);
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        ConstructorScope.discard(context);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        RunResource resource = runResource(ResourceScope.of(parameter, context), context);
        SeedShrinker shrinking = shrinker;
        if (shrinking == null) {
            resolved.add(parameter);
        }
        Run current = shrinking == null ? null : shrinking.current();
        return shrinking == null || current == null
                ? SimulatedParameters.resolve(
                        parameter, context, resource.prepared.run(), request.toString(), resource.closeables)
                : SimulatedParameters.resolve(parameter, context, current, request.toString(), shrinking.closeables());
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        PreparedRun prepared = runResource(ResourceScope.of(context), context).prepared;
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
        if (result.passed()) {
            result.remark().ifPresent(remark -> context.publishReportEntry(SimulatedSeeds.REPLAY_PARAMETER, remark));
        } else {
            Throwable failure = cause(result.violation().orElseThrow());
            throw failure instanceof TestAbortedException
                    ? failure
                    : FailureHandler.withReport(
                            failure,
                            FailedTests.ofSeed(result.seed(), context),
                            List.of(subject(
                                    result,
                                    prepared,
                                    shrink(result, failure, method, context) + describe(result, context))),
                            context);
        }
    }

    /** Returns the shrunk failure, if shrinking is enabled and there are at least two faults. */
    private String shrink(
            SeedResult result,
            Throwable failure,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context) {
        int faults = result.plan().steps().size();
        if (faults < 2 || !SeedShrinker.isEnabled(context)) {
            return "";
        }
        shrinker = new SeedShrinker(context, method.getExecutable(), () -> invokeAgain(method, context));
        return shrinker.shrink(request.simulation(), result, failure) + "before shrinking:\n";
    }

    /** Calls the test method with parameters of the current shrinking run. */
    private void invokeAgain(ReflectiveInvocationContext<Method> method, ExtensionContext context) {
        if (JupiterVersion.V5_12.isAvailable()) {
            context.getExecutableInvoker().invoke(method.getExecutable(), context.getRequiredTestInstance());
            return;
        }
        // Earlier versions have no invoker, or one that ignores the extensions of a template invocation.
        Object[] arguments = method.getArguments().toArray();
        for (ParameterContext parameter : resolved) {
            if (parameter.getDeclaringExecutable().equals(method.getExecutable())) {
                arguments[parameter.getIndex()] = resolveParameter(parameter, context);
            }
        }
        ReflectionSupport.invokeMethod(method.getExecutable(), context.getRequiredTestInstance(), arguments);
    }

    /** Unwraps exceptions thrown by the test's own code. */
    static Throwable cause(InvariantViolation violation) {
        Throwable cause = violation.getCause();
        return cause != null && violation.invariant().equals(WORKLOAD)
                ? cause
                : new AssertionError(violation.toString(), violation);
    }

    private static Subject subject(SeedResult result, PreparedRun prepared, String notes) {
        List<FaultStep> steps = result.plan().steps();
        long begun = steps.stream()
                .filter(step -> step.at().compareTo(result.violatedAt()) <= 0)
                .count();
        return new Subject(
                "seed " + result.seed(),
                prepared.run().cluster(),
                notes.lines().toList(),
                steps.stream().map(FaultStep::toString).toList(),
                (int) begun);
    }

    private static String describe(SeedResult result, ExtensionContext context) {
        StringBuilder out = new StringBuilder();
        out.append("seed ").append(result.seed());
        out.append(" failed after ")
                .append(Durations.format(result.violatedAt()))
                .append("; reproduce with -D");
        out.append(
                        result.hasFaultsOfItsSeed()
                                ? SimulatedSeeds.SEED_PARAMETER + "=" + result.seed() + " or CLUSTERJAR_SEED="
                                        + result.seed()
                                : SimulatedSeeds.REPLAY_PARAMETER + " set to")
                .append('\n');
        result.remark().ifPresent(remark -> out.append(remark).append('\n'));
        out.append(result.replayLine()).append('\n');
        int faults = result.plan().steps().size();
        if (faults >= 2 && !SeedShrinker.isEnabled(context)) {
            out.append("to shrink the " + faults + " faults, run with -D" + SeedShrinker.PARAMETER + "=true\n");
        }
        return out.toString();
    }

    private PreparedRun start(ExtensionContext context) {
        try {
            boolean records = DefaultRecording.isEnabled(
                    context.getConfigurationParameter(DefaultRecording.PROPERTY).orElse(null));
            PreparedRun prepared = preparer.apply(request.simulation());
            if (records) {
                DefaultRecording.enable(prepared.run().cluster());
            }
            return prepared;
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(request + ": " + e.getMessage(), e);
        }
    }

    private RunResource runResource(ResourceScope scope, ExtensionContext context) {
        return scope.getOrCompute("simulation run", RunResource.class, () -> new RunResource(start(context)));
    }

    @SuppressWarnings("deprecation") // The replacement exists only in JUnit 6.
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
