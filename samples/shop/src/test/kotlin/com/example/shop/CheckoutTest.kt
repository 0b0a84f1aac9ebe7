package com.example.shop

import io.clusterjar.EmbeddedCluster
import io.clusterjar.Moment.BEFORE_REPLY
import io.clusterjar.RequestPattern.command
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.annotation.Autowired

/** Tests checkout for duplicate orders. Kotlin needs no additional setup. */
@ShopTest
class CheckoutTest @Autowired constructor(
    private val carts: Carts,
    private val checkout: Checkout,
    private val cluster: EmbeddedCluster,
) {
    @Test
    fun `makes no second order when the cart is already sold`() {
        carts.put("alice", "book", 1)

        assertThat(checkout.order("alice")).isTrue()
        assertThat(checkout.order("alice")).isFalse()
        assertThat(checkout.orders("alice")).containsExactly("{book=1}")
    }

    @Test
    fun `makes two orders when the reply to the first is lost`() {
        carts.put("alice", "book", 1)
        cluster.`when`(command("RPUSH").key("orders:*").nth(1)).dropConnection(BEFORE_REPLY)

        checkout.order("alice")

        // Lettuce resent the command. A lock does not prevent this; an order needs an idempotency key.
        assertThat(checkout.orders("alice")).containsExactly("{book=1}", "{book=1}")
    }
}
