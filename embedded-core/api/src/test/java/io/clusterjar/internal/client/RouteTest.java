package io.clusterjar.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.protocol.RespValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes are the ports 1 to 3. Each route starts at node 1, and may follow two redirects. */
class RouteTest {
    private static final int SLOT = 42;

    private final SlotMap<Integer> slots = new SlotMap<>();
    private @Nullable Integer knownOwner;

    private final NodeDirectory<Integer> directory = new NodeDirectory<>() {
        @Override
        public @Nullable Integer nodeAt(String host, int port, Integer from) {
            return seeds().contains(port) ? port : null;
        }

        @Override
        public List<Integer> seeds() {
            return List.of(1, 2, 3);
        }

        @Override
        public @Nullable Integer ownerOf(int slot) {
            return knownOwner;
        }
    };

    private Route<Integer> route(int maxRetries) {
        return new Route<>(new Route.Policy(2, maxRetries, true), directory, slots, SLOT, 1);
    }

    /** Applies events such as {@code MOVED 2} or {@code down}, and returns each step with its node. */
    private static String run(Route<Integer> route, String events) {
        List<String> steps = new ArrayList<>();
        for (String event : events.split(", ", -1)) {
            Route.Step step = switch (event) {
                case "down" -> route.onUnreachable();
                case "OK" -> route.onReply(new Reply(new RespValue.Status("OK")));
                default ->
                    route.onReply(
                            new Reply(new RespValue.ErrorReply(event.replaceFirst(" (\\d)$", " " + SLOT + " h:$1"))));
            };
            assertThat(route.step()).isEqualTo(step);
            steps.add(step + (route.isAsking() ? " asking " : " ") + route.node());
        }
        return String.join(", ", steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # retries | events                   | steps                                               | cached owner
            0 | OK                               | REPLIED 1                                           |
            0 | ERR no                           | REPLIED 1                                           |
            0 | MOVED 2, OK                      | SEND 2, REPLIED 2                                   | 2
            0 | MOVED 1, OK                      | SEND 1, REPLIED 1                                   | 1
            0 | ASK 2, OK                        | SEND asking 2, REPLIED asking 2                     |
            0 | ASK 2, MOVED 3                   | SEND asking 2, SEND 3                               | 3
            0 | MOVED 2, ASK 3, MOVED 1          | SEND 2, SEND asking 3, TOO_MANY_REDIRECTS asking 3  | 2
            0 | MOVED 9                          | UNKNOWN_TARGET 1                                    |
            0 | TRYAGAIN soon                    | REPLIED 1                                           |
            1 | TRYAGAIN soon, TRYAGAIN soon     | RETRY_LATER 1, REPLIED 1                            |
            1 | ASK 2, TRYAGAIN soon             | SEND asking 2, RETRY_LATER asking 2                 |
            1 | CLUSTERDOWN down                 | REPLIED 1                                           |
            0 | down, down, down                 | SEND 2, SEND 3, UNREACHABLE 3                       |
            1 | down, down, down, down           | SEND 2, SEND 3, RETRY_LATER 3, SEND 1               |
            0 | ASK 2, down                      | SEND asking 2, SEND 3                               |
            0 | down, MOVED 1                    | SEND 2, UNREACHABLE 1                               | 1
            1 | down, MOVED 1, OK                | SEND 2, RETRY_LATER 1, REPLIED 1                    | 1
            1 | down, MOVED 3, MOVED 2, MOVED 3, MOVED 2 | SEND 2, SEND 3, SEND 2, SEND 3, TOO_MANY_REDIRECTS 3 | 3
            """)
    void shouldTakeTheStepsOfTheTable(int maxRetries, String events, String steps, @Nullable Integer cachedOwner) {
        assertThat(run(route(maxRetries), events)).isEqualTo(steps);
        assertThat(slots.owner(SLOT)).isEqualTo(cachedOwner);
    }

    @Test
    void shouldTryTheKnownOwnerWhenANodeReportsThatTheClusterIsDown() {
        knownOwner = 3;
        assertThat(run(route(0), "CLUSTERDOWN down, CLUSTERDOWN down")).isEqualTo("SEND 3, REPLIED 3");
        assertThat(slots.owner(SLOT)).isEqualTo(3);
    }

    @Test
    void shouldReturnMovedToItsSenderWhenThePolicyDoesNotFollowIt() {
        Route<Integer> route = new Route<>(new Route.Policy(2, 0, false), directory, slots, SLOT, 1);
        assertThat(run(route, "ASK 1, MOVED 1")).isEqualTo("SEND asking 1, REPLIED asking 1");
    }

    @Test
    void shouldKeepTheOwnerWhenAskLeadsElsewhere() {
        Route<Integer> route = route(0);
        run(route, "MOVED 2, ASK 3, OK");
        assertThat(route.owner()).isEqualTo(2);
        assertThat(route.redirects())
                .containsExactly(new Redirect(false, SLOT, "h", 2), new Redirect(true, SLOT, "h", 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVED", "MOVED x h:2", "MOVED 16384 h:2", "ASK 1 h:65536", "ASK 1 h", "MOVED 1 h:2 x"})
    void shouldReturnTheErrorWhenARedirectIsMalformed(String error) {
        assertThat(run(route(0), error)).isEqualTo("REPLIED 1");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            MOVED 1 127.0.0.1:7001, 127.0.0.1:7001,  true
            MOVED 1 127.0.0.2:7001, 127.0.0.1:7001,  false
            ASK 16383 ::1:7001,     ::1:7001,        true
            MOVED 1 localhost:7001, 127.0.0.1:7001,  true
            MOVED 1 :7001,          127.0.0.1:7001,  true
            MOVED 1 :7001,          127.0.0.1:17001, false
            """)
    void shouldCompareOnlyThePortWhenARedirectHasNoIpAddress(String error, String address, boolean expected) {
        assertThat(Redirect.parse(error).pointsTo(address)).isEqualTo(expected);
    }
}
