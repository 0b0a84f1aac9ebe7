package io.clusterjar.simulation;

import io.clusterjar.ActiveFault;
import io.clusterjar.Fault;
import io.clusterjar.RequestFault;
import io.clusterjar.access.Handles;
import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.access.simulation.RunEvidence;
import io.clusterjar.check.History;
import io.clusterjar.engine.intercept.CommandOutcomes;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.report.ReportText;
import io.clusterjar.runtime.simthread.SimThread;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultStep;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Observes one run for the {@link SanityCheck}s that need no agent. Used only by the thread that has control. */
final class EvidenceCollector {
    /** The advice for a test that has used a real socket. */
    static final String CLIENT_ADVICE = "An ordinary client cannot connect to a simulation. Use run.client(name), the"
            + " Jedis that @SimulatedCluster injects or SimulatedJedis, or run any client with the agent"
            + " (@SimulatedApplication).";

    private static final VarHandle ON_CHECKED = Handles.field(History.class, "onChecked", BiConsumer.class);
    private static final Pattern REAL_CONNECT = Pattern.compile("sun\\.nio\\.ch\\.\\w+\\.\\w*[cC]onnect");
    private static final List<String> FILTERS = List.of("commands", "key", "argument", "pattern");

    /** A fault that takes effect only if it selects a request or a call. */
    private record Trigger(FaultValue value, Fault fault) {}

    private final SimulationSettings settings;
    private final Deployment deployment;
    private final RunEvidence evidence;
    private final CommandOutcomes outcomes =
            new CommandOutcomes(endpoint -> endpoint.startsWith("sentinel-") || endpoint.startsWith("node-"));

    private final List<Trigger> triggers = new ArrayList<>();

    /** The first place at which a task of each class was scheduled, by the name of that class. */
    private final Map<String, String> places = new HashMap<>();

    /** The number of requests before the first fault that needs no match, or -1. */
    private long requestsBeforeFault = -1;

    EvidenceCollector(SimulationSettings settings, Deployment deployment, RunEvidence evidence, History history) {
        this.settings = settings;
        this.deployment = deployment;
        this.evidence = evidence;
        deployment.launcher().requests().setOutcomes(outcomes);
        ON_CHECKED.set(history, (BiConsumer<String, Boolean>) this::onChecked);
    }

    private void onChecked(String problem, boolean hasSeenOperation) {
        evidence.expect(SanityCheck.HISTORY, problem, problem + ".");
        if (hasSeenOperation) {
            evidence.confirm(SanityCheck.HISTORY, problem);
        }
    }

    void onInjected(FaultValue value, Fault fault, boolean hasThreads) {
        if (value.kind() == ActiveFault.Kind.REQUEST || value.kind() == ActiveFault.Kind.CALL) {
            triggers.add(new Trigger(value, fault));
        } else { // a fault that is already over may have closed a connection
            requestsBeforeFault = requestsBeforeFault < 0 ? outcomes.requests() : requestsBeforeFault;
            boolean lasts = settings.workload instanceof AppWorkload application
                    ? !application.hasScenario()
                    : settings.workload.equals(Workload.NONE);
            if (hasThreads || lasts || !settings.invariants.isEmpty()) {
                evidence.confirm(SanityCheck.FAULTS, "");
            }
        }
    }

    /** Returns a task that also records that it has run. {@link Run#schedule} is the caller. */
    Runnable track(Runnable task) {
        String place = places.get(task.getClass().getName());
        if (place == null) {
            place = SimThread.text(new Throwable().getStackTrace()[2]);
            places.put(task.getClass().getName(), place);
            evidence.expect(
                    SanityCheck.SCHEDULED_TASKS,
                    place,
                    "The task that " + place + " schedules never ran, because each run ended earlier. Shorten its"
                            + " delay, raise the duration, or let the test wait for it.");
        }
        String subject = place;
        return () -> {
            evidence.confirm(SanityCheck.SCHEDULED_TASKS, subject);
            if (requestsBeforeFault >= 0) {
                evidence.confirm(SanityCheck.FAULTS, "");
            }
            task.run();
        };
    }

    void onPassed(Set<String> clients) {
        collectFaults();
        outcomes.succeeded().forEach(command -> evidence.confirm(SanityCheck.COMMANDS, command));
        outcomes.rejected()
                .forEach((command, error) ->
                        evidence.expect(SanityCheck.COMMANDS, command, describeRejection(command, error)));
        if (deployment.wasAddressRead() && settings.invariants.isEmpty()) {
            evidence.expect(
                    SanityCheck.CLIENTS,
                    "",
                    "The test called addresses(), uri() or host(), but sent no request. " + CLIENT_ADVICE);
        }
        // JUnit injects the client "jedis" whether or not the test uses it.
        if (!Set.of("jedis").containsAll(clients) || outcomes.requests() > 0) {
            evidence.confirm(SanityCheck.CLIENTS, "");
        }
    }

    private static String describeRejection(String command, String error) {
        boolean mayBeNewer = error.startsWith("ERR unknown") || error.startsWith("ERR syntax");
        return ReportText.escape("The server rejected " + command + " every time: " + error.replaceFirst("\\.$", ""))
                + ". Correct the request"
                + (mayBeNewer ? ", or select the version and the modules that have it." : ".");
    }

    private void collectFaults() {
        List<FaultStep> named = settings.declaredFaults instanceof FaultPlan plan
                ? plan.steps().stream()
                        .filter(step -> FILTERS.stream().anyMatch(FaultValue.of(step.fault())::has))
                        .toList()
                : List.of();
        for (FaultStep step : named) {
            evidence.expect(
                    SanityCheck.STEPS,
                    FaultValue.of(step.fault()).toString(),
                    "The step \"" + step + "\" matched nothing. Check its time, its nth and the commands that the"
                            + " client sends. A pattern must match the whole call, such as \"SET order:*\".");
        }
        boolean hasOtherFaults = switch (settings.declaredFaults) {
            case FaultPlan plan -> plan.steps().size() > named.size();
            case FaultMix mix -> mix.perMinute() > 0;
        };
        if (hasOtherFaults) {
            evidence.expect(
                    SanityCheck.FAULTS,
                    "",
                    "No fault met the workload in any seed. Raise the duration or the number of seeds. If a test returns"
                            + " early, repeat its requests until run.isOver(), with run.sleep(..) between them.");
        }
        for (Trigger trigger : triggers) {
            if (trigger.fault() instanceof RequestFault request
                    ? request.acted() > 0
                    : deployment.instances().calls().hits().containsKey(trigger.value())) {
                evidence.confirm(SanityCheck.STEPS, trigger.value().toString());
                evidence.confirm(SanityCheck.FAULTS, "");
            }
        }
        if (requestsBeforeFault >= 0 && outcomes.requests() > requestsBeforeFault) {
            evidence.confirm(SanityCheck.FAULTS, "");
        }
    }

    /** Returns true if the connection attempt of a real socket has caused a failure, or blocks a thread. */
    static boolean isOfRealSocket(Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        return REAL_CONNECT.matcher(trace.toString()).find();
    }
}
