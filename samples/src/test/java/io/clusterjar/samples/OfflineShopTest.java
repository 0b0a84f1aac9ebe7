package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.Cut;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.edge.Upstream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

@ExtendWith(QuietEdgeLog.class)
class OfflineShopTest {
    @TempDir
    Path directory;

    @Tag("slow")
    @Test
    void shouldSellOfflineAndReportEachSaleOnce() throws InterruptedException {
        try (EmbeddedRedis office = EmbeddedRedis.builder().start()) {
            Upstream upstream = Upstream.at("127.0.0.1", office.port());
            office.initialMaster().execute("SET", "price:tea", "250");
            Fault cut;
            try (OfflineShop shop = new OfflineShop(directory, "shop-1", upstream)) {
                office.await()
                        .until("the price arrives", () -> shop.price("tea").isPresent());

                cut = office.network().isolate(office.initialMaster(), Cut.RESET);
                office.initialMaster().execute("SET", "price:tea", "300");
                assertThat(shop.sell("tea")).isEqualTo(250);
                assertThatIllegalArgumentException().isThrownBy(() -> shop.sell("cake"));
            }
            try (OfflineShop shop = new OfflineShop(directory, "shop-1", upstream)) {
                assertThat(shop.sell("tea"))
                        .as("after a restart without the link")
                        .isEqualTo(250);
                assertThat(shop.unreportedSales()).isEqualTo(2);

                cut.close();
                office.await()
                        .until("the new price arrives", () -> shop.price("tea").equals(OptionalLong.of(300)));
                shop.sell("tea");
                assertThat(shop.awaitReported(Duration.ofMinutes(1))).isTrue();
            }
            try (Jedis jedis = new Jedis("127.0.0.1", office.port(), 60_000)) {
                assertThat(jedis.xrange("sales:shop-1", "-", "+"))
                        .map(sale -> sale.getFields().get("cents"))
                        .containsExactly("250", "250", "300");
            }
        }
    }
}
