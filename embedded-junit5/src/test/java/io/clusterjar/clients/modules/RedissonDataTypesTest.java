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
import org.redisson.api.RBloomFilterNative;
import org.redisson.api.RCuckooFilter;
import org.redisson.api.RTDigest;
import org.redisson.api.RTopK;
import org.redisson.api.RVectorSet;
import org.redisson.api.RedissonClient;
import org.redisson.api.vector.VectorAddArgs;
import org.redisson.api.vector.VectorSimilarArgs;

/** The APIs of Redisson for probabilistic types and vector sets. It has none for count-min or the TS.* commands. */
@Tag("slow")
class RedissonDataTypesTest {
    @Test
    @RedisCluster(masters = 3, replicas = 1, modules = RedisModule.BLOOM)
    void shouldKeepFiltersAndSketchesWhenTheirSlotMovesAndFailsOver(EmbeddedCluster cluster, RedissonClient redisson) {
        RBloomFilterNative<String> bloom = redisson.getBloomFilterNative(TAG + "bloom");
        RCuckooFilter<String> cuckoo = redisson.getCuckooFilter(TAG + "cuckoo");
        RTopK<String> top = redisson.getTopK(TAG + "top");
        RTDigest digest = redisson.getTDigest(TAG + "digest");
        bloom.init(0.001, 2);
        cuckoo.init(100);
        top.init(1);
        digest.create();

        DataTypeScenario.run(
                cluster,
                round -> {
                    assertThat(bloom.add("item" + round)).isTrue();
                    cuckoo.add("item");
                    top.incrementBy("item" + round, round);
                    digest.add(round);
                },
                round -> {
                    assertThat(bloom.exists(List.of("item1", "other"))).containsExactly("item1");
                    assertThat(bloom.count()).isEqualTo(round);
                    assertThat(cuckoo.count("item")).isEqualTo(round);
                    assertThat(top.listWithCount()).isEqualTo(Map.of("item" + round, (long) round));
                    assertThat(digest.quantile(0, 1)).containsExactly(1.0, (double) round);
                });
    }

    @Test
    @RedisCluster(masters = 3, replicas = 1, modules = RedisModule.VECTOR_SET)
    void shouldKeepVectorsWhenTheirSlotMovesAndFailsOver(EmbeddedCluster cluster, RedissonClient redisson) {
        RVectorSet vectors = redisson.getVectorSet(TAG);

        DataTypeScenario.run(
                cluster,
                round -> vectors.add(VectorAddArgs.element("item" + round).vector((double) round, 2.0)),
                round -> {
                    assertThat(vectors.getSimilar(VectorSimilarArgs.vector(1.0, 0.0)))
                            .hasSize(round)
                            .startsWith("item" + round);
                    assertThat(vectors.range("-", "+")).hasSize(round).startsWith("item1");
                    assertThat(vectors.getInfo().getSize()).isEqualTo(round);
                });
    }
}
