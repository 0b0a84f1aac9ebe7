package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ActiveFault;
import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.ClusterjarException;
import io.clusterjar.Fault;
import io.clusterjar.control.action.ClockJump;
import io.clusterjar.control.action.CommandLine;
import io.clusterjar.control.http.Fields;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ActionResult;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Operation.Trait;
import io.clusterjar.control.session.Session;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import io.clusterjar.simulation.plan.FaultStep;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Routes that start, show and stop a fault plan. */
public final class ChaosRoutes {

    record StartChaos(
            @JsonPropertyDescription("The steps of a plan, or a mix such as standard.")
            String text,

            @JsonPropertyDescription("The seed from which a mix generates its plan. Default: 1.") @Nullable
            Long seed,

            @JsonPropertyDescription("The cluster time until all is healed. Default: the plan's length; 1m for a mix.")
            @Nullable
            Duration duration,

            @JsonPropertyDescription("The clock's speed during the plan, above 0 and at most 10000.") @Nullable
            Double speed) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ChaosResult(
            @JsonPropertyDescription("The steps, with times relative to the start of the plan.")
            List<String> steps,

            @JsonPropertyDescription("The seed from which a mix generated the steps.")
            long seed,

            @JsonPropertyDescription("The plan as a fault, while it is running.") @Nullable
            FaultView fault,

            @JsonPropertyDescription("The recorded action, if the request started the plan.") @Nullable
            Action action) {}

    private record Start(StartChaos settings, Set<Trait> traits, Code.@Nullable Variable variable)
            implements Operation {
        @Override
        public Forms render() {
            Code spec = Code.of("$.of($)", ChaosSpec.class, settings.text());
            spec = settings.seed() == null ? spec : spec.call("seed", settings.seed());
            spec = settings.duration() == null ? spec : spec.call("duration", settings.duration());
            spec = settings.speed() == null ? spec : spec.call("speed", settings.speed());
            Code java = Code.of("#.chaos($)", spec);
            return new Forms(
                    "Start chaos: " + settings.text(),
                    CommandLine.of("chaos", settings.text())
                            .option("--seed", settings.seed())
                            .option("--duration", settings.duration())
                            .option("--speed", settings.speed())
                            .text(),
                    variable == null ? java.plus(";") : java.assignTo(Chaos.class, variable));
        }
    }

    private ChaosRoutes() {}

    /** Returns the route declarations. */
    public static List<Route> routes() {
        return List.of(
                Route.post("/v1/chaos", "Starts a fault plan or a mix in the background")
                        .created()
                        .json(StartChaos.class, ChaosResult.class, (request, body) -> start(request.session(), body)),
                Route.get("/v1/chaos", "Returns the latest fault plan")
                        .json(ChaosResult.class, request -> result(request.session(), latest(request.session()), null)),
                Route.delete("/v1/chaos", "Stops the running fault plan and heals its faults")
                        .json(ActionResult.class, request -> stop(request.session())));
    }

    private static ChaosResult start(Session session, StartChaos body) {
        Fields.text("text", body.text(), Fields.MAX_PLAN_CHARS);
        FaultSource source = Fields.attribute("text", () -> FaultSource.parse(body.text()));
        if (source instanceof FaultPlan plan) {
            if (plan.steps().isEmpty()) {
                throw ApiException.invalid("text", "text has no step");
            }
            for (FaultStep step : plan.steps()) {
                FaultRequest.requireAllowed("text", FaultValue.of(step.fault()));
                FaultValue.of(step.fault()).clientNames().forEach(name -> session.client("text", name));
            }
        }
        String text =
                Fields.text("text", String.join("; ", source.toString().lines().toList()), Fields.MAX_PLAN_CHARS);
        ChaosSpec spec = settings(ChaosSpec.of(source), body);
        FaultRoutes.requireCapacity(session);
        running(session).ifPresent(other -> {
            throw ApiException.conflict("Another plan is running as fault " + other.id() + "; stop it first");
        });
        Chaos chaos = Fields.attribute("text", () -> session.deployment().chaos(spec));
        FaultView view = FaultView.of(session.deployment(), chaos);

        StartChaos settings = new StartChaos(text, body.seed(), body.duration(), body.speed());
        // Steps resolve their selectors when they start, so another run can hit other nodes.
        Set<Trait> traits = EnumSet.of(Trait.RANDOM);
        chaos.plan().steps().forEach(step -> traits.addAll(Injection.traitsOf(FaultValue.of(step.fault()))));
        return result(
                session,
                chaos,
                session.actions().add(new Start(settings, traits, view == null ? null : view.variable())));
    }

    private static ChaosSpec settings(ChaosSpec defaults, StartChaos body) {
        ChaosSpec spec = body.seed() == null ? defaults : defaults.seed(body.seed());
        spec = body.duration() == null ? spec : spec.duration(Fields.positive("duration", body.duration()));
        Double speed = body.speed();
        return speed == null ? spec : spec.speed(Fields.factor("speed", speed, Fields.MAX_SPEED));
    }

    private static ActionResult stop(Session session) {
        ActiveFault plan = running(session).orElseThrow(() -> ApiException.conflict("No plan is running"));
        FaultCall call = new FaultCall(FaultCall.Method.HEAL, plan, Fault.class, null);
        try (ClockJump jump = new ClockJump(session)) {
            session.deployment().chaos().close();
            return new ActionResult(jump.record(call));
        }
    }

    private static Optional<ActiveFault> running(Session session) {
        return session.deployment().activeFaults().stream()
                .filter(fault -> fault.kind() == ActiveFault.Kind.CHAOS)
                .findFirst();
    }

    private static Chaos latest(Session session) {
        try {
            return session.deployment().chaos();
        } catch (ClusterjarException e) {
            throw session.deployment().isClosed() ? e : ApiException.notFound("No plan has been started");
        }
    }

    private static ChaosResult result(Session session, Chaos chaos, @Nullable Action action) {
        List<String> steps =
                chaos.plan().steps().stream().map(FaultStep::toString).toList();
        return new ChaosResult(steps, chaos.seed(), FaultView.of(session.deployment(), chaos), action);
    }
}
