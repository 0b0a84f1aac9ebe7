package io.clusterjar.clients.modules;

import static io.clusterjar.clients.modules.DataTypeScenario.TAG;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisModule;
import io.clusterjar.junit5.RedisCluster;
import io.lettuce.core.VAddArgs;
import io.lettuce.core.VSimArgs;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.dynamic.Commands;
import io.lettuce.core.dynamic.RedisCommandFactory;
import io.lettuce.core.dynamic.annotation.Command;
import io.lettuce.core.dynamic.annotation.Key;
import io.lettuce.core.probabilistic.IncrementPair;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The APIs of Lettuce for probabilistic types and vector sets, and its custom commands for time series. */
@Tag("slow")
class LettuceDataTypesTest {
    /** Lettuce has no API for time series. */
    public interface SeriesCommands extends Commands {
        @Command("TS.ADD ?0 ?1 ?2 LABELS unit C")
        Long add(@Key String key, long timestamp, double value);

        @Command("TS.RANGE ?0 - +")
        List<Object> range(@Key String key);

        @Command("TS.QUERYINDEX unit=C")
        List<String> keys();
    }

    @Test
    @RedisCluster(masters = 3, replicas = 1, modules = RedisModule.BLOOM)
    void shouldKeepFiltersAndSketchesWhenTheirSlotMovesAndFailsOver(
            EmbeddedCluster cluster, RedisClusterClient client) {
        RedisClusterCommands<String, String> commands = client.connect().sync();
        commands.bfReserve(TAG + "bloom", 0.001, 2);
        commands.cfReserve(TAG + "cuckoo", 100);
        commands.cmsInitByDim(TAG + "counts", 100, 4);
        commands.topKReserve(TAG + "top", 1);
        commands.tdigestCreate(TAG + "digest");

        DataTypeScenario.run(
                cluster,
                round -> {
                    assertThat(commands.bfAdd(TAG + "bloom", "item" + round)).isTrue();
                    commands.cfAdd(TAG + "cuckoo", "item");
                    commands.cmsIncrBy(TAG + "counts", IncrementPair.of("item", 10));
                    commands.topKIncrBy(TAG + "top", "item" + round, round);
                    commands.tdigestAdd(TAG + "digest", round);
                },
                round -> {
                    assertThat(commands.bfExists(TAG + "bloom", "item1")).isTrue();
                    assertThat(commands.bfCard(TAG + "bloom")).isEqualTo(round);
                    assertThat(commands.cfCount(TAG + "cuckoo", "item")).isEqualTo(round);
                    assertThat(commands.cmsQuery(TAG + "counts", "item")).containsExactly(10L * round);
                    assertThat(commands.topKList(TAG + "top")).containsExactly("item" + round);
                    assertThat(commands.tdigestQuantile(TAG + "digest", 0, 1)).containsExactly(1.0, (double) round);
                });
    }

    @Test
    @RedisCluster(masters = 3, replicas = 1, modules = RedisModule.TIMESERIES)
    void shouldKeepSeriesWhenTheirSlotMovesAndFailsOver(EmbeddedCluster cluster, RedisClusterClient client) {
        SeriesCommands series = new RedisCommandFactory(client.connect()).getCommands(SeriesCommands.class);
        List<String> sensors = List.of(TAG, "a", "b", "c"); // a, b and c are on different masters

        DataTypeScenario.run(cluster, round -> sensors.forEach(key -> series.add(key, 1000L * round, round)), round -> {
            assertThat(series.range(TAG)).hasSize(round).endsWith(List.of(1000L * round, (double) round));
            assertThat(series.keys()).containsExactlyInAnyOrderElementsOf(sensors);
        });
    }

    @Test
    @RedisCluster(masters = 3, replicas = 1, modules = RedisModule.VECTOR_SET)
    void shouldKeepVectorsWhenTheirSlotMovesAndFailsOver(EmbeddedCluster cluster, RedisClusterClient client) {
        RedisClusterCommands<String, String> commands = client.connect().sync();

        DataTypeScenario.run(
                cluster,
                round -> commands.vadd(
                        TAG,
                        "item" + round,
                        new VAddArgs().attributes("{\"year\":" + round + "}"),
                        (double) round,
                        2.0),
                round -> {
                    assertThat(commands.vsim(TAG, 1.0, 0.0)).hasSize(round).startsWith("item" + round);
                    assertThat(commands.vsim(TAG, new VSimArgs().filter(".year < 2"), 1.0, 0.0))
                            .containsExactly("item1");
                    assertThat(commands.vinfo(TAG).getSize()).isEqualTo(round);
                });
    }
}
