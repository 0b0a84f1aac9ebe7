package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandHistogram;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.profile.AdminFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The handlers of the {@code LATENCY} subcommands. */
final class LatencyCommands {
    private LatencyCommands() {}

    static CallOutcome latest(Call call, LatencyMonitor monitor) {
        Reply reply = call.reply();
        boolean totals = call.has(AdminFeature.LATENCY_TOTALS);
        reply.array(monitor.events().size());
        for (LatencyMonitor.Event event : monitor.events()) {
            reply.array(totals ? 6 : 4);
            reply.bulk(event.name());
            reply.integer(event.latest().timeSeconds());
            reply.integer(event.latest().latencyMs());
            reply.integer(event.maxMs());
            if (totals) {
                reply.integer(event.sumMs());
                reply.integer(event.count());
            }
        }
        return reply.done();
    }

    static CallOutcome history(Call call, LatencyMonitor monitor) {
        LatencyMonitor.Event event = monitor.event(call.args().text(2));
        List<LatencyMonitor.Sample> samples = event == null ? List.of() : event.samples();
        Reply reply = call.reply();
        reply.array(samples.size());
        for (LatencyMonitor.Sample sample : samples) {
            reply.array(2);
            reply.integer(sample.timeSeconds());
            reply.integer(sample.latencyMs());
        }
        return reply.done();
    }

    static CallOutcome reset(Call call, LatencyMonitor monitor) {
        if (call.args().count() == 2) {
            return call.reply().integer(monitor.resetAll());
        }
        int removed = 0;
        for (int i = 2; i < call.args().count(); i++) {
            removed += monitor.reset(call.args().text(i)) ? 1 : 0;
        }
        return call.reply().integer(removed);
    }

    static CallOutcome graph(Call call, LatencyMonitor monitor) {
        LatencyMonitor.Event event = monitor.event(call.args().text(2));
        if (event == null) {
            throw new CommandError(
                    "ERR No samples available for event '" + call.args().text(2) + "'");
        }
        return call.reply().verbatim(LatencyGraph.of(event, call.nowMs() / 1000));
    }

    static CallOutcome histogram(CommandTable commandTable, EngineCall call) {
        List<Command> commands = new ArrayList<>();
        if (call.args().count() == 2) {
            for (Command command : commandTable.commands()) {
                addCalled(commands, command);
            }
        }
        for (int i = 2; i < call.args().count(); i++) {
            Command command = commandTable.find(call.args().text(i));
            if (command != null) {
                addCalled(commands, command);
            }
        }
        Reply reply = call.reply();
        reply.map(commands.size());
        for (Command command : commands) {
            reply.bulk(command.name());
            distribution(reply, Objects.requireNonNull(command.histogram()));
        }
        return reply.done();
    }

    private static void addCalled(List<Command> commands, Command command) {
        if (command.histogram() != null) {
            commands.add(command);
        }
        command.children().forEach(child -> addCalled(commands, child));
    }

    /** Writes the cumulative histogram, omitting bounds that add no calls. */
    private static void distribution(Reply reply, CommandHistogram histogram) {
        List<Long> pairs = new ArrayList<>();
        long before = 0;
        for (int i = 0; i < CommandHistogram.BOUNDS; i++) {
            long cumulative = histogram.cumulativeCount(i);
            if (cumulative > before) {
                pairs.add(CommandHistogram.boundMicros(i));
                pairs.add(cumulative);
            }
            before = cumulative;
        }
        reply.map(2);
        reply.field("calls", before);
        reply.bulk("histogram_usec");
        reply.map(pairs.size() / 2);
        pairs.forEach(reply::integer);
    }
}
