package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Set-ups that users bring from other embedded servers and from containers. */
class MigrationIdiomsTest {
    @Test
    void shouldReplicateWhenOnlyRequirepassIsSet() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .config("requirepass", "secret")
                .startStepped(1)) {
            assertThat(cluster.password()).isEqualTo("secret");
            ClusterNode added = cluster.addReplica(cluster.masterOf("k"));
            assertThat(added.execute("CONFIG", "GET", "masterauth")).isEqualTo(List.of("masterauth", "secret"));
            assertThat(added.execute("INFO", "replication")).asString().contains("master_link_status:up");
        }
    }

    @Test
    void shouldEqualPasswordWhenOnlyRequirepassIsSet() {
        assertThat(EmbeddedRedis.builder().config("requirepass", "secret").spec())
                .isEqualTo(EmbeddedRedis.builder().password("secret").spec());
        assertThat(EmbeddedSentinel.builder().config("requirepass", "secret").spec())
                .isEqualTo(EmbeddedSentinel.builder().password("secret").spec());
    }

    @ParameterizedTest
    @CsvSource({"masterauth, ''", "masteruser, replicator", "user, default on >other ~* +@all"})
    void shouldRejectRequirepassWhenReplicasNeedAnotherLogin(String name, String value) {
        assertThatThrownBy(() -> EmbeddedRedis.builder()
                        .config("requirepass", "secret")
                        .config(name, value)
                        .spec())
                .hasMessageContaining("requirepass without masterauth");
    }

    @Test
    void shouldListMaxheapAsOverriddenWhenAFileSetsIt(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("redis.windows.conf"), "maxheap 128M\r\n");
        try (EmbeddedRedis redis = EmbeddedRedis.builder().configFile(file).startStepped(1)) {
            assertThat(redis.overriddenDirectives()).singleElement().asString().contains("maxheap", "Windows");
        }
    }

    @Test
    void shouldContinueTheRangeWhenNodesAreAdded() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).port(7000).startStepped(1)) {
            ClusterNode master = cluster.addMaster();
            assertThat(master.port()).isEqualTo(7003);
            assertThat(cluster.addReplica(master).port()).isEqualTo(7004);

            cluster.reset();
            assertThat(cluster.addMaster().port()).isEqualTo(7003);
        }
    }

    @Test
    void shouldChooseAFreePortWhenTheBusPortOfTheNextIsOutOfRange() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(1).port(55_535).startStepped(1)) {
            assertThat(cluster.addMaster().port()).isLessThan(55_535);
        }
    }
}
