package io.clusterjar;

import io.clusterjar.base.LiteralAddress;

/**
 * The target of a redirect such as {@code MOVED 42 127.0.0.1:7001}.
 *
 * @param place the endpoint in the reply
 */
record Redirect(String place) {
    static Redirect of(String reply) {
        return new Redirect(reply.substring(reply.lastIndexOf(' ') + 1));
    }

    /**
     * Returns whether the redirect points to {@code address}. Depending on {@code cluster-preferred-endpoint-type}, the
     * host can be a name or empty. Then only the port is compared, because all nodes share one loopback address.
     */
    boolean leadsTo(String address) {
        int colon = place.lastIndexOf(':');
        boolean isNamed = colon >= 0 && !LiteralAddress.isLiteral(place.substring(0, colon));
        return isNamed ? address.endsWith(place.substring(colon)) : address.equals(place);
    }
}
