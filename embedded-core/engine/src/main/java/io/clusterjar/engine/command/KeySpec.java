package io.clusterjar.engine.command;

/** The positions of a command's keys, modelled on the key specifications of {@code COMMAND INFO}. */
public sealed interface KeySpec {
    /** Returns the {@link KeyFlag} bits. */
    int flags();

    /** Returns the standard specification that {@code COMMAND INFO} reports. */
    default KeySpec reported() {
        return this;
    }

    /**
     * Every {@code step}th argument of a range.
     *
     * @param index the first key; the command name is 0
     * @param last relative to {@code index}; if negative, relative to the end, where -1 is the last argument
     */
    record Range(int index, int last, int step, int limit, int flags) implements KeySpec {}

    /** A key count at argument {@code index}, followed by the keys, which are {@code step} arguments apart. */
    record Counted(int index, int step, int flags) implements KeySpec {
        public Counted(int index, int flags) {
            this(index, 1, flags);
        }
    }

    /**
     * The keys after {@code keyword}, which is searched from argument {@code from}, or backwards if that is negative.
     */
    record Keyword(String keyword, int from, int last, int step, int limit, int flags) implements KeySpec {}

    /** Keys that only the handler can determine. */
    record Unknown(int flags) implements KeySpec {}

    /** Keys found by a command-specific rule. */
    record Custom(KeySpec reported, KeyRule rule) implements KeySpec {
        @Override
        public int flags() {
            return reported.flags();
        }
    }

    /** A standard specification whose flags depend on the arguments. */
    record Varying(KeySpec reported, KeyRule rule) implements KeySpec {
        @Override
        public int flags() {
            return reported.flags();
        }
    }

    static KeySpec key(int index, int flags) {
        return new Range(index, 0, 1, 0, flags);
    }

    static KeySpec keys(int index, int last, int flags) {
        return new Range(index, last, 1, 0, flags);
    }
}
