package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.frameworks.ClientCredentials;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

class ClientLoginTest {
    @ParameterizedTest
    @CsvSource({
        "redis://shop:pw@redis.invalid:6379/2,          shop,     pw,     2",
        "rediss://shop:p%40ss+word@[::1]:6379/2?a=b,    shop,     p@ss+word, 2",
        "redis://my%3Ashop:a:b@c/d@redis.invalid/,      my:shop,  a:b@c/d, 7",
        "redis://shop:100%@redis.invalid,               shop,     100%,   7",
        "redis://shop:@redis.invalid,                   shop,     '',     7",
        "redis://shop:pw@${PRODUCTION_HOST}:6379/0,     shop,     pw,     0",
        "redis://:pw@redis.invalid/2,                   separate, secret, 2",
        "redis://pw@redis.invalid:6379/2,               separate, secret, 2",
        "${PRODUCTION_URL},                             separate, secret, 7"
    })
    void shouldPreferTheUrlToTheSeparateProperties(String url, String user, String password, int database) {
        MockEnvironment environment = new MockEnvironment()
                .withProperty("spring.data.redis.url", url)
                .withProperty("spring.data.redis.username", "separate")
                .withProperty("spring.data.redis.password", "secret")
                .withProperty("spring.data.redis.database", "7");

        assertThat(ClientLogin.of(environment))
                .isEqualTo(new ClientLogin(new ClientCredentials(user, password), database));
    }
}
