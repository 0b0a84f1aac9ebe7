package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.cluster.RecordedLog;
import io.clusterjar.engine.util.Bytes;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica counts and logs commands from its master that fail. The expected lines are those of Redis 7.2. */
class FailedMasterCommandsTest {
    private final EngineFixture fixture = new EngineFixture();
    private final RecordedLog log = new RecordedLog();
    private final Connection master =
            fixture.engine().clients().openMaster(Objects.requireNonNull(fixture.client().connection().stream()));

    FailedMasterCommandsTest() {
        fixture.setLog(log);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "SET n x; INCR n | value is not an integer or out of range | incr",
                "SET n x; MULTI; INCR n; SET k v; EXEC | value is not an integer or out of range | exec",
                "INCR | wrong number of arguments for 'incr' command | incr",
                "EXEC | EXEC without MULTI | exec",
                "HSETEX h | \"unknown command 'HSETEX', with args beginning with: 'h' \" | <unknown>"
            })
    void shouldCountAndLogWhenCommandFails(String stream, String error, String command) {
        feed(stream);

        assertThat(fixture.engine().env().stats().unexpectedErrorReplies).isEqualTo(1);
        assertThat(log.lines())
                .containsExactly("# == CRITICAL == This replica is sending an error to its master: '" + error
                        + "' after processing the command '" + command + "'");
    }

    @Test
    void shouldReportTwoErrorsWhenTransactionContainsUnknownCommand() {
        feed("MULTI; HSETEX h; SET k v; EXEC");

        assertThat(fixture.engine().env().stats().unexpectedErrorReplies).isEqualTo(2);
        assertThat(log.lines().get(1)).contains("'-EXECABORT Transaction discarded because of previous errors.'");
    }

    @Test
    void shouldNotCountWhenOrdinaryClientFails() {
        fixture.client().call("HSETEX h");

        assertThat(fixture.engine().env().stats().unexpectedErrorReplies).isZero();
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void shouldLimitLinesButCountAllWhenManyCommandsFail() {
        int limit = PropagationErrors.MAX_LINES_PER_SECOND;
        feed("HSETEX h; ".repeat(limit + 5));
        fixture.advance(1000);
        feed("HSETEX h");

        assertThat(fixture.engine().env().stats().unexpectedErrorReplies).isEqualTo(limit + 6);
        assertThat(log.lines()).hasSize(limit + 1);
    }

    private void feed(String commands) {
        for (String command : commands.split("; ")) {
            byte[] bytes = Bytes.latin1(EngineFixture.request(command));
            master.feed(bytes, 0, bytes.length);
        }
    }
}
