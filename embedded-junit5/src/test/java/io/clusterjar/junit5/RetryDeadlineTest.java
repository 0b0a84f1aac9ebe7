package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisClusterOperationException;

class RetryDeadlineTest {
    private static final Duration MAX_DURATION = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private Instant now = Instant.EPOCH;
    private final RetryDeadline deadline = new RetryDeadline(() -> now, MAX_DURATION, 3);
    private final CommandArguments set = new CommandArguments(Protocol.Command.SET);
    private final CommandArguments get = new CommandArguments(Protocol.Command.GET);

    private void advance(Duration time) {
        now = now.plus(time);
    }

    @Test
    void shouldExpireWhenACommandIsRetried() {
        deadline.onConnect(set);
        deadline.onSend(set);
        advance(Duration.ofSeconds(9));
        deadline.onConnect(set);
        assertThat(deadline.cap(Duration.ofSeconds(5))).isEqualTo(Duration.ofSeconds(1));
        advance(Duration.ofSeconds(1));
        assertThatThrownBy(() -> deadline.cap(PAUSE)).isInstanceOf(JedisClusterOperationException.class);
    }

    @Test
    void shouldExpireWhenARedirectSkipsTheConnectionLookup() {
        deadline.onConnect(set);
        deadline.onSend(set);
        advance(MAX_DURATION);
        assertThatThrownBy(() -> deadline.onSend(set))
                .isInstanceOf(JedisClusterOperationException.class)
                .hasMessage("Cluster retry deadline exceeded.");
    }

    @Test
    void shouldExpireWhenAnyNodeMayRunTheCommand() {
        deadline.onConnectToAny();
        deadline.onConnectToAny();
        assertThat(deadline.cap(PAUSE)).isEqualTo(PAUSE);
        advance(MAX_DURATION);
        assertThatThrownBy(deadline::onConnectToAny).isInstanceOf(JedisClusterOperationException.class);
    }

    @Test
    void shouldResetWhenAConnectionWasTakenWithoutACommand() {
        deadline.onConnectToAny();
        advance(MAX_DURATION);
        deadline.onConnectToAny();
        deadline.onSend(get);
        assertThat(deadline.cap(PAUSE)).isEqualTo(PAUSE);
    }

    @Test
    void shouldResetWhenAKeylessCommandFollowsExhaustedAttempts() {
        for (int i = 0; i < 3; i++) {
            deadline.onConnect(set);
        }
        advance(MAX_DURATION);
        deadline.onConnectToAny();
        assertThat(deadline.cap(PAUSE)).isEqualTo(PAUSE);
    }

    @Test
    void shouldResetWhenThePreviousCommandHasCompleted() {
        deadline.onConnect(set);
        deadline.onSend(set);
        deadline.onComplete();
        advance(MAX_DURATION);
        deadline.onConnect(set);
        assertThat(deadline.cap(PAUSE)).isEqualTo(PAUSE);
    }

    @Test
    void shouldResetForADifferentCommand() {
        deadline.onConnect(set);
        advance(MAX_DURATION);
        deadline.onConnect(get);
        assertThat(deadline.cap(PAUSE)).isEqualTo(PAUSE);
    }

    @Test
    void shouldResetWhenTheSameCommandFollowsExhaustedAttempts() {
        for (int i = 0; i < 3; i++) {
            deadline.onConnect(set);
        }
        advance(MAX_DURATION);
        deadline.onConnect(set);
        assertThat(deadline.cap(PAUSE)).isEqualTo(PAUSE);
    }
}
