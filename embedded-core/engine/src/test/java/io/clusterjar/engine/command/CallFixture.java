package io.clusterjar.engine.command;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.store.ValueType;
import io.clusterjar.testing.RespText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Runs command groups on in-memory databases without an engine or sockets, with a manual clock and seeded randomness.
 * Records keyspace events and propagated commands.
 */
public final class CallFixture implements Call {
    private static final int DATABASES = 16;
    private static final long HASH_SEED = 42;

    private final Map<String, CommandDefinition> definitions = new LinkedHashMap<>();
    private final Map<CommandDefinition, CommandGroup> groups = new LinkedHashMap<>();
    private Keyspace keyspace = new Keyspace(DATABASES, HASH_SEED, false);
    private final Reply reply = new Reply(new RespWriter());
    private final RandomSource random = new SeededRandom(new SplittableRandom(1));
    private final ServerConfig config;
    private final List<String> events = new ArrayList<>();
    private final List<String> propagated = new ArrayList<>();
    private final List<String> alsoPropagated = new ArrayList<>();
    private Args args = new Args();
    private int selected;
    private long nowMs = 1_700_000_000_000L;
    private boolean clusterEnabled;
    private long memoryBytes = Long.MAX_VALUE;
    private long dirty;
    private long totalDirty;
    private boolean verbatim;
    private byte @Nullable [][] rewritten;

    public CallFixture(CommandGroup... groups) {
        this(ServerProfile.REDIS_7_2, groups);
    }

    public CallFixture(ServerProfile profile, CommandGroup... groups) {
        config = new ServerConfig(profile);
        CommandCatalogue catalogue = CommandCatalogue.of(profile);
        for (CommandGroup group : groups) {
            for (CommandDefinition definition : group.definitions()) {
                CommandSpec spec = catalogue.find(definition.name());
                if (spec != null) {
                    definitions.put(spec.name(), definition);
                    this.groups.put(definition, group);
                }
            }
        }
        flushAll();
    }

    // ---- test API

    /** Runs a command in {@code redis-cli} quoting and returns the reply as formatted by {@link RespText#show}. */
    public String run(String line) {
        return RespText.show(run(RespText.splitArgs(line)));
    }

    /** Runs a command and returns the raw reply. */
    public byte[] run(byte[]... args) {
        this.args = Args.of(args);
        dirty = 0;
        verbatim = true;
        rewritten = null;
        alsoPropagated.clear();
        RespWriter out = reply.out();
        out.truncate(0);
        try {
            CommandDefinition definition = definitionOf(args);
            CommandGroup group = groups.get(definition);
            if (group == null) {
                throw new AssertionError("no group for " + definition);
            }
            group.run(definition, this);
        } catch (CommandError e) {
            out.truncate(0);
            out.error(e.text());
        }
        if (dirty > 0 && verbatim) {
            propagated.add(RespText.line(rewritten != null ? rewritten : args));
        }
        propagated.addAll(alsoPropagated);
        totalDirty += dirty;
        keyspace.all().forEach(Database::inlineValues);
        return Arrays.copyOf(out.buffer(), out.length());
    }

    private CommandDefinition definitionOf(byte[][] args) {
        if (new String(args[0], StandardCharsets.ISO_8859_1).equalsIgnoreCase("select")) {
            return selectDefinition();
        }
        String name = new String(args[0], StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        CommandDefinition definition = definitions.get(name);
        if (definition == null) {
            throw new AssertionError("the fixture was not given this command: " + name);
        }
        if (args.length > 1 && definitions.keySet().stream().anyMatch(other -> other.startsWith(name + "|"))) {
            String sub = new String(args[1], StandardCharsets.ISO_8859_1);
            CommandDefinition subRow = definitions.get(name + "|" + sub.toLowerCase(Locale.ROOT));
            if (subRow == null) {
                throw new CommandError(
                        "ERR unknown subcommand '" + sub + "'. Try " + name.toUpperCase(Locale.ROOT) + " HELP.");
            }
            definition = subRow;
        }
        int arity = definition.spec(CommandCatalogue.of(config.profile())).arity();
        if (arity > 0 ? args.length != arity : args.length < -arity) {
            throw new CommandError("ERR wrong number of arguments for '"
                    + definition.spec(CommandCatalogue.of(config.profile())).name() + "' command");
        }
        return definition;
    }

    private CommandDefinition selectDefinition() {
        CommandDefinition definition = () -> "SELECT";
        groups.put(definition, new CommandGroup() {
            @Override
            public CommandDefinition[] definitions() {
                return new CommandDefinition[] {definition};
            }

            @Override
            public CallOutcome run(CommandDefinition called, Call call) {
                groups.remove(definition);
                long index = NumericArgs.parseLong(call.args(), 1);
                selected = db((int) Math.max(-1, Math.min(index, DATABASES))).index();
                return call.reply().ok();
            }
        });
        return definition;
    }

    /** Removes all keys and recorded effects. */
    public void flushAll() {
        keyspace = new Keyspace(DATABASES, HASH_SEED, false);
        selected = 0;
        clearEffects();
    }

    /** Clears the recorded effects but keeps the keys. */
    public void clearEffects() {
        events.clear();
        propagated.clear();
        totalDirty = 0;
    }

    public void nowMs(long nowMs) {
        this.nowMs = nowMs;
    }

    /** Selects RESP2 or RESP3. */
    public void resp(int version) {
        reply.out().version(version);
    }

    public void clusterEnabled(boolean clusterEnabled) {
        this.clusterEnabled = clusterEnabled;
        config.set(ConfigKey.DATABASES, clusterEnabled ? 1 : 16); // as on a real node
    }

    /** Sets the largest allocation that commands may request. */
    public void memoryBytes(long memoryBytes) {
        this.memoryBytes = memoryBytes;
    }

    /** Returns the propagated commands, one line each. */
    public List<String> propagated() {
        return List.copyOf(propagated);
    }

    /** Returns the keyspace notifications, each as {@code "event key"}. */
    public List<String> events() {
        return List.copyOf(events);
    }

    public long totalDirty() {
        return totalDirty;
    }

    // ---- Call implementation

    @Override
    public Args args() {
        return args;
    }

    @Override
    public Reply reply() {
        return reply;
    }

    @Override
    public Database db() {
        return keyspace.db(selected);
    }

    @Override
    public Database db(int index) {
        if (index < 0 || index >= DATABASES) {
            throw new CommandError("ERR DB index is out of range");
        }
        return keyspace.db(index);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public RandomSource random() {
        return random;
    }

    @Override
    public ServerConfig config() {
        return config;
    }

    @Override
    public boolean clusterEnabled() {
        return clusterEnabled;
    }

    @Override
    public void reserveMemory(long bytes) {
        if (!hasMemoryFor(bytes)) {
            throw CommandError.outOfMemory();
        }
    }

    @Override
    public boolean hasMemoryFor(long bytes) {
        return bytes <= memoryBytes;
    }

    @Override
    public @Nullable KeyEntry readEntry(int word) {
        return readEntry(db(), args.copy(word));
    }

    @Override
    public @Nullable KeyEntry writeEntry(int word) {
        return writeEntry(db(), args.copy(word));
    }

    @Override
    public @Nullable KeyEntry readEntry(Database db, byte[] key) {
        KeyEntry entry = findUnexpired(db, key);
        if (entry != null) {
            entry.access((int) (nowMs / 1000));
        }
        return entry;
    }

    @Override
    public @Nullable KeyEntry writeEntry(Database db, byte[] key) {
        return readEntry(db, key);
    }

    private @Nullable KeyEntry findUnexpired(Database db, byte[] key) {
        KeyEntry entry = db.find(key);
        if (entry == null || !entry.isExpired(nowMs)) {
            return entry;
        }
        db.remove(key);
        notify(db, key, KeyEvent.EXPIRED, "expired");
        propagated.add(RespText.line("DEL".getBytes(StandardCharsets.ISO_8859_1), key));
        return null;
    }

    @Override
    public @Nullable KeyEntry peekEntry(int word) {
        KeyEntry entry = db().find(args.copy(word));
        return entry == null || entry.isExpired(nowMs) ? null : entry;
    }

    @Override
    public KeyEntry put(int word, Value value, boolean keepTtl) {
        return put(db(), args.copy(word), value, keepTtl);
    }

    @Override
    public KeyEntry put(Database db, byte[] key, Value value, boolean keepTtl) {
        findUnexpired(db, key);
        KeyEntry entry = db.put(key, value, keepTtl);
        entry.access((int) (nowMs / 1000));
        return entry;
    }

    @Override
    public boolean remove(int word) {
        return remove(db(), args.copy(word));
    }

    @Override
    public boolean remove(Database db, byte[] key) {
        return db.remove(key);
    }

    @Override
    public void changed(int word, int type, String event) {
        changed(db(), args.copy(word), type, event);
    }

    @Override
    public void changed(Database db, byte[] key, int type, String event) {
        signalModified(db, key);
        notify(db, key, type, event);
        dirty(1);
    }

    @Override
    public void notify(Database db, byte[] key, int type, String event) {
        // The class "A", to which the real server is subscribed, excludes these two.
        if (type != KeyEvent.OVERWRITTEN && type != KeyEvent.TYPE_CHANGED) {
            events.add(event + " " + RespText.line(key) + (db.index() == 0 ? "" : "@" + db.index()));
        }
    }

    @Override
    public void signalModified(Database db, byte[] key) {}

    @Override
    public void signalKeyReady(int word) {}

    @Override
    public void beforeFlush(List<Database> databases) {}

    @Override
    public void beforeSwap(Database first, Database second) {}

    @Override
    public void signalDatabaseReady(Database db) {}

    @Override
    public void countLazyFreed(long objects) {}

    @Override
    public void dirty(long changes) {
        dirty += changes;
    }

    @Override
    public void propagateAs(byte[]... args) {
        rewritten = args;
    }

    @Override
    public void propagateAlso(byte[]... args) {
        alsoPropagated.add(RespText.line(args));
    }

    @Override
    public void propagateNothing() {
        verbatim = false;
    }

    @Override
    public CallOutcome blockForKeys(int firstKey, int lastKey, ValueType type, long timeoutMs) {
        return reply.nullArray();
    }

    @Override
    public CallOutcome blockForKeys(
            Args again, int firstKey, int lastKey, ValueType type, long timeoutMs, boolean whenGone) {
        return reply.nullArray();
    }

    @Override
    public CallOutcome noReply() {
        return reply.done();
    }

    private record SeededRandom(SplittableRandom source) implements RandomSource {
        @Override
        public long nextLong() {
            return source.nextLong();
        }

        @Override
        public int nextInt(int bound) {
            return source.nextInt(bound);
        }

        @Override
        public double nextDouble() {
            return source.nextDouble();
        }

        @Override
        public RandomSource fork(String purpose) {
            return new SeededRandom(new SplittableRandom(purpose.hashCode()));
        }
    }
}
