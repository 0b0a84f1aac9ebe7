package io.clusterjar.search.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Indexes;

/** The commands that create, change, describe and drop indexes. */
public final class AdminCommands implements CommandGroup {
    private final Indexes indexes;
    private final IndexWrites writes;
    private final Aliases aliases;
    private final IndexReads reads;
    private final IndexInfo info;

    public AdminCommands(Indexes indexes, CursorCounts cursors) {
        this.indexes = indexes;
        writes = new IndexWrites(indexes);
        aliases = new Aliases(indexes);
        reads = new IndexReads(indexes);
        info = new IndexInfo(indexes, cursors);
    }

    @Override
    public CommandDefinition[] definitions() {
        return AdminCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((AdminCommand) definition) {
            case FT_CREATE -> writes.create(call, Strictness.STRICT);
            case FT__CREATEIFNX, _FT__CREATEIFNX -> writes.create(call, Strictness.LENIENT);
            case FT_ALTER -> writes.alter(call, Strictness.STRICT);
            case FT__ALTERIFNX, _FT__ALTERIFNX -> writes.alter(call, Strictness.LENIENT);
            case FT_DROPINDEX -> writes.dropIndex(call, Strictness.STRICT);
            case FT__DROPINDEXIFX, _FT__DROPINDEXIFX -> writes.dropIndex(call, Strictness.LENIENT);
            case FT_DROP -> writes.drop(call, Strictness.STRICT);
            case FT__DROPIFX -> writes.drop(call, Strictness.LENIENT);
            case FT_ALIASADD -> aliases.add(call, Strictness.STRICT);
            case FT__ALIASADDIFNX, _FT__ALIASADDIFNX -> aliases.add(call, Strictness.LENIENT);
            case FT_ALIASUPDATE, _FT_ALIASUPDATE -> aliases.update(call);
            case FT_ALIASDEL -> aliases.delete(call, Strictness.STRICT);
            case FT__ALIASDELIFX, _FT__ALIASDELIFX -> aliases.delete(call, Strictness.LENIENT);
            case FT_INFO -> info.run(call);
            case FT__LIST -> reads.list(call);
            case FT_TAGVALS -> reads.tagValues(call);
            case FT_GET -> reads.get(call);
            case FT_MGET -> reads.getAll(call);
            case _FT_DEBUG -> reads.debug(call);
            case FT_CONFIG, _FT_CONFIG -> LegacyConfig.run(call);
            case FT_DEL -> DocumentDeletion.run(call, indexes);
            case FT_ADD, _FT_SAFEADD, SEARCH_CLUSTERSET, SEARCH_CLUSTERINFO, SEARCH_CLUSTERREFRESH ->
                throw new CommandError("ERR " + Requests.name(call) + " is not supported by clusterjar");
        };
    }

    /** Checks an {@code FT.INFO} request and returns its index. */
    public Index infoSubject(Call call) {
        return info.subject(call);
    }

    /** Returns this node's part of the numbers of {@code FT.INFO}. */
    public IndexStatistics statistics(Index index) {
        return info.statistics(index);
    }

    /** Replies to {@code FT.INFO} with the totals of a cluster. */
    public CallOutcome info(Call call, IndexStatistics totals) {
        return info.write(call, info.subject(call), totals);
    }
}
