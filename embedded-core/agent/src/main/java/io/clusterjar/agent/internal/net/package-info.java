/**
 * Sockets, selectors and name resolution of simulated processes, and the guards against all other communication. Start
 * at {@link io.clusterjar.agent.internal.net.NetworkRules}.
 */
@NullMarked
package io.clusterjar.agent.internal.net;

import org.jspecify.annotations.NullMarked;
