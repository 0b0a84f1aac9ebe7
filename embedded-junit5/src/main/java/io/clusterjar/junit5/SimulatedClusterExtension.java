package io.clusterjar.junit5;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The JUnit extension that creates one test per seed. {@link SimulatedCluster} registers it automatically.
 *
 * @since 0.1.0
 */
public final class SimulatedClusterExtension implements TestTemplateInvocationContextProvider {
    /** Creates the extension. Called by JUnit. */
    public SimulatedClusterExtension() {}

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return isSimulated(context);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        SimulatedCluster annotation = findAnnotation(method).orElseThrow();
        SimulationRequest request = new SimulationRequest(
                annotation, method.getDeclaringClass().getSimpleName() + "." + method.getName() + "()");
        Optional<String> line = SimulatedSeeds.setting(context, SimulatedSeeds.REPLAY_PARAMETER);
        if (line.isPresent()) {
            String replayLine = line.get();
            return Stream.of(new SeedInvocation(
                    "replay", new SeedRunner(request, simulation -> simulation.prepare(replayLine))));
        }
        return seeds(annotation, request, context).stream()
                .map(seed -> new SeedInvocation(
                        "seed " + seed, new SeedRunner(request, simulation -> simulation.prepare(seed))));
    }

    private static List<Long> seeds(SimulatedCluster annotation, SimulationRequest request, ExtensionContext context) {
        try {
            return SimulatedSeeds.setting(context, SimulatedSeeds.SEED_PARAMETER)
                    .map(text -> SimulatedSeeds.parse(SimulatedSeeds.SEED_PARAMETER, text))
                    .orElseGet(() -> SimulatedSeeds.parse("seeds", annotation.seeds()));
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(request + ": " + e.getMessage(), e);
        }
    }

    static boolean isSimulated(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulatedCluster.class);
    }

    private static Optional<SimulatedCluster> findAnnotation(Method method) {
        return AnnotationSupport.findAnnotation(method, SimulatedCluster.class);
    }

    private record SeedInvocation(String name, SeedRunner runner) implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return name;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(runner);
        }
    }
}
