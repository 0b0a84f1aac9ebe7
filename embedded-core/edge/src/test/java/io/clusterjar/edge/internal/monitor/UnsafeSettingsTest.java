package io.clusterjar.edge.internal.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.ServerConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives a single machine, on the virtual network, the settings that its start refuses. */
class UnsafeSettingsTest {
    private final Monitor monitor = new Monitor("shop", List.of(), false);
    private final EmbeddedRedis redis =
            EmbeddedRedis.builder().config("appendonly", "yes").startStepped(1);
    private final ClusterNode node = redis.initialMaster();
    private AutoCloseable watcher;

    private void start(boolean confirmsReplies) {
        ServerConfig config = Handles.server(node).managedNode().definition().config();
        config.edge(new EdgeSettings.Machine(confirmsReplies, null, false));
        node.crash();
        node.restart();
        watcher = monitor.watch(Handles.deployment(redis), List.of(Handles.server(node)));
    }

    @AfterEach
    void close() throws Exception {
        watcher.close();
        monitor.close();
        redis.close();
    }

    private String healthAfter(String commands) {
        for (String command : commands.split("; ", -1)) {
            node.execute(command.split(" ", -1));
        }
        redis.clock().advance(Duration.ofSeconds(5));
        return monitor.health().toString();
    }

    @Test
    void shouldKeepTheAofWhenRepliesAreConfirmed() {
        start(true);

        assertThatThrownBy(() -> node.execute("CONFIG", "SET", "hz", "20", "AppendOnly", "NO"))
                .hasMessageContaining("Keep appendonly at yes");

        assertThat(healthAfter("CONFIG SET appendonly YES replica-read-only no; SET k v"))
                .isEqualTo("ready");
    }

    @ParameterizedTest
    @CsvSource({
        "false, CONFIG SET appendonly no, appendonly yes, CONFIG SET appendonly yes",
        "true, REPLICAOF 127.0.0.1 1, does not confirm, REPLICAOF NO ONE",
        "false, CONFIG SET bind *, without a password, CONFIG SET bind 127.0.0.1",
        "false, CONFIG SET bind * requirepass p; ACL SETUSER u on nopass, without a password, ACL SETUSER u off",
        "false, 'CONFIG SET bind ', no TCP connections, CONFIG SET bind 127.0.0.1"
    })
    void shouldHaveAReasonWhileTheSettingLasts(boolean confirmsReplies, String change, String reason, String undo) {
        start(confirmsReplies);

        assertThat(healthAfter(change)).contains(reason);
        assertThat(monitor.health().reasonCodes()).contains("MISCONFIGURED");

        assertThat(healthAfter(undo)).isEqualTo("ready");
    }
}
