package io.clusterjar.engine.introspection;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Implements {@code COMMAND} and its subcommands. */
public final class CommandCommands implements CommandGroup {
    private final CommandTable commandTable;
    private final CommandDocs docs = new CommandDocs();

    public CommandCommands(CommandTable commandTable) {
        this.commandTable = commandTable;
    }

    @Override
    public CommandDefinition[] definitions() {
        return CommandCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        EngineCall engineCall = EngineCall.of(call);
        return switch ((CommandCommand) definition) {
            case COMMAND -> infoOfAll(engineCall);
            case COMMAND_COUNT -> call.reply().integer(commandTable.commands().size());
            case COMMAND_INFO -> info(engineCall);
            case COMMAND_DOCS -> docs(engineCall);
            case COMMAND_LIST -> list(engineCall);
            case COMMAND_GETKEYS -> keys(engineCall, false);
            case COMMAND_GETKEYSANDFLAGS -> keys(engineCall, true);
            case COMMAND_HELP -> Help.reply(call, "COMMAND");
        };
    }

    private CallOutcome infoOfAll(EngineCall call) {
        List<Command> commands = commandTable.commands();
        CommandDescription description = new CommandDescription(commandTable, docs, call.reply(), call.profile());
        call.reply().array(commands.size());
        commands.forEach(description::info);
        return call.reply().done();
    }

    private CallOutcome info(EngineCall call) {
        if (call.args().count() == 2) {
            return infoOfAll(call);
        }
        CommandDescription description = new CommandDescription(commandTable, docs, call.reply(), call.profile());
        call.reply().array(call.args().count() - 2);
        for (int i = 2; i < call.args().count(); i++) {
            Command command = commandTable.find(call.args().text(i));
            if (command == null) {
                call.reply().nullBulk();
            } else {
                description.info(command);
            }
        }
        return call.reply().done();
    }

    private CallOutcome docs(EngineCall call) {
        List<Command> commands = new ArrayList<>();
        if (call.args().count() == 2) {
            commands.addAll(commandTable.commands());
        }
        for (int i = 2; i < call.args().count(); i++) {
            Command command = commandTable.find(call.args().text(i));
            if (command != null) {
                commands.add(command);
            }
        }
        CommandDescription description = new CommandDescription(commandTable, docs, call.reply(), call.profile());
        call.reply().map(commands.size());
        commands.forEach(description::docs);
        return call.reply().done();
    }

    private CallOutcome list(EngineCall call) {
        List<String> names = new ArrayList<>();
        Predicate<Command> filter = filter(call.args());
        for (Command command : commandTable.commands()) {
            collect(names, command, filter);
        }
        return call.reply().texts(names);
    }

    private static void collect(List<String> names, Command command, Predicate<Command> filter) {
        if (filter.test(command)) {
            names.add(command.name());
        }
        command.children().forEach(child -> collect(names, child, filter));
    }

    private Predicate<Command> filter(Args args) {
        if (args.count() == 2) {
            return _ -> true;
        }
        if (args.count() != 5 || !args.is(2, "filterby")) {
            throw CommandError.syntax();
        }
        if (args.is(3, "module")) {
            String module = args.text(4);
            return command -> module.equals(command.spec().module());
        }
        if (args.is(3, "aclcat")) {
            int category = commandTable.category(args.text(4));
            return command -> (command.spec().categories() & category) != 0;
        }
        if (args.is(3, "pattern")) {
            byte[] pattern = args.copy(4);
            return command -> Glob.matches(pattern, Bytes.latin1(command.name()), true);
        }
        throw CommandError.syntax();
    }

    private CallOutcome keys(EngineCall call, boolean withFlags) {
        Args args = call.args();
        Args request = new Args();
        request.reset(args.buffer());
        for (int i = 2; i < args.count(); i++) {
            request.add(args.offset(i), args.length(i));
        }
        Command command = commandTable.find(request);
        if (command == null) {
            throw new CommandError("ERR Invalid command specified");
        }
        if (!command.hasKeys() || onlyChannels(command)) {
            throw new CommandError("ERR The command has no key arguments");
        }
        if (!command.spec().acceptsArgCount(request.count())) {
            throw new CommandError("ERR Invalid number of arguments specified for command");
        }
        KeyFinder finder = new KeyFinder();
        int count = finder.find(command.spec(), request);
        if (count == 0 && !command.has(CommandFlag.NO_MANDATORY_KEYS)) {
            throw new CommandError("ERR Invalid arguments specified for command");
        }
        Reply reply = call.reply();
        CommandDescription description = new CommandDescription(commandTable, docs, reply, call.profile());
        reply.array(count);
        for (int i = 0; i < count; i++) {
            int argIndex = finder.argIndex(i);
            if (withFlags) {
                reply.array(2);
            }
            reply.bulk(request.buffer(), request.offset(argIndex), request.length(argIndex));
            if (withFlags) {
                description.keyFlags(finder.flags(i, command.spec(), request));
            }
        }
        return reply.done();
    }

    private static boolean onlyChannels(Command command) {
        return !command.spec().keys().isEmpty()
                && command.spec().keys().stream().allMatch(spec -> (spec.flags() & KeyFlag.NOT_KEY) != 0);
    }
}
