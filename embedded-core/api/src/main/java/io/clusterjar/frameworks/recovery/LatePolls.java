package io.clusterjar.frameworks.recovery;

import io.clusterjar.engine.core.Polls;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Ends blocking commands that a fault has made late. Such a command outlasts the timeout of its client, which then
 * discards the reply and any data in it.
 */
final class LatePolls {
    private final Deployment deployment;

    LatePolls(Deployment deployment) {
        this.deployment = deployment;
    }

    /** Makes the pops that begin from now on count as late, as after a redirect to a restored master. */
    void beforeCleanup() {
        forEachNode(Polls::onFault);
    }

    void forgetFaults() {
        forEachNode(Polls::forgetFaults);
    }

    private void forEachNode(Consumer<Polls> action) {
        deployment.atSafepoint(() -> deployment
                .embeddedNodes()
                .forEach(node -> action.accept(node.data().polls())));
    }

    /** Times out the late polls, and those that delay another request. Returns true if there was one. */
    boolean timeOut() {
        return deployment.callAtSafepoint(() -> {
            boolean hasEnded = false;
            for (RedisNode node : deployment.embeddedNodes()) {
                hasEnded |= node.data().polls().timeOutLate();
            }
            return hasEnded;
        });
    }

    /** Ends the blocking command of one connection with an error. Returns false if no node shows it as blocked. */
    boolean fail(InetSocketAddress client) {
        Pattern blocked = Pattern.compile("(?m)^id=(\\d+) addr=\\S+:" + client.getPort() + " .* flags=\\w*b");
        for (Server node : deployment.nodes()) {
            Matcher line = blocked.matcher(node.isRunning() ? String.valueOf(node.administer("CLIENT", "LIST")) : "");
            if (line.find()) {
                return Long.valueOf(1).equals(node.administer("CLIENT", "UNBLOCK", line.group(1), "ERROR"));
            }
        }
        return false;
    }
}
