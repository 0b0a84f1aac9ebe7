package io.clusterjar.search.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.search.admin.AdminCommands;
import io.clusterjar.search.aggregate.AggregateCommands;
import io.clusterjar.search.hybrid.HybridCommands;
import io.clusterjar.search.index.Indexes;
import io.clusterjar.search.profile.ProfileCommands;
import io.clusterjar.search.result.SearchCommands;
import io.clusterjar.search.words.WordCommands;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Wraps a group of commands on a cluster node, and spreads those that concern all shards. Others run unchanged. */
public final class ClusterCommands implements CommandGroup {
    /** The handlers that change definitions, which every master has. */
    private static final Set<String> DEFINITIONS = Set.of(
            "FT_CREATE",
            "FT__CREATEIFNX",
            "FT_ALTER",
            "FT__ALTERIFNX",
            "FT_DROPINDEX",
            "FT__DROPINDEXIFX",
            "FT_DROP",
            "FT__DROPIFX",
            "FT_ALIASADD",
            "FT__ALIASADDIFNX",
            "FT_ALIASUPDATE",
            "FT_ALIASDEL",
            "FT__ALIASDELIFX",
            "FT_SYNUPDATE",
            "FT_DICTADD",
            "FT_DICTDEL");

    private final CommandGroup group;
    private final Indexes indexes;
    private final Shards shards;

    public ClusterCommands(CommandGroup group, Indexes indexes, Shards shards) {
        this.group = group;
        this.indexes = indexes;
        this.shards = shards;
    }

    @Override
    public CommandDefinition[] definitions() {
        return group.definitions();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        ShardedRead read = readOf(definition);
        Shards.Step step = shards.step();
        if (step != null) {
            return read == null ? group.run(definition, call) : read.step(call, step);
        } else if (shards.isLocal(call) || call.args().count() < 2) { // the handler reports the missing argument
            return group.run(definition, call);
        } else if (read != null) {
            return shards.gather(call, read.begin(call));
        }
        return DEFINITIONS.contains(definition.name()) ? broadcast(definition, call) : group.run(definition, call);
    }

    private @Nullable ShardedRead readOf(CommandDefinition definition) {
        return switch (definition.name()) {
            case "FT_SEARCH" -> new ShardedSearch((SearchCommands) group, indexes);
            case "FT_AGGREGATE" -> new ShardedAggregate((AggregateCommands) group, indexes);
            case "FT_HYBRID" -> new ShardedHybrid((HybridCommands) group);
            case "FT_PROFILE" -> new ShardedProfile((ProfileCommands) group);
            case "FT_INFO" -> new ShardedInfo((AdminCommands) group);
            case "FT_SPELLCHECK" -> new ShardedSpellCheck((WordCommands) group, indexes);
            case "FT_TAGVALS" -> new ShardedLookup(group, definition, indexes, ShardedLookup::mergeTags);
            case "FT_GET" -> new ShardedLookup(group, definition, indexes, ShardedLookup::mergeDocument);
            case "FT_MGET" -> new ShardedLookup(group, definition, indexes, ShardedLookup::mergeDocuments);
            default -> null;
        };
    }

    /**
     * Applies a change here, then on the other masters. They receive it even if it fails here, so that a repeated
     * {@code FT.CREATE} supplies a master that lacks the index.
     */
    private CallOutcome broadcast(CommandDefinition definition, Call call) {
        shards.requireAvailable(call);
        RespWriter out = call.reply().out();
        int start = out.length();
        try {
            group.run(definition, call);
        } catch (CommandError e) {
            // The other masters do not check the client's key permissions.
            if (!call.canReadAllKeys() || e.text().startsWith("OOM")) {
                throw e;
            }
            out.truncate(start);
            out.error(indexes.config().version().errorText(e));
        }
        byte[] ownReply = Arrays.copyOfRange(out.buffer(), start, out.length());
        out.truncate(start);
        return shards.broadcast(call, (resumed, _) -> {
            resumed.reply().out().raw(ownReply, 0, ownReply.length);
            return resumed.reply().done();
        });
    }
}
