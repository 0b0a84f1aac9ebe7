package io.clusterjar.simulation;

import io.clusterjar.check.Invariant;
import io.clusterjar.check.InvariantViolation;
import java.util.function.Consumer;

/**
 * A watch and the name of its invariant. Only a failed assertion counts as a violation of that invariant. Otherwise the
 * shrinker could mistake a watch that crashes on a smaller cluster for the original failure.
 */
record NamedWatch(String invariant, Invariant.Watch watch) {
    void invoke(Consumer<Invariant.Watch> callback) {
        try {
            callback.accept(watch);
        } catch (AssertionError e) {
            throw new InvariantViolation(invariant, String.valueOf(e), e);
        }
    }
}
