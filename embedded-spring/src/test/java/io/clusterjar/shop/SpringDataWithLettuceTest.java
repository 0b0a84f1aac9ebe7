package io.clusterjar.shop;

import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.springframework.boot.test.context.SpringBootTest;

@Tag("slow")
class SpringDataWithLettuceTest {
    private static final String CLIENT = "spring.data.redis.client-type=lettuce";

    @Nested
    @SpringBootTest(classes = ShopApplication.class, properties = CLIENT)
    @EmbeddedRedisCluster(betweenTests = BetweenTests.RESET)
    class OnACluster extends SpringDataCases {}

    @Nested
    @SpringBootTest(classes = ShopApplication.class, properties = CLIENT)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET, config = "notify-keyspace-events=Ex")
    class OnOneNode extends StandaloneSpringDataCases {}
}
