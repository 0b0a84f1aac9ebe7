package io.clusterjar.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The files of the console's timeline frame, which need no token. */
class TimelineFrameTest {
    @Test
    void shouldContainNothingOfTheDeploymentWhenRequestedWithoutToken() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .name("private-name<script><style><body>")
                        .start();
                ApiFixture api = new ApiFixture(redis)) {
            redis.timeline().note("<script>private-note</script><style>private-note</style>");

            ApiFixture.Response page = getWithoutToken(api, "/timeline-frame.html");
            ApiFixture.Response script = getWithoutToken(api, "/timeline-page.js");
            ApiFixture.Response style = getWithoutToken(api, "/timeline-page.css");

            assertThat(page.text()).contains("<canvas id=\"canvas\">", "id=\"recording\"></script>");
            assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                    .contains("frame-ancestors 'self'")
                    .doesNotContain("unsafe");
            assertThat(script.text()).contains("class Picture");
            assertThat(style.text()).contains("#plot");
            assertThat(List.of(page, script, style))
                    .allSatisfy(file -> assertThat(file.text()).doesNotContain("private-", "127.0.0.1"));
        }
    }

    private static ApiFixture.Response getWithoutToken(ApiFixture api, String path) {
        return ApiFixture.send(HttpRequest.newBuilder(URI.create(api.server().uri() + path)));
    }
}
