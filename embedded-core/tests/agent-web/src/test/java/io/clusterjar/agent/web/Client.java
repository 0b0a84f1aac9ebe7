package io.clusterjar.agent.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** The HTTP clients under test. */
enum Client {
    REST_TEMPLATE,
    REST_CLIENT,
    WEB_CLIENT,
    JDK;

    static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Returns a new client that posts to a URL and returns the response, or throws an unchecked exception. */
    UnaryOperator<String> create() {
        return switch (this) {
            case REST_TEMPLATE -> restTemplate();
            case REST_CLIENT -> restClient();
            case WEB_CLIENT -> webClient();
            case JDK -> jdk();
        };
    }

    @SuppressWarnings("removal") // applications still use RestTemplate
    private static UnaryOperator<String> restTemplate() {
        SimpleClientHttpRequestFactory factory = new SimpleClientHttpRequestFactory();
        factory.setConnectTimeout(TIMEOUT);
        factory.setReadTimeout(TIMEOUT);
        RestTemplate http = new RestTemplate(factory);
        return url -> http.postForObject(url, "request", String.class);
    }

    private static UnaryOperator<String> restClient() {
        JdkClientHttpRequestFactory factory = new JdkClientHttpRequestFactory();
        factory.setReadTimeout(TIMEOUT);
        RestClient http = RestClient.builder().requestFactory(factory).build();
        return url -> http.post().uri(url).body("request").retrieve().body(String.class);
    }

    private static UnaryOperator<String> webClient() {
        WebClient http = WebClient.builder()
                .clientConnector(new ReactorClientHttpConnector())
                .build();
        return url -> http.post()
                .uri(url)
                .bodyValue("request")
                .retrieve()
                .bodyToMono(String.class)
                .block(TIMEOUT);
    }

    private static UnaryOperator<String> jdk() {
        HttpClient http = HttpClient.newHttpClient();
        return url -> {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                    .POST(BodyPublishers.ofString("request"))
                    .timeout(TIMEOUT)
                    .build();
            try {
                return http.send(request, BodyHandlers.ofString()).body();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        };
    }
}
