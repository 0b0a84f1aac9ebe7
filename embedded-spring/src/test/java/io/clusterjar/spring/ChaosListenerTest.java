package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.EmbeddedCluster;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;

@SpringBootTest(classes = SampleApplication.class)
@EmbeddedRedisCluster(replicas = 1, failOnFaultsLeft = true)
@DirtiesContext
class ChaosListenerTest {
    @Autowired
    EmbeddedCluster cluster;

    @Autowired
    StringRedisTemplate redis;

    @Test
    @EmbeddedRedisChaos(faults = "@0s+4s slice all rest maxBytes=9 oneWay=true; @1s+2s pause masters", speed = 10)
    void shouldCountEveryVisitWhenTheMastersPause() {
        long sent = 0;
        while (cluster.chaos().isActive()) {
            assertEquals(++sent, redis.opsForValue().increment("visits"));
        }
    }

    @EmbeddedRedisChaos(faults = "@0+3600000 skew node-1 by=5", seed = 3)
    void failing() {}

    @Test
    void shouldReportThePlanAndHealWhenTheTestFails() throws Exception {
        TestContextManager manager = new TestContextManager(getClass());
        Method test = getClass().getDeclaredMethod("failing");
        Throwable failure = new AssertionError("the cart is empty");

        manager.beforeTestExecution(this, test);
        cluster.await().until("the step to start", () -> cluster.faults().size() == 2);
        manager.afterTestExecution(this, test, failure);

        assertThat(failure)
                .hasStackTraceContaining(
                        "chaos: seed = 3, duration = \"1h\", speed = 1, faults = \"@0s+1h skew node-1 offset=5ms\"");
        assertThat(cluster.faults()).isEmpty();
    }
}
