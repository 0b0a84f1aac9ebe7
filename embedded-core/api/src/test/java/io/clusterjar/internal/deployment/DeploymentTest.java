package io.clusterjar.internal.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeploymentTest {
    private final List<String> calls = new ArrayList<>();

    @Test
    void shouldResetSubsystemsByPhaseAndThenInOrderOfRegistration() {
        try (RedisDeployment handle = EmbeddedRedis.builder().spec().startStepped(1)) {
            Deployment deployment = Handles.deployment(handle);
            Resettable removed = new Subsystem("removed", deployment.node(0));
            deployment.addResettable(new Subsystem("a", deployment.node(0)));
            deployment.addResettable(removed);
            deployment.addResettable(new Subsystem("b", deployment.node(0)));
            deployment.removeResettable(removed);
            handle.node(0).crash();

            handle.reset();

            assertThat(calls)
                    .containsExactly(
                            "a begins DOWN",
                            "b begins DOWN",
                            "a prepares DOWN",
                            "b prepares DOWN",
                            "a before DOWN",
                            "b before DOWN",
                            "a after RUNNING",
                            "b after RUNNING",
                            "a finishes RUNNING",
                            "b finishes RUNNING");
        }
    }

    @Test
    void shouldKeepOneHandlePerNodeAndViewAcrossRemovalAndReset() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).startStepped(1)) {
            ClusterNode replica = cluster.replicas().get(0);
            ClientView view = cluster.clientView("shop");
            cluster.removeNode(replica);
            assertThat(cluster.nodes()).doesNotContain(replica);

            cluster.reset();

            assertThat(cluster.node(replica.name())).isSameAs(replica);
            assertThat(cluster.clientViews()).singleElement().isSameAs(view);
        }
    }

    private final class Subsystem implements Resettable {
        private final String name;
        private final Server node;

        Subsystem(String name, Server node) {
            this.name = name;
            this.node = node;
        }

        private void record(String phase) {
            calls.add(name + " " + phase + " " + node.state());
        }

        @Override
        public void beginReset() {
            record("begins");
        }

        @Override
        public void prepareReset() {
            record("prepares");
        }

        @Override
        public void beforeNodesReset() {
            record("before");
        }

        @Override
        public void afterNodesReset() {
            record("after");
        }

        @Override
        public void finishReset() {
            record("finishes");
        }
    }

    @Test
    void shouldFreeThePortsAndTheNameWhenAViewIsRemoved() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClientView view = redis.clientView("shop");
            String host = redis.initialMaster().host();
            int port = view.portOf(redis.initialMaster());
            new Socket(host, port).close();

            Handles.removeView(redis, view);

            assertThatThrownBy(() -> new Socket(host, port).close()).isInstanceOf(ConnectException.class);
            assertThat(redis.clientView("shop")).isNotSameAs(view);
        }
    }
}
