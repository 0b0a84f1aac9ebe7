package io.clusterjar.control.operation;

import io.clusterjar.AtomicReshardStep;
import io.clusterjar.AtomicResharding;
import io.clusterjar.ClusterNode;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.SlotRange;
import io.clusterjar.control.action.CommandLine;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A migration of slots.
 *
 * @param slots a key, a number of slots or a list of ranges
 * @param heldAt the {@link ReshardStep} or {@link AtomicReshardStep} at which it is held, or null
 * @param outcome what happened, for the description
 * @param variable the variable of a migration that is held
 */
record Migration(
        Object slots,
        List<ClusterNode> sources,
        ClusterNode target,
        boolean atomic,
        @Nullable Enum<?> heldAt,
        String outcome,
        Code.@Nullable Variable variable)
        implements Operation {
    @Override
    public Forms render() {
        Code java = Code.of(
                "#.reshard($)",
                slots instanceof List<?> ranges
                        ? ranges.stream().map(range -> java((SlotRange) range)).toList()
                        : slots);
        java = sources.isEmpty() ? java : java.call("from", sources);
        java = atomic ? java.call("atomically") : java;
        java = heldAt == null ? java.call("to", target) : java.call("to", target, heldAt);
        String cli = CommandLine.of("reshard", "--to", target)
                .option(slots instanceof String ? "--key" : slots instanceof List ? "--range" : "--slots", slots)
                .option("--from", sources)
                .option("--hold-at", heldAt)
                .option("--atomic", atomic)
                .text();
        return new Forms(
                heldAt == null ? "Migrate " + outcome + " to " + target.name() : "Hold a migration: " + outcome,
                cli,
                variable == null
                        ? java.plus(";")
                        : java.assignTo(atomic ? AtomicResharding.class : Resharding.class, variable));
    }

    private static Code java(SlotRange range) {
        return Code.of("new $($, $)", SlotRange.class, range.first(), range.last());
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.CHANGES_TOPOLOGY);
    }
}
