package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.spring.SiteReadsTest.WithRedisson;
import io.clusterjar.spring.SiteReadsTest.WithSpringData;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;

/** A single machine gets a random password, unless the application sets a port or a login. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class GeneratedPasswordTest {
    private static final String PASSWORD = "spring.data.redis.password";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis", "redisson"})
    void shouldAdmitOnlyTheApplicationsClientWhenNothingIsSet(String client, CapturedOutput output) throws IOException {
        SpringApplicationBuilder application = client.equals("redisson")
                ? application(WithRedisson.class)
                : application(WithSpringData.class).properties("spring.data.redis.client-type=" + client);
        String password;
        try (ConfigurableApplicationContext context = application.run();
                Jedis other = connect(context)) {
            context.getBean(StringRedisTemplate.class).opsForValue().set("card", "4111");
            assertThat(context.getBean(EdgeClient.class).get("card")).isEqualTo("4111");

            assertThatThrownBy(() -> other.get("card")).hasMessageContaining("NOAUTH");
            password = context.getEnvironment().getRequiredProperty(PASSWORD);
            assertThat(other.auth(password)).isEqualTo("OK");
        }
        assertThat(output.getAll()).doesNotContain(password);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(password);
            }
        }
    }

    @Test
    void shouldHideThePasswordWhenTheActuatorShowsValues() {
        try (ConfigurableApplicationContext context = application(WithSpringData.class)
                .properties("spring.data.redis.url=redis://production.invalid", "clusterjar.edge.bind=127.0.0.1")
                .run()) {
            context.getBean(StringRedisTemplate.class).opsForValue().set("card", "4111");
            Sanitizer sanitizer = new Sanitizer(
                    context.getBeansOfType(SanitizingFunction.class).values());

            assertThat(Stream.of(PASSWORD, "spring.data.redis.url", "spring.data.redis.host")
                            .map(name -> new SanitizableData(
                                    null, name, context.getEnvironment().getRequiredProperty(name)))
                            .map(data -> sanitizer.sanitize(data, true)))
                    .containsExactly("******", "******", "127.0.0.1");
        }
    }

    @Test
    void shouldSetNoPasswordWhenTheApplicationHasAPortOrALogin() throws IOException {
        Path port = Files.writeString(directory.resolve("redis.conf"), "port " + FreePorts.next());
        Path acl = Files.writeString(directory.resolve("users.acl"), "user shop on >secret ~* +@all");
        for (SpringApplicationBuilder application : List.of(
                machine().properties("clusterjar.edge.port=" + FreePorts.next()),
                machine().properties("clusterjar.edge.config-file=" + port),
                machine().properties("clusterjar.edge.acl-file=" + acl),
                customized(builder -> builder.port(FreePorts.next())))) {
            try (ConfigurableApplicationContext context = application.run();
                    Jedis other = connect(context)) {
                assertThat(other.ping()).isEqualTo("PONG");
            }
        }
        try (ConfigurableApplicationContext context =
                        customized(builder -> builder.password("own")).run();
                Jedis other = connect(context)) {
            assertThat(other.auth("own")).isEqualTo("OK");
        }
    }

    private static Jedis connect(ConfigurableApplicationContext context) {
        return new Jedis("127.0.0.1", context.getBean(EdgeRedis.class).port(), 60_000);
    }

    private SpringApplicationBuilder customized(EdgeRedisCustomizer customizer) {
        return machine()
                .initializers(context -> ((GenericApplicationContext) context)
                        .registerBean(EdgeRedisCustomizer.class, () -> customizer));
    }

    private SpringApplicationBuilder machine() {
        return application(EdgeAutoConfiguration.class);
    }

    private SpringApplicationBuilder application(Class<?> source) {
        return new SpringApplicationBuilder(source)
                .properties(
                        "clusterjar.edge.directory=" + directory.resolve("data"),
                        "spring.data.redis.lettuce.shutdown-timeout=1ms");
    }
}
