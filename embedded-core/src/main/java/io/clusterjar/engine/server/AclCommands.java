package io.clusterjar.engine.server;

import io.clusterjar.command.AclCategory;
import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandRow;
import io.clusterjar.command.Help;
import io.clusterjar.command.Reply;
import io.clusterjar.command.Words;
import io.clusterjar.engine.Command;
import io.clusterjar.engine.EngineCall;
import io.clusterjar.engine.acl.BadRule;
import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.acl.Rules;
import io.clusterjar.engine.acl.Selector;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.protocol.Args;
import io.clusterjar.time.RandomSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The handlers of the {@code ACL} subcommands. */
final class AclCommands implements CommandGroup {
    private static final int DEFAULT_BITS = 256;
    private static final int BITS_LIMIT = 4096;
    private static final int SHOWN_NAME_LIMIT = 128;

    private final ConfiguredUsers configured;
    private final DenialLog log;

    AclCommands(ConfiguredUsers configured, DenialLog log) {
        this.configured = configured;
        this.log = log;
    }

    @Override
    public CommandRow[] rows() {
        return AclCommand.values();
    }

    @Override
    public CallOutcome run(CommandRow row, Call made) {
        EngineCall call = EngineCall.of(made);
        requireKnown((AclCommand) row, call.args());
        Reply reply = call.reply();
        Collection<User> users = users(call).all();
        return switch ((AclCommand) row) {
            case ACL_WHOAMI -> reply.bulk(call.session().user().name());
            case ACL_USERS -> all(reply, users.stream().map(User::name).toList());
            case ACL_LIST -> all(reply, users.stream().map(User::toString).toList());
            case ACL_CAT -> categories(call);
            case ACL_GETUSER -> show(reply, users(call).find(call.args().text(2)));
            case ACL_SETUSER -> change(call);
            case ACL_DELUSER -> remove(call);
            case ACL_DRYRUN -> tryOut(call);
            case ACL_GENPASS -> madeUpPassword(call);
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
    private static void requireKnown(AclCommand row, Args args) {
        boolean one = row == AclCommand.ACL_CAT || row == AclCommand.ACL_GENPASS || row == AclCommand.ACL_LOG;
        if (one && args.count() > 3) {
            throw CommandError.wrongSubcommand(args);
        }
    }

    private static Users users(EngineCall call) {
        return call.engine().access().users();
    }

    private static CallOutcome all(Reply reply, List<String> texts) {
        reply.array(texts.size());
        texts.forEach(reply::bulk);
        return reply.done();
    }

    // ---- users

    private static CallOutcome show(Reply reply, @Nullable User user) {
        if (user == null) {
            return reply.nullBulk();
        }
        reply.map(6);
        reply.bulk("flags");
        reply.set(user.flags().size());
        user.flags().forEach(reply::bulk);
        reply.bulk("passwords");
        all(reply, user.passwords());
        show(reply, user.selectors().get(0));
        reply.bulk("selectors");
        reply.array(user.selectors().size() - 1);
        for (Selector selector : user.selectors().subList(1, user.selectors().size())) {
            reply.map(3);
            show(reply, selector);
        }
        return reply.done();
    }

    private static void show(Reply reply, Selector selector) {
        reply.bulk("commands");
        reply.bulk(selector.commandRules());
        reply.bulk("keys");
        reply.bulk(selector.keyRules());
        reply.bulk("channels");
        reply.bulk(selector.channelRules());
    }

    private static CallOutcome change(EngineCall call) {
        String name = call.args().text(2);
        if (Rules.hasBlanks(name)) {
            throw new CommandError("ERR Usernames can't contain spaces or null characters");
        }
        List<String> rules = new ArrayList<>();
        for (int word = 3; word < call.args().count(); word++) {
            rules.add(call.args().text(word));
        }
        boolean hearsAll;
        try {
            hearsAll = users(call).change(name, rules);
        } catch (BadRule e) {
            throw new CommandError("ERR " + e.text());
        }
        User user = users(call).find(name);
        if (!hearsAll && user != null) {
            ConfiguredUsers.expelSubscribers(call.engine(), user);
        }
        return call.reply().ok();
    }

    private static CallOutcome remove(EngineCall call) {
        Args args = call.args();
        for (int word = 2; word < args.count(); word++) {
            if (args.text(word).equals(Users.DEFAULT)) {
                throw new CommandError("ERR The 'default' user cannot be removed");
            }
        }
        int removed = 0;
        for (int word = 2; word < args.count(); word++) {
            User user = users(call).remove(args.text(word));
            if (user != null) {
                ConfiguredUsers.expel(call.engine(), user);
                removed++;
            }
        }
        return call.reply().integer(removed);
    }

    private static CallOutcome tryOut(EngineCall call) {
        Args words = call.args();
        User user = users(call).find(words.text(2));
        if (user == null) {
            throw new CommandError("ERR User '" + words.text(2) + "' not found");
        }
        Args line = new Args();
        line.reset(words.buffer());
        for (int word = 3; word < words.count(); word++) {
            line.add(words.offset(word), words.length(word));
        }
        Command command = call.engine().commands().find(line);
        if (command == null) {
            throw new CommandError("ERR Command '" + line.text(0) + "' not found");
        } else if (!command.spec().takes(line.count())) {
            throw new CommandError("ERR wrong number of arguments for '" + command.name() + "' command");
        }
        Denial denial = user.judge(command, line);
        return denial == null ? call.reply().ok() : call.reply().bulk(denial.fullText());
    }

    // ---- other subcommands

    private static CallOutcome categories(EngineCall call) {
        if (call.args().count() == 2) {
            return all(call.reply(), AclCategory.NAMES);
        }
        String wanted = call.args().text(2);
        int category = AclCategory.named(wanted);
        if (category == 0) {
            throw new CommandError(
                    "ERR Unknown category '" + wanted.substring(0, Math.min(SHOWN_NAME_LIMIT, wanted.length())) + "'");
        }
        List<String> names = new ArrayList<>();
        call.engine().commands().all().forEach(command -> collect(names, command, category));
        return all(call.reply(), names);
    }

    private static void collect(List<String> names, Command command, int category) {
        if ((command.spec().categories() & category) != 0) {
            names.add(command.name());
        }
        command.children().forEach(child -> collect(names, child, category));
    }

    private static CallOutcome madeUpPassword(EngineCall call) {
        int bits = DEFAULT_BITS;
        if (call.args().count() > 2) {
            long wanted = Words.integer(call.args(), 2);
            if (wanted <= 0 || wanted > BITS_LIMIT) {
                throw new CommandError("ERR ACL GENPASS argument must be the number of bits for the output password, a "
                        + "positive number up to " + BITS_LIMIT);
            }
            bits = (int) wanted;
        }
        RandomSource chance = call.random().secret();
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < (bits + 3) / 4; i++) {
            password.append(Character.forDigit(chance.nextInt(16), 16));
        }
        return call.reply().bulk(password.toString());
    }
}
