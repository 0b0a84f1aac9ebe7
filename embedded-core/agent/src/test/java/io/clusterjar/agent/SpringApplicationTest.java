package io.clusterjar.agent;

import static io.clusterjar.agent.DeploymentType.SENTINEL;
import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.agent.shop.Shop;
import io.clusterjar.agent.shop.Shop.Database;
import io.clusterjar.agent.shop.Shop.News;
import io.clusterjar.agent.shop.Shop.Orders;
import io.clusterjar.agent.shop.Shop.Ticker;
import io.clusterjar.simulation.Run;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;

class SpringApplicationTest {
    private static final String JEDIS = "spring.data.redis.client-type=jedis";

    static class FakeDatabase implements Database {
        final List<String> rows = new ArrayList<>();

        @Override
        public void insert(String order) {
            rows.add(order);
        }
    }

    static class Fakes {
        @Bean
        Database database(Run run) {
            return run.shared(FakeDatabase.class, FakeDatabase::new);
        }
    }

    @Tag("slow")
    @SimulatedApplication(value = Shop.class, instances = 2, imports = Fakes.class, seeds = "1")
    void shouldKeepAnOrderWhenItsInstanceIsKilled(Instances shop, Run run) {
        Instance first = shop.get("app-1");
        first.execute(() -> first.bean(Orders.class).place("book"));
        first.restart();

        assertThat(run.shared(FakeDatabase.class, FakeDatabase::new).rows).containsExactly("book");
    }

    @Tag("slow")
    @SimulatedApplication(value = Shop.class, instances = 2, imports = Fakes.class, password = "secret", seeds = "1")
    void shouldRunLettuceOnACluster(Instances shop) {
        assertFeaturesWork(shop);
    }

    @Tag("slow")
    @SimulatedApplication(
            value = Shop.class,
            instances = 2,
            imports = Fakes.class,
            deployment = SENTINEL,
            password = "secret",
            seeds = "1")
    void shouldRunLettuceOnSentinel(Instances shop) {
        assertFeaturesWork(shop);
    }

    @Tag("slow")
    @SimulatedApplication(
            value = Shop.class,
            instances = 2,
            imports = Fakes.class,
            deployment = STANDALONE,
            seeds = "1")
    void shouldRunLettuceOnAStandaloneServer(Instances shop) {
        assertFeaturesWork(shop);
    }

    @Tag("slow")
    @SimulatedApplication(value = Shop.class, instances = 2, imports = Fakes.class, properties = JEDIS, seeds = "1")
    void shouldRunJedisOnACluster(Instances shop, Instance app) {
        assertThat(app.call(() -> app.bean(RedisConnectionFactory.class))).isInstanceOf(JedisConnectionFactory.class);
        assertFeaturesWork(shop);
    }

    @Tag("slow")
    @SimulatedApplication(
            value = Shop.class,
            instances = 2,
            imports = Fakes.class,
            properties = JEDIS,
            deployment = SENTINEL,
            seeds = "1")
    void shouldRunJedisOnSentinel(Instances shop) {
        assertFeaturesWork(shop);
    }

    @Tag("slow")
    @SimulatedApplication(
            value = Shop.class,
            instances = 2,
            imports = Fakes.class,
            properties = JEDIS,
            deployment = STANDALONE,
            password = "secret",
            seeds = "1")
    void shouldRunJedisOnAStandaloneServer(Instances shop) {
        assertFeaturesWork(shop);
    }

    private static void assertFeaturesWork(Instances shop) {
        Run run = shop.run();
        Instance first = shop.get("app-1");
        Instance second = shop.get("app-2");

        assertThat(first.call(() -> first.bean(Orders.class).price("tea"))).isEqualTo(1);
        run.sleep(ofSeconds(29));
        assertThat(second.call(() -> second.bean(Orders.class).price("tea"))).isEqualTo(1);
        run.sleep(ofSeconds(2));
        assertThat(second.call(() -> second.bean(Orders.class).price("tea"))).isEqualTo(2);

        assertThat(first.call(() -> first.bean(Orders.class).threadOfAsyncCall().get()))
                .startsWith("task-");

        second.restart();
        first.execute(() -> first.bean(Orders.class).place("book"));
        run.sleep(ofMillis(5500));
        assertThat(second.call(() -> second.bean(News.class).heard)).containsExactly("book");
        assertThat(second.call(() -> second.bean(Ticker.class).ticks)).isEqualTo(5);
        assertThat(first.call(() -> first.bean(Ticker.class).ticks)).isEqualTo(36);
    }

    @Tag("slow")
    @SimulatedApplication(value = Shop.class, imports = Fakes.class, deployment = STANDALONE, seeds = "1..2")
    void shouldRetryFourTimesWithTheDefaultTimeout(Instance app, Run run) {
        app.execute(() -> app.bean(Orders.class).reserve("tea"));
        run.redis().node(0).pause();
        long startMs = run.nowMs();

        assertThatThrownBy(() -> app.execute(() -> app.bean(Orders.class).reserve("book")))
                .isInstanceOf(QueryTimeoutException.class);
        assertThat(app.call(() -> app.bean(Orders.class).attempts())).isEqualTo(1 + 4);
        assertThat((run.nowMs() - startMs) / 1000).isEqualTo(4 * 60 + 3);
    }
}
