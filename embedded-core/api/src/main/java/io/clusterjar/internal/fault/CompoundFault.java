package io.clusterjar.internal.fault;

import io.clusterjar.Fault;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A fault that consists of others, and is active while any of them is. */
final class CompoundFault implements Fault {
    private final FaultValue fault;
    private final List<Fault> parts;
    private final @Nullable FaultRegistry registry;

    private CompoundFault(FaultValue fault, List<Fault> parts, @Nullable FaultRegistry registry) {
        this.fault = fault;
        this.parts = List.copyOf(parts);
        this.registry = registry;
    }

    static Fault of(FaultValue fault, List<Fault> parts) {
        return new CompoundFault(fault, parts, null);
    }

    /** Returns the result of a step whose selector matched nothing. */
    static Fault inactive(FaultValue fault) {
        return of(fault, List.of());
    }

    /** Returns a fault that has its own ID and is listed until it is closed. */
    static Fault registered(FaultRegistry registry, FaultValue fault, List<Fault> parts) {
        return registry.inject(fault, null, () -> new CompoundFault(fault, parts, registry));
    }

    @Override
    public void close() {
        FaultRegistry listing = registry;
        if (listing == null) {
            parts.forEach(Fault::close);
        } else {
            listing.launcher().ifOpen(() -> {
                parts.forEach(Fault::close);
                listing.remove(this);
            });
        }
    }

    @Override
    public boolean isActive() {
        return parts.stream().anyMatch(Fault::isActive);
    }

    @Override
    public String description() {
        return fault.toString();
    }

    @Override
    public String toString() {
        return description();
    }
}
