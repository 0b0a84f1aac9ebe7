package io.clusterjar.agent.internal.junit;

import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.agent.SimulatedService;
import io.clusterjar.agent.internal.install.Installation;
import io.clusterjar.agent.internal.loader.LoaderPool;
import io.clusterjar.agent.internal.run.ApplicationSpec;
import io.clusterjar.frameworks.AnnotationBinder;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.junit5.internal.SeedInvocation;
import io.clusterjar.junit5.internal.SimulationRequest;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Creates one test per seed of a {@link SimulatedApplication}. */
public final class SimulatedApplicationExtension implements TestTemplateInvocationContextProvider {
    private static final Namespace NAMESPACE = Namespace.create(SimulatedApplicationExtension.class);
    private static final int DEFAULT_MASTERS = 3;

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulatedApplication.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        SimulatedApplication annotation = AnnotationSupport.findAnnotation(method, SimulatedApplication.class)
                .orElseThrow();
        SimulationRequest request = new SimulationRequest(
                SimulationRequest.source(annotation, method),
                () -> description(annotation),
                annotation.seeds(),
                annotation.faults(),
                annotation.duration(),
                List.of(annotation.invariants()),
                List.of(annotation.setup()),
                List.of(annotation.waive()));
        ApplicationSpec application;
        try {
            TestClasses.check(context);
            application = application(annotation, loaders(annotation, context));
        } catch (IllegalArgumentException e) {
            throw request.invalid(e);
        }
        request.simulation(); // Reports an invalid attribute once instead of once per seed.
        return SeedInvocation.all(request, context, seed -> new ApplicationSeedRunner(seed, application));
    }

    /** Returns the pool that all tests with these packages share. It holds nothing that must be closed. */
    @SuppressWarnings("deprecation") // The replacement exists only in JUnit 6.
    private static LoaderPool loaders(SimulatedApplication annotation, ExtensionContext context) {
        ClassLoader source = context.getRequiredTestClass().getClassLoader();
        List<String> packages = Stream.concat(
                        ApplicationSpec.ownPackages(annotation.value(), annotation.packages()).stream(),
                        Stream.of(annotation.services())
                                .flatMap(it -> ApplicationSpec.ownPackages(it.value()).stream()))
                .distinct()
                .toList();
        Loaders loaders = context.getRoot()
                .getStore(NAMESPACE)
                .getOrComputeIfAbsent(
                        List.of(source, packages),
                        _ -> new Loaders(Installation.newLoaderPool(source, packages)),
                        Loaders.class);
        return Objects.requireNonNull(loaders).pool();
    }

    /** Hides that the pool is {@code AutoCloseable}, about which some JUnit versions warn. */
    private record Loaders(LoaderPool pool) {}

    private static ApplicationSpec application(SimulatedApplication annotation, LoaderPool loaders) {
        ApplicationSpec spec = ApplicationSpec.of(annotation.value(), loaders)
                .instances(annotation.instances())
                .profiles(annotation.profiles())
                .imports(annotation.imports())
                .webServer(annotation.webServer());
        for (SimulatedService service : annotation.services()) {
            spec = spec.withService(service.name(), service(service, loaders));
        }
        return withProperties(spec, annotation.properties());
    }

    private static ApplicationSpec service(SimulatedService annotation, LoaderPool loaders) {
        try {
            ApplicationSpec spec = ApplicationSpec.of(annotation.value(), loaders)
                    .instances(annotation.instances())
                    .profiles(annotation.profiles())
                    .imports(annotation.imports())
                    .webServer(annotation.webServer());
            return withProperties(spec, annotation.properties());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("service " + annotation.name() + ": " + e.getMessage(), e);
        }
    }

    private static ApplicationSpec withProperties(ApplicationSpec application, String[] properties) {
        ApplicationSpec spec = application;
        for (String property : properties) {
            String[] parts = property.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw new IllegalArgumentException("properties=\"" + property + "\" must be name=value");
            }
            spec = spec.property(parts[0].strip(), parts[1].strip());
        }
        return spec;
    }

    private static DeploymentDescription description(SimulatedApplication annotation) {
        DeploymentMode mode = DeploymentMode.valueOf(annotation.deployment().name());
        boolean isCluster = annotation.deployment() == DeploymentType.CLUSTER;
        if (!isCluster && annotation.masters() != DEFAULT_MASTERS && annotation.masters() != 1) {
            throw new IllegalArgumentException("masters does not apply to " + mode.phrase());
        }
        DeploymentDescription description = AnnotationBinder.bind(
                mode,
                annotation,
                "value",
                "instances",
                "properties",
                "profiles",
                "imports",
                "webServer",
                "services",
                "packages",
                "deployment",
                "masters",
                "nodeTimeout",
                "seeds",
                "faults",
                "duration",
                "invariants",
                "setup",
                "waive");
        String nodeTimeout = annotation.nodeTimeout();
        return description
                .with("masters", "masters", isCluster ? annotation.masters() : null)
                .with("nodeTimeout", "nodeTimeout", nodeTimeout.isEmpty() ? null : nodeTimeout);
    }
}
