package io.clusterjar.internal.simulation.app;

import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.runtime.VirtualTimeRuntime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The application instances of a deployment in virtual time. Used only by the thread that has control. */
public final class AppInstances {
    private final Deployment deployment;
    private final Map<String, AppInstance> instances = new LinkedHashMap<>();
    private final AppDatabase database;
    private final RequestCoverage coverage = new RequestCoverage();
    private final AppCalls calls;

    public AppInstances(Deployment deployment) {
        this.deployment = deployment;
        this.database = new AppDatabase(deployment);
        this.calls = new AppCalls(deployment, coverage);
    }

    public AppCalls calls() {
        return calls;
    }

    public RequestCoverage coverage() {
        return coverage;
    }

    boolean has(String client) {
        return instances.containsKey(client);
    }

    /** Returns true if a client is an instance that has completed its start-up. */
    public boolean isServing(String client) {
        return has(client) && named(client).isServing();
    }

    /** Returns the database that the instances share. */
    public AppDatabase database() {
        return database;
    }

    /**
     * Registers a running process under its client name. The caller starts the first incarnation.
     *
     * @throws IllegalArgumentException if the name is invalid or taken
     */
    public AppInstance register(String name, AppProcess process) {
        if (instances.containsKey(name)) {
            throw new IllegalArgumentException("name=" + name + " is already the name of an application instance");
        }
        if (instances.isEmpty()) {
            calls.onRunStarted();
        }
        deployment.views().getOrCreate(name);
        VirtualTimeRuntime.of(deployment.launcher().runtime()).client(name);
        AppInstance instance = new AppInstance(deployment, name, process);
        instances.put(name, instance);
        return instance;
    }

    /**
     * Returns the instance with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public AppInstance named(String name) {
        AppInstance instance = instances.get(name);
        if (instance == null) {
            throw new IllegalArgumentException(notAnInstance(name, List.copyOf(instances.keySet())));
        }
        return instance;
    }

    /** Explains why a client cannot be paused, crashed or skewed. */
    public static String notAnInstance(String client, List<String> instances) {
        return "client(" + client + ") is not an application instance, so only network and request faults apply to it; "
                + (instances.isEmpty()
                        ? "instances exist only in a simulation of an application"
                        : "the instances are " + instances);
    }

    /** Returns the instances in the order of registration. */
    public List<AppInstance> all() {
        return List.copyOf(instances.values());
    }
}
