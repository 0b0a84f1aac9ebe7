package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.edge.internal.monitor.StopAdvice;
import io.clusterjar.internal.deployment.Server;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives what a {@link ClusterDriver} does and observes. */
interface DriverListener {
    void onStep(Server node, String text, boolean warning);

    /** Called after each round with what keeps the cluster from its placement, or null. */
    void onState(@Nullable Reason pending);

    /** Called in each round with the peers that did not answer. */
    default void onMissing(List<MissingPeer> peers) {}

    /** Called in each round with the slots that this machine's clients cannot use, or null. */
    default void onUnserved(@Nullable Reason problem) {}

    /** Called in each round with a shard that confirms nothing, or null. */
    default void onUnconfirmed(@Nullable Reason problem, Impact impact) {}

    /** Called after each observation with an address that nodes or clients cannot reach, or null. */
    default void onAddresses(@Nullable Reason problem) {}

    /** Called in each round with the reason why clients on other hosts cannot follow redirects, or null. */
    default void onRedirects(@Nullable Reason problem) {}

    /** Called in each round with a difference between the machines' clocks, or null. */
    default void onClocks(@Nullable Reason problem) {}

    /** Called after each observation with a difference between the machines' modules, or null. */
    default void onModules(@Nullable Reason problem) {}

    /** Called after each observation with a split in which the other side has more machines, or null. */
    default void onOutnumbered(@Nullable Reason problem) {}

    /** Called after each observation with a resize that the state does not show, or null. */
    default void onResize(@Nullable Reason resize) {}

    /** Called in each round with the results of {@link Redundancy}. */
    default void onRedundancy(boolean synced, StopAdvice advice) {}

    /** Called in each round of a machine that was removed. */
    default void onRemoved(String text) {
        onState(ReasonCode.WRONG_DIRECTORY.because(text));
        onRedundancy(false, StopAdvice.SAFE);
    }
}
