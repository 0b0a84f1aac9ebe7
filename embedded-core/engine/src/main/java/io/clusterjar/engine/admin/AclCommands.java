package io.clusterjar.engine.admin;

import io.clusterjar.engine.acl.AclRuleException;
import io.clusterjar.engine.acl.AclSelector;
import io.clusterjar.engine.acl.AclSyntax;
import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The handlers of the {@code ACL} subcommands. */
final class AclCommands implements CommandGroup {
    private static final int DEFAULT_BITS = 256;
    private static final int BITS_LIMIT = 4096;
    private static final int SHOWN_NAME_LIMIT = 128;

    private final AccessControl access;
    private final CommandTable commands;
    private final ConfiguredUsers configured;
    private final AclLog log;

    AclCommands(AccessControl access, CommandTable commands, ConfiguredUsers configured, AclLog log) {
        this.access = access;
        this.commands = commands;
        this.configured = configured;
        this.log = log;
    }

    @Override
    public CommandDefinition[] definitions() {
        return AclCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call baseCall) {
        EngineCall call = EngineCall.of(baseCall);
        checkArgCount((AclCommand) definition, call.args());
        Reply reply = call.reply();
        Collection<User> users = users().all();
        return switch ((AclCommand) definition) {
            case ACL_WHOAMI -> reply.bulk(call.session().user().name());
            case ACL_USERS -> reply.texts(users.stream().map(User::name).toList());
            case ACL_LIST -> reply.texts(users.stream().map(User::toString).toList());
            case ACL_CAT -> categories(call);
            case ACL_GETUSER -> write(reply, users().find(call.args().text(2)));
            case ACL_SETUSER -> setUser(call);
            case ACL_DELUSER -> deleteUsers(call);
            case ACL_DRYRUN -> dryRun(call);
            case ACL_GENPASS -> generatePassword(call);
            case ACL_LOG -> log.run(call);
            case ACL_LOAD -> {
                configured.reload();
                yield reply.ok();
            }
            case ACL_SAVE -> {
                configured.save();
                yield reply.ok();
            }
            case ACL, ACL_HELP -> Help.reply(call, "ACL");
        };
    }

    /** Rejects extra arguments of subcommands that take at most one. */
    private static void checkArgCount(AclCommand definition, Args args) {
        boolean takesOneArg = definition == AclCommand.ACL_CAT
                || definition == AclCommand.ACL_GENPASS
                || definition == AclCommand.ACL_LOG;
        if (takesOneArg && args.count() > 3) {
            throw CommandError.wrongSubcommand(args);
        }
    }

    private Users users() {
        return access.users();
    }

    // ---- users

    private static CallOutcome write(Reply reply, @Nullable User user) {
        if (user == null) {
            return reply.nullBulk();
        }
        int databaseFields = user.selectors().getFirst().databaseRules() == null ? 0 : 1;
        reply.map(6 + databaseFields);
        reply.bulk("flags");
        reply.set(user.flags().size());
        user.flags().forEach(reply::bulk);
        reply.bulk("passwords");
        reply.texts(user.passwords());
        write(reply, user.selectors().getFirst());
        reply.bulk("selectors");
        reply.array(user.selectors().size() - 1);
        for (AclSelector selector : user.selectors().subList(1, user.selectors().size())) {
            reply.map(3 + databaseFields);
            write(reply, selector);
        }
        return reply.done();
    }

    private static void write(Reply reply, AclSelector selector) {
        reply.field("commands", selector.commandRules());
        reply.field("keys", selector.keyRules());
        reply.field("channels", selector.channelRules());
        String databases = selector.databaseRules();
        if (databases != null) {
            reply.field("databases", databases);
        }
    }

    private CallOutcome setUser(EngineCall call) {
        String name = call.args().text(2);
        if (AclSyntax.hasWhitespace(name)) {
            throw new CommandError("ERR Usernames can't contain spaces or null characters");
        }
        List<String> rules = call.args().texts(3);
        boolean keepsChannels;
        try {
            keepsChannels = users().setUser(name, rules);
        } catch (AclRuleException e) {
            throw new CommandError("ERR " + e.text());
        }
        User user = users().find(name);
        if (!keepsChannels && user != null) {
            configured.disconnectSubscribers(user);
        }
        return call.reply().ok();
    }

    private CallOutcome deleteUsers(EngineCall call) {
        Args args = call.args();
        for (int index = 2; index < args.count(); index++) {
            if (args.text(index).equals(Users.DEFAULT)) {
                throw new CommandError("ERR The 'default' user cannot be removed");
            }
        }
        int removed = 0;
        for (int index = 2; index < args.count(); index++) {
            User user = users().remove(args.text(index));
            if (user != null) {
                configured.disconnect(user);
                removed++;
            }
        }
        return call.reply().integer(removed);
    }

    private CallOutcome dryRun(EngineCall call) {
        Args args = call.args();
        User user = users().find(args.text(2));
        if (user == null) {
            throw new CommandError("ERR User '" + args.text(2) + "' not found");
        }
        Args request = new Args();
        request.reset(args.buffer());
        for (int index = 3; index < args.count(); index++) {
            request.add(args.offset(index), args.length(index));
        }
        Command command = commands.find(request);
        if (command == null) {
            throw new CommandError("ERR Command '" + request.text(0) + "' not found");
        } else if (!command.spec().acceptsArgCount(request.count())) {
            throw new CommandError("ERR wrong number of arguments for '" + command.name() + "' command");
        }
        Denial denial = user.checkPermissions(command, request, call.session().database());
        return denial == null ? call.reply().ok() : call.reply().bulk(denial.fullText());
    }

    // ---- other subcommands

    private CallOutcome categories(EngineCall call) {
        if (call.args().count() == 2) {
            return call.reply().texts(commands.categoryNames(-1));
        }
        String requested = call.args().text(2);
        int category = commands.category(requested);
        if (category == 0) {
            throw new CommandError("ERR Unknown category '"
                    + requested.substring(0, Math.min(SHOWN_NAME_LIMIT, requested.length())) + "'");
        }
        List<String> names = new ArrayList<>();
        commands.all().forEach(command -> collect(names, command, category));
        return call.reply().texts(names);
    }

    private static void collect(List<String> names, Command command, int category) {
        if ((command.spec().categories() & category) != 0) {
            names.add(command.name());
        }
        command.children().forEach(child -> collect(names, child, category));
    }

    private static CallOutcome generatePassword(EngineCall call) {
        int bits = DEFAULT_BITS;
        if (call.args().count() > 2) {
            long requested = NumericArgs.parseLong(call.args(), 2);
            if (requested <= 0 || requested > BITS_LIMIT) {
                throw new CommandError("ERR ACL GENPASS argument must be the number of bits for the output password, a "
                        + "positive number up to " + BITS_LIMIT);
            }
            bits = (int) requested;
        }
        RandomSource random = call.random().secret();
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < Math.ceilDiv(bits, 4); i++) {
            password.append(Character.forDigit(random.nextInt(16), 16));
        }
        return call.reply().bulk(password.toString());
    }
}
