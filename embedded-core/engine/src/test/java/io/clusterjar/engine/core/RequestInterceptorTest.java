package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.core.EngineFixture.Client;
import io.clusterjar.engine.intercept.FailedRequests;
import io.clusterjar.engine.intercept.JournalBuffer;
import io.clusterjar.engine.intercept.RequestAction;
import io.clusterjar.engine.intercept.RequestFilter;
import io.clusterjar.engine.intercept.RequestPhase;
import io.clusterjar.engine.intercept.RequestRule;
import io.clusterjar.engine.intercept.RequestRules;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that requests are intercepted only while a rule or journal is active. */
class RequestInterceptorTest {
    private final EngineFixture fixture = new EngineFixture();
    private final EngineFixture.Recorder recorder = fixture.record();
    private final Client client = fixture.client();

    private void setRules(List<RequestRule> rules, JournalBuffer... logs) {
        fixture.engine()
                .dispatcher()
                .setRequestRules(
                        new RequestRules("node-1", rules, List.of(logs), new FailedRequests(), null, () -> 0),
                        each -> "");
    }

    private static RequestRule rule(RequestAction action) {
        return new RequestRule(RequestFilter.ANY, 1, Long.MAX_VALUE, action, request -> {});
    }

    private boolean isIntercepting() {
        return fixture.engine().dispatcher().interceptor() != null
                || fixture.engine().dispatcher().capture().journal() != null;
    }

    @Test
    void shouldNotInterceptWithoutRulesOrJournals() {
        assertThat(isIntercepting()).isFalse();
        setRules(List.of());
        assertThat(isIntercepting()).isFalse();
        setRules(List.of(), new JournalBuffer());
        assertThat(isIntercepting()).isTrue();
        setRules(List.of());
        assertThat(isIntercepting()).isFalse();
    }

    @Test
    void shouldStopAtEndOfIterationWhenActionRemovesItsRule() {
        List<String> seen = new ArrayList<>();
        RequestRule late = rule(
                new RequestAction.Callback(RequestPhase.BEFORE_REPLY, () -> seen.add("told " + recorder.propagated)));
        RequestRule first = rule(new RequestAction.Callback(RequestPhase.BEFORE_REPLICATION, () -> {
            setRules(List.of());
            seen.add("done");
        }));
        setRules(List.of(late, first));

        assertThat(client.call("SET a 1")).isEqualTo("+OK\\r\\n");

        assertThat(seen).containsExactly("done", "told [0:SET a 1]");
        assertThat(isIntercepting()).isFalse();
    }
}
