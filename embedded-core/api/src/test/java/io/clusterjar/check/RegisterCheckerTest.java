package io.clusterjar.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RegisterCheckerTest {
    private final RegisterChecker checker = new RegisterChecker();

    private static Operation write(String client, String value, long invoked, long returned) {
        return Operation.ok(client, Kind.WRITE, "k", value, List.of(), invoked, returned);
    }

    private static Operation read(String client, String value, long invoked, long returned) {
        return Operation.ok(
                client, Kind.READ, "k", null, value == null ? List.of() : List.of(value), invoked, returned);
    }

    private Verdict check(Operation... operations) {
        return checker.check(History.of(operations));
    }

    @Test
    void shouldPassWhenAReadSeesTheLastWrite() {
        assertThat(check(read("b", null, 0, 1), write("a", "1", 2, 4), read("b", "1", 3, 5), read("b", "1", 6, 7))
                        .isPass())
                .isTrue();
    }

    @Test
    void shouldFailWhenAReadIsStale() {
        Verdict verdict = check(write("a", "1", 0, 1), write("a", "2", 2, 3), read("b", "1", 4, 5));

        assertThat(verdict.isViolation()).isTrue();
        assertThat(verdict.explanation()).contains("key k is not linearizable", "\"1\" reappeared after \"2\"");
        assertThat(verdict.witnesses()).hasSize(3);
    }

    @Test
    void shouldPassWhenAStaleReadIsConcurrentWithTheWrite() {
        assertThat(check(write("a", "1", 0, 1), write("a", "2", 2, 6), read("b", "1", 4, 5))
                        .isPass())
                .isTrue();
    }

    @Test
    void shouldFailWhenANewValueReverts() {
        assertThat(check(write("a", "1", 0, 1), write("a", "2", 2, 9), read("b", "2", 3, 4), read("b", "1", 5, 6))
                        .isViolation())
                .isTrue();
    }

    @Test
    void shouldFailWhenAnAcknowledgedWriteIsMissing() {
        Verdict verdict = check(write("a", "1", 0, 1), read("b", null, 2, 3));

        assertThat(verdict.isViolation()).isTrue();
        assertThat(verdict.explanation()).contains("absence reappeared after \"1\"");
    }

    @Test
    void shouldFailWhenAReadValueWasNeverWritten() {
        assertThat(check(read("b", "7", 2, 3)).explanation()).contains("was never written");
    }

    @Test
    void shouldFailWhenAReadPrecedesItsWrite() {
        assertThat(check(read("b", "7", 2, 3), write("a", "7", 4, 5)).explanation())
                .contains("before it was written");
    }

    @Test
    void shouldFailWhenARefusedWriteIsRead() {
        assertThat(check(Operation.failed("a", Kind.WRITE, "k", "7", 0, 1), read("b", "7", 2, 3))
                        .explanation())
                .contains("refused");
    }

    @Test
    void shouldIgnoreARefusedWriteWhenItIsRetried() {
        Operation refused = Operation.failed("a", Kind.WRITE, "k", "7", 0, 1);
        Operation refusedAgain = Operation.failed("a", Kind.WRITE, "k", "7", 8, 9);

        assertThat(check(refused, write("a", "7", 2, 3), read("b", "7", 4, 5), refusedAgain)
                        .isPass())
                .isTrue();
        assertThat(check(refused, write("a", "7", 2, 3), read("b", null, 4, 5)).isViolation())
                .isTrue();
        assertThat(check(refused, read("b", "7", 4, 5), refusedAgain).explanation())
                .contains("refused");
    }

    @Test
    void shouldIgnoreCounters() {
        Operation increment = Operation.ok("a", Kind.INCREMENT, "k", "1", List.of("1"), 0, 1);

        assertThat(check(increment, read("b", "1", 2, 3)).isPass()).isTrue();
    }

    @Test
    void shouldReturnUnknownWhenAKeyIsSetAndIncremented() {
        Operation set = write("a", "0", 0, 1);
        Operation increment = Operation.ok("a", Kind.INCREMENT, "k", "1", List.of("1"), 2, 3);
        Operation phantomRead = Operation.ok("c", Kind.READ, "other", null, List.of("7"), 6, 7);

        assertThat(check(set, increment, read("b", "1", 4, 5)).explanation())
                .contains("set and incremented, such as k");
        assertThat(check(set, increment, read("b", "1", 4, 5), phantomRead).witnesses())
                .containsExactly(phantomRead);
        assertThat(check(set, Operation.failed("a", Kind.INCREMENT, "k", "1", 2, 3), read("b", "1", 4, 5))
                        .isViolation())
                .isTrue();
    }

    @Test
    void shouldPassWhenAWriteOfUnknownOutcomeComesLate() {
        assertThat(check(
                                Operation.unknown("a", Kind.WRITE, "k", "1", 0),
                                write("b", "2", 2, 3),
                                read("c", "2", 4, 5),
                                read("c", "1", 6, 7))
                        .isPass())
                .isTrue();
    }

    @Test
    void shouldPassWhenAWriteOfUnknownOutcomeIsNeverSeen() {
        assertThat(check(Operation.unknown("a", Kind.WRITE, "k", "1", 0), read("c", null, 6, 7))
                        .isPass())
                .isTrue();
    }

    @Test
    void shouldFailWhenAWriteOfUnknownOutcomeIsSeenAndThenReverts() {
        assertThat(check(
                                Operation.unknown("a", Kind.WRITE, "k", "1", 0),
                                write("b", "2", 2, 3),
                                read("c", "1", 4, 5),
                                read("c", "2", 6, 7))
                        .isViolation())
                .isTrue();
    }

    @Test
    void shouldFailWhenTwoReadersSeeWritesInDifferentOrder() {
        assertThat(check(
                                write("a", "1", 0, 100),
                                write("b", "2", 0, 100),
                                read("c", "1", 10, 11),
                                read("d", "2", 12, 13),
                                read("c", "1", 14, 15))
                        .isViolation())
                .isTrue();
    }

    @Test
    void shouldKeepKeysApartWhenTheyHaveTheSameValues() {
        Operation other = Operation.ok("a", Kind.WRITE, "other", "2", List.of(), 2, 3);
        assertThat(check(write("a", "1", 0, 1), other, read("b", "1", 4, 5)).isPass())
                .isTrue();
    }

    @Test
    void shouldReturnUnknownWhenAValueIsWrittenTwiceOrAKeyDeleted() {
        assertThat(check(write("a", "1", 0, 1), write("a", "1", 2, 3)).answer()).isEqualTo(Verdict.Answer.UNKNOWN);
        assertThat(check(Operation.ok("a", Kind.DELETE, "k", null, List.of(), 2, 3))
                        .answer())
                .isEqualTo(Verdict.Answer.UNKNOWN);
    }
}
