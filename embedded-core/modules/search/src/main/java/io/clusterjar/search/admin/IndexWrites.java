package io.clusterjar.search.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Indexes;
import io.clusterjar.search.schema.Arguments;
import io.clusterjar.search.schema.Schema;
import java.util.List;

/** {@code FT.CREATE}, {@code FT.ALTER} and the commands that drop an index. */
final class IndexWrites {
    private static final String KEEP_DOCUMENTS = "_FORCEKEEPDOCS";

    /** The most bytes in the arguments of one {@code FT.CREATE} or {@code FT.ALTER}. */
    static final int MAX_DEFINITION_BYTES = 1 << 20;

    private final Indexes indexes;

    IndexWrites(Indexes indexes) {
        this.indexes = indexes;
    }

    CallOutcome create(Call call, Strictness strictness) {
        Requests.checkForwardedCount(call, 5, Integer.MAX_VALUE);
        checkSize(call.args());
        if (call.db().index() != 0 && !call.mustObey()) {
            throw new CommandError("Cannot create index on db != 0");
        }
        String name = call.args().text(1);
        dropIfOutdated(call, name);
        if (!indexes.hasIndex(name)) {
            indexes.create(call, checked(call, Schema.parse(name, call.args().texts(2)), 0));
            Requests.propagateAs(call, "_FT._CREATEIFNX");
        } else if (strictness == Strictness.STRICT) {
            throw new SearchError(ErrorCode.INDEX_EXISTS, "Index already exists");
        }
        return call.reply().ok();
    }

    /** An edge replica keeps its indexes through a full resync, so its master can create one that it already has. */
    private void dropIfOutdated(Call call, String name) {
        ServerConfig config = indexes.context().config();
        boolean keepsIndexes = config.edge() instanceof EdgeSettings.Machine;
        Index index = keepsIndexes && call.mustObey() && indexes.hasIndex(name) ? indexes.find(name) : null;
        if (index != null) {
            Schema received = Schema.parse(name, call.args().texts(2));
            if (!received.statements().equals(index.schema().statements())) {
                indexes.drop(index);
            }
        }
    }

    CallOutcome alter(Call call, Strictness strictness) {
        Requests.checkForwardedCount(call, 5, Integer.MAX_VALUE);
        checkSize(call.args());
        Index index = indexes.requireDefinition(call, call.args().text(1));
        Arguments in = new Arguments(call.args().texts(2));
        boolean scans = !in.accept("SKIPINITIALSCAN");
        if (!in.accept("SCHEMA")) {
            throw new CommandError("ALTER must be followed by SCHEMA");
        }
        if (!in.accept("ADD")) {
            throw new CommandError("Unknown action passed to ALTER SCHEMA");
        }
        List<String> fields = in.rest();
        if (fields.isEmpty()) {
            throw new CommandError("No fields provided");
        }
        boolean hasAlias = fields.size() > 2 && fields.get(1).equalsIgnoreCase("AS");
        if (strictness == Strictness.STRICT || index.schema().field(fields.get(hasAlias ? 2 : 0)) == null) {
            if (!scans) {
                indexes.awaitBacklog(call, index); // Otherwise, only the rest of a scan would get the new fields.
            }
            indexes.extend(
                    index,
                    checked(
                            call,
                            index.schema().with(fields),
                            index.schema().fields().size()));
            Requests.propagateAs(call, "_FT._ALTERIFNX");
            if (scans) {
                indexes.rescan(index);
            }
        }
        return call.reply().ok();
    }

    private static Schema checked(Call call, Schema schema, int earlierFields) {
        if (!call.mustObey()) {
            schema.checkLastStatement(earlierFields);
        }
        return schema;
    }

    private static void checkSize(Args args) {
        long bytes = 0;
        for (int i = 1; i < args.count(); i++) {
            bytes += args.length(i);
        }
        if (bytes > MAX_DEFINITION_BYTES) {
            throw new CommandError("The definition of an index is limited to " + MAX_DEFINITION_BYTES + " bytes");
        }
    }

    /** {@code FT.DROPINDEX} keeps the documents, unless it has {@code DD} or the index is temporary. */
    CallOutcome dropIndex(Call call, Strictness strictness) {
        return drop(call, strictness, "DD");
    }

    /** {@code FT.DROP} deletes the documents, unless it has {@code KEEPDOCS}. */
    CallOutcome drop(Call call, Strictness strictness) {
        return drop(call, strictness, "KEEPDOCS");
    }

    private CallOutcome drop(Call call, Strictness strictness, String option) {
        Requests.checkForwardedCount(call, 2, 3);
        Args args = call.args();
        if (strictness == Strictness.LENIENT && indexes.find(args.text(1)) == null) {
            return call.reply().ok();
        }
        Index index = indexes.requireDefinition(call, args.text(1));
        String given = args.count() == 3 ? args.text(2) : "";
        boolean hasOption = given.equalsIgnoreCase(option);
        boolean mustKeep = given.equalsIgnoreCase(KEEP_DOCUMENTS);
        if (!given.isEmpty() && !hasOption && !mustKeep) {
            throw new SearchError(ErrorCode.ARG_UNRECOGNIZED, "Unknown argument");
        }
        boolean deletes = option.equals("DD") == hasOption || index.schema().temporarySeconds() > 0;
        if (deletes && !mustKeep && call.db().index() != 0) {
            throw new CommandError("Cannot delete the documents of an index from db != 0");
        }
        List<String> keys = deletes && !mustKeep ? indexes.requireKeys(call, index.name()) : List.of();
        indexes.drop(index);
        deleteKeys(call, keys);
        call.dirty(1);
        call.propagateAs(Bytes.latin1("_FT._DROPINDEXIFX"), Bytes.latin1(index.name()), Bytes.latin1(KEEP_DOCUMENTS));
        return call.reply().ok();
    }

    private static void deleteKeys(Call call, List<String> keys) {
        Database db = call.db(0);
        for (String name : keys) {
            byte[] key = Bytes.latin1(name);
            if (call.writeEntry(db, key) != null && call.remove(db, key)) {
                call.changed(db, key, KeyEvent.GENERIC, "del");
                call.propagateFirst(Bytes.latin1("DEL"), key);
            }
        }
    }
}
