package io.clusterjar.internal.reshard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SlotMigrationTest {
    private final RedisDeployment handle =
            EmbeddedCluster.builder().masters(3).replicas(0).spec().startStepped(1);
    private final Deployment cluster = Handles.deployment(handle);
    private final Server source = cluster.node(0);
    private final Server target = cluster.node(1);
    private final List<String> sent = new ArrayList<>();

    @AfterEach
    void close() {
        handle.close();
    }

    private SlotMigration recording(boolean accepted) {
        return new SlotMigration(7, (node, args) -> {
            sent.add(node.name() + " " + String.join(" ", args));
            return accepted;
        });
    }

    @Test
    void shouldPrepareTheTargetFirstWhenOpeningAndAssigning() {
        SlotMigration migration = recording(true);

        assertThat(migration.open(source, target)).isTrue();
        assertThat(migration.assign(target)).isTrue();
        migration.announce(target, cluster.masters());

        assertThat(sent)
                .containsExactly(
                        "node-2 CLUSTER SETSLOT 7 IMPORTING " + source.id(),
                        "node-1 CLUSTER SETSLOT 7 MIGRATING " + target.id(),
                        "node-2 CLUSTER SETSLOT 7 NODE " + target.id(),
                        "node-1 CLUSTER SETSLOT 7 NODE " + target.id(),
                        "node-3 CLUSTER SETSLOT 7 NODE " + target.id());
    }

    @Test
    void shouldStopAStepWhenItsFirstCommandIsRejected() {
        SlotMigration migration = recording(false);

        assertThat(migration.open(source, target)).isFalse();
        assertThat(migration.reimport(target, source)).isFalse();

        assertThat(sent)
                .containsExactly(
                        "node-2 CLUSTER SETSLOT 7 IMPORTING " + source.id(),
                        "node-2 CLUSTER SETSLOT 7 NODE " + source.id());
    }

    @Test
    void shouldNameTheNodeAndTheCommandWhenTheDefaultSenderIsRejected() {
        assertThatThrownBy(() -> new SlotMigration(7).markMigrating(cluster.node(2), target))
                .isInstanceOf(ClusterjarException.class)
                .hasMessageStartingWith("node-3 rejected SETSLOT 7 MIGRATING: ERR");
    }
}
