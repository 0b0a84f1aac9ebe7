package io.clusterjar.internal.deployment;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.launch.ModuleDefinitions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Explains the requests that failed for lack of a Search index, as long as the index is still missing. */
final class IndexHints {
    private static final Pattern ERROR =
            Pattern.compile("(?:No such index|SEARCH_INDEX_NOT_FOUND Index not found:) (.+)|(.+): no such index");

    private IndexHints() {}

    /** Returns a hint for each missing index. Must be called in a query. */
    static List<String> of(Deployment deployment) {
        return deployment.nodes().stream()
                .flatMap(node -> node.managedNode().failedRequests().moduleErrors().stream())
                .map(ERROR::matcher)
                .filter(Matcher::matches)
                .map(error -> error.group(error.group(1) != null ? 1 : 2))
                .distinct()
                .flatMap(index -> explain(deployment, index).stream())
                .toList();
    }

    private static Optional<String> explain(Deployment deployment, String index) {
        List<Server> masters = deployment.nodes().stream()
                .filter(node -> node.isRunning() && node.isMaster())
                .toList();
        List<Server> lacking = masters.stream()
                .filter(node -> !ModuleDefinitions.has(node.managedNode(), index))
                .toList();
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        String name = Bytes.readable(Bytes.latin1(index));
        if (lacking.size() == masters.size()) {
            return Optional.of("No master has the index " + name + ". FLUSHALL and reset() drop indexes, and the reset"
                    + " between tests restores at most those from before the first test. Create it in @BeforeEach or"
                    + " initialData, or use BetweenTests.EMPTY with Spring");
        }
        return Optional.of("The index " + name + " is missing on "
                + lacking.stream().map(Server::name).collect(Collectors.joining(", "))
                + (deployment.topology().isCluster()
                        ? ". A new or flushed master has no indexes. Repeat FT.CREATE, which creates it there even if"
                                + " the reply is \"Index already exists\""
                        : ". Run FT.CREATE there"));
    }
}
