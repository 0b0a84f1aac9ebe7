package io.clusterjar.internal.deployment;

import io.clusterjar.runtime.NodeRuntime;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.runtime.virtualnet.NameFaults;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * The resolver and name cache of one endpoint of the virtual network. The name of each server resolves to its current
 * host, and no other name exists except {@code localhost}. It never asks the machine's name server, and has no thread
 * or timer: a late answer is delivered by the first call after it is due. Thread-safe.
 */
public final class VirtualResolver {
    private final Deployment deployment;
    private final NodeRuntime runtime;
    private final String endpoint;
    private final NameResolver cache;
    /** The look-ups without an answer. The cache limits their number. */
    private final Queue<Query> queries = new ConcurrentLinkedQueue<>();

    private record Query(String name, long startNs, Consumer<List<String>> onAnswer) {}

    public VirtualResolver(Deployment deployment, String endpoint) {
        this.deployment = deployment;
        this.endpoint = endpoint;
        runtime = deployment.launcher().runtime();
        cache = new NameResolver(this::lookUp, runtime.time().nowNsSupplier());
    }

    /** See {@link NameResolver#resolve}. */
    public NameResolver.Answer resolve(String host) {
        answerDueQueries();
        return cache.resolve(host);
    }

    /** See {@link NameResolver#problems}. */
    public List<String> problems() {
        answerDueQueries();
        return cache.problems();
    }

    /** Takes each query out first, so that only one thread answers it. */
    private void answerDueQueries() {
        for (int left = queries.size(); left > 0; left--) {
            Query query = queries.poll();
            if (query != null && !answerIfDue(query)) {
                queries.add(query);
            }
        }
    }

    private void lookUp(String name, Consumer<List<String>> onAnswer) {
        Query query = new Query(name, runtime.time().nowNs(), onAnswer);
        if (!answerIfDue(query)) {
            queries.add(query);
        }
    }

    private boolean answerIfDue(Query query) {
        NameFaults.Effect effect = runtime.network().nameFaults().effectOn(endpoint, query.name);
        if (runtime.time().nowNs() - query.startNs < effect.delayNs()) {
            return false;
        }
        query.onAnswer.accept(effect.fails() ? List.of() : addressesOf(query.name));
        return true;
    }

    private List<String> addressesOf(String name) {
        if (name.equalsIgnoreCase("localhost")) {
            return List.of("127.0.0.1");
        }
        return deployment.servers().stream()
                .filter(server -> server.name().equalsIgnoreCase(name))
                .map(server -> server.managedNode().address().connectable().host())
                .toList();
    }
}
