package io.clusterjar.internal.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.Fault;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.timeline.TimelineRecorder;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.simulation.plan.Selector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The active faults of one deployment. Modified only at safepoints; readable from any thread. */
public final class FaultRegistry {
    /**
     * A registered fault.
     *
     * @param id unique within the deployment and never reused, even after a reset
     * @param value the description, with resolved selectors
     * @param links the affected links, or null if this is not a link, message or request fault
     * @param injectedAtNs a reading of the timeline recorder's clock
     */
    public record Entry(
            long id,
            FaultValue value,
            Fault fault,
            @Nullable Links links,
            long injectedAtNs) {
        public Target target() {
            return value.type().target();
        }

        /** See {@link ActiveFault#sideA}. */
        public List<String> sideA() {
            if (links != null) {
                return names(links.from());
            }
            List<String> endpoints = new ArrayList<>();
            for (Selector selector : value.selectors()) {
                endpoints.addAll(Targets.named(selector));
            }
            return publicNames(endpoints);
        }

        /** See {@link ActiveFault#sideB}. */
        public List<String> sideB() {
            return links == null ? List.of() : names(links.to());
        }

        private static List<String> names(Endpoints endpoints) {
            return endpoints.isAllBut() ? List.of() : publicNames(endpoints.names());
        }

        private static List<String> publicNames(Collection<String> endpoints) {
            List<String> names = new ArrayList<>();
            for (String endpoint : endpoints) {
                names.add(Targets.publicName(endpoint));
            }
            return Collections.unmodifiableList(names);
        }
    }

    private final Deployment deployment;
    private final Launcher launcher;
    /** Oldest first. Some faults may be inactive, such as the pause of a node that has exited. */
    private volatile List<Entry> entries = List.of();

    private long lastId;
    private final AtomicLong disruptionCount = new AtomicLong();

    public FaultRegistry(Deployment deployment) {
        this.deployment = deployment;
        this.launcher = deployment.launcher();
    }

    /** Returns the number of faults ever injected, except those of the cluster clock. Thread-safe. */
    public long disruptionCount() {
        return disruptionCount.get();
    }

    Launcher launcher() {
        return launcher;
    }

    /**
     * Injects a fault and registers it under a new ID, at one safepoint.
     *
     * @param injection returns the fault; must change nothing if it throws
     */
    public <T extends Fault> T inject(FaultValue value, @Nullable Links links, Supplier<T> injection) {
        TimelineRecorder recorder = launcher.recorder();
        return deployment.callAtSafepoint(new Supplier<T>() {
            @Override
            public T get() {
                T injected;
                recorder.setNextFaultId(links == null ? 0 : lastId + 1);
                try {
                    injected = injection.get();
                } finally {
                    recorder.setNextFaultId(0);
                }
                Entry entry = new Entry(++lastId, value, injected, links, recorder.nowNs());
                List<Entry> all = new ArrayList<>(entries);
                all.add(entry);
                entries = all;
                if (entry.target() != Target.CLUSTER_CLOCK) {
                    disruptionCount.incrementAndGet();
                    for (RedisNode node : deployment.embeddedNodes()) {
                        node.data().polls().onFault();
                    }
                }
                recorder.faultHistory()
                        .onInjected(new RecordedFault(entry.fault), entry.id, entry.sideA(), recorder.sinceStartNs());
                return injected;
            }
        });
    }

    /** Unregisters a fault without healing it. Must be called at a safepoint. */
    public void remove(Fault fault) {
        List<Entry> all = new ArrayList<>(entries);
        if (all.removeIf(entry -> entry.fault == fault)) {
            recordHealed(fault);
        }
        entries = all;
    }

    private void recordHealed(Fault fault) {
        launcher.recorder()
                .faultHistory()
                .onHealed(new RecordedFault(fault), launcher.recorder().sinceStartNs());
    }

    /** Returns the active faults, oldest first. Empty once the deployment is closed. */
    public List<Entry> active() {
        List<Entry> active = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.fault.isActive() && !launcher.isClosed()) {
                active.add(entry);
            }
        }
        return active;
    }

    /** Returns the active faults that have one of the targets, oldest first. */
    public List<Fault> activeOn(Target... targets) {
        List<Fault> active = new ArrayList<>();
        for (Entry entry : active()) {
            if (List.of(targets).contains(entry.target())) {
                active.add(entry.fault);
            }
        }
        return active;
    }

    /** Returns the descriptions of the active network faults, oldest first. */
    public List<String> describeNetwork() {
        return active().stream()
                .filter(entry -> entry.target().isNetwork())
                .map(entry -> entry.fault.description())
                .toList();
    }

    /** Heals request faults, then all link and message faults together, then TCP faults. Called at a safepoint. */
    public void healNetwork() {
        activeOn(Target.REQUESTS).forEach(Fault::close);
        List<Fault> rules = activeOn(Target.PARTITION, Target.LINKS, Target.MESSAGES);
        launcher.runtime().network().heal();
        rules.forEach(this::remove);
        activeOn(Target.NETWORK).forEach(Fault::close);
    }

    // ---- node faults

    /**
     * Injects a node fault, which replaces the one with the same kind and node.
     *
     * @param node the target, or null for the whole deployment
     * @param action injects the fault; must change nothing if it throws
     * @param heal reverts the fault
     */
    public Fault inject(FaultValue value, @Nullable Server node, Runnable action, Runnable heal) {
        return new NodeFault(this, value, node, heal, null).inject(action);
    }

    /** Heals any fault of this kind and returns an inactive fault, for callers that set the default value. */
    public Fault clear(FaultValue value, @Nullable Server node, Runnable heal) {
        deployment.atSafepoint(() -> {
            heal.run();
            unregister(value.kind(), node);
        });
        return new NodeFault(this, value, node, heal, null);
    }

    /** Unregisters a node fault that was healed by other means. Must be called at a safepoint. */
    public void unregister(ActiveFault.Kind kind, @Nullable Server node) {
        for (Entry entry : entries) {
            if (entry.fault instanceof NodeFault fault && fault.matches(kind, node)) {
                fault.unregister();
            }
        }
    }

    /** Heals disk and clock faults, operations and a running plan. Must be called at a safepoint. */
    public void healDisksAndClocks(boolean keepClusterClock) {
        for (Entry entry : entries) {
            Target target = entry.target();
            boolean kept = target == Target.NODE
                    || target == Target.MIGRATION
                    || (keepClusterClock && target == Target.CLUSTER_CLOCK);
            if (!kept && !target.isNetwork()) {
                entry.fault.close();
            }
        }
    }

    /** Returns the active node fault with this kind and node, or null. */
    public @Nullable NodeFault find(ActiveFault.Kind kind, @Nullable Server node) {
        for (Entry entry : entries) {
            if (entry.fault instanceof NodeFault fault && fault.matches(kind, node) && fault.isActive()) {
                return fault;
            }
        }
        return null;
    }
}
