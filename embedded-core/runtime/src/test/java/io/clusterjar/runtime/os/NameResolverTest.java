package io.clusterjar.runtime.os;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.runtime.os.NameResolver.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class NameResolverTest {
    private static final String NAME = "central.test";
    private static final List<String> OLD = List.of("10.0.0.1");
    private static final List<String> NEW = List.of("10.0.0.2");
    private static final List<String> NONE = List.of();

    private final Map<String, Consumer<List<String>>> lookups = new HashMap<>();
    private long nowMs = -5;
    private final NameResolver resolver = new NameResolver(
            (name, onAnswer) -> assertThat(lookups.put(name, onAnswer))
                    .as("a second look-up")
                    .isNull(),
            () -> nowMs * 1_000_000);

    private void answer(List<String> addresses) {
        lookups.remove(NAME).accept(addresses);
    }

    private void learn(List<String> addresses) {
        resolver.resolve(NAME);
        answer(addresses);
    }

    @Test
    void shouldNotLookUpAnIpAddress() {
        assertThat(resolver.resolve("10.0.0.255")).isEqualTo(new Answer(List.of("10.0.0.255"), false));
        assertThat(resolver.resolve("::1")).isEqualTo(new Answer(List.of("0:0:0:0:0:0:0:1"), false));
        assertThat(resolver.resolve("1:2")).isEqualTo(new Answer(NONE, false));
        assertThat(lookups).isEmpty();

        resolver.resolve("10.0.0.256");
        assertThat(lookups).containsOnlyKeys("10.0.0.256");
    }

    @Test
    void shouldReportASilentNameAndStillUseItsLateAnswer() {
        assertThat(resolver.resolve(NAME)).isEqualTo(new Answer(NONE, true));
        nowMs += NameResolver.TIMEOUT_MS;
        assertThat(resolver.resolve(NAME)).isEqualTo(new Answer(NONE, false));
        assertThat(resolver.problems()).as("before a retry").isEmpty();
        resolver.resolve(NAME);
        assertThat(resolver.problems()).containsExactly("the name central.test does not resolve");

        answer(OLD);

        assertThat(resolver.resolve(NAME)).isEqualTo(new Answer(OLD, false));
        assertThat(resolver.problems()).isEmpty();
    }

    @Test
    void shouldKeepTheLastGoodAnswerWhenALookupFails() {
        learn(OLD);
        nowMs += NameResolver.REFRESH_MS;
        assertThat(resolver.resolve(NAME)).isEqualTo(new Answer(OLD, false));
        answer(NONE);

        assertThat(resolver.resolve(NAME)).isEqualTo(new Answer(OLD, false));
        assertThat(lookups).as("during the pause").isEmpty();
        nowMs += NameResolver.REFRESH_MS;
        assertThat(resolver.problems()).singleElement().asString().contains("10.0.0.1 is still used");

        answer(NEW);
        assertThat(resolver.problems()).isEmpty();
        assertThat(resolver.resolve(NAME)).isEqualTo(new Answer(NEW, false));
    }

    @Test
    void shouldHoldAnOldAnswerBackBrieflyBecauseTheNameMayHaveMoved() {
        learn(OLD);
        nowMs += NameResolver.FRESH_MS + 1;
        assertThat(resolver.resolve(NAME)).isEqualTo(new Answer(OLD, true));

        nowMs += NameResolver.GRACE_MS;
        assertThat(resolver.resolve(NAME)).isEqualTo(new Answer(OLD, false));
    }

    @Test
    void shouldStopReportingANameThatIsNoLongerUsed() {
        learn(OLD);
        nowMs += NameResolver.REFRESH_MS;
        learn(NONE);
        assertThat(resolver.problems()).hasSize(1);

        nowMs += NameResolver.IN_USE_MS;

        assertThat(resolver.problems()).isEmpty();
        assertThat(lookups).isEmpty();
    }

    @Test
    void shouldLimitTheNamesAndTheirLookups() {
        learn(OLD);
        for (int i = 0; i < NameResolver.MAX_NAMES; i++) {
            assertThat(resolver.resolve("host-" + i).isPending()).isTrue();
        }

        assertThat(resolver.resolve(NAME)).isEqualTo(new Answer(NONE, false));
        assertThat(lookups).hasSize(NameResolver.MAX_NAMES);
    }
}
