package io.clusterjar.engine.introspection;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes the {@code COMMAND INFO} and {@code COMMAND DOCS} entries of a command. */
public final class CommandDescription {
    /** The flags that {@code COMMAND INFO} reports, in its order. */
    private static final int[] FLAGS = {
        CommandFlag.WRITE,
        CommandFlag.READONLY,
        CommandFlag.DENYOOM,
        CommandFlag.ADMIN,
        CommandFlag.PUBSUB,
        CommandFlag.NOSCRIPT,
        CommandFlag.BLOCKING,
        CommandFlag.LOADING,
        CommandFlag.STALE,
        CommandFlag.SKIP_MONITOR,
        CommandFlag.SKIP_SLOWLOG,
        CommandFlag.ASKING,
        CommandFlag.FAST,
        CommandFlag.NO_AUTH,
        CommandFlag.NO_ASYNC_LOADING,
        CommandFlag.NO_MULTI,
        CommandFlag.ALLOW_BUSY,
        CommandFlag.NO_MANDATORY_KEYS,
        CommandFlag.MOVABLEKEYS
    };

    private final CommandTable table;
    private final CommandDocs commandDocs;
    private final Reply reply;
    private final ServerProfile profile;

    CommandDescription(CommandTable table, CommandDocs commandDocs, Reply reply, ServerProfile profile) {
        this.table = table;
        this.profile = profile;
        this.commandDocs = commandDocs;
        this.reply = reply;
    }

    CallOutcome info(Command command) {
        CommandSpec spec = command.spec();
        LegacyKeys legacy = LegacyKeys.of(spec.keys());
        reply.array(10);
        reply.bulk(spec.name());
        reply.integer(spec.arity());
        flags(spec.flags() | (legacy.movable() ? CommandFlag.MOVABLEKEYS : 0), spec.module() != null);
        reply.integer(legacy.first());
        reply.integer(legacy.last());
        reply.integer(legacy.step());
        List<String> categories = table.categoryNames(spec.categories());
        reply.set(categories.size());
        categories.forEach(category -> reply.status("@" + category));
        CommandDocs.Doc doc = commandDocs.of(spec);
        List<String> tips = doc.tips();
        reply.set(tips.size());
        tips.forEach(reply::bulk);
        reply.set(spec.keys().size());
        for (int i = 0; i < spec.keys().size(); i++) {
            keySpec(spec.keys().get(i), doc.keyNote(i));
        }
        if (command.children().isEmpty()) {
            reply.set(0);
        } else {
            reply.array(command.children().size());
        }
        command.children().forEach(this::info);
        return reply.done();
    }

    private void flags(int flags, boolean ofModule) {
        List<String> names = new ArrayList<>();
        for (int flag : FLAGS) {
            if ((flags & flag) != 0) {
                boolean renamed = flag == CommandFlag.SKIP_SLOWLOG && profile.has(AdminFeature.COMMAND_LOG);
                names.add(renamed ? "skip_commandlog" : CommandFlag.NAMES.get(Integer.numberOfTrailingZeros(flag)));
            }
            if (flag == CommandFlag.DENYOOM && ofModule) {
                names.add("module");
            }
        }
        reply.set(names.size());
        names.forEach(reply::status);
    }

    private static List<String> names(int bits, List<String> all) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if ((bits >> i & 1) != 0) {
                names.add(all.get(i));
            }
        }
        return names;
    }

    /** Writes key flags with Redis' names and order. */
    void keyFlags(int flags) {
        List<String> names = names(flags, KeyFlag.NAMES);
        reply.set(names.size());
        names.forEach(reply::status);
    }

    private void keySpec(KeySpec declared, @Nullable String note) {
        KeySpec spec = declared.reported();
        reply.map(note == null ? 3 : 4);
        if (note != null) {
            reply.field("notes", note);
        }
        reply.bulk("flags");
        keyFlags(spec.flags());
        reply.bulk("begin_search");
        switch (spec) {
            case KeySpec.Range range -> {
                index(range.index());
                findRange(range.last(), range.step(), range.limit());
            }
            case KeySpec.Counted counted -> {
                index(counted.index());
                reply.bulk("find_keys");
                search("keynum", 3);
                number("keynumidx", 0);
                number("firstkey", 1);
                number("keystep", counted.step());
            }
            case KeySpec.Keyword keyword -> {
                search("keyword", 2);
                reply.field("keyword", keyword.keyword().toUpperCase(Locale.ROOT));
                number("startfrom", keyword.from());
                findRange(keyword.last(), keyword.step(), keyword.limit());
            }
            case KeySpec.Unknown _, KeySpec.Custom _, KeySpec.Varying _ -> {
                search("unknown", 0);
                reply.bulk("find_keys");
                search("unknown", 0);
            }
        }
    }

    private void index(int index) {
        search("index", 1);
        number("index", index);
    }

    private void findRange(int last, int step, int limit) {
        reply.bulk("find_keys");
        search("range", 3);
        number("lastkey", last);
        number("keystep", step);
        number("limit", limit);
    }

    private void search(String type, int pairs) {
        reply.map(2);
        reply.field("type", type);
        reply.bulk("spec");
        reply.map(pairs);
    }

    private void number(String name, int value) {
        reply.bulk(name);
        reply.integer(value);
    }

    CallOutcome docs(Command command) {
        CommandDocs.Doc doc = commandDocs.of(command.spec());
        List<CommandArgument> arguments = doc.arguments();
        String module = command.spec().module();
        String[] texts = {
            "summary",
            doc.summary(),
            "since",
            doc.since(),
            "group",
            module == null ? doc.group() : "module",
            "complexity",
            doc.complexity(),
            "module",
            module == null ? "" : module
        };
        String[] deprecation = {"deprecated_since", doc.deprecatedSince(), "replaced_by", doc.replacedBy()};
        reply.bulk(command.name());
        reply.map(count(texts)
                + (doc.docFlags().isEmpty() ? 0 : 1)
                + count(deprecation)
                + (doc.history().isEmpty() ? 0 : 1)
                + (arguments.isEmpty() ? 0 : 1)
                + (command.children().isEmpty() ? 0 : 1));
        texts(texts);
        if (!doc.docFlags().isEmpty()) {
            reply.bulk("doc_flags");
            reply.set(doc.docFlags().size());
            doc.docFlags().forEach(reply::status);
        }
        texts(deprecation);
        if (!doc.history().isEmpty()) {
            history(doc.history());
        }
        if (!arguments.isEmpty()) {
            reply.bulk("arguments");
            CommandArgument.write(reply, arguments);
        }
        if (!command.children().isEmpty()) {
            reply.bulk("subcommands");
            reply.map(command.children().size());
            command.children().forEach(this::docs);
        }
        return reply.done();
    }

    private void history(List<CommandDocs.Note> history) {
        reply.bulk("history");
        reply.set(history.size());
        for (CommandDocs.Note change : history) {
            reply.array(2);
            reply.bulk(change.subject());
            reply.bulk(change.text());
        }
    }

    private static int count(String[] texts) {
        int pairs = 0;
        for (int i = 1; i < texts.length; i += 2) {
            pairs += texts[i].isEmpty() ? 0 : 1;
        }
        return pairs;
    }

    private void texts(String[] texts) {
        for (int i = 1; i < texts.length; i += 2) {
            if (!texts[i].isEmpty()) {
                reply.bulk(texts[i - 1]);
                reply.bulk(texts[i]);
            }
        }
    }
}
