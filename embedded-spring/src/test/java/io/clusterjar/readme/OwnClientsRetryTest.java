package io.clusterjar.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which exceptions end the retry of docs/guides/tests/client-configuration.md. */
@Tag("slow")
@Timeout(120)
class OwnClientsRetryTest {
    @ParameterizedTest
    @ValueSource(strings = {"ERR", "WRONGTYPE", "NOAUTH", "WRONGPASS", "NOPERM", "CROSSSLOT", "NOSCRIPT"})
    void shouldFailAtOnceWhenACauseHasAPermanentCode(String code) {
        RuntimeException error = new RuntimeException("Error in execution", new RuntimeException(code + " two\nlines"));

        assertThatThrownBy(() -> OwnClients.retry(failingOnce(error))).isSameAs(error);
    }

    static Stream<Named<RuntimeException>> otherErrors() {
        RuntimeException cycle = new RuntimeException("Timeout");
        RuntimeException cause = new RuntimeException("Connection reset", cycle);
        cycle.initCause(cause).addSuppressed(cause);
        return Stream.of(
                Named.of("a bug without a message", new NullPointerException()),
                Named.of("a code that does not start the message", new RuntimeException("ERROR: no reply to ERR x")),
                Named.of("a cycle", cycle),
                Named.of("a failed clean-up", timeoutWithSuppressed("ERR DISCARD without MULTI")),
                Named.of(
                        "a login that only one node rejects", timeoutWithSuppressed("NOAUTH x", "Connection refused")));
    }

    @ParameterizedTest
    @MethodSource("otherErrors")
    void shouldRepeatTheCallWhenTheErrorIsAnyOther(RuntimeException error) throws InterruptedException {
        assertThat(OwnClients.retry(failingOnce(error))).isEqualTo(2);
    }

    @Tag("long")
    @Test
    void shouldThrowWhenTheDeadlineHasPassed() {
        RuntimeException error = new RuntimeException("Timeout");
        long startNs = System.nanoTime();

        assertThatThrownBy(() -> OwnClients.retry(() -> {
                    throw error;
                }))
                .isSameAs(error);

        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(Duration.ofSeconds(60));
    }

    private static RuntimeException timeoutWithSuppressed(String... messages) {
        RuntimeException timeout = new RuntimeException("Timeout");
        Stream.of(messages).map(RuntimeException::new).forEach(timeout::addSuppressed);
        return timeout;
    }

    /** Returns a call that throws at its first attempt, and then returns the number of the attempt. */
    private static Supplier<Integer> failingOnce(RuntimeException error) {
        AtomicInteger attempts = new AtomicInteger();
        return () -> {
            if (attempts.incrementAndGet() == 1) {
                throw error;
            }
            return attempts.get();
        };
    }
}
