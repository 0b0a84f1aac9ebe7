package io.clusterjar.control.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ServerNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SessionTest {
    private record Note(String text, Code java) implements Operation {
        @Override
        public Forms render() {
            return new Forms(text, "", java);
        }
    }

    private record Hooks(List<String> calls) implements SessionState {
        @Override
        public void beforeReset() {
            calls.add("before");
        }

        @Override
        public void afterReset() {
            calls.add("after");
        }

        @Override
        public void close() {
            calls.add("close");
        }
    }

    @Test
    void shouldFindEndpointsWhenGivenNameIdOrAddress() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().start();
                Session session = new Session(redis)) {
            var sentinel = redis.sentinel(1);
            for (String name : List.of(sentinel.name(), sentinel.id(), sentinel.address())) {
                assertThat(session.server("node", name)).isSameAs(sentinel);
            }
            assertThat(session.actions()
                            .add(new Note("", Code.of("$", sentinel)))
                            .java())
                    .isEqualTo("redis.sentinel(1)");
            assertThatThrownBy(() -> session.node("to", sentinel.name())).hasMessageContaining("not a Redis node");
            assertThatThrownBy(() -> session.endpoint("a", "app")).hasMessageContaining("a=\"app\" is not one of");
            assertThat(session.clientView("app")).isSameAs(session.endpoint("a", "app"));
        }
    }

    @Test
    void shouldRunHooksAndCloseDemoWhenResetAndClosed() {
        List<String> calls = new ArrayList<>();
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                EmbeddedRedis demo = EmbeddedRedis.builder().start()) {
            Session session = new Session(redis);
            session.state(Hooks.class, _ -> new Hooks(calls));
            session.demo().replace(new Session(demo));
            session.actions().add(new Note("", Code.of("")));

            session.reset();
            assertThat(session.actions().all()).isEmpty();
            session.close();

            assertThat(calls).containsExactly("before", "after", "close");
            assertThat(demo.servers()).noneMatch(ServerNode::isRunning);
            assertThat(redis.servers()).allMatch(ServerNode::isRunning);
        }
    }

    @Test
    void shouldRefuseClientViewWhenLimitIsReached() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                Session session = new Session(redis)) {
            for (int i = 0; i < Session.MAX_CLIENT_VIEWS; i++) {
                session.clientView("app" + i);
            }
            assertThatThrownBy(() -> session.clientView("more")).hasMessageContaining("at most 64");
            assertThat(session.clientView("app0").name()).isEqualTo("app0");
        }
    }

    @Test
    void shouldDropOldestActionsWhenLogIsFull() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ActionLog log = new ActionLog(() -> 0, TopologyStrategy.of(redis));
            Code.Variable variable = new Code.Variable("v");
            Note use = new Note("", Code.of("$", new Code.IfDeclared(variable, Code.of("$", variable), Code.of("0"))));
            log.add(new Note("", Code.of("1").assignTo(Object.class, variable)));
            for (int i = 0; i < ActionLog.MAX_ACTIONS; i++) {
                assertThat(log.add(use).java()).isEqualTo("v");
            }
            assertThat(log.dropped()).isEqualTo(1);
            assertThat(log.all().get(0).id()).isEqualTo(2);
            assertThat(log.add(use).java()).isEqualTo("0");

            Action large = log.add(new Note("x".repeat(ActionLog.MAX_CHARS), Code.of("")));
            assertThat(log.all()).containsExactly(large);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "250ms, 250ms, Duration.ofMillis(250)",
        "120s, 2m, Duration.ofMinutes(2)",
        "PT48H, 2d, Duration.ofDays(2)",
        "0h, 0s, Duration.ZERO",
        "-15s, -15s, Duration.ofSeconds(-15)",
        "3000000001ms, 3000000001ms, Duration.ofMillis(3000000001L)",
        "PT0.0005S, PT0.0005S, Duration.parse(\"PT0.0005S\")"
    })
    void shouldPrintDurationWhenParsed(String text, String cli, String java) {
        Duration duration = Durations.parseSigned("delay", text);

        assertThat(Durations.cli(duration)).isEqualTo(cli);
        assertThat(Durations.java(duration)).isEqualTo(java);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "1.5", "-1s", "3651d", "999999999999999999d", "-PT-9223372036854775808S"})
    void shouldRefuseDurationWhenInvalid(String text) {
        assertThatThrownBy(() -> Durations.parse("delay", text)).hasMessageStartingWith("delay=\"" + text);
    }

    @Test
    void shouldKeepTextInertWhenQuoted() {
        assertThat(Quoting.java("\"\\u0022\n\033\u00e9")).isEqualTo("\"\\\"\\\\u0022\\n\\u001b\\u00e9\"");
        assertThat(Quoting.cli("exec", "node-1", "", "it's $HOME", "=a", "a'\033\n"))
                .isEqualTo("clusterjar exec node-1 \"\" 'it'\\''s $HOME' \"=a\" $'a\\x27\\x1b\\x0a'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,b", "@a", "-a.b", "{user}:1", "it's a&b", "caf\u00e9"})
    void shouldUseDoubleQuotesWhenEveryShellAcceptsThem(String word) {
        assertThat(Quoting.shell(word)).isEqualTo('"' + word + '"');
    }
}
