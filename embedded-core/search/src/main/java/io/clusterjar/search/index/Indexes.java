package io.clusterjar.search.index;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.module.KeyspaceListener;
import io.clusterjar.engine.module.ModuleContext;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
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

    private final ModuleContext context;
    private final SearchConfig config;
    private final Stemmers stemmers = new Stemmers();
    private final SortedMap<String, Indexer> indexers = new TreeMap<>();
    private final TemporaryIndexes temporary;
    private final List<Consumer<Index>> dropListeners = new ArrayList<>();
    private Definitions definitions = new Definitions();

    public Indexes(ModuleContext context) {
        this.context = context;
        config = new SearchConfig(context.config());
        temporary = new TemporaryIndexes(context);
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

    /** Returns an index that the caller may read, with all its keys except the expired keys and fields. */
    public Index require(Call call, String name) {
        Index index = requireDefinition(call, name);
        if (!indexer(index).isComplete()) {
            throw new CommandError("OOM Not enough memory to index all keys of " + index.name()
                    + ". Delete keys, drop the index without its documents, or enlarge the heap");
        }
        return index;
    }

    /** Works like {@link #require}, but also returns an index that leaves keys out for lack of memory. */
    public Index requireDefinition(Call call, String name) {
        Index index = find(name);
        if (index == null) {
            throw new CommandError(name + ": no such index");
        }
        if (!canRead(call, index)) {
            throw new CommandError("NOPERM User does not have the required permissions to query the index");
        }
        index.countUse(call.nowMs());
        indexer(index).advanceTo(database(), call.nowMs());
        return index;
    }

    /** Works like {@link #require}, but with the error text of the query commands. */
    public Index requireForQuery(Call call, String name) {
        if (find(name) == null) {
            throw new CommandError("No such index " + name);
        }
        return require(call, name);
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
        rebuilt.scan(database(), context.nowMs());
        return IndexDump.of(rebuilt.index());
    }

    // ---- Changes

    /**
     * Adds an index with an unused name, and indexes the existing keys before it returns.
     *
     * @param mayRefuse true to fail if the index does not fit in memory, false to keep it incomplete
     */
    public void create(Schema schema, boolean mayRefuse) {
        if (indexers.size() == MAX_INDEXES) {
            throw new CommandError("Maximum number of indexes (" + MAX_INDEXES + ") reached");
        }
        if (schema.onJson() && !context.isLoaded("json")) {
            throw new CommandError("ON JSON needs the JSON module; request it together with the Search module");
        }
        Definition definition = new Definition(schema, new Synonyms());
        open(definition, !schema.has(IndexOption.SKIPINITIALSCAN), mayRefuse);
        definitions.indexes.put(schema.name(), definition);
        definitionsChanged();
    }

    /** Gives an index a schema with more fields. Its documents lack them until they are indexed again. */
    public void extend(Index index, Schema schema) {
        index.extend(schema);
        definitions.indexes.put(index.name(), new Definition(schema, index.synonyms()));
    }

    /** Indexes all keys again. */
    public void rescan(Index index) {
        indexer(index).scan(database(), context.nowMs());
    }

    /** Removes an index and its aliases, but not its keys. */
    public void drop(Index index) {
        indexers.remove(index.name());
        close(index);
        definitions.indexes.remove(index.name());
        definitions.aliases.values().removeIf(index.name()::equals);
        context.memory().onReleased();
        definitionsChanged();
    }

    /** Returns the name of the index that has an alias, or null. */
    public @Nullable String targetOf(String alias) {
        return definitions.aliases.get(alias);
    }

    /** Returns the aliases of an index in ascending order. */
    public List<String> aliasesOf(Index index) {
        return definitions.aliases.keySet().stream()
                .filter(alias -> index.name().equals(targetOf(alias)))
                .toList();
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
        all().forEach(this::close);
        indexers.clear();
        definitions = new Definitions();
    }

    private void open(Definition definition, boolean scans, boolean mayRefuse) {
        Indexer indexer = newIndexer(definition);
        if (scans) {
            indexer.index().memory.setOptional(mayRefuse);
            indexer.scan(database(), context.nowMs());
            indexer.index().memory.setOptional(false);
        }
        if (mayRefuse && !indexer.isComplete()) {
            context.memory().onReleased();
            throw new CommandError("OOM Not enough memory to index the existing keys. Index fewer keys or fields,"
                    + " or enlarge the heap");
        }
        indexers.put(definition.schema().name(), indexer);
        temporary.add(indexer.index());
    }

    private void close(Index index) {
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
            loaded.indexes.values().forEach(definition -> open(definition, true, false));
        }
    }
}
