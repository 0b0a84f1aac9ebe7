package io.clusterjar.internal.deployment;

import io.clusterjar.engine.util.IpLiterals;

/**
 * The target of a redirect such as {@code MOVED 42 127.0.0.1:7001}.
 *
 * @param endpoint the endpoint in the reply
 */
public record RedirectTarget(String endpoint) {
    public static RedirectTarget of(String reply) {
        return new RedirectTarget(reply.substring(reply.lastIndexOf(' ') + 1));
    }

    /**
     * Returns whether the redirect points to {@code address}. Depending on {@code cluster-preferred-endpoint-type}, the
     * host can be a name or empty. Then only the port is compared, because all nodes share one loopback address.
     */
    public boolean pointsTo(String address) {
        int colon = endpoint.lastIndexOf(':');
        boolean isHostname = colon >= 0 && !IpLiterals.isLiteral(endpoint.substring(0, colon));
        return isHostname ? address.endsWith(endpoint.substring(colon)) : address.equals(endpoint);
    }
}
