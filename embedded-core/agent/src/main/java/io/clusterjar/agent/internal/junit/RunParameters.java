package io.clusterjar.agent.internal.junit;

import io.clusterjar.RedisDeployment;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.check.History;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.simulation.Run;
import java.util.Set;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/** The parameters that a run provides to the methods of a test. */
final class RunParameters {
    static final String SUPPORTED = "Instances, Instance, Run, History and the deployment, such as EmbeddedCluster";

    private static final Set<Class<?>> TYPES = Set.of(Instances.class, Instance.class, Run.class, History.class);

    private RunParameters() {}

    static boolean supports(Class<?> type) {
        return TYPES.contains(type) || RedisDeployment.class.isAssignableFrom(type);
    }

    static Object resolve(Class<?> type, Instances instances) {
        Run run = instances.run();
        for (Object candidate :
                new Object[] {instances, instances.all().getFirst(), run, run.history(), run.deployment()}) {
            if (type.isInstance(candidate)) {
                return candidate;
            }
        }
        throw new ParameterResolutionException("Cannot inject " + type.getSimpleName() + ", because the test declares "
                + DeploymentMode.of(run.deployment()).phrase() + "; use "
                + run.deployment().getClass().getSimpleName());
    }
}
