package io.clusterjar.agent.catalogue;

import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.RedisAddresses;
import io.clusterjar.agent.Scenario;
import io.clusterjar.simulation.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.UnifiedJedis;

/** The scenario of every row: sends a round of requests each second, awaits recovery, and checks the rule. */
public final class Traffic implements Scenario {
    /** The invariant that a broken rule violates, or the probe that it reaches if failures are only counted. */
    static final String RULE = "business-rule";

    /** The probe that a successful request reaches. */
    static final String SERVED = "request-served";

    /** Lets the scenario's own calls outlast any fault. */
    private static final int MAX_ATTEMPTS = 150;

    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

    @Override
    public void run(Instances instances) throws Exception {
        Run run = instances.run();
        Instance first = instances.get("app-1");
        Bug bug = Bug.of(first);
        Example example = bug.example.get();
        Retry.call(MAX_ATTEMPTS, () -> {
            try (Sql db = new Sql()) {
                example.setUp(db);
                return null;
            }
        });

        ExecutorService clients = Executors.newCachedThreadPool();
        List<Future<Boolean>> replies = new ArrayList<>();
        for (int round = 0; round < bug.kind.rounds; round++) {
            for (int client = 0; client < bug.kind.clients; client++) {
                Example.Request request = new Example.Request(round, client);
                replies.add(clients.submit(() -> send(instances, example, request)));
            }
            if (bug.kind == Bug.Kind.JOB) { // As in most tests, the rounds then drift away from whole seconds.
                for (Future<Boolean> reply : replies) {
                    reply.get();
                }
            }
            run.sleep(Duration.ofSeconds(1));
        }
        instances.awaitRecovery();
        if (bug.kind == Bug.Kind.JOB) {
            first.execute(() -> first.bean(Service.class).stopJob());
        }
        for (Future<Boolean> reply : replies) {
            if (reply.get()) {
                run.reached(SERVED);
            }
        }

        if (Retry.call(MAX_ATTEMPTS, () -> holds(first.redis(), example, bug.kind.rounds))) {
            return;
        }
        if (Boolean.parseBoolean(first.properties().get("counting"))) {
            run.reached(RULE);
        } else {
            run.fail(RULE, "The rule of " + example.getClass().getSimpleName() + " is broken");
        }
    }

    /** Returns true if the request succeeded. Without faults, it must. */
    private boolean send(Instances instances, Example example, Example.Request request) throws Exception {
        try {
            return Retry.call(example.deliveries(), () -> {
                Instance instance = instances.any();
                instance.execute(() -> instance.bean(Service.class).handle(request));
                acknowledged.add(request.round());
                return true;
            });
        } catch (RuntimeException e) {
            if (!Retry.isTransient(e) || instances.run().plan().steps().isEmpty()) {
                throw e;
            }
            return false;
        }
    }

    private boolean holds(RedisAddresses addresses, Example example, int rounds) throws Exception {
        try (UnifiedJedis redis = Service.connect(addresses, new ConnectionPoolConfig());
                Sql db = new Sql()) {
            for (int round = 0; round < rounds; round++) {
                if (!example.holds(redis, db, new Example.Round(round, acknowledged.contains(round)))) {
                    return false;
                }
            }
            return true;
        }
    }
}
