package com.example;

import static io.clusterjar.RedisModule.BLOOM;
import static io.clusterjar.RedisModule.JSON;
import static io.clusterjar.RedisModule.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.customers.Customer;
import com.example.customers.Customers;
import com.example.customers.Visit;
import com.example.customers.Visits;
import com.example.products.Product;
import com.example.products.Product$;
import com.example.products.Products;
import com.redis.om.spring.annotations.EnableRedisDocumentRepositories;
import com.redis.om.spring.annotations.EnableRedisEnhancedRepositories;
import com.redis.om.spring.annotations.ReducerFunction;
import com.redis.om.spring.autocomplete.Suggestion;
import com.redis.om.spring.countmin.CountMinAspect;
import com.redis.om.spring.search.stream.EntityStream;
import com.redis.om.spring.tuple.Tuples;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.junit5.RedisSentinel;
import io.clusterjar.junit5.RedisStandalone;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.data.geo.Distance;
import org.springframework.data.geo.Metrics;
import org.springframework.data.geo.Point;

/** Redis OM Spring connects to a single server or through Sentinel, but not to a cluster. */
class RepositoriesTest {
    private static final Point BERLIN = new Point(13.4, 52.52);
    private static final Point PARIS = new Point(2.35, 48.86);

    private ConfigurableApplicationContext context;
    private Products products;
    private Customers customers;

    @Configuration
    @EnableAutoConfiguration
    @EnableRedisDocumentRepositories(basePackages = "com.example.products")
    @EnableRedisEnhancedRepositories(basePackages = "com.example.customers")
    @Import(CountMinAspect.class) // Redis OM scans for its other aspects, but not for this one.
    static class Shop {}

    private void start(String... properties) {
        context =
                new SpringApplicationBuilder(Shop.class).properties(properties).run();
        products = context.getBean(Products.class);
        customers = context.getBean(Customers.class);
        products.saveAll(List.of(
                new Product("Running shoes", "Acme Inc.", 80, Set.of("sport", "feet"), BERLIN),
                new Product("Walking stick", "Acme Inc.", 20, Set.of("sport"), PARIS)));
        products.save(new Product("Rain coat", "Dry", 120, Set.of("weather"), PARIS));
        customers.saveAll(List.of(
                new Customer("Ann Lee", "ann@example.com", 31), new Customer("Bob Ray", "bob@example.com", 45)));
        customers.save(new Customer("Andy Fox", "andy@example.com", 17));
    }

    private void start(EmbeddedRedis redis) {
        start(
                "spring.data.redis.host=" + redis.node(0).host(),
                "spring.data.redis.port=" + redis.node(0).port());
    }

    @AfterEach
    void stop() {
        if (context != null) {
            context.close();
        }
    }

    @Test
    @RedisStandalone(modules = {JSON, SEARCH, BLOOM})
    void shouldQueryDocuments(EmbeddedRedis redis) {
        start(redis);

        assertThat(products.findByName("run")).extracting(Product::getPrice).containsExactly(80);
        assertThat(products.findByNameStartingWith("wal"))
                .extracting(Product::getPrice)
                .containsExactly(20);
        assertThat(products.findByBrandAndPriceBetween("Acme Inc.", 50, 200))
                .extracting(Product::getPrice)
                .containsExactly(80);
        assertThat(products.findByTags(Set.of("feet", "weather")))
                .extracting(Product::getPrice)
                .containsExactlyInAnyOrder(80, 120);
        assertThat(products.findByStoreNear(PARIS, new Distance(50, Metrics.KILOMETERS)))
                .extracting(Product::getPrice)
                .containsExactlyInAnyOrder(20, 120);
        assertThat(products.autoCompleteName("r"))
                .extracting(Suggestion::getValue)
                .containsExactlyInAnyOrder("Running shoes", "Rain coat");
        assertThat(products.getAllBrand()).containsExactlyInAnyOrder("acme inc.", "dry");
        assertThat(products.findAll(PageRequest.of(0, 2, Sort.by("price"))))
                .extracting(Product::getPrice)
                .containsExactly(20, 80);

        EntityStream streams = context.getBean(EntityStream.class);
        assertThat(streams.of(Product.class)
                        .filter(Product$.PRICE.gt(50))
                        .sorted(Product$.PRICE)
                        .map(Product$.NAME)
                        .collect(Collectors.toList()))
                .containsExactly("Running shoes", "Rain coat");
        assertThat(streams.of(Product.class)
                        .groupBy(Product$.BRAND)
                        .reduce(ReducerFunction.SUM, Product$.PRICE)
                        .as("total")
                        .toList(String.class, Integer.class))
                .containsExactlyInAnyOrder(Tuples.of("Acme Inc.", 100), Tuples.of("Dry", 120));

        Product coat = products.findByName("coat").get(0);
        products.updateField(coat, Product$.PRICE, 10);
        assertThat(products.findByBrandAndPriceBetween("Dry", 0, 10)).hasSize(1);
        products.deleteById(coat.getId());
        assertThat(products.count()).isEqualTo(2);
        products.deleteAll();
        assertThat(products.findByName("run")).isEmpty();
    }

    @Test
    @RedisStandalone(modules = {JSON, SEARCH, BLOOM})
    void shouldQueryHashes(EmbeddedRedis redis) {
        start(redis);

        assertThat(customers.findOneByEmail("bob@example.com"))
                .map(Customer::getName)
                .contains("Bob Ray");
        assertThat(customers.findByAgeGreaterThanOrderByAgeDesc(18))
                .extracting(Customer::getAge)
                .containsExactly(45, 31);

        customers.delete(customers.findOneByEmail("bob@example.com").orElseThrow());
        assertThat(customers.count()).isEqualTo(2);
    }

    @Test
    @RedisStandalone(modules = {JSON, SEARCH, BLOOM})
    void shouldQueryFiltersAndSketches(EmbeddedRedis redis) {
        start(redis);
        Visits visits = context.getBean(Visits.class);
        visits.save(new Visit("ann", "s1", "home"));
        visits.save(new Visit("bob", "s2", "home"));

        assertThat(visits.existsByVisitor("ann")).isTrue();
        assertThat(visits.existsByVisitor("eve")).isFalse();
        assertThat(visits.existsBySession("s2")).isTrue();
        assertThat(visits.existsBySession("s3")).isFalse();
        assertThat(visits.countByPage("home")).isEqualTo(2);
        assertThat(List.of("visitors", "sessions", "pages"))
                .extracting(key -> String.valueOf(redis.node(0).execute("TYPE", key)))
                .containsExactly("MBbloom--", "MBbloomCF", "CMSk-TYPE");
    }

    @Test
    @RedisSentinel(modules = {JSON, SEARCH, BLOOM})
    void shouldQueryAfterASentinelFailover(EmbeddedSentinel redis) {
        start(
                "spring.data.redis.sentinel.master=mymaster",
                "spring.data.redis.sentinel.nodes=" + String.join(",", redis.sentinelAddresses()));
        assertFound();
        redis.await().replicated();

        ClusterNode master = redis.masterNamed("mymaster");
        master.crash();
        redis.await().fastForward().masterNamed("mymaster").isNot(master);

        redis.await().untilAsserted(this::assertFound);
        redis.await().untilAsserted(() -> products.save(new Product("Sun hat", "Dry", 15, Set.of("weather"), PARIS)));
        assertThat(products.findByName("hat")).isNotEmpty();
    }

    private void assertFound() {
        assertThat(products.findByName("run")).extracting(Product::getPrice).containsExactly(80);
        assertThat(customers.findOneByEmail("bob@example.com")).isPresent();
    }
}
