package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Slots move to another master while customers shop. */
@ShopTest
class ReshardingTest {
    private static final List<String> CUSTOMERS = List.of("alice", "bob", "carol");

    @Autowired
    Carts carts;

    @Autowired
    EmbeddedCluster cluster;

    @Test
    void shouldServeEveryRequestWhileCartsMove() {
        AtomicBoolean open = new AtomicBoolean(true);
        List<CompletableFuture<Integer>> shopping = CUSTOMERS.stream()
                .map(customer ->
                        CompletableFuture.supplyAsync(() -> shop(customer, open), task -> new Thread(task).start()))
                .toList();

        ClusterNode target = cluster.node(2);
        CUSTOMERS.forEach(customer -> cluster.reshard(Carts.key(customer)).to(target));
        open.set(false);

        for (int i = 0; i < CUSTOMERS.size(); i++) {
            int last = shopping.get(i).join(); // throws if any of the customer's requests failed
            assertThat(carts.of(CUSTOMERS.get(i))).isEqualTo(Map.of("book", last));
        }
        assertThat(target.keyCount()).isEqualTo(CUSTOMERS.size());
    }

    /** Repeatedly increases the quantity and reads it back. Returns the final quantity. */
    private int shop(String customer, AtomicBoolean open) {
        int count = 0;
        do {
            carts.put(customer, "book", ++count);
            assertThat(carts.of(customer)).isEqualTo(Map.of("book", count));
        } while (open.get());
        return count;
    }
}
