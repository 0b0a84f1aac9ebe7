package io.clusterjar.agent;

import io.clusterjar.agent.internal.install.Installation;
import io.clusterjar.agent.internal.loader.LoaderPool;
import io.clusterjar.agent.internal.run.ApplicationSpec;
import java.util.List;

/**
 * Workloads that share their class loaders, so that a test JVM rewrites and loads each client once. A test of class
 * loading, static initializers or warnings uses {@link ApplicationWorkload#of}, which creates new loaders.
 */
public final class Workloads {
    private static final LoaderPool LOADERS = Installation.newLoaderPool(Workloads.class.getClassLoader(), List.of());

    private Workloads() {}

    public static ApplicationWorkload of(Class<?> application) {
        return ApplicationSpec.of(application, LOADERS);
    }
}
