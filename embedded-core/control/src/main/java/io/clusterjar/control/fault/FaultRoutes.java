package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ActiveFault;
import io.clusterjar.AtomicReshardStep;
import io.clusterjar.AtomicResharding;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.Network;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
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
import java.util.EnumSet;
import java.util.List;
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
            @JsonPropertyDescription("The fault. Null if it has already ended, or has only restored a default.")
            @Nullable
            FaultView fault,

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

    private record ResetConnections(LinkSelection selection, Code links) implements Operation {
        @Override
        public Forms render() {
            return new Forms(
                    "Reset connections", Json.cli("POST", "/v1/connections/reset", selection), links.plus(".reset();"));
        }
    }

    private record Injection(NewFault spec, Forms render) implements Operation {
        @Override
        public Set<Trait> traits() {
            Set<Trait> traits =
                    switch (spec.kind()) {
                        case PARTITION, ISOLATE -> EnumSet.of(Trait.PREDICTABLE);
                        case CRASH ->
                            EnumSet.of(Fields.isTrue(spec.powerLoss()) ? Trait.LOSES_UNSYNCED_DATA : Trait.PREDICTABLE);
                        case LATENCY, BANDWIDTH, SLICE -> EnumSet.of(Trait.DELAYS);
                        case LOSS, FLAKY -> EnumSet.of(Trait.DELAYS, Trait.RANDOM);
                        default ->
                            spec.effect() != null && spec.effect().delay() != null
                                    ? EnumSet.of(Trait.DELAYS)
                                    : EnumSet.noneOf(Trait.class);
                    };
            if (spec.share() != null) {
                traits.add(Trait.RANDOM);
            }
            return traits;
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
                        .json(NewFault.class, FaultResult.class, FaultRoutes::inject),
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
                        .json(LinkSelection.class, ActionResult.class, FaultRoutes::resetConnections));
    }

    private static FaultResult inject(Request request, NewFault spec) {
        Session session = request.session();
        requireCapacity(session);
        Expression<? extends Fault> fault = FaultInjector.inject(session, spec);
        FaultText text = new FaultText(session, spec);
        FaultView view = FaultView.of(session.deployment(), fault.value());
        Code java = view == null
                ? fault.java().plus(";")
                : fault.java()
                        .assignTo(
                                fault.value() instanceof HeldMessages ? HeldMessages.class : Fault.class,
                                view.variable());
        return new FaultResult(
                view,
                session.actions()
                        .add(new Injection(
                                spec, new Operation.Forms(text.description(fault.value()), text.cli(), java))));
    }

    private static ActionResult healAll(Session session) {
        return TopologyLock.call(session, () -> {
            session.deployment().healAllKeepingClock();
            return session.record(new HealAll());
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
        fault.close();
        return session.record(call);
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

    private static ActionResult resetConnections(Request request, LinkSelection selection) {
        Expression<Network.Link> links = selection.resolve(request.session());
        links.value().reset();
        return request.session().record(new ResetConnections(selection, links.java()));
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
