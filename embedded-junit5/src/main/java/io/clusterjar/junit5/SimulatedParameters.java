package io.clusterjar.junit5;

import io.clusterjar.Journal;
import io.clusterjar.check.History;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.client.SimulatedClient;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;

/** Parameters of simulated tests. */
final class SimulatedParameters {
    private static final Set<Class<?>> TYPES = Set.of(Run.class, SimulatedClient.class, History.class);
    private static final String JEDIS = "redis.clients.jedis.";
    private static final Set<String> CLIENTS =
            Set.of(JEDIS + "UnifiedJedis", JEDIS + "RedisClusterClient", JEDIS + "JedisCluster", JEDIS + "Jedis");

    private SimulatedParameters() {}

    static boolean supports(ParameterContext parameter) {
        return TYPES.contains(parameter.getParameter().getType())
                || DeploymentParameters.supports(parameter)
                || ClientParameters.isClient(parameter)
                || CLIENTS.contains(parameter.getParameter().getType().getName());
    }

    /** @param closeables receives the resources to close after the run */
    static Object resolve(
            ParameterContext parameter,
            ExtensionContext context,
            Run run,
            String source,
            List<AutoCloseable> closeables) {
        Class<?> type = parameter.getParameter().getType();
        if (type == Run.class) {
            return run;
        }
        if (type == History.class) {
            return run.history();
        }
        ParameterRequest request = new ParameterRequest(parameter, context, run.cluster(), source);
        if (type == SimulatedClient.class) {
            return client(request, parameter, run);
        }
        if (type == Journal.class) {
            return journal(run, closeables);
        }
        if (DeploymentParameters.supports(parameter)) {
            return DeploymentParameters.resolve(request);
        }
        if (!CLIENTS.contains(type.getName())) {
            throw request.error(type.getName()
                    + " is not supported in virtual time, because it uses its own threads and "
                    + "clock. Supported parameters: Run, SimulatedClient, History, EmbeddedCluster, "
                    + "ClusterNode, Network, ClusterClock, Await, ClientView, and Jedis' UnifiedJedis, "
                    + "RedisClusterClient, JedisCluster and Jedis; use @RedisCluster to run other clients in "
                    + "real time");
        }
        ClientParameters.requireSupported(request);
        try {
            AutoCloseable jedis = SimulatedJedisParameters.resolve(request, run);
            closeables.add(jedis);
            return jedis;
        } catch (LinkageError e) {
            throw ClientParameters.linkageFailure(request, e);
        }
    }

    /** Returns the journal of this run. Shrinking executes many runs per test. */
    private static Journal journal(Run run, List<AutoCloseable> closeables) {
        for (AutoCloseable open : closeables) {
            if (open instanceof Journal journal) {
                return journal;
            }
        }
        Journal journal = run.cluster().journal();
        closeables.add(journal);
        return journal;
    }

    static void close(List<AutoCloseable> closeables) {
        try {
            for (AutoCloseable closeable : closeables) {
                closeable.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("Failed to close the parameters of a test", e);
        } finally {
            closeables.clear();
        }
    }

    /** Creates a client that is named after its view, or numbered. */
    private static SimulatedClient client(ParameterRequest request, ParameterContext parameter, Run run) {
        Executable executable = parameter.getDeclaringExecutable();
        String name = request.view()
                .map(view -> view.name())
                .orElseGet(() -> "client" + number(executable, parameter.getIndex()));
        SimulatedClient client = run.client(name);
        boolean recorded =
                Arrays.stream(executable.getParameters()).anyMatch(other -> other.getType() == History.class);
        return recorded ? client.recordIn(run.history()) : client;
    }

    private static String number(Executable executable, int index) {
        Parameter[] parameters = executable.getParameters();
        int number = 1;
        for (int i = 0; i < index; i++) {
            number += parameters[i].getType() == SimulatedClient.class && !parameters[i].isAnnotationPresent(View.class)
                    ? 1
                    : 0;
        }
        return number == 1 ? "" : "-" + number;
    }
}
