package io.clusterjar.search.index;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.module.KeyspaceListener;
import io.clusterjar.engine.module.ModuleContext;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.index.Definitions.Definition;
import io.clusterjar.search.schema.IndexOption;
import io.clusterjar.search.schema.Schema;
import io.clusterjar.search.text.Stemmers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The indexes, aliases and dictionaries of one node. Indexes cover only database 0. Used only on the node's thread.
 */
public final class Indexes implements KeyspaceListener {
    /** Every write compares its key with the prefixes of all indexes. */
    public static final int MAX_INDEXES = 4096;

    /** A database with at most this many keys is small. */
    static final int SMALL_KEYS = 10_000;

    /** The steps that a change of a definition may take in its own command, if the database is small. */
    private static final long SMALL_STEPS = 20_000;

    /** The same limit for any other database. */
    private static final long LARGE_STEPS = 1000;

    private final ModuleContext context;
    private final SearchConfig config;
    private final Stemmers stemmers = new Stemmers();
    private final SortedMap<String, Indexer> indexers = new TreeMap<>();
    private final TemporaryIndexes temporary;
    private final BackgroundIndexing background;
    private final List<Consumer<Index>> dropListeners = new ArrayList<>();
    private Definitions definitions = new Definitions();

    public Indexes(ModuleContext context) {
        this.context = context;
        config = new SearchConfig(context.config());
        temporary = new TemporaryIndexes(context);
        background = new BackgroundIndexing(context);
    }

    public ModuleContext context() {
        return context;
    }

    public SearchConfig config() {
        return config;
    }

    /** Returns the dictionaries. A flush or a load replaces the object. */
    public Dictionaries dictionaries() {
        return definitions.dictionaries;
    }

    /** Registers a listener for each index that is dropped, flushed or replaced by a load. */
    public void onDropped(Consumer<Index> listener) {
        dropListeners.add(listener);
    }

    // ---- Lookups

    /** Returns the indexes in the order of their names. */
    public List<Index> all() {
        return indexers.values().stream().map(Indexer::index).toList();
    }

    /** Returns true if an index has this name. Aliases do not count. */
    public boolean hasIndex(String name) {
        return indexers.containsKey(name);
    }

    /** Returns the index with a name or an alias, or null. The name of an index hides an equal alias. */
    public @Nullable Index find(String name) {
        Indexer indexer = indexers.get(name);
        String target = indexer == null ? definitions.aliases.get(name) : null;
        if (target != null) {
            indexer = indexers.get(target);
        }
        return indexer == null ? null : indexer.index();
    }

    /**
     * Returns an index that the caller may read, with all its keys except the expired keys and fields. If the index has
     * a backlog, the command is postponed, so it must have changed nothing yet. A command that cannot wait does the
     * work itself.
     */
    public Index require(Call call, String name) {
        Indexer indexer = requireCurrent(call, name);
        indexer.retryScan(call.nowMs());
        background.add(indexer);
        awaitBacklog(call, indexer.index());
        Index index = indexer.index();
        index.countUse(call.nowMs());
        if (indexer.isAbandoned()) {
            throw new CommandError(
                    "OOM Not enough memory to index the existing keys of " + index.name()
                            + ". A later query tries again. Delete keys, drop the index without its documents, or enlarge the heap");
        }
        if (indexer.lacksMemory()) {
            throw new CommandError("OOM Not enough memory to index all keys of " + index.name()
                    + ". Delete keys, drop the index without its documents, or enlarge the heap");
        }
        return index;
    }

    /** Returns the keys of all documents of an index. Waits like {@link #require}. */
    public List<String> requireKeys(Call call, String name) {
        List<String> keys = new ArrayList<>();
        require(call, name).documents().forEach(document -> keys.add(document.key()));
        return keys;
    }

    /** Waits like {@link #require} until an index has no backlog, but does not fail if it leaves keys out. */
    public void awaitBacklog(Call call, Index index) {
        Indexer indexer = indexer(index);
        if (indexer.isBusy()) {
            if (context.canPostpone(call)) {
                throw new WaitingCommands.IndexBusyException();
            }
            indexer.work(database(), call.nowMs(), Long.MAX_VALUE);
        }
    }

    /** Works like {@link #require}, but never waits, and also returns an index that leaves keys out. */
    public Index requireDefinition(Call call, String name) {
        Index index = requireCurrent(call, name).index();
        index.countUse(call.nowMs());
        return index;
    }

    private Indexer requireCurrent(Call call, String name) {
        Index index = find(name);
        if (index == null) {
            throw notFound(name, name + ": no such index");
        }
        if (!canRead(call, index)) {
            throw new CommandError("NOPERM User does not have the required permissions to query the index");
        }
        Indexer indexer = indexer(index);
        indexer.advanceTo(database(), call.nowMs());
        background.add(indexer); // It may have been waiting for memory.
        return indexer;
    }

    /** Works like {@link #require}, but with the error text of the query commands. */
    public Index requireForQuery(Call call, String name) {
        if (find(name) == null) {
            throw notFound(name, "No such index " + name);
        }
        return require(call, name);
    }

    private static CommandError notFound(String name, String olderText) {
        return new SearchError(ErrorCode.INDEX_NOT_FOUND, olderText, "Index not found: " + name);
    }

    public Progress progress(Index index) {
        return indexer(index).progress(database());
    }

    /** Returns true if the caller may read all keys that an index covers. */
    public static boolean canRead(Call call, Index index) {
        return index.schema().prefixes().stream().allMatch(prefix -> call.canReadPrefix(Bytes.latin1(prefix)));
    }

    /**
     * Describes the content of an index, independently of document IDs and the order of writes. It equals
     * {@link #dumpRebuilt}, unless keys were skipped by {@code SKIPINITIALSCAN} or indexed with other parameters.
     */
    public List<String> dump(Index index) {
        indexer(index).advanceTo(database(), context.nowMs());
        return IndexDump.of(index);
    }

    /** Describes a new index with the same definition over the current keys. */
    public List<String> dumpRebuilt(Index index) {
        Indexer rebuilt = newIndexer(new Definition(index.schema(), index.synonyms()));
        rebuilt.beginScan();
        rebuilt.work(database(), context.nowMs(), Long.MAX_VALUE);
        return IndexDump.of(rebuilt.index());
    }

    // ---- Changes

    /**
     * Adds an index with an unused name, and begins to index the existing keys. If they do not fit in memory, either
     * this command or every query fails. The index of a master or an AOF is kept, and completed when there is memory.
     */
    public void create(Call call, Schema schema) {
        if (indexers.size() == MAX_INDEXES) {
            throw new CommandError("Maximum number of indexes (" + MAX_INDEXES + ") reached");
        }
        if (schema.onJson() && !context.isLoaded("json")) {
            throw new CommandError("ON JSON needs the JSON module; request it together with the Search module");
        }
        Definition definition = new Definition(schema, new Synonyms());
        Indexer indexer = newIndexer(definition);
        if (!schema.has(IndexOption.SKIPINITIALSCAN)) {
            indexer.index().memory.setOptional(!call.mustObey());
            indexer.beginScan();
            indexer.work(database(), context.nowMs(), inlineSteps(call));
        }
        if (indexer.isAbandoned() && !call.mustObey()) {
            throw new CommandError("OOM Not enough memory to index the existing keys. Index fewer keys or fields,"
                    + " or enlarge the heap");
        }
        open(indexer);
        definitions.indexes.put(schema.name(), definition);
        definitionsChanged();
    }

    /** Gives an index a schema with more fields. Its documents lack them until they are indexed again. */
    public void extend(Index index, Schema schema) {
        index.extend(schema);
        definitions.indexes.put(index.name(), new Definition(schema, index.synonyms()));
    }

    /** Begins to index the documents again that the fields and synonyms added since the last call affect. */
    public void rescan(Index index) {
        Indexer indexer = indexer(index);
        boolean wasBusy = indexer.isBusy();
        indexer.beginRefresh();
        if (!wasBusy) {
            indexer.work(database(), context.nowMs(), inlineSteps());
        }
        background.add(indexer);
    }

    /** A caller that cannot wait indexes a small database at once, as its next query would have to. */
    private long inlineSteps(Call call) {
        boolean finishes = database().size() <= SMALL_KEYS && !call.mustObey() && !context.canPostpone(call);
        return finishes ? Long.MAX_VALUE : inlineSteps();
    }

    private long inlineSteps() {
        return database().size() <= SMALL_KEYS ? SMALL_STEPS : LARGE_STEPS;
    }

    /** Removes an index and its aliases, but not its keys. */
    public void drop(Index index) {
        close(indexer(index));
        indexers.remove(index.name());
        definitions.indexes.remove(index.name());
        definitions.aliases.values().removeIf(index.name()::equals);
        context.memory().onReleased();
        definitionsChanged();
    }

    /** Returns the name of the index that has an alias, or null. */
    public @Nullable String targetOf(String alias) {
        return definitions.aliases.get(alias);
    }

    public void setAlias(String alias, Index index) {
        definitions.aliases.put(alias, index.name());
    }

    public void removeAlias(String alias) {
        definitions.aliases.remove(alias);
    }

    /** Saves the definitions with the keys from now on, unless there are none: then any server can load an RDB. */
    public void definitionsChanged() {
        if (definitions.isEmpty()) {
            context.keyspace().removeAuxiliary(Definitions.TYPE);
        } else {
            context.keyspace().setAuxiliary(definitions);
        }
    }

    /** Releases all indexes, but leaves their definitions in the keyspace. */
    public void closeAll() {
        List.copyOf(indexers.values()).forEach(this::close);
        indexers.clear();
        definitions = new Definitions();
    }

    private void open(Indexer indexer) {
        indexers.put(indexer.index().name(), indexer);
        temporary.add(indexer.index());
        background.add(indexer);
    }

    private void close(Indexer indexer) {
        Index index = indexer.index();
        background.remove(indexer);
        index.markDropped();
        temporary.remove(index);
        dropListeners.forEach(listener -> listener.accept(index));
    }

    private Indexer newIndexer(Definition definition) {
        IndexMemory memory = new IndexMemory(context.memory());
        return new Indexer(
                new Index(definition.schema(), definition.synonyms(), stemmers, config, memory, context.nowMs()));
    }

    private Indexer indexer(Index index) {
        return Objects.requireNonNull(indexers.get(index.name()), "the index was dropped");
    }

    private Database database() {
        return context.database(0);
    }

    // ---- Keyspace events

    @Override
    public void onChanged(Database db, byte[] key) {
        if (db.index() == 0 && !indexers.isEmpty()) {
            String name = Bytes.text(key);
            for (Indexer indexer : indexers.values()) {
                indexer.update(db, name, context.nowMs());
            }
        }
    }

    @Override
    public void onRenamed(Database db, byte[] from, byte[] to) {
        if (db.index() == 0) {
            for (Indexer indexer : indexers.values()) {
                indexer.rename(db, Bytes.text(from), Bytes.text(to), context.nowMs());
            }
        }
    }

    @Override
    public void onFlushed(Database db) {
        if (db.index() == 0) {
            closeAll();
            definitionsChanged();
        }
    }

    @Override
    public void onSwapped(Database first, Database second) {
        if (first.index() == 0 || second.index() == 0) {
            onLoaded();
        }
    }

    @Override
    public void onLoaded() {
        closeAll();
        if (context.keyspace().auxiliary(Definitions.TYPE) instanceof Definitions loaded) {
            definitions = loaded;
            for (Definition definition : loaded.indexes.values()) {
                Indexer indexer = newIndexer(definition);
                indexer.beginScan();
                indexer.work(database(), context.nowMs(), inlineSteps());
                open(indexer);
            }
        }
    }
}
