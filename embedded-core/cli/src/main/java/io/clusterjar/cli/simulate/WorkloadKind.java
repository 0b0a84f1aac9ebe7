package io.clusterjar.cli.simulate;

import io.clusterjar.check.Checker;
import io.clusterjar.check.CounterChecker;
import io.clusterjar.check.LinearizabilityChecker;
import io.clusterjar.check.ListChecker;
import io.clusterjar.check.Models;
import io.clusterjar.check.RegisterChecker;
import io.clusterjar.check.SetChecker;
import io.clusterjar.simulation.Workload;
import io.clusterjar.simulation.WritesBesideNodes;
import java.util.Locale;
import java.util.Optional;

/** The values of {@code --workload}, each with the checkers that understand its history. */
enum WorkloadKind {
    WRITES,
    SET,
    REGISTER,
    COUNTER,
    LIST,
    NONE;

    Workload workload() {
        return switch (this) {
            case WRITES -> new WritesBesideNodes();
            case SET -> new ClientWorkload("SMEMBERS %k", "SADD %k %v");
            case REGISTER -> new ClientWorkload("GET %k", "SET %k %v");
            case COUNTER -> new ClientWorkload("GET %k", "INCR %k");
            case LIST -> new ClientWorkload("LRANGE %k 0 -1", "RPUSH %k %v");
            case NONE -> Workload.NONE;
        };
    }

    /** Returns true if the workload has a configurable number of clients that both read and write. */
    boolean hasClients() {
        return this != WRITES && this != NONE;
    }

    /** Returns the checker of the data type, or empty if the workload does not read. */
    Optional<Checker> historyChecker() {
        return switch (this) {
            case SET -> Optional.of(new SetChecker());
            case REGISTER -> Optional.of(new RegisterChecker());
            case COUNTER -> Optional.of(new CounterChecker());
            case LIST -> Optional.of(new ListChecker());
            case WRITES, NONE -> Optional.empty();
        };
    }

    /** Returns the linearizability search for the data type, or empty if the workload does not read. */
    Optional<Checker> linearizabilityChecker() {
        return switch (this) {
            case SET -> Optional.of(new LinearizabilityChecker<>(Models.set()));
            case REGISTER -> Optional.of(new LinearizabilityChecker<>(Models.register()));
            case COUNTER -> Optional.of(new LinearizabilityChecker<>(Models.counter()));
            case LIST -> Optional.of(new LinearizabilityChecker<>(Models.list()));
            case WRITES, NONE -> Optional.empty();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
