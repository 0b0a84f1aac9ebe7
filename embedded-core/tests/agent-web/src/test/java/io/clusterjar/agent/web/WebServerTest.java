package io.clusterjar.agent.web;

import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.agent.SimulatedService;
import io.clusterjar.agent.web.prices.Prices;
import io.clusterjar.agent.web.store.Store;
import java.net.ConnectException;
import java.net.InetAddress;
import org.junit.jupiter.api.Tag;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

class WebServerTest {
    @Tag("slow")
    @SimulatedApplication(value = Store.class, instances = 2, webServer = true, seeds = "1")
    void shouldCountVisitsOnAllInstances() {
        RestClient http = RestClient.create();

        http.post().uri("http://app-1:8080/visits").retrieve().toBodilessEntity();
        String visits = http.post().uri("http://app-2:8080/visits").retrieve().body(String.class);

        assertThat(visits).isEqualTo("2");
    }

    @SimulatedApplication(value = Store.class, webServer = true, deployment = STANDALONE, seeds = "1")
    @SuppressWarnings("removal") // applications still use RestTemplate
    void shouldRunTomcatWithItsFiltersAcrossARestart(Instance store) {
        RestTemplate http = new RestTemplate();
        String body = "x".repeat(300_000);

        ResponseEntity<String> echo = http.postForEntity("http://app:8080/echo", body, String.class);
        assertThat(echo.getBody()).isEqualTo(body);
        assertThat(echo.getHeaders().getFirst("Served-By")).isEqualTo("app-1");
        assertThat(serverOf(store)).isEqualTo("TomcatWebServer");

        store.kill();
        assertThatThrownBy(() -> http.getForObject("http://app:8080/name", String.class))
                .hasRootCauseInstanceOf(ConnectException.class);

        store.restart();
        String announced = store.call(() -> InetAddress.getLocalHost().getHostAddress());
        assertThat(http.getForObject("http://" + announced + ":8080/name", String.class))
                .isEqualTo("app-1");
    }

    @Tag("long")
    @SimulatedApplication(
            value = Store.class,
            webServer = true,
            services =
                    @SimulatedService(name = "prices", value = Prices.class, webServer = true, profiles = "reactive"),
            seeds = "1")
    void shouldCallAnotherService(Instances instances) {
        Instance prices = instances.get("prices-1");
        prices.restart();
        prices.execute(
                () -> prices.bean(StringRedisTemplate.class).opsForValue().set("price:book", "12"));

        RestClient http = RestClient.create("http://app:8080");
        String order = http.post().uri("/orders/book").retrieve().body(String.class);

        assertThat(order).isEqualTo("book costs 12");
    }

    private static String serverOf(Instance instance) {
        return instance.call(() -> instance.bean(WebServerApplicationContext.class)
                .getWebServer()
                .getClass()
                .getSimpleName());
    }
}
