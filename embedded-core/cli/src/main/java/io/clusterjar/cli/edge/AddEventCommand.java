package io.clusterjar.cli.edge;

import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.edge.internal.options.EdgeOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** The command {@code edge add-event}. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Add an event to the outbox of a running machine.",
            "It succeeds once the event is fsynced, and does not wait for the central server."
        },
        footer = {
            "",
            "Example:",
            "  clusterjar edge add-event item=tea cents=250 --member a:6379 --member-tls-directory admin"
        })
final class AddEventCommand implements Callable<Integer> {
    private final Context context;
    private final CommandSpec spec;

    @Parameters(arity = "1..*", paramLabel = "NAME=VALUE", description = "The fields of the event.")
    private List<String> fields = new ArrayList<>();

    private AddEventCommand(Context context) {
        this.context = context;
        spec = CommandSpec.forAnnotatedObject(this);
        EdgeFlags.addTo(spec, EdgeOptions.MEMBER);
    }

    static void addTo(CommandSpec edge, Context context) {
        edge.addSubcommand("add-event", new AddEventCommand(context).spec);
    }

    @Override
    public Integer call() {
        List<String> namesAndValues = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (String field : fields) {
            List<String> parts = List.of(field.split("=", 2));
            if (parts.size() < 2 || parts.get(0).isEmpty()) {
                throw new UsageException("the field '" + field + "' must have the form NAME=VALUE");
            } else if (!names.add(parts.get(0))) {
                throw new UsageException("the field '" + parts.get(0) + "' is given twice");
            }
            namesAndValues.addAll(parts);
        }
        context.out().println(EdgeFlags.<String>callMember(spec, context, member -> {
            member.addEvent(namesAndValues);
            return "Added the event to the outbox.";
        }));
        return ExitCode.OK;
    }
}
