package io.clusterjar.check;

import io.clusterjar.internal.check.PersistentCollections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Models of Redis data types for {@link LinearizabilityChecker}.
 *
 * @since 0.1.0
 */
public final class Models {
    private Models() {}

    /**
     * {@return a model of {@code GET}, {@code SET} and {@code DEL}} Values may repeat. The state is a list of at most
     * one value.
     */
    public static Model<List<String>> register() {
        return new RegisterModel();
    }

    /** {@return a model of {@code INCRBY} and {@code GET}} */
    public static Model<Long> counter() {
        return new CounterModel();
    }

    /** {@return a model of {@code SADD}, {@code SMEMBERS} and {@code DEL}} */
    public static Model<Set<String>> set() {
        return new SetModel();
    }

    /** {@return a model of {@code RPUSH}, {@code LRANGE 0 -1} and {@code DEL}} */
    public static Model<List<String>> list() {
        return new ListModel();
    }

    private static String argument(Operation operation) {
        String argument = operation.argument();
        if (argument == null) {
            throw new IllegalArgumentException("argument=null in " + operation);
        }
        return argument;
    }

    private static boolean hasResult(Operation operation) {
        return operation.outcome() == Outcome.OK;
    }

    private static final class RegisterModel implements Model<List<String>> {
        @Override
        public List<String> initial() {
            return List.of();
        }

        @Override
        public @Nullable List<String> step(List<String> state, Operation operation) {
            return switch (operation.kind()) {
                case WRITE -> List.of(argument(operation));
                case DELETE -> List.of();
                default -> !hasResult(operation) || state.equals(operation.result()) ? state : null;
            };
        }

        @Override
        public boolean knows(Kind kind) {
            return kind == Kind.READ || kind == Kind.WRITE || kind == Kind.DELETE;
        }
    }

    private static final class CounterModel implements Model<Long> {
        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public @Nullable Long step(Long state, Operation operation) {
            String result = hasResult(operation) ? operation.value() : null;
            if (operation.kind() == Kind.INCREMENT) {
                long next = state + Long.parseLong(argument(operation));
                return result == null || Long.parseLong(result) == next ? Long.valueOf(next) : null;
            }
            long read = result == null ? 0 : Long.parseLong(result);
            return !hasResult(operation) || read == state ? state : null;
        }

        @Override
        public boolean knows(Kind kind) {
            return kind == Kind.INCREMENT || kind == Kind.COUNT;
        }
    }

    private static final class SetModel implements Model<Set<String>> {
        @Override
        public Set<String> initial() {
            return PersistentCollections.PersistentSet.EMPTY;
        }

        @Override
        public @Nullable Set<String> step(Set<String> state, Operation operation) {
            if (operation.kind() == Kind.DELETE) {
                return PersistentCollections.PersistentSet.EMPTY;
            }
            if (operation.kind() == Kind.ADD) {
                return members(state).with(argument(operation));
            }
            return !hasResult(operation) || state.equals(new HashSet<>(operation.result())) ? state : null;
        }

        /** Converts a state that the caller may have created. */
        private static PersistentCollections.PersistentSet members(Set<String> state) {
            if (state instanceof PersistentCollections.PersistentSet members) {
                return members;
            }
            PersistentCollections.PersistentSet members = PersistentCollections.PersistentSet.EMPTY;
            for (String member : state) {
                members = members.with(member);
            }
            return members;
        }

        @Override
        public boolean knows(Kind kind) {
            return kind == Kind.ADD || kind == Kind.MEMBERS || kind == Kind.DELETE;
        }
    }

    private static final class ListModel implements Model<List<String>> {
        @Override
        public List<String> initial() {
            return PersistentCollections.PersistentList.EMPTY;
        }

        @Override
        public @Nullable List<String> step(List<String> state, Operation operation) {
            if (operation.kind() == Kind.DELETE) {
                return PersistentCollections.PersistentList.EMPTY;
            }
            if (operation.kind() == Kind.APPEND) {
                List<String> next = elements(state).with(argument(operation));
                String length = hasResult(operation) ? operation.value() : null;
                return length == null || Integer.parseInt(length) == next.size() ? next : null;
            }
            return !hasResult(operation) || state.equals(operation.result()) ? state : null;
        }

        /** Converts a state that the caller may have created. */
        private static PersistentCollections.PersistentList elements(List<String> state) {
            if (state instanceof PersistentCollections.PersistentList elements) {
                return elements;
            }
            PersistentCollections.PersistentList elements = PersistentCollections.PersistentList.EMPTY;
            for (String element : state) {
                elements = elements.with(element);
            }
            return elements;
        }

        @Override
        public boolean knows(Kind kind) {
            return kind == Kind.APPEND || kind == Kind.ELEMENTS || kind == Kind.DELETE;
        }
    }
}
