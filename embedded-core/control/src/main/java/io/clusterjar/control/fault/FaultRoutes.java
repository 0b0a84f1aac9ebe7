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
import io.clusterjar.control.fault.Actions.ActionResult;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Routes that inject, list and heal faults. */
public final class FaultRoutes {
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

    private FaultRoutes() {}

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
                                request -> emptyHold(request, HeldMessages::release, "release", "Release")),
                Route.post("/v1/faults/{id}/discard", "Discards the held bus messages, and keeps holding new ones")
                        .json(
                                FaultResult.class,
                                request -> emptyHold(request, HeldMessages::discard, "discard", "Discard")),
                Route.post("/v1/connections/reset", "Resets the open connections on some links")
                        .json(LinkSelection.class, ActionResult.class, FaultRoutes::resetConnections));
    }

    private static FaultResult inject(Request request, NewFault spec) {
        Session session = request.session();
        FaultVariables variables = FaultVariables.of(session);
        variables.requireCapacity();
        Expression<? extends Fault> fault = FaultInjector.inject(session, spec);
        FaultText text = new FaultText(session, spec);
        FaultVariables.Declared declared = variables.declare(fault, text.description(fault.value()), text.cli());
        return new FaultResult(declared.fault(), declared.action());
    }

    private static ActionResult healAll(Session session) {
        return TopologyLock.call(session, () -> {
            session.deployment().healAllKeepingClock();
            return Actions.result(
                    session, "Heal all faults", session.variable() + ".healAllKeepingClock();", Quoting.cli("heal"));
        });
    }

    private static ActionResult heal(Request request) {
        Session session = request.session();
        ActiveFault fault = find(request);
        return fault.kind() == ActiveFault.Kind.MIGRATION
                ? TopologyLock.call(session, () -> close(session, find(request), "Complete the migration: "))
                : close(session, fault, "Heal ");
    }

    private static ActionResult close(Session session, ActiveFault fault, String verb) {
        String description = verb + FaultDescriptions.shorten(fault.description());
        String java = FaultVariables.of(session).statement(fault, Fault.class, "close");
        fault.close();
        return Actions.result(session, description, java, Quoting.cli("heal", Long.toString(fault.id())));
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
            String java = FaultVariables.of(session).statement(fault, type, "advanceTo", step);
            if (atomic == null) {
                fault.as(Resharding.class).orElseThrow().advanceTo((ReshardStep) step);
            } else {
                atomic.advanceTo((AtomicReshardStep) step);
            }
            String cli = Json.cli("POST", path(fault, "advance"), body);
            return new FaultResult(
                    FaultView.of(fault),
                    Actions.add(session, "Continue the migration: " + fault.description(), java, cli));
        });
    }

    private static ActionResult cancel(Request request) {
        Session session = request.session();
        return TopologyLock.call(session, () -> {
            ActiveFault fault = find(request);
            AtomicResharding migration =
                    fault.as(AtomicResharding.class).orElseThrow(() -> wrongKind(fault, "a held atomic migration"));
            String java = FaultVariables.of(session).statement(fault, AtomicResharding.class, "cancel");
            migration.cancel();
            return Actions.result(
                    session,
                    "Cancel the migration: " + fault.description(),
                    java,
                    Quoting.cli("api", "POST", path(fault, "cancel")));
        });
    }

    private static FaultResult emptyHold(
            Request request, Consumer<HeldMessages> operation, String method, String verb) {
        Session session = request.session();
        ActiveFault fault = find(request);
        operation.accept(fault.as(HeldMessages.class).orElseThrow(() -> wrongKind(fault, "a hold of bus messages")));
        Action action = Actions.add(
                session,
                verb + " the messages of: " + fault.description(),
                FaultVariables.of(session).statement(fault, HeldMessages.class, method),
                Quoting.cli("api", "POST", path(fault, method)));
        return new FaultResult(FaultView.of(fault), action);
    }

    private static ActionResult resetConnections(Request request, LinkSelection selection) {
        Expression<Network.Link> links = selection.resolve(request.session());
        links.value().reset();
        return Actions.result(
                request.session(),
                "Reset connections",
                links.source("reset") + ";",
                Json.cli("POST", "/v1/connections/reset", selection));
    }

    private static ActiveFault find(Request request) {
        long id = request.pathLong("id");
        return FaultView.listed(request.session().deployment())
                .filter(fault -> fault.id() == id)
                .findFirst()
                .orElseThrow(() -> new ApiException(404, "not-found", "No active fault has id=" + id, "id"));
    }

    private static String path(ActiveFault fault, String operation) {
        return "/v1/faults/" + fault.id() + "/" + operation;
    }

    private static ApiException wrongKind(ActiveFault fault, String expected) {
        return ApiException.conflict("Fault " + fault.id() + " (" + fault.description() + ") is not " + expected);
    }
}
