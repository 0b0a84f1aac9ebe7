package io.clusterjar.junit5;

import io.clusterjar.frameworks.AnnotationBinder;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.junit5.internal.SeedInvocation;
import io.clusterjar.junit5.internal.SimulationRequest;
import io.clusterjar.junit5.internal.SimulationTemplate;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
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
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulatedCluster.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        SimulatedCluster annotation =
                AnnotationSupport.findAnnotation(method, SimulatedCluster.class).orElseThrow();
        SimulationRequest request = new SimulationRequest(
                SimulationRequest.source(annotation, method),
                () -> description(annotation),
                annotation.seeds(),
                annotation.faults(),
                annotation.duration(),
                List.of(annotation.invariants()),
                List.of(annotation.setup()),
                List.of(annotation.waive()));
        return SeedInvocation.all(request, context, SeedRunner::new);
    }

    static DeploymentDescription description(SimulatedCluster annotation) {
        return AnnotationBinder.bind(
                DeploymentMode.CLUSTER, annotation, "seeds", "faults", "duration", "invariants", "setup", "waive");
    }

    /** Returns true if the test runs in a simulation of any kind. */
    static boolean isSimulated(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulatedCluster.class)
                || AnnotationSupport.isAnnotated(context.getTestMethod(), SimulationTemplate.class);
    }
}
