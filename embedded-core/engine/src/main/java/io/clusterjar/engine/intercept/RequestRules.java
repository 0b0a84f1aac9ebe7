package io.clusterjar.engine.intercept;

import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The request rules and journals that are active on one node.
 *
 * @param rules the rules in registration order
 * @param failed receives the requests that fail with {@code ERR}
 * @param outcomes receives the outcomes of all requests, or null outside a simulation
 * @param nowNs the deployment's base time
 */
public record RequestRules(
        String node,
        List<RequestRule> rules,
        List<JournalBuffer> journals,
        FailedRequests failed,
        @Nullable CommandOutcomes outcomes,
        LongSupplier nowNs) {
    public RequestRules {
        rules = List.copyOf(rules);
        journals = List.copyOf(journals);
    }

    public boolean isEmpty() {
        return rules.isEmpty() && journals.isEmpty();
    }
}
