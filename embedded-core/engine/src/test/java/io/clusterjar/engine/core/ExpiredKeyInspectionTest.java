package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some debugging commands find a key that has expired logically but is still stored. */
class ExpiredKeyInspectionTest {
    private final EngineFixture fixture = new EngineFixture(List.of("enable-debug-command=yes"));
    private final EngineFixture.Client client;

    ExpiredKeyInspectionTest() {
        new EngineCommands(fixture.engine());
        client = fixture.client();
        client.call("DEBUG SET-ACTIVE-EXPIRE 0");
        client.call("SET k v PX 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEBUG OBJECT k", "DEBUG SDSLEN k", "DEBUG DIGEST-VALUE k", "MEMORY USAGE k"})
    void shouldFindKeyWhenItHasExpired(String command) {
        String before = client.call(command);

        fixture.advance(10);

        assertThat(client.call(command)).isEqualTo(before).doesNotContain("ERR");
        assertThat(fixture.engine().dataset().database(0).size()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEBUG LISTPACK k", "DEBUG QUICKLIST k", "DEBUG HTSTATS-KEY k"})
    void shouldDeleteKeyWhenItHasExpired(String command) {
        fixture.advance(10);

        assertThat(client.call(command)).contains("no such key");
        assertThat(fixture.engine().dataset().database(0).size()).isZero();
    }
}
