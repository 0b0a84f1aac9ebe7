package io.clusterjar.search.aggregate;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Numbers;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Indexes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * FT.AGGREGATE and FT.CURSOR on one node. A cluster calls {@link #parse} and {@link #shardUntilTimeout} on every
 * master, and {@link #finish} on the node of the client.
 */
public final class AggregateCommands implements CommandGroup {
    private enum Command implements CommandDefinition {
        FT_AGGREGATE,
        FT_CURSOR
    }

    private final Indexes indexes;
    private final Cursors cursors;

    public AggregateCommands(Indexes indexes, Timers timers) {
        this.indexes = indexes;
        this.cursors = new Cursors(timers);
        indexes.onDropped(cursors::removeAll);
    }

    @Override
    public CommandDefinition[] definitions() {
        return Command.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((Command) definition) {
            case FT_AGGREGATE -> {
                AggregateRequest request = parse(call);
                yield finish(call, request, List.of(shardUntilTimeout(call, request, _ -> true)));
            }
            case FT_CURSOR -> cursor(call);
        };
    }

    /** Parses the arguments of FT.AGGREGATE. */
    public AggregateRequest parse(Call call) {
        requireArguments(call.args(), 3, "FT.AGGREGATE");
        return AggregateRequest.parse(call.args(), 2, indexes.config());
    }

    /**
     * Matches and loads this node's documents whose keys pass the filter. If the configuration allows it, a timeout
     * ends the rows with a warning, which the final step turns into an error if its reply cannot carry it.
     */
    public ShardRows shardUntilTimeout(Call call, AggregateRequest request, Predicate<byte[]> keyFilter) {
        return new ShardStep(call, request, indexes.requireForQuery(call, request.indexName())).run(keyFilter);
    }

    /**
     * Runs the whole pipeline over the rows of all shards, without a cursor and without replying.
     *
     * @param hasWarnings true if the reply has a place for warnings
     */
    public Batch evaluate(Call call, AggregateRequest request, List<ShardRows> shards, boolean hasWarnings) {
        Work work = finalWork(call, request, shards);
        Pipeline pipeline = pipeline(request, shards, work);
        long maxRows = indexes.config().maxAggregateResults();
        return new Batch(
                pipeline,
                maxRows,
                work,
                indexes.config(),
                hasWarnings && request.options().returnsOnTimeout());
    }

    private Pipeline pipeline(AggregateRequest request, List<ShardRows> shards, Work work) {
        return new Pipeline(request, shards, work, indexes.config().version());
    }

    /** The rows that a shard has loaded before a timeout get a new budget, or none of them would reach the reply. */
    private Work finalWork(Call call, AggregateRequest request, List<ShardRows> shards) {
        StepBudget steps = shards.stream().anyMatch(ShardRows::hasTimedOut)
                ? indexes.config().budget(request.options().timeoutMs())
                : request.options().budget();
        return new Work(call, steps);
    }

    private static boolean hasWarnings(Call call) {
        return call.reply().out().version() != 2;
    }

    /** Runs the pipeline over the rows of all shards, and replies with its result or the first part of it. */
    public CallOutcome finish(Call call, AggregateRequest request, List<ShardRows> shards) {
        if (!request.withCursor()) {
            evaluate(call, request, shards, hasWarnings(call)).write(call.reply());
            return call.reply().done();
        }
        Work work = finalWork(call, request, shards);
        Pipeline pipeline = pipeline(request, shards, work);
        Index index = indexes.requireForQuery(call, request.indexName());
        long id = cursors.newId(index, indexes.config().indexCursorLimit(), call.random());
        return read(call, new Cursor(id, index, request, pipeline, work));
    }

    /** Opens a cursor over each source without reading it, and returns their IDs. A failure leaves none open. */
    public List<Long> openCursors(Call call, AggregateRequest request, List<ShardRows> sources) {
        Index index = indexes.requireForQuery(call, request.indexName());
        List<Long> ids = new ArrayList<>();
        try {
            for (ShardRows source : sources) {
                Work work = new Work(call, request.options().budget());
                long id = cursors.newId(index, indexes.config().indexCursorLimit(), call.random());
                cursors.park(new Cursor(id, index, request, pipeline(request, List.of(source), work), work));
                ids.add(id);
            }
        } catch (CommandError failure) {
            ids.forEach(id -> cursors.take(index, id));
            throw failure;
        }
        return ids;
    }

    /** Returns the number of open cursors of an index. */
    public int cursorCount(Index index) {
        return cursors.count(index);
    }

    /** Deletes every cursor. */
    public void clearCursors() {
        cursors.clear();
    }

    private CallOutcome cursor(Call call) {
        Args args = call.args();
        requireArguments(args, 4, "FT.CURSOR");
        Index index = indexes.require(call, args.text(2));
        long id = integer(args, 3, "Bad cursor ID");
        if (args.is(1, "read")) {
            return resume(call, index, id);
        } else if (args.is(1, "del")) {
            return cursors.take(index, id) == null
                    ? call.reply().error("Cursor does not exist")
                    : call.reply().ok();
        } else if (args.is(1, "gc")) {
            return call.reply().integer(0); // Timers and drops have already deleted every stale cursor.
        }
        throw new CommandError("Unknown subcommand");
    }

    private CallOutcome resume(Call call, Index index, long id) {
        long rows = requestedRows(call.args());
        Cursor cursor = cursors.take(index, id);
        if (cursor == null) {
            throw new CommandError("Cursor not found, id: " + id);
        }
        if (rows > 0) {
            cursor.rowsPerRead = rows;
        }
        cursor.work.renew(call, indexes.config().budget(cursor.options.timeoutMs()));
        return read(call, cursor);
    }

    /** Returns the COUNT of FT.CURSOR READ, where 0 keeps that of the read before. */
    private static long requestedRows(Args args) {
        if (args.count() == 4) {
            return 0;
        } else if (!args.is(4, "count") || args.count() > 6) {
            throw new SearchError(
                    ErrorCode.ARG_UNRECOGNIZED, "Unknown argument `" + args.text(args.is(4, "count") ? 6 : 4) + "`");
        }
        requireArguments(args, 6, "FT.CURSOR");
        return integer(args, 5, "Bad value for COUNT: `" + args.text(5) + "`");
    }

    /** Replies with the next rows. The cursor stays open only if the read succeeds and more rows may follow. */
    private CallOutcome read(Call call, Cursor cursor) {
        boolean warnsOfTimeout = hasWarnings(call) && cursor.options.returnsOnTimeout();
        if (warnsOfTimeout) {
            cursor.work.allowOvertime(indexes.config().budget(cursor.options.timeoutMs()));
        }
        Batch batch = new Batch(cursor.pipeline, cursor.rowsPerRead, cursor.work, indexes.config(), warnsOfTimeout);
        call.reply().array(2);
        batch.write(call.reply());
        if (batch.isLast()) {
            return call.reply().integer(0);
        }
        cursors.park(cursor);
        return call.reply().integer(cursor.id);
    }

    private static long integer(Args args, int index, String error) {
        if (!Numbers.isLong(args.buffer(), args.offset(index), args.length(index))) {
            throw new CommandError(error);
        }
        return Numbers.parseLong(args.buffer(), args.offset(index), args.length(index));
    }

    private static void requireArguments(Args args, int count, String command) {
        if (args.count() < count) {
            throw CommandError.wrongArity(command);
        }
    }
}
