package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ActiveFault;
import io.clusterjar.AtomicReshardStep;
import io.clusterjar.AtomicResharding;
import io.clusterjar.Endpoint;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.NodeState;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.ServerNode;
import io.clusterjar.control.action.ClockChange;
import io.clusterjar.control.action.ClockJump;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ActionResult;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.Target;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Routes that inject, list and heal faults. */
public final class FaultRoutes {
    /** The number of active faults at which the API refuses to inject another. */
    static final int MAX_ACTIVE_FAULTS = 1000;

    record FaultList(
            @JsonPropertyDescription("The active faults, oldest first.")
            List<FaultView> faults) {}

    record FaultResult(
            @JsonPropertyDescription("The fault.") @Nullable FaultView fault,

            @JsonPropertyDescription("The recorded action.") Action action) {}

    record Injected(
            @JsonPropertyDescription("The fault. Null if it has ended, has restored a default, or is one per node.")
            @Nullable
            FaultView fault,

            @JsonPropertyDescription("The new active faults of this kind.")
            List<FaultView> faults,

            @JsonPropertyDescription("The recorded action.") Action action) {}

    record AdvanceMigration(
            @JsonPropertyDescription("A later step than the current one.")
            MigrationStep step) {}

    private record HealAll() implements Operation {
        @Override
        public Forms render() {
            return new Forms("Heal all faults", Quoting.cli("heal"), Code.of("#.healAllKeepingClock();"));
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.PREDICTABLE);
        }
    }

    private FaultRoutes() {}

    /** Throws a 429 error if the deployment has {@link #MAX_ACTIVE_FAULTS} faults. */
    public static void requireCapacity(Session session) {
        if (session.deployment().activeFaults().size() >= MAX_ACTIVE_FAULTS) {
            throw ApiException.tooMany("The deployment has " + MAX_ACTIVE_FAULTS + " active faults; heal some first");
        }
    }

    /** Returns the route declarations. Injecting and healing are not slow routes, so pending waits cannot block them. */
    public static List<Route> routes() {
        return List.of(
                Route.get("/v1/faults", "Lists the active faults, including those injected from Java")
                        .json(
                                FaultList.class,
                                request -> new FaultList(
                                        FaultView.of(request.session().deployment()))),
                Route.post("/v1/faults", "Injects a fault")
                        .created()
                        .json(FaultKinds.request(), Injected.class, (request, body) -> inject(request.session(), body)),
                Route.get("/v1/fault-kinds", "Lists the kinds of fault with their parameters")
                        .json(FaultKinds.KindList.class, _ -> FaultKinds.list()),
                Route.delete("/v1/faults", "Heals all faults and restarts stopped nodes; keeps the clock's settings")
                        .json(ActionResult.class, request -> healAll(request.session())),
                Route.get("/v1/faults/{id}", "Returns an active fault")
                        .json(FaultView.class, request -> FaultView.of(find(request))),
                Route.delete("/v1/faults/{id}", "Heals a fault, or completes a held migration")
                        .json(ActionResult.class, FaultRoutes::heal),
                Route.post("/v1/faults/{id}/advance", "Continues a held migration up to a later step")
                        .slow()
                        .json(AdvanceMigration.class, FaultResult.class, FaultRoutes::advance),
                Route.post("/v1/faults/{id}/cancel", "Abandons a held atomic migration")
                        .slow()
                        .json(ActionResult.class, FaultRoutes::cancel),
                Route.post("/v1/faults/{id}/release", "Delivers the held bus messages, and keeps holding new ones")
                        .json(
                                FaultResult.class,
                                request -> emptyHold(request, HeldMessages::release, FaultCall.Method.RELEASE)),
                Route.post("/v1/faults/{id}/discard", "Discards the held bus messages, and keeps holding new ones")
                        .json(
                                FaultResult.class,
                                request -> emptyHold(request, HeldMessages::discard, FaultCall.Method.DISCARD)),
                Route.post("/v1/connections/reset", "Resets the open connections on some links")
                        .json(
                                LinkSelection.class,
                                ActionResult.class,
                                (request, links) -> links.reset(request.session())));
    }

    private static Injected inject(Session session, Map<?, ?> body) {
        requireCapacity(session);
        FaultRequest request = new FaultRequest(session, body);
        Injection injection = request.resolve();
        FaultValue fault = injection.fault();
        if (fault.type().needsCluster()) {
            session.cluster("The fault " + fault.type().name());
        }
        for (Endpoint node : injection.endpoints("node")) {
            if (fault.kind() == ActiveFault.Kind.CRASH && ((ServerNode) node).state() == NodeState.DOWN) {
                throw ApiException.conflict(node.name() + " is already down");
            }
        }
        try (ClockJump jump = new ClockJump(session)) {
            return apply(session, request, injection, jump);
        }
    }

    private static Injected apply(Session session, FaultRequest request, Injection injection, ClockJump jump) {
        RedisDeployment deployment = session.deployment();
        FaultValue fault = injection.fault();
        long lastId = deployment.activeFaults().stream()
                .mapToLong(ActiveFault::id)
                .max()
                .orElse(0);
        Fault injected = request.attribute(() -> deployment.inject(fault.spec()));
        if (fault.type().target() == Target.CLUSTER_CLOCK) { // these belong to the clock resource
            ClockChange change =
                    fault.has("factor") ? new ClockChange(null, fault.number("factor")) : new ClockChange(true, null);
            return new Injected(null, List.of(), session.actions().add(change));
        }
        FaultView view = FaultView.of(deployment, injected);
        return new Injected(
                view,
                FaultView.listed(deployment)
                        .filter(active -> active.id() > lastId && active.kind() == fault.kind())
                        .map(FaultView::of)
                        .toList(),
                jump.record(new Injection(fault, injection.named(), view == null ? null : view.variable())));
    }

    private static ActionResult healAll(Session session) {
        return TopologyLock.call(session, () -> {
            try (ClockJump jump = new ClockJump(session)) {
                session.deployment().healAllKeepingClock();
                return new ActionResult(jump.record(new HealAll()));
            }
        });
    }

    private static ActionResult heal(Request request) {
        Session session = request.session();
        ActiveFault fault = find(request);
        return fault.kind() == ActiveFault.Kind.MIGRATION
                ? TopologyLock.call(session, () -> close(session, find(request), FaultCall.Method.COMPLETE))
                : close(session, fault, FaultCall.Method.HEAL);
    }

    private static ActionResult close(Session session, ActiveFault fault, FaultCall.Method method) {
        FaultCall call = new FaultCall(method, fault, Fault.class, null);
        try (ClockJump jump = new ClockJump(session)) {
            fault.close();
            return new ActionResult(jump.record(call));
        }
    }

    private static FaultResult advance(Request request, AdvanceMigration body) {
        Session session = request.session();
        return TopologyLock.call(session, () -> {
            ActiveFault fault = find(request);
            MigrationStep current = MigrationStep.of(fault).orElseThrow(() -> wrongKind(fault, "a held migration"));
            AtomicResharding atomic = fault.as(AtomicResharding.class).orElse(null);
            Enum<?> step =
                    atomic == null ? body.step().keyByKey("step") : body.step().atomic("step");
            if (body.step().compareTo(current) <= 0) {
                throw ApiException.invalid(
                        "step",
                        "step=" + Json.name(step) + " must be later than the current step " + Json.name(current));
            }
            Class<? extends Fault> type = atomic == null ? Resharding.class : AtomicResharding.class;
            FaultCall call = new FaultCall(FaultCall.Method.ADVANCE, fault, type, step);
            if (atomic == null) {
                fault.as(Resharding.class).orElseThrow().advanceTo((ReshardStep) step);
            } else {
                atomic.advanceTo((AtomicReshardStep) step);
            }
            return new FaultResult(FaultView.of(fault), session.actions().add(call));
        });
    }

    private static ActionResult cancel(Request request) {
        Session session = request.session();
        return TopologyLock.call(session, () -> {
            ActiveFault fault = find(request);
            AtomicResharding migration =
                    fault.as(AtomicResharding.class).orElseThrow(() -> wrongKind(fault, "a held atomic migration"));
            FaultCall call = new FaultCall(FaultCall.Method.CANCEL, fault, AtomicResharding.class, null);
            migration.cancel();
            return session.record(call);
        });
    }

    private static FaultResult emptyHold(Request request, Consumer<HeldMessages> operation, FaultCall.Method method) {
        ActiveFault fault = find(request);
        operation.accept(fault.as(HeldMessages.class).orElseThrow(() -> wrongKind(fault, "a hold of bus messages")));
        Action action = request.session().actions().add(new FaultCall(method, fault, HeldMessages.class, null));
        return new FaultResult(FaultView.of(fault), action);
    }

    private static ActiveFault find(Request request) {
        long id = request.pathLong("id");
        return FaultView.listed(request.session().deployment())
                .filter(fault -> fault.id() == id)
                .findFirst()
                .orElseThrow(() -> new ApiException(404, "not-found", "id=" + id + " is not an active fault", "id"));
    }

    private static ApiException wrongKind(ActiveFault fault, String expected) {
        return ApiException.conflict("Fault " + fault.id() + " (" + fault.description() + ") is not " + expected);
    }
}
