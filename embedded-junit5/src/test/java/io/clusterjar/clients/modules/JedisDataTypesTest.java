package io.clusterjar.clients.modules;

import static io.clusterjar.clients.modules.DataTypeScenario.TAG;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisModule;
import io.clusterjar.junit5.RedisCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.VAddParams;
import redis.clients.jedis.params.VSimParams;
import redis.clients.jedis.timeseries.TSCreateParams;
import redis.clients.jedis.timeseries.TSElement;
import redis.clients.jedis.timeseries.TSMGetParams;
import redis.clients.jedis.timeseries.TSMRangeParams;

/** The APIs of Jedis for probabilistic types, time series and vector sets. */
@Tag("slow")
class JedisDataTypesTest {
    @Test
    @RedisCluster(masters = 3, replicas = 1, modules = RedisModule.BLOOM)
    void shouldKeepFiltersAndSketchesWhenTheirSlotMovesAndFailsOver(EmbeddedCluster cluster, UnifiedJedis jedis) {
        jedis.bfReserve(TAG + "bloom", 0.001, 2);
        jedis.cfReserve(TAG + "cuckoo", 100);
        jedis.cmsInitByProb(TAG + "counts", 0.01, 0.01);
        jedis.topkReserve(TAG + "top", 1, 50, 4, 0.9);
        jedis.tdigestCreate(TAG + "digest");

        DataTypeScenario.run(
                cluster,
                round -> {
                    assertThat(jedis.bfAdd(TAG + "bloom", "item" + round)).isTrue();
                    jedis.cfAdd(TAG + "cuckoo", "item");
                    jedis.cmsIncrBy(TAG + "counts", "item", 10);
                    jedis.topkIncrBy(TAG + "top", "item" + round, round);
                    jedis.tdigestAdd(TAG + "digest", round);
                },
                round -> {
                    assertThat(jedis.bfMExists(TAG + "bloom", "item1", "item" + round, "other"))
                            .containsExactly(true, true, false);
                    assertThat(jedis.bfCard(TAG + "bloom")).isEqualTo(round);
                    assertThat(jedis.cfCount(TAG + "cuckoo", "item")).isEqualTo(round);
                    assertThat(jedis.cmsQuery(TAG + "counts", "item")).containsExactly(10L * round);
                    assertThat(jedis.topkListWithCount(TAG + "top")).isEqualTo(Map.of("item" + round, (long) round));
                    assertThat(jedis.tdigestQuantile(TAG + "digest", 0, 1)).containsExactly(1.0, (double) round);
                });
    }

    @Test
    @RedisCluster(masters = 3, replicas = 1, modules = RedisModule.TIMESERIES)
    void shouldKeepSeriesWhenTheirSlotMovesAndFailsOver(EmbeddedCluster cluster, UnifiedJedis jedis) {
        List<String> sensors = List.of(TAG + "sensor", "a", "b", "c"); // a, b and c are on different masters
        sensors.forEach(key -> jedis.tsCreate(key, TSCreateParams.createParams().label("unit", "C")));

        DataTypeScenario.run(
                cluster, round -> sensors.forEach(key -> jedis.tsAdd(key, 1000L * round, round)), round -> {
                    assertThat(jedis.tsRange(TAG + "sensor", 0, 9000))
                            .hasSize(round)
                            .endsWith(new TSElement(1000L * round, round));
                    assertThat(jedis.tsMGet(TSMGetParams.multiGetParams(), "unit=C"))
                            .containsOnlyKeys(sensors);
                    TSMRangeParams totals = TSMRangeParams.multiRangeParams(0, 9000)
                            .filter("unit=C")
                            .groupBy("unit", "sum");
                    assertThat(jedis.tsMRange(totals).get("unit=C").getElements())
                            .hasSize(round)
                            .endsWith(new TSElement(1000L * round, 4.0 * round));
                });
    }

    @Test
    @RedisCluster(masters = 3, replicas = 1, modules = RedisModule.VECTOR_SET)
    void shouldKeepVectorsWhenTheirSlotMovesAndFailsOver(EmbeddedCluster cluster, UnifiedJedis jedis) {
        DataTypeScenario.run(
                cluster,
                round -> jedis.vadd(
                        TAG,
                        new float[] {round, 2},
                        "item" + round,
                        new VAddParams().setAttr("{\"year\":" + round + "}")),
                round -> {
                    float[] query = {1, 0};
                    assertThat(jedis.vsim(TAG, query)).hasSize(round).startsWith("item" + round);
                    assertThat(jedis.vsim(TAG, query, new VSimParams().filter(".year < 2")))
                            .containsExactly("item1");
                    assertThat(jedis.vinfo(TAG).getSize()).isEqualTo(round);
                });
    }
}
