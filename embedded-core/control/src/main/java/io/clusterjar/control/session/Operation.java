package io.clusterjar.control.session;

import java.util.List;
import java.util.Set;

/**
 * What an action did, as an immutable value. Its description, Java and command line are rendered from it, and the
 * JUnit export reads it to decide how to repeat it.
 */
public interface Operation {
    /** The properties of an operation that matter to a test that repeats it. */
    enum Trait {
        /** The test does not repeat the operation itself, because it repeats its consequences. */
        IMPLIED,
        /** The outcome of the writes that follow is the same in every run. */
        PREDICTABLE,
        /** Moves a client to another side of a partition. */
        PLACES_CLIENT,
        /** Delays traffic or requests. */
        DELAYS,
        /** Affects different connections or packets in each run. */
        RANDOM,
        /** Moves slots or changes the set of nodes, which needs a running clock. */
        CHANGES_TOPOLOGY,
        /** Sends commands, which may write or change roles. */
        RUNS_COMMANDS,
        /** Its Java throws if a node refuses the command. */
        REFUSABLE,
        /** Got no usable reply, so its Java is only a comment. */
        UNANSWERED,
        /** Discards the file data that has not been synced. */
        LOSES_UNSYNCED_DATA
    }

    /**
     * The forms of an operation.
     *
     * @param description an imperative sentence
     * @param cli the command line
     * @param java the statements
     */
    record Forms(String description, String cli, List<Code> java) {
        /** Creates the forms of an operation with one statement. */
        public Forms(String description, String cli, Code statement) {
            this(description, cli, List.of(statement));
        }
    }

    /** Renders the operation. The result does not depend on the current state of the deployment. */
    Forms render();

    /** Returns the traits. */
    default Set<Trait> traits() {
        return Set.of();
    }
}
