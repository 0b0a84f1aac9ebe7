package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.Cut;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Network;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.context.TestContextManager;

/** Clean-up between tests with a Jedis pool, which does not validate connections on borrow. */
class TurnoverWithJedisTest {
    private static final String KEY = "cart:42";

    @SpringBootTest(classes = SampleApplication.class, properties = "spring.data.redis.client-type=jedis")
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET, config = "hz=20")
    static class Pooled {
        @Autowired
        StringRedisTemplate template;

        @Autowired
        EmbeddedRedis redis;

        void test() {}
    }

    @Test
    void shouldReconnectWhenThePreviousTestResetConnectionsAndLeftNoFault() throws Exception {
        TestContextManager manager = new TestContextManager(Pooled.class);
        Pooled instance = new Pooled();
        Method test = Pooled.class.getDeclaredMethod("test");
        manager.prepareTestInstance(instance);
        Network network = instance.redis.network();
        List<Runnable> finalActions = List.of(
                () -> network.allLinks().reset(),
                () -> network.isolate(instance.redis.node(0), Cut.RESET).close());
        for (Runnable finalAction : finalActions) {
            manager.beforeTestMethod(instance, test);
            instance.template.opsForValue().set(KEY, "book");
            finalAction.run();
            manager.afterTestMethod(instance, test, null);

            manager.beforeTestMethod(instance, test);
            assertThat(instance.template.opsForValue().get(KEY)).isNull();
            manager.afterTestMethod(instance, test, null);
        }
    }
}
