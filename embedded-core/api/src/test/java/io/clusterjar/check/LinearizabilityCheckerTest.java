package io.clusterjar.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LinearizabilityCheckerTest {
    private static final int RANDOM_HISTORIES = 20_000;

    private static Operation ok(
            String client, Kind kind, String argument, List<String> result, long invoked, long returned) {
        return Operation.ok(client, kind, "k", argument, result, invoked, returned);
    }

    @Test
    void shouldFailWhenADeletedValueReappears() {
        LinearizabilityChecker<List<String>> checker = new LinearizabilityChecker<>(Models.register());
        Verdict verdict = checker.check(History.of(
                ok("a", Kind.WRITE, "1", List.of(), 0, 1),
                ok("a", Kind.DELETE, null, List.of(), 2, 3),
                ok("b", Kind.READ, null, List.of("1"), 4, 5)));

        assertThat(verdict.isViolation()).isTrue();
        assertThat(verdict.explanation()).contains("state []", "b GET k -> \"1\"");
    }

    @Test
    void shouldPassWhenTheSameValueIsWrittenAgainAfterADelete() {
        assertThat(new LinearizabilityChecker<>(Models.register())
                        .check(History.of(
                                ok("a", Kind.WRITE, "1", List.of(), 0, 1),
                                ok("a", Kind.DELETE, null, List.of(), 2, 3),
                                ok("c", Kind.WRITE, "1", List.of(), 2, 9),
                                ok("b", Kind.READ, null, List.of("1"), 4, 5)))
                        .isPass())
                .isTrue();
    }

    @Test
    void shouldFailWhenTwoIncrementsReturnTheSameValue() {
        LinearizabilityChecker<Long> checker = new LinearizabilityChecker<>(Models.counter());
        assertThat(checker.check(History.of(
                                ok("a", Kind.INCREMENT, "1", List.of("1"), 0, 5),
                                ok("b", Kind.INCREMENT, "1", List.of("1"), 0, 5)))
                        .isViolation())
                .isTrue();
        assertThat(checker.check(History.of(
                                ok("a", Kind.INCREMENT, "1", List.of("2"), 0, 5),
                                ok("b", Kind.INCREMENT, "1", List.of("1"), 0, 5)))
                        .isPass())
                .isTrue();
    }

    @Test
    void shouldReturnUnknownWhenTheModelDoesNotSupportAnOperation() {
        History right = History.of(
                ok("a", Kind.WRITE, "5", List.of(), 0, 1),
                ok("a", Kind.INCREMENT, "1", List.of("6"), 2, 3),
                ok("b", Kind.READ, null, List.of("6"), 4, 5));

        for (Model<?> model : List.of(Models.register(), Models.counter())) {
            Verdict verdict = new LinearizabilityChecker<>(model).check(right);
            assertThat(verdict.answer()).isEqualTo(Verdict.Answer.UNKNOWN);
            assertThat(verdict.explanation()).contains("an operation that this checker does not support");
        }
        assertThat(new LinearizabilityChecker<>(new SettableCounterModel())
                        .check(right)
                        .isPass())
                .isTrue();
    }

    @Test
    void shouldCheckCounterReadsWhenTheModelAlsoSupportsWrites() {
        assertThat(new LinearizabilityChecker<>(new SettableCounterModel())
                        .check(History.of(
                                ok("a", Kind.INCREMENT, "1", List.of("1"), 0, 1),
                                ok("a", Kind.INCREMENT, "1", List.of("2"), 2, 3),
                                ok("b", Kind.READ, null, List.of("1"), 4, 5)))
                        .isViolation())
                .isTrue();
    }

    /** A model of a number that can be set, incremented and read. */
    private static final class SettableCounterModel implements Model<Long> {
        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public @Nullable Long step(Long state, Operation operation) {
            long argument = operation.argument() == null ? 0 : Long.parseLong(operation.argument());
            return switch (operation.kind()) {
                case WRITE -> Long.valueOf(argument);
                case INCREMENT -> Long.valueOf(state + argument);
                default -> List.of(state.toString()).equals(operation.result()) ? state : null;
            };
        }

        @Override
        public boolean knows(Kind kind) {
            return kind == Kind.READ || kind == Kind.WRITE || kind == Kind.INCREMENT;
        }
    }

    @Test
    void shouldFailWhenAListIsReadOutOfOrder() {
        LinearizabilityChecker<List<String>> checker = new LinearizabilityChecker<>(Models.list());
        assertThat(checker.check(History.of(
                                ok("a", Kind.APPEND, "x", List.of("1"), 0, 5),
                                ok("b", Kind.APPEND, "y", List.of("2"), 0, 5),
                                ok("c", Kind.ELEMENTS, null, List.of("y", "x"), 6, 7)))
                        .isViolation())
                .isTrue();
    }

    /** A model that copied all elements at each step would run out of heap. */
    @Tag("slow")
    @Test
    void shouldPassWhenAListIsVeryLong() {
        List<Operation> operations = new ArrayList<>();
        for (int i = 0; i < 150_000; i++) {
            operations.add(ok("c", Kind.APPEND, "v" + i, List.of(), 2L * i, 2L * i + 1));
        }

        assertThat(new LinearizabilityChecker<>(Models.list())
                        .check(History.of(operations))
                        .isPass())
                .isTrue();
    }

    @Test
    void shouldTreatStatesAsEqualWhenTheirElementsAreEqual() {
        Set<String> xy = stateAfterAdding(Models.set(), Kind.ADD, "x", "y", "x");
        assertThat(xy)
                .isEqualTo(stateAfterAdding(Models.set(), Kind.ADD, "y", "x"))
                .hasSameHashCodeAs(Set.of("x", "y"));
        assertThat(xy).isEqualTo(Set.of("x", "y")).isNotEqualTo(stateAfterAdding(Models.set(), Kind.ADD, "x", "z"));

        List<String> abc = stateAfterAdding(Models.list(), Kind.APPEND, "a", "b", "c");
        assertThat(abc)
                .isEqualTo(stateAfterAdding(Models.list(), Kind.APPEND, "a", "b", "c"))
                .hasToString("[a, b, c]");
        assertThat(abc).isEqualTo(List.of("a", "b", "c")).hasSameHashCodeAs(List.of("a", "b", "c"));
        assertThat(abc).isNotEqualTo(stateAfterAdding(Models.list(), Kind.APPEND, "b", "a", "c"));
    }

    private static <S> S stateAfterAdding(Model<S> model, Kind kind, String... added) {
        S state = model.initial();
        for (String element : added) {
            state = model.step(state, Operation.unknown("c", kind, "k", element, 0));
        }
        return state;
    }

    @Test
    void shouldFailWhenASetLosesAMember() {
        assertThat(new LinearizabilityChecker<>(Models.set())
                        .check(History.of(
                                ok("a", Kind.ADD, "x", List.of(), 0, 5), ok("c", Kind.MEMBERS, null, List.of(), 6, 7)))
                        .isViolation())
                .isTrue();
    }

    @Test
    void shouldReturnUnknownAtTheStepLimit() {
        List<Operation> operations = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            operations.add(Operation.unknown("c" + i, Kind.WRITE, "k", "v" + i, 0));
        }
        operations.add(ok("r", Kind.READ, null, List.of("none of them"), 1, 2));

        Verdict verdict = new LinearizabilityChecker<>(Models.register(), 1000).check(History.of(operations));

        assertThat(verdict.answer()).isEqualTo(Verdict.Answer.UNKNOWN);
        assertThat(verdict.explanation()).contains("reached stepLimit=1000");
    }

    @Test
    @Tag("slow")
    void shouldAgreeWithTheFastCheckerWhenHistoriesAreRandom() {
        LinearizabilityChecker<List<String>> search = new LinearizabilityChecker<>(Models.register());
        RegisterChecker fast = new RegisterChecker();
        int violations = 0;
        for (long seed = 0; seed < RANDOM_HISTORIES; seed++) {
            History history = random(new Random(seed));
            Verdict slow = search.check(history);
            assertThat(fast.check(history).answer())
                    .as("seed %d\n%s%s", seed, history, slow)
                    .isEqualTo(slow.answer());
            violations += slow.isViolation() ? 1 : 0;
        }
        assertThat(violations).isBetween(RANDOM_HISTORIES / 5, RANDOM_HISTORIES * 4 / 5);
    }

    /**
     * Generates a history of up to five clients on one key. Each call takes effect on a correct register between its
     * invocation and its return, but some reads return a random value.
     */
    private static History random(Random random) {
        int clients = 1 + random.nextInt(5);
        List<long[]> calls = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            long now = random.nextInt(6);
            int count = 1 + random.nextInt(4);
            for (int i = 0; i < count; i++) {
                long invoked = now + random.nextInt(4);
                long returned = invoked + random.nextInt(8);
                long done = invoked + random.nextInt((int) (returned - invoked) + 1);
                calls.add(new long[] {client, invoked, returned, done});
                now = returned + 1;
            }
        }
        Collections.shuffle(calls, random);
        calls.sort((a, b) -> Long.compare(a[3], b[3]));
        List<Operation> operations = new ArrayList<>();
        String value = null;
        int corruptionRate = random.nextInt(3);
        for (int i = 0; i < calls.size(); i++) {
            long[] call = calls.get(i);
            String client = "c" + call[0];
            if (random.nextBoolean()) {
                operations.add(randomWrite(random, client, "v" + i, call));
                boolean done = operations.get(i).outcome() == Outcome.OK || random.nextInt(3) == 0;
                value = done && operations.get(i).outcome() != Outcome.FAIL ? "v" + i : value;
            } else {
                String readValue = random.nextInt(8) < corruptionRate ? "v" + random.nextInt(calls.size()) : value;
                operations.add(ok(
                        client, Kind.READ, null, readValue == null ? List.of() : List.of(readValue), call[1], call[2]));
            }
        }
        Collections.shuffle(operations, random);
        return History.of(operations);
    }

    private static Operation randomWrite(Random random, String client, String value, long[] call) {
        return switch (random.nextInt(6)) {
            case 0 -> Operation.unknown(client, Kind.WRITE, "k", value, call[1]);
            case 1 -> Operation.failed(client, Kind.WRITE, "k", value, call[1], call[2]);
            default -> ok(client, Kind.WRITE, value, List.of(), call[1], call[2]);
        };
    }
}
