package io.clusterjar.internal.check;

import io.clusterjar.RedisDeployment;
import io.clusterjar.check.ClusterListener;
import io.clusterjar.check.Scene;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.launch.DeploymentListener;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A scene for a deployment outside a simulation. Listeners are called on the nodes' event loops. */
public final class DeploymentScene implements Scene {
    private final RedisDeployment deployment;
    private final long startMs;
    private final Map<Class<?>, Object> shared = new ConcurrentHashMap<>();

    public DeploymentScene(RedisDeployment deployment) {
        this.deployment = deployment;
        this.startMs = deployment.clock().now().toEpochMilli();
    }

    @Override
    public RedisDeployment deployment() {
        return deployment;
    }

    @Override
    public long nowMs() {
        return deployment.clock().now().toEpochMilli() - startMs;
    }

    @Override
    public <T> T shared(Class<T> kind, Supplier<T> factory) {
        return kind.cast(shared.computeIfAbsent(kind, key -> factory.get()));
    }

    /** Holds the listener weakly, because tests that share a deployment do not unregister their listeners. */
    @Override
    public void listen(ClusterListener listener) {
        Internals.launcher(deployment).lifecycle().addListener(new WeakListener(new WeakReference<>(listener)));
    }

    private record WeakListener(WeakReference<ClusterListener> listener) implements DeploymentListener {
        @Override
        public void dispatch(Consumer<ClusterListener> event) {
            ClusterListener target = listener.get();
            if (target != null) {
                event.accept(target);
            }
        }

        @Override
        public boolean isExpired() {
            return listener.get() == null;
        }
    }
}
