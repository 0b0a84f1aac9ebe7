package io.clusterjar.cli.edge;

import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Table;
import io.clusterjar.cli.support.Text;
import io.clusterjar.edge.internal.options.EdgeOptions;
import io.clusterjar.edge.internal.remote.RemoteMachine;
import io.clusterjar.edge.internal.remote.SiteStatus;
import io.clusterjar.edge.internal.remote.SiteStatus.Condition;
import io.clusterjar.edge.internal.remote.SiteStatus.Copy;
import io.clusterjar.edge.internal.remote.SiteStatus.MachineState;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The command {@code edge status}. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Show the health of a running machine, or of all machines in its site.",
            "It lists the role and the lag of each copy, and waits at most 20s."
        },
        footer = {
            "",
            "Exit codes:",
            "  0  Every machine is ready, without reasons.",
            "  1  The member does not answer, or refuses the login.",
            "  2  The command line is invalid.",
            "  3  A machine has a reason or does not report its health. Those that report it are ready.",
            "  4  A machine is not ready.",
            "",
            "Example:",
            "  clusterjar edge status --member a:6379 --member-tls-directory admin"
        })
final class EdgeStatusCommand implements Callable<Integer> {
    private enum Verdict {
        HEALTHY(0),
        UNKNOWN(1),
        DEGRADED(3),
        NOT_READY(4);

        final int exitCode;

        Verdict(int exitCode) {
            this.exitCode = exitCode;
        }
    }

    private final Context context;
    private final CommandSpec spec;

    @Option(names = "--json", description = "Print one line of JSON.")
    private boolean json;

    private EdgeStatusCommand(Context context) {
        this.context = context;
        spec = CommandSpec.forAnnotatedObject(this);
        EdgeFlags.addTo(spec, EdgeOptions.MEMBER);
    }

    static void addTo(CommandSpec edge, Context context) {
        edge.addSubcommand("status", new EdgeStatusCommand(context).spec);
    }

    @Override
    public Integer call() {
        SiteStatus site = EdgeFlags.callMember(spec, context, RemoteMachine::status);
        Verdict verdict = verdictOf(site);
        if (json) {
            context.out().println(Json.write(toJson(site, verdict)));
        } else {
            print(site);
        }
        return verdict.exitCode;
    }

    private static Verdict verdictOf(SiteStatus site) {
        List<Condition> all =
                site.machines().stream().map(MachineState::condition).toList();
        if (all.stream().noneMatch(Condition::isReported)) {
            return Verdict.UNKNOWN;
        } else if (all.stream().anyMatch(condition -> condition.isReported() && !condition.isReady())) {
            return Verdict.NOT_READY;
        }
        return all.stream().allMatch(Condition.HEALTHY::equals) ? Verdict.HEALTHY : Verdict.DEGRADED;
    }

    private void print(SiteStatus site) {
        for (MachineState machine : site.machines()) {
            Long events = machine.outboxEvents();
            context.out()
                    .println(Text.line(machine.address()
                            + (machine.name() == null ? "" : " " + machine.name())
                            + ": " + label(machine.condition())
                            + (events == null ? "" : ", " + Text.count(events, "event") + " in the outbox")));
            for (int i = 0; i < machine.reasons().size(); i++) {
                String reason = machine.reasons().get(i);
                String code = machine.reasonCodes().get(i);
                context.out().println(Text.line("  ! " + reason + " [" + code + "]"));
            }
            Table copies = new Table();
            for (Copy copy : machine.copies()) {
                Long keys = copy.keys();
                copies.row(
                        "",
                        copy.node(),
                        "port " + copy.port(),
                        copy.role(),
                        copy.slots() == null ? "" : "slots " + copy.slots(),
                        keys == null ? "" : Text.count(keys, "key"),
                        link(copy));
            }
            copies.print(context.out());
        }
    }

    private static String link(Copy copy) {
        if (copy.master() == null) {
            return "";
        }
        Long lagBytes = copy.lagBytes();
        Long ageMs = copy.dataAgeMs();
        String lag = lagBytes == null ? "lag unknown" : "lag " + Text.count(lagBytes, "byte");
        return "follows " + copy.master() + ", " + (Objects.equals(copy.linkUp(), true) ? lag : "link down")
                + (ageMs == null ? "" : ", last contact " + ageMs / 1000 + "s ago");
    }

    private static ObjectNode toJson(SiteStatus site, Verdict verdict) {
        ObjectNode root = Json.object().put("state", label(verdict));
        ArrayNode machines = root.putArray("machines");
        for (MachineState machine : site.machines()) {
            Condition condition = machine.condition();
            ObjectNode entry = machines.addObject()
                    .put("address", machine.address())
                    .put("name", machine.name())
                    .put("state", label(condition))
                    .put("live", ifReported(condition, condition != Condition.NOT_LIVE))
                    .put("ready", ifReported(condition, condition.isReady()))
                    .put("outboxEvents", machine.outboxEvents());
            entry.set("reasons", Json.array(machine.reasons()));
            entry.set("reasonCodes", Json.array(machine.reasonCodes()));
            ArrayNode copies = entry.putArray("copies");
            for (Copy copy : machine.copies()) {
                copies.addObject()
                        .put("node", copy.node())
                        .put("port", copy.port())
                        .put("role", copy.role())
                        .put("slots", copy.slots())
                        .put("keys", copy.keys())
                        .put("master", copy.master())
                        .put("linkUp", copy.linkUp())
                        .put("lagBytes", copy.lagBytes())
                        .put("dataAgeMs", copy.dataAgeMs());
            }
        }
        return root;
    }

    private static @Nullable Boolean ifReported(Condition condition, boolean value) {
        return condition.isReported() ? Boolean.valueOf(value) : null;
    }

    private static String label(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
