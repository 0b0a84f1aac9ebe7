package io.clusterjar.search.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Indexes;

/** {@code FT.ALIASADD}, {@code FT.ALIASUPDATE} and {@code FT.ALIASDEL}. */
final class Aliases {
    private final Indexes indexes;

    Aliases(Indexes indexes) {
        this.indexes = indexes;
    }

    CallOutcome add(Call call, Strictness strictness) {
        Index index = target(call);
        String alias = call.args().text(1);
        String current = indexes.targetOf(alias);
        if (current == null) {
            indexes.setAlias(alias, index);
            Requests.propagateAs(call, "_FT._ALIASADDIFNX");
        } else if (strictness == Strictness.STRICT || !current.equals(index.name())) {
            throw new SearchError(ErrorCode.INDEX_EXISTS, "Alias already exists");
        }
        return call.reply().ok();
    }

    CallOutcome update(Call call) {
        Index index = target(call);
        String alias = call.args().text(1);
        String current = indexes.targetOf(alias);
        if (current != null) {
            indexes.requireDefinition(call, current);
        }
        indexes.setAlias(alias, index);
        Requests.propagateAs(call, "_FT.ALIASUPDATE");
        return call.reply().ok();
    }

    CallOutcome delete(Call call, Strictness strictness) {
        Requests.checkCount(call, 2, 2);
        String alias = call.args().text(1);
        String current = indexes.targetOf(alias);
        if (current != null) {
            indexes.requireDefinition(call, current);
            indexes.removeAlias(alias);
            Requests.propagateAs(call, "_FT._ALIASDELIFX");
        } else if (strictness == Strictness.STRICT) {
            throw indexes.hasIndex(alias)
                    ? new SearchError(ErrorCode.INDEX_NOT_FOUND, "Alias does not belong to provided spec")
                    : new CommandError("Alias does not exist");
        }
        return call.reply().ok();
    }

    private Index target(Call call) {
        Requests.checkCount(call, 3, 3);
        String name = call.args().text(2);
        Index index = indexes.requireDefinition(call, name);
        if (!index.name().equals(name)) {
            throw new SearchError(ErrorCode.INDEX_NOT_FOUND, "Unknown index name (or name is an alias itself)");
        }
        String alias = call.args().text(1);
        if (indexes.hasIndex(alias) && indexes.targetOf(alias) == null) {
            throw new SearchError(ErrorCode.ALIAS_CONFLICT, "Alias conflicts with an existing index name");
        }
        return index;
    }
}
