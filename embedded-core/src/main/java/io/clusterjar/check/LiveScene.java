package io.clusterjar.check;

import io.clusterjar.Backstage;
import io.clusterjar.RedisDeployment;
import io.clusterjar.launch.DeploymentListener;
import io.clusterjar.launch.Launcher;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A scene for a deployment outside a simulation. Listeners are called on the nodes' event loops. */
final class LiveScene implements Scene {
    private final RedisDeployment deployment;
    private final long beganMs;
    private final Map<Class<?>, Object> shared = new ConcurrentHashMap<>();

    LiveScene(RedisDeployment deployment) {
        this.deployment = deployment;
        this.beganMs = deployment.clock().now().toEpochMilli();
    }

    @Override
    public RedisDeployment deployment() {
        return deployment;
    }

    @Override
    public long nowMs() {
        return deployment.clock().now().toEpochMilli() - beganMs;
    }

    @Override
    public <T> T shared(Class<T> kind, Supplier<T> make) {
        return kind.cast(shared.computeIfAbsent(kind, key -> make.get()));
    }

    /** Holds the listener weakly, because tests that share a deployment do not unregister their listeners. */
    @Override
    public void listen(ClusterListener listener) {
        Backstage.of(deployment, Launcher.class).lives().alsoTell(new Ear(new WeakReference<>(listener)));
    }

    private record Ear(WeakReference<ClusterListener> listener) implements DeploymentListener {
        private void tell(Consumer<ClusterListener> event) {
            ClusterListener hears = listener.get();
            if (hears != null) {
                event.accept(hears);
            }
        }

        @Override
        public boolean isGone() {
            return listener.get() == null;
        }

        @Override
        public void onEvent(String node, String event) {
            tell(hears -> hears.onEvent(node, event));
        }

        @Override
        public void onVote(String voter, String candidateId, long epoch) {
            tell(hears -> hears.onVote(voter, candidateId, epoch));
        }

        @Override
        public void onElectionStarted(String node, long epoch, int rank) {
            tell(hears -> hears.onElectionStarted(node, epoch, rank));
        }

        @Override
        public void onElected(String node, long epoch, int votes) {
            tell(hears -> hears.onElected(node, epoch, votes));
        }

        @Override
        public void onLeaderVote(String node, String master, String leaderId, long epoch) {
            tell(hears -> hears.onLeaderVote(node, master, leaderId, epoch));
        }

        @Override
        public void onLeader(String node, String master, long epoch, boolean forced) {
            tell(hears -> hears.onLeader(node, master, epoch, forced));
        }

        @Override
        public void onPromoted(String node, String master, String address, long epoch) {
            tell(hears -> hears.onPromoted(node, master, address, epoch));
        }

        @Override
        public void onMasterSwitched(String node, String master, String address, long epoch) {
            tell(hears -> hears.onMasterSwitched(node, master, address, epoch));
        }
    }
}
