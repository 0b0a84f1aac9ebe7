package io.clusterjar.control.fault;

import io.clusterjar.ActiveFault;
import io.clusterjar.AtomicResharding;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.Resharding;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The variables that the Java of a session's actions declares for faults. A fault has none if Java code or another
 * fault injected it, or if its action has left the log. It is then looked up by its description, because its ID can
 * differ in a replay. Thread-safe.
 */
public final class FaultVariables implements SessionState {
    /** The number of active faults at which the API refuses to inject another. */
    static final int MAX_ACTIVE_FAULTS = 1000;

    private static final List<Class<? extends Fault>> SPECIFIC_TYPES =
            List.of(HeldMessages.class, Resharding.class, AtomicResharding.class);

    private final Session session;
    private final Map<Long, Long> actionIdsByFaultId = new HashMap<>();

    /** An injected fault with its action. {@code fault} is null if it has already ended. */
    public record Declared(@Nullable FaultView fault, Action action) {}

    private FaultVariables(Session session) {
        this.session = session;
    }

    /** Returns the variables of a session. */
    public static FaultVariables of(Session session) {
        return session.state(FaultVariables.class, FaultVariables::new);
    }

    /** Throws a 429 error if the deployment has {@link #MAX_ACTIVE_FAULTS} faults. */
    public void requireCapacity() {
        if (session.deployment().activeFaults().size() >= MAX_ACTIVE_FAULTS) {
            throw ApiException.tooMany("The deployment has " + MAX_ACTIVE_FAULTS + " active faults; heal some first");
        }
    }

    /** Logs the injection of a fault, and declares a variable unless the fault has one or has already ended. */
    public synchronized Declared declare(Expression<? extends Fault> injection, String description, String cli) {
        Optional<ActiveFault> active = session.deployment().activeFault(injection.value());
        FaultView view = active.map(FaultView::of).orElse(null);
        if (view == null || hasVariable(view.id())) {
            return new Declared(view, Actions.add(session, description, injection.java() + ";", cli));
        }
        String type = SPECIFIC_TYPES.stream()
                .filter(candidate -> candidate.isInstance(injection.value()))
                .map(Class::getSimpleName)
                .findFirst()
                .orElse("Fault");
        String java = type + " fault" + view.id() + " = " + injection.java() + ";";
        Action action = Actions.add(session, description, java, cli);
        actionIdsByFaultId
                .keySet()
                .retainAll(session.deployment().activeFaults().stream()
                        .map(ActiveFault::id)
                        .collect(Collectors.toSet()));
        actionIdsByFaultId.put(view.id(), action.id());
        return new Declared(view, action);
    }

    /**
     * Returns the statement that calls a method of a fault. Call it before the method, which may change the fault's
     * description.
     *
     * @param type the type that declares the method
     */
    synchronized String statement(ActiveFault fault, Class<? extends Fault> type, String method, Object... arguments) {
        if (hasVariable(fault.id())) {
            return new Expression<>(fault, "fault" + fault.id()).source(method, arguments) + ";";
        }
        String narrowing =
                type == Fault.class ? "" : ".flatMap(active -> active.as(" + type.getSimpleName() + ".class))";
        return session.variable() + ".activeFaults().stream().filter(active -> active.description().equals("
                + Quoting.java(fault.description()) + ")).findFirst()" + narrowing + ".ifPresent(found -> "
                + new Expression<>(fault, "found").source(method, arguments) + ");";
    }

    private boolean hasVariable(long faultId) {
        Long actionId = actionIdsByFaultId.get(faultId);
        return actionId != null && session.actions().contains(actionId);
    }
}
