package io.clusterjar.control.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.AtomicReshardStep;
import io.clusterjar.AtomicResharding;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.ApiException;
import java.util.Optional;

/** The steps at which a slot migration can be held: those of {@link ReshardStep} and {@link AtomicReshardStep}. */
public enum MigrationStep {
    OPENED,
    HALF_MOVED,
    ALL_MOVED,
    TAKEN,
    COPIED,
    HANDOFF;

    /** Returns the step of a held migration. A migration that another thread is starting has none yet. */
    static Optional<MigrationStep> of(ActiveFault fault) {
        return fault.as(Resharding.class)
                .flatMap(Resharding::findStep)
                .map(Enum::name)
                .or(() ->
                        fault.as(AtomicResharding.class).map(held -> held.step().name()))
                .map(MigrationStep::valueOf);
    }

    /** Returns this step of a key-by-key migration, or throws a 400 error for {@code field}. */
    public ReshardStep keyByKey(String field) {
        if (isAtomic()) {
            throw ApiException.invalid(
                    field,
                    field + "=" + Json.name(this)
                            + " is a step of an atomic migration; use opened, half-moved, all-moved or taken");
        }
        return ReshardStep.valueOf(name());
    }

    /** Returns this step of an atomic migration, or throws a 400 error for {@code field}. */
    public AtomicReshardStep atomic(String field) {
        if (!isAtomic()) {
            throw ApiException.invalid(
                    field,
                    field + "=" + Json.name(this) + " is not a step of an atomic migration; use copied or handoff");
        }
        return AtomicReshardStep.valueOf(name());
    }

    private boolean isAtomic() {
        return this == COPIED || this == HANDOFF;
    }
}
