package io.clusterjar.config;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Glob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of one node: their values, and who wants to hear of changes. Used on the node's own thread; a copy
 * shares nothing with its original.
 *
 * <p>Reading costs one array access, so that commands may ask on every call. A fresh instance has the defaults of Redis
 * 7.2 but for {@link EmbeddedDefaults}.
 */
public final class ServerConfig {
    private static final ConfigKey[] KEYS = ConfigKey.values();
    /** The directive that defines a user. */
    static final String USER = "user";
    /** The directive that gives a command another name. */
    static final String RENAME = "rename-command";

    /**
     * What is compared with what clients send, byte by byte, as what {@code user} defines, or told to others so. These
     * texts have a char for each of these bytes, as CONFIG SET hears them; all others are as people write them.
     */
    private static final Set<ConfigKey> SAID_BY_CLIENTS = Set.of(
            ConfigKey.REQUIREPASS,
            ConfigKey.MASTERAUTH,
            ConfigKey.MASTERUSER,
            ConfigKey.CLUSTER_ANNOUNCE_HUMAN_NODENAME);

    private static final byte[] NO_GLOB = {};
    /** A backlog is never smaller, whatever is asked for. */
    private static final long LEAST_BACKLOG_BYTES = 16 * 1024;

    private final long[] numbers;
    private final @Nullable String[] texts;
    private final List<Listener> listeners = new ArrayList<>(8);
    private List<String> users = List.of();
    private List<Renaming> renamed = List.of();
    private @Nullable String filePath;
    private @Nullable WorkingDirectory workingDirectory;
    /** The bytes of values that were not UTF-8, so that {@code CONFIG GET} and {@code CONFIG REWRITE} return them. */
    private Map<ConfigKey, String> latin1Values = Map.of();

    private @Nullable Flaw flaw;
    /** Whether parameters are taken that nothing here acts on. */
    private boolean tolerant;

    private int failing; // index of the parameter that a change was busy with

    /** The defaults of an embedded node. */
    public ServerConfig() {
        this(Presets.EMBEDDED);
    }

    private ServerConfig(ServerConfig other) {
        numbers = other.numbers.clone();
        texts = other.texts.clone();
        users = other.users;
        renamed = other.renamed;
        filePath = other.filePath;
        workingDirectory = other.workingDirectory;
        latin1Values = other.latin1Values;
        flaw = other.flaw;
        tolerant = other.tolerant;
    }

    private ServerConfig(boolean embedded) {
        numbers = new long[KEYS.length];
        texts = new String[KEYS.length];
        for (ConfigKey key : KEYS) {
            if (key.kind().numeric()) {
                numbers[key.ordinal()] = ConfigText.number(key, key.preset());
            } else {
                texts[key.ordinal()] = key.preset();
            }
        }
        if (embedded) {
            EmbeddedDefaults.apply(this);
        }
    }

    /** The defaults of {@code redis-server}, nothing changed. */
    public static ServerConfig redisDefaults() {
        return new ServerConfig(Presets.REDIS);
    }

    /** The same values, no listeners, not started. */
    public ServerConfig copy() {
        return new ServerConfig(this);
    }

    /** Whether every parameter has the value that it has in {@code other}. */
    public boolean hasValuesOf(ServerConfig other) {
        return Arrays.equals(numbers, other.numbers)
                && Arrays.equals(texts, other.texts)
                && users.equals(other.users)
                && renamed.equals(other.renamed)
                && Objects.equals(filePath, other.filePath)
                && flaw == other.flaw;
    }

    /** Takes over all values of {@code other}; listeners hear what has changed by that. */
    public void restore(ServerConfig other) {
        List<Runnable> concerned = new ArrayList<>();
        for (Listener listener : listeners) {
            int i = listener.key().ordinal();
            if (numbers[i] != other.numbers[i] || !Objects.equals(texts[i], other.texts[i])) {
                concerned.add(listener.listener());
            }
        }
        System.arraycopy(other.numbers, 0, numbers, 0, numbers.length);
        System.arraycopy(other.texts, 0, texts, 0, texts.length);
        users = other.users;
        concerned.forEach(Runnable::run);
    }

    // ---- mistakes on purpose

    /** Plants a mistake, for tests that show that it is found. */
    public void plant(Flaw planted) {
        flaw = planted;
    }

    /** Whether this mistake is planted here. */
    public boolean has(Flaw asked) {
        return flaw == asked;
    }

    // ---- reading

    /**
     * A parameter that is a number: the number itself, bytes, 1 or 0 of a {@code yes} or {@code no}, the index of an
     * enumeration's word, the bits of {@code notify-keyspace-events}. A percentage is negative.
     */
    public long number(ConfigKey key) {
        return numbers[key.ordinal()];
    }

    /** {@link #number} where it fits an int; larger values become the largest int. */
    public int integer(ConfigKey key) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, numbers[key.ordinal()]));
    }

    /** Whether a {@code yes} or {@code no} parameter is {@code yes}. */
    public boolean flag(ConfigKey key) {
        return numbers[key.ordinal()] != 0;
    }

    /** Any parameter as {@code CONFIG GET} shows it. */
    public String text(ConfigKey key) {
        String text = texts[key.ordinal()];
        return text != null ? text : ConfigText.print(key, numbers[key.ordinal()]);
    }

    /** Returns true if Redis would share small integers between keys. It cannot while it tracks each key's use. */
    public boolean sharesIntegers() {
        String policy = text(ConfigKey.MAXMEMORY_POLICY);
        return number(ConfigKey.MAXMEMORY) == 0 || !(policy.endsWith("-lru") || policy.endsWith("-lfu"));
    }

    /** Whether {@code maxmemory-policy} goes by how often keys are used, and not by when they were used last. */
    public boolean usesFrequency() {
        return text(ConfigKey.MAXMEMORY_POLICY).endsWith("-lfu");
    }

    /** {@code requirepass} as people write it; empty for none. */
    public String password() {
        return asWritten(ConfigKey.REQUIREPASS);
    }

    /** Any parameter as people write it: that is what files have. */
    public String asWritten(ConfigKey key) {
        if (key == ConfigKey.NOTIFY_KEYSPACE_EVENTS) {
            return ConfigText.allEvents(integer(key));
        }
        String text = text(key);
        return SAID_BY_CLIENTS.contains(key) ? asPeopleWrite(text) : text;
    }

    /** The same with a char for each byte that is in the file. */
    String inFile(ConfigKey key) {
        return SAID_BY_CLIENTS.contains(key) ? text(key) : toBytes(key, asWritten(key));
    }

    /** Returns a parameter that names a file, resolved against the working directory if the server has one. */
    public String path(ConfigKey key) {
        String name = text(key);
        return workingDirectory == null || name.isEmpty() ? name : workingDirectory.resolve(name);
    }

    /** The parameter of that name as people write it; empty when there is none. */
    public String asWritten(String name) {
        ConfigKey key = ConfigNames.find(name);
        return key == null ? "" : asWritten(key);
    }

    /** What {@code user} lines define: a name and its rules each, in the order in which they were added. */
    public List<String> users() {
        return users;
    }

    /** What {@code rename-command} lines say, in the order in which they were added. */
    public List<Renaming> renamed() {
        return renamed;
    }

    /** {@code save}: pairs of seconds and changes, one after the other. */
    public long[] savePoints() {
        List<String> words = ConfigText.words(text(ConfigKey.SAVE));
        long[] points = new long[words.size()];
        for (int i = 0; i < points.length; i++) {
            points[i] = Long.parseLong(words.get(i));
        }
        return points;
    }

    /**
     * {@code client-output-buffer-limit}: hard limit in bytes, soft limit in bytes and seconds for normal, replica and
     * pub/sub clients: nine numbers.
     */
    public long[] outputLimits() {
        return ConfigText.limits(text(ConfigKey.CLIENT_OUTPUT_BUFFER_LIMIT));
    }

    /** {@code latency-tracking-info-percentiles}. */
    public double[] percentiles() {
        List<String> words = ConfigText.words(text(ConfigKey.LATENCY_TRACKING_INFO_PERCENTILES));
        double[] percentiles = new double[words.size()];
        for (int i = 0; i < percentiles.length; i++) {
            percentiles[i] = Double.parseDouble(words.get(i));
        }
        return percentiles;
    }

    /**
     * Tells {@code show} name and value of every parameter that one of {@code patterns} names, each once, as clients hear
     * them: with a char for each byte.
     */
    public void get(List<String> patterns, BiConsumer<String, String> show) {
        List<String> shown = new ArrayList<>();
        for (String pattern : patterns) {
            byte[] glob = isGlob(pattern) ? pattern.getBytes(StandardCharsets.ISO_8859_1) : NO_GLOB;
            if (glob == NO_GLOB) {
                ConfigKey key = ConfigNames.find(pattern);
                if (key != null) {
                    show(key, pattern, shown, show);
                }
                continue;
            }
            for (ConfigKey key : KEYS) {
                if (!key.hidden()) {
                    showIfMatching(key, key.configName(), glob, shown, show);
                    String alias = key.alias();
                    if (alias != null) {
                        showIfMatching(key, alias, glob, shown, show);
                    }
                }
            }
        }
    }

    private void showIfMatching(
            ConfigKey key, String name, byte[] glob, List<String> shown, BiConsumer<String, String> show) {
        if (Glob.matches(glob, name.getBytes(StandardCharsets.ISO_8859_1), true)) {
            show(key, name, shown, show);
        }
    }

    private void show(ConfigKey key, String name, List<String> shown, BiConsumer<String, String> show) {
        for (String earlier : shown) {
            if (earlier.equalsIgnoreCase(name)) {
                return;
            }
        }
        shown.add(name);
        String text = text(key);
        show.accept(name, SAID_BY_CLIENTS.contains(key) ? text : toBytes(key, text));
    }

    private static boolean isGlob(String pattern) {
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c == '*' || c == '?' || c == '[') {
                return true;
            }
        }
        return false;
    }

    // ---- writing

    /**
     * Sets a parameter from its text as people write it. {@code user} is none, but defines users: one, or one in each line; those that
     * were defined before remain. {@code rename-command} gives commands other names in the same way.
     *
     * @throws IllegalArgumentException when there is no such parameter, naming one that is near, or when it does not
     *     take the value
     */
    public void set(String name, String value) {
        setSent(name, asSent(value));
    }

    /** {@link #set(String, String)} from a text that has a char for each byte of a file. */
    public void setSent(String name, String value) {
        if (name.equalsIgnoreCase(USER)) {
            value.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(this::addUser);
            return;
        }
        if (name.equalsIgnoreCase(RENAME)) {
            List<Renaming> more = new ArrayList<>(renamed);
            asPeopleWrite(value)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .forEach(line -> more.add(Renaming.of(line)));
            renamed = List.copyOf(more);
            return;
        }
        ConfigKey key = ConfigNames.find(name);
        if (key == null) {
            throw new IllegalArgumentException(ConfigNames.unknown(name));
        }
        set(key, fromBytes(key, value));
    }

    /** Converts a value with one char per byte to the form in which it is stored. */
    private String fromBytes(ConfigKey key, String sent) {
        if (SAID_BY_CLIENTS.contains(key)) {
            return sent;
        }
        String text = asPeopleWrite(sent);
        if (!asSent(text).equals(sent) || text.equals(latin1Values.get(key))) {
            Map<ConfigKey, String> changed = new EnumMap<>(ConfigKey.class);
            changed.putAll(latin1Values);
            changed.put(key, sent);
            latin1Values = changed;
        }
        return text;
    }

    private String toBytes(ConfigKey key, String text) {
        return text.equals(latin1Values.get(key)) ? text : asSent(text);
    }

    private static String asSent(String text) {
        return Bytes.text(Bytes.utf8(text));
    }

    private static String asPeopleWrite(String sent) {
        return Bytes.readable(Bytes.latin1(sent));
    }

    private void addUser(String line) {
        String user = ConfigText.words(line).get(0);
        String prefix = user + " ";
        if (users.stream().anyMatch(known -> known.startsWith(prefix) || known.equals(user))) {
            throw new IllegalArgumentException("user=" + user + " is defined twice");
        }
        List<String> more = new ArrayList<>(users);
        more.add(line);
        users = List.copyOf(more);
    }

    /** Sets a parameter from its text; {@link IllegalArgumentException} when it does not take the value. */
    public void set(ConfigKey key, String value) {
        try {
            change(new ConfigKey[] {key}, new String[] {value});
        } catch (ConfigRefused e) {
            throw new IllegalArgumentException(key.configName() + "=" + value + ": " + e.reason());
        }
    }

    /** Sets a number without a text between. */
    public void set(ConfigKey key, long value) {
        set(key, Long.toString(value));
    }

    /** Sets a {@code yes} or {@code no}. */
    public void set(ConfigKey key, boolean value) {
        set(key, value ? "yes" : "no");
    }

    /**
     * {@code CONFIG SET}: all of them or none. Names and values alternate, with a char for each byte that was sent.
     *
     * @param mayGuarded whether {@code enable-protected-configs} lets whoever asks set those that it guards
     * @return null when all are set, else the error reply without its leading {@code -}
     */
    public @Nullable String setAll(List<String> namesAndValues, boolean mayGuarded) {
        int count = namesAndValues.size() / 2;
        ConfigKey[] keys = new ConfigKey[count];
        String[] names = new String[count];
        String[] values = new String[count];
        String refusal = null;
        for (int i = 0; i < count; i++) {
            String name = namesAndValues.get(2 * i);
            ConfigKey key = ConfigNames.find(name);
            if (key == null) {
                refusal = refusal != null
                        ? refusal
                        : "ERR Unknown option or number of arguments for CONFIG SET - '" + name + "'";
                continue;
            }
            keys[i] = key;
            names[i] = name.equalsIgnoreCase(key.alias()) ? name.toLowerCase(Locale.ROOT) : key.configName();
            String value = namesAndValues.get(2 * i + 1);
            values[i] = fromBytes(key, value);
            if (refusal == null) {
                refusal = refusal(key, name, names, i, mayGuarded);
            }
        }
        if (refusal != null) {
            return refusal;
        }
        try {
            change(keys, values);
            return null;
        } catch (ConfigRefused e) {
            return failed(names[failing], e.reason());
        }
    }

    /** Whether the first parameter with which something may be wrong is one that stays while data are being loaded. */
    public static boolean stayWhileLoading(List<String> namesAndValues) {
        for (int i = 0; i < namesAndValues.size(); i += 2) {
            ConfigKey key = ConfigNames.find(namesAndValues.get(i));
            if (key == null || key.immutable()) {
                return false;
            }
            if (key == ConfigKey.APPENDONLY || key == ConfigKey.REPL_DISKLESS_LOAD) {
                return true;
            }
        }
        return false;
    }

    /** What there is against setting {@code key} at all, with its name as it was {@code said}. */
    private static @Nullable String refusal(ConfigKey key, String said, String[] names, int last, boolean mayGuarded) {
        if (key.immutable()) {
            return failed(said, "can't set immutable config");
        }
        if (key.guarded() && !mayGuarded) {
            return failed(said, "can't set protected config");
        }
        for (int i = 0; i < last; i++) {
            if (names[i].equals(names[last])) {
                return failed(said, "duplicate parameter");
            }
        }
        return null;
    }

    /** The bytes that {@code text} says, as in {@code 64mb}; -1 when it says none. */
    public static long bytes(String text) {
        try {
            return ConfigText.memory(text, "");
        } catch (ConfigRefused e) {
            return -1;
        }
    }

    /** Whether a parameter, if there is one of that name, has a value that must not be shown. */
    public static boolean isSensitive(String name) {
        ConfigKey key = ConfigNames.find(name);
        return key != null && key.sensitive();
    }

    private static String failed(String name, String reason) {
        return "ERR CONFIG SET failed (possibly related to argument '" + name + "') - " + reason;
    }

    private void change(ConfigKey[] keys, String[] values) {
        long[] oldNumbers = numbers.clone();
        @Nullable String[] oldTexts = texts.clone();
        int heard = 0;
        try {
            for (failing = 0; failing < keys.length; failing++) {
                store(keys[failing], values[failing]);
            }
            for (failing = 0; failing < keys.length; failing++, heard++) {
                ConfigKey key = keys[failing];
                if (key.namesFile()
                        || numbers[key.ordinal()] != oldNumbers[key.ordinal()]
                        || !Objects.equals(texts[key.ordinal()], oldTexts[key.ordinal()])) {
                    tell(key);
                }
            }
        } catch (ConfigRefused e) {
            System.arraycopy(oldNumbers, 0, numbers, 0, numbers.length);
            System.arraycopy(oldTexts, 0, texts, 0, texts.length);
            int culprit = failing;
            for (int i = 0; i < heard; i++) {
                tell(keys[i]);
            }
            failing = culprit;
            throw e;
        }
    }

    private void store(ConfigKey key, String value) {
        if (key == ConfigKey.DIR && workingDirectory != null) {
            texts[key.ordinal()] = workingDirectory.checkDirectory(value);
            return;
        }
        if (!key.kind().numeric()) {
            boolean anyPath = key == ConfigKey.ACLFILE && tolerant; // for a node that is a process of this machine
            String text = anyPath ? value : ConfigText.text(key, value, text(key));
            requireEffect(key, text.equals(key.preset()));
            texts[key.ordinal()] = text;
            return;
        }
        long number = ConfigText.number(key, value);
        requireEffect(key, number == ConfigText.number(key, key.preset()));
        if (key == ConfigKey.HZ) {
            number = Math.max(1, Math.min(500, number));
        } else if (key == ConfigKey.REPL_BACKLOG_SIZE) {
            number = Math.max(LEAST_BACKLOG_BYTES, number);
        }
        numbers[key.ordinal()] = number;
    }

    /**
     * Whether any value is taken from now on that Redis takes, also where nothing here acts on it: for whoever acts on
     * it himself, or tells the user by {@link #unheeded()}.
     */
    public void tolerate(boolean everything) {
        tolerant = everything;
    }

    /**
     * The parameters that have another value than Redis' default and that no node acts on: name and reason, in the
     * order of their names' table.
     */
    public Map<String, String> unheeded() {
        Map<String, String> reasons = new LinkedHashMap<>();
        for (ConfigKey key : KEYS) {
            String refusal = WithoutEffect.refusal(key);
            String reason = refusal == null ? WithoutEffect.excuse(key) : refusal;
            if (reason != null && !text(key).equals(Presets.REDIS.text(key))) {
                reasons.put(key.configName(), reason);
            }
        }
        return reasons;
    }

    /** Nothing is taken that would then not happen. */
    private void requireEffect(ConfigKey key, boolean isPreset) {
        String reason = isPreset || tolerant ? null : WithoutEffect.refusal(key);
        if (reason != null) {
            throw new ConfigRefused(reason);
        }
    }

    /**
     * Notes whom the node follows now, which is a parameter to those who ask and in the file: host and port, or nothing. It
     * was told so otherwise than by this parameter.
     */
    public void follows(String master) {
        texts[ConfigKey.REPLICAOF.ordinal()] = master;
    }

    // ---- listening

    /**
     * Runs {@code listener} after every change of {@code key}. It may throw {@link ConfigRefused}: then the change, and
     * all made by the same command, are undone.
     */
    public void onChange(ConfigKey key, Runnable listener) {
        listeners.add(new Listener(key, listener));
    }

    private void tell(ConfigKey key) {
        for (int i = 0; i < listeners.size(); i++) {
            if (listeners.get(i).key == key) {
                listeners.get(i).listener.run();
            }
        }
    }

    // ---- the file

    /** The configuration file, or null when the node was started without one. */
    public @Nullable String filePath() {
        return filePath;
    }

    /** Says which file {@code CONFIG REWRITE} writes. */
    public void filePath(@Nullable String path) {
        filePath = path;
    }

    /** Gives a server that runs as a process its working directory, which makes {@code dir} changeable. */
    public void workingDirectory(WorkingDirectory directory) {
        workingDirectory = directory;
    }

    private record Listener(ConfigKey key, Runnable listener) {}

    /** Made once: a new instance is then two array copies. */
    private static final class Presets {
        static final ServerConfig REDIS = new ServerConfig(false);
        static final ServerConfig EMBEDDED = new ServerConfig(true);
    }
}
