package com.example.shop;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

/** Tests the HTTP responses that customers receive. */
@ShopTest
class CartControllerTest {
    @Autowired
    EmbeddedCluster cluster;

    @Autowired
    Checkout checkout;

    MockMvcTester http;

    @BeforeEach
    void connect(@Autowired WebApplicationContext shop) {
        http = MockMvcTester.from(shop);
    }

    @Test
    void shouldMakeOneOrderOfACart() {
        assertThat(http.put().uri("/carts/alice/book?count=1")).hasStatusOk();
        assertThat(http.get().uri("/carts/alice")).bodyJson().isEqualTo("{\"book\": 1}");

        assertThat(http.post().uri("/carts/alice/order")).hasStatusOk();
        assertThat(http.post().uri("/carts/alice/order")).hasStatus(HttpStatus.CONFLICT);
        assertThat(checkout.orders("alice")).containsExactly("{book=1}");
    }

    @Test
    void shouldKeepForTheNextOrderWhatIsPutInWhileOneIsMade() {
        assertThat(http.put().uri("/carts/alice/book?count=1")).hasStatusOk();
        cluster.when(command("RPUSH").nth(1)).answerError("OOM command not allowed when used memory > 'maxmemory'.");
        assertThat(http.post().uri("/carts/alice/order")).hasStatus(HttpStatus.SERVICE_UNAVAILABLE);
        assertThat(http.put().uri("/carts/alice/pen?count=1")).hasStatusOk();
        assertThat(http.get().uri("/carts/alice")).bodyJson().isEqualTo("{\"book\": 1, \"pen\": 1}");

        assertThat(http.post().uri("/carts/alice/order")).hasStatusOk();
        assertThat(checkout.orders("alice")).containsExactly("{book=1}");
        assertThat(http.get().uri("/carts/alice")).bodyJson().isEqualTo("{\"pen\": 1}");
    }

    @Test
    void shouldSayThatItIsTooMuch() {
        for (int i = 0; i < RateLimiter.LIMIT; i++) {
            assertThat(http.put().uri("/carts/alice/book?count=" + i)).hasStatusOk();
        }
        assertThat(http.put().uri("/carts/alice/book?count=99")).hasStatus(HttpStatus.TOO_MANY_REQUESTS);
    }

    @Test
    void shouldAskCustomersToComeBackWhenTheClusterIsDown() {
        cluster.masterOf(Carts.key("alice")).crash();

        assertThat(http.get().uri("/carts/alice")).hasStatus(HttpStatus.SERVICE_UNAVAILABLE);
    }
}
