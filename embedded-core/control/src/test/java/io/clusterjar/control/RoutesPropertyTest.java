package io.clusterjar.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ServerNode;
import io.clusterjar.control.ApiDocument.Operation;
import io.clusterjar.control.http.Route;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends seeded valid, unusual and corrupt requests to every route. Each response must match the OpenAPI document, which
 * has no 5xx. A slow route may keep waiting, but must then end when the server closes.
 *
 * <p>{@code -Dclusterjar.test.seed=N} and {@code -Dclusterjar.test.rounds=N} select other and longer runs.
 */
@Tag("slow")
class RoutesPropertyTest {
    private static final long SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final int ROUNDS = Integer.getInteger("clusterjar.test.rounds", Tier.isLong() ? 2 : 1);
    private static final int MAX_REPAIRS = 4;
    private static final long PATIENCE_MS = 200;
    private static final long HANG_MS = 30_000;
    private static final Set<String> SLOW_ROUTES = Routes.all().stream()
            .filter(Route::slow)
            .map(route -> route.method() + " " + route.path())
            .collect(Collectors.toSet());

    /** These can wait too, but are not declared as slow: they must work when the limit on waits is reached. */
    private static final Set<String> RECOVERY_ROUTES =
            Set.of("DELETE /v1/faults", "DELETE /v1/faults/{id}", "DELETE /v1/chaos", "POST /v1/reset");

    enum Kind {
        CLUSTER,
        SENTINEL,
        STANDALONE
    }

    private final List<String> history = new ArrayList<>();
    private Kind kind;
    private ApiFixture api;
    private ApiDocument document;
    private Set<Thread> otherThreads;
    private int successes;

    @AfterEach
    void stop() {
        api.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldRespondAsDocumentedWhenRequestsAreRandom(Kind deployment) throws InterruptedException {
        kind = deployment;
        start();
        document = ApiDocument.of(api);
        Random random =
                new Random(SEED * Kind.values().length + List.of(Kind.values()).indexOf(kind));
        List<String> nodes = api.session().deployment().servers().stream()
                .map(ServerNode::name)
                .toList();
        List<Operation> operations = weighted(document.operations());
        try {
            for (int round = 0; round < ROUNDS; round++) {
                Collections.shuffle(operations, random);
                for (Operation operation : operations) {
                    // A seed for each request keeps the later ones the same, whatever the responses are.
                    Random own = new Random(random.nextLong());
                    exercise(operation, new RequestGenerator(document, own, nodes), own);
                }
            }
            restart();
        } catch (AssertionError | ExecutionException e) {
            List<String> latest = history.subList(Math.max(0, history.size() - 12), history.size());
            throw new AssertionError("Seed " + SEED + " failed after\n" + String.join("\n", latest) + "\n" + e, e);
        }
        assertThat(successes).as("requests that passed validation").isGreaterThan(ROUNDS * operations.size() / 5);
    }

    /** Repeats an operation according to the number of its fields. */
    private List<Operation> weighted(List<Operation> operations) {
        List<Operation> repeated = new ArrayList<>();
        for (Operation operation : operations) {
            int fields = document.resolve(operation.requestSchema())
                    .path("properties")
                    .size();
            repeated.addAll(Collections.nCopies(1 + fields / 2, operation));
        }
        return repeated;
    }

    private void exercise(Operation operation, RequestGenerator generator, Random random)
            throws InterruptedException, ExecutionException {
        String target = generator.target(operation);
        ObjectNode body = generator.body(operation);
        if (random.nextInt(6) == 0) {
            send(operation, target, generator.corrupt(body));
            return;
        }
        for (int repairs = 0; repairs <= MAX_REPAIRS; repairs++) {
            var refusal = send(operation, target, body.toString()).filter(response -> response.status() == 400);
            if (refusal.isEmpty()
                    || !generator.repair(operation, body, refusal.get().json().get("error"))) {
                return;
            }
        }
    }

    private Optional<ApiFixture.Response> send(Operation operation, String target, String body)
            throws InterruptedException, ExecutionException {
        history.add((operation.method() + " " + target + " " + body).replaceAll("(.)\\1{20,}", "$1..."));
        ApiFixture current = api;
        var pending = CompletableFuture.supplyAsync(() -> current.send(operation.method(), target, body));
        boolean slow = SLOW_ROUTES.contains(operation.toString()) || RECOVERY_ROUTES.contains(operation.toString());
        try {
            ApiFixture.Response response = pending.get(slow ? PATIENCE_MS : HANG_MS, TimeUnit.MILLISECONDS);
            document.check(operation, response);
            successes += response.status() < 400 ? 1 : 0;
            return Optional.of(response);
        } catch (TimeoutException e) {
            assertThat(slow)
                    .as(() -> "a route that blocks is declared as slow\n" + requestStacks())
                    .isTrue();
            restart();
            return Optional.empty();
        }
    }

    private static String requestStacks() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(entry -> entry.getKey().getName().equals("clusterjar-control-request"))
                .flatMap(entry -> Arrays.stream(entry.getValue()))
                .map(StackTraceElement::toString)
                .filter(frame -> frame.contains("io.clusterjar"))
                .collect(Collectors.joining("\n"));
    }

    private void restart() {
        api.server().close();
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().startsWith("clusterjar-control"))
                .as("threads after close()")
                .isSubsetOf(otherThreads);
        api.close();
        history.add("(new deployment)");
        start();
    }

    private void start() {
        otherThreads = Thread.getAllStackTraces().keySet();
        api = new ApiFixture(
                switch (kind) {
                    case CLUSTER ->
                        EmbeddedCluster.builder()
                                .seed(SEED)
                                .recordRequests(true)
                                .start();
                    case SENTINEL -> EmbeddedSentinel.builder().seed(SEED).start();
                    case STANDALONE ->
                        EmbeddedRedis.builder()
                                .seed(SEED)
                                .replicas(1)
                                .recordRequests(true)
                                .start();
                });
    }
}
