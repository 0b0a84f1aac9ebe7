package io.clusterjar.control.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Quoting;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A change of the clock's settings, and the body of its request. */
public record ClockChange(
        @JsonPropertyDescription("Freezes or unfreezes the clock.") @Nullable
        Boolean frozen,

        @JsonPropertyDescription("Cluster seconds per real second, above 0 and at most 10000.") @Nullable
        Double speed)
        implements Operation {
    /** Freezes first and unfreezes last, so that no time passes at an unwanted speed. */
    @Override
    public Forms render() {
        List<Forms> steps = new ArrayList<>();
        if (speed != null) {
            String factor = BigDecimal.valueOf(speed).stripTrailingZeros().toPlainString();
            steps.add(new Forms(
                    "Set the clock's speed to " + factor + "x",
                    Quoting.cli("clock", "speed", factor),
                    Code.of("#.clock().speed($);", speed)));
        }
        if (frozen != null && frozen) {
            steps.addFirst(
                    new Forms("Freeze the clock", Quoting.cli("clock", "freeze"), Code.of("#.clock().freeze();")));
        } else if (frozen != null) {
            steps.add(new Forms(
                    "Unfreeze the clock", Quoting.cli("clock", "unfreeze"), Code.of("#.clock().unfreeze();")));
        }
        return new Forms(
                steps.stream().map(Forms::description).collect(Collectors.joining(". ")),
                steps.size() == 1 ? steps.getFirst().cli() : Json.cli("PUT", "/v1/clock", this),
                steps.stream().flatMap(step -> step.java().stream()).toList());
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.PREDICTABLE);
    }
}
