package io.clusterjar.engine.config;

import io.clusterjar.engine.port.net.LocalHosts;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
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
 * The profile and parameter values of one node. Used on the node's thread; copies are independent.
 *
 * <p>A read is one array access, so commands need not cache values. A new instance has its profile's defaults,
 * overridden by {@link EmbeddedDefaults}.
 */
public final class ServerConfig {
    static final String USER = "user";
    static final String RENAME = "rename-command";
    static final String LOAD_MODULE = "loadmodule";

    /**
     * Parameters that are compared with client input or sent to peers byte for byte. They are stored as byte strings,
     * with one char per byte, like {@code user} directives. All other values are stored decoded.
     */
    private static final Set<ConfigKey> BINARY_VALUES = Set.of(
            ConfigKey.REQUIREPASS,
            ConfigKey.MASTERAUTH,
            ConfigKey.MASTERUSER,
            ConfigKey.CLUSTER_ANNOUNCE_HUMAN_NODENAME);

    private static final byte[] NO_GLOB = {};
    /** Smaller values of {@code repl-backlog-size} are raised to this. */
    private static final long MIN_BACKLOG_BYTES = 16 * 1024;

    private final ParameterSet parameters;
    private final long[] numbers;
    private final @Nullable String[] texts;
    /** The ordinals of the parameters that were set, even if to their default. */
    private final BitSet explicit = new BitSet();

    private final List<Listener> listeners = new ArrayList<>(8);
    private List<String> users = List.of();
    private List<CommandRename> commandRenames = List.of();
    private @Nullable String filePath;
    private @Nullable WorkingDirectory workingDirectory;
    /** The bytes of values that were not UTF-8, so that {@code CONFIG GET} and {@code CONFIG REWRITE} return them. */
    private Map<ConfigKey, String> latin1Values = Map.of();

    private ImportedFiles imported = ImportedFiles.NONE;
    private @Nullable InjectedBug injectedBug;
    /** Null unless {@link #modules()} was called. */
    private @Nullable ModuleSettings modules;

    /** If true, unsupported parameters are accepted. */
    private boolean lenient;

    private EdgeSettings edge = EdgeSettings.None.INSTANCE;
    private @Nullable MachineLink machineLink;
    private LostEvents lostEvents = new LostEvents();
    private @Nullable SimulatedDisk simulatedDisk;
    private String loopbackBind = "";
    private LocalHosts localHosts = LocalHosts.NONE;
    private boolean changedProfile;
    private int changeIndex; // index of the parameter being changed, for the error reply

    /** Creates a configuration for Redis 7.2 with the embedded defaults. */
    public ServerConfig() {
        this(Defaults.EMBEDDED);
    }

    /** Creates a configuration for a profile with the embedded defaults. */
    public ServerConfig(ServerProfile profile) {
        this(new ParameterSet(profile));
        EmbeddedDefaults.apply(this);
    }

    private ServerConfig(ServerConfig other) {
        parameters = other.parameters;
        numbers = other.numbers.clone();
        texts = other.texts.clone();
        explicit.or(other.explicit);
        users = other.users;
        commandRenames = other.commandRenames;
        filePath = other.filePath;
        workingDirectory = other.workingDirectory;
        latin1Values = other.latin1Values;
        injectedBug = other.injectedBug;
        lenient = other.lenient;
        edge = other.edge;
        machineLink = other.machineLink;
        lostEvents = other.lostEvents;
        simulatedDisk = other.simulatedDisk;
        loopbackBind = other.loopbackBind;
        localHosts = other.localHosts;
        changedProfile = other.changedProfile;
        imported = other.imported;
        modules = other.modules == null ? null : new ModuleSettings(other.modules);
    }

    private ServerConfig(ParameterSet parameters) {
        this.parameters = parameters;
        numbers = parameters.copyNumbers();
        texts = parameters.copyTexts();
    }

    /** Returns a configuration with the profile's unmodified {@code redis-server} defaults. */
    public static ServerConfig redisDefaults(ServerProfile profile) {
        return new ServerConfig(new ParameterSet(profile));
    }

    public ServerProfile profile() {
        return parameters.profile();
    }

    public boolean hasModules() {
        return modules != null && !modules.ids().isEmpty();
    }

    /** Returns the requested modules and their parameters. Where no module is needed, ask {@link #hasModules} first. */
    public ModuleSettings modules() {
        if (modules == null) {
            modules = new ModuleSettings();
        }
        return modules;
    }

    ParameterSet parameters() {
        return parameters;
    }

    /** Returns the profile's parameter with this name or alias, ignoring case, or null. */
    public @Nullable ConfigKey find(String name) {
        return parameters.find(name);
    }

    /** Returns true for an obsolete directive that the profile skips at start-up and {@code CONFIG} rejects. */
    public boolean isRetired(String name) {
        return parameters.isRetired(name);
    }

    /** Returns a copy without listeners. */
    public ServerConfig copy() {
        return new ServerConfig(this);
    }

    /**
     * Returns the configuration that another version reads from the same file: its own defaults, and the parameters
     * that were set explicitly.
     *
     * @throws IllegalArgumentException if that version lacks one of these parameters or values
     */
    public ServerConfig withProfile(ServerProfile profile) {
        ServerConfig converted = redisDefaults(profile);
        converted.lenient = lenient;
        converted.changedProfile = true;
        for (ConfigKey key : parameters.keys()) {
            if (!explicit.get(key.ordinal()) || converted.isRetired(key.configName())) {
                continue;
            }
            if (converted.find(key.configName()) == null) {
                throw new IllegalArgumentException(key.configName() + " is not a parameter of that version");
            }
            converted.set(key, BINARY_VALUES.contains(key) ? text(key) : decodedText(key));
        }
        converted.users = users;
        converted.modules = modules == null ? null : new ModuleSettings(modules);
        converted.imported = imported;
        converted.commandRenames = commandRenames;
        converted.filePath = filePath;
        converted.workingDirectory = workingDirectory;
        converted.latin1Values = latin1Values;
        converted.injectedBug = injectedBug;
        converted.edge = edge;
        converted.machineLink = machineLink;
        converted.lostEvents = lostEvents;
        converted.simulatedDisk = simulatedDisk;
        converted.loopbackBind = loopbackBind;
        converted.localHosts = localHosts;
        return converted;
    }

    /** Returns true for a result of {@link #withProfile}, whose node may find the files of another version. */
    public boolean hasChangedProfile() {
        return changedProfile;
    }

    /** Returns true if all values equal those of {@code other}. */
    public boolean hasSameValues(ServerConfig other) {
        return Objects.equals(profile(), other.profile())
                && Arrays.equals(numbers, other.numbers)
                && Arrays.equals(texts, other.texts)
                && users.equals(other.users)
                && (hasModules() ? other.hasModules() && modules().hasSameValues(other.modules()) : !other.hasModules())
                && imported.hasSameEffect(other.imported)
                && commandRenames.equals(other.commandRenames)
                && Objects.equals(filePath, other.filePath)
                && edge.equals(other.edge)
                && Objects.equals(simulatedDisk, other.simulatedDisk)
                && loopbackBind.equals(other.loopbackBind)
                && injectedBug == other.injectedBug;
    }

    /** Copies all values from {@code other} and notifies the listeners of those that changed. */
    public void restore(ServerConfig other) {
        List<Listener> affected = new ArrayList<>();
        for (Listener listener : listeners) {
            int i = listener.key().ordinal();
            if (numbers[i] != other.numbers[i] || !Objects.equals(texts[i], other.texts[i])) {
                affected.add(listener);
            }
        }
        System.arraycopy(other.numbers, 0, numbers, 0, numbers.length);
        System.arraycopy(other.texts, 0, texts, 0, texts.length);
        users = other.users;
        if (modules != null) {
            modules.restore(other.modules);
        }
        affected.forEach(Listener::run);
    }

    /** Returns true for a node of the standalone server. */
    public boolean hasOwnProcess() {
        return workingDirectory != null;
    }

    public void edge(EdgeSettings settings) {
        edge = settings;
    }

    public EdgeSettings edge() {
        return edge;
    }

    /** Records a value of {@code bind} whose names all resolve to loopback addresses. A node cannot look that up. */
    public void loopbackBind(String bind) {
        loopbackBind = bind;
    }

    public String loopbackBind() {
        return loopbackBind;
    }

    /** Records the hosts of the machine that a test deployment runs on. A node cannot look them up. */
    public void localHosts(LocalHosts hosts) {
        localHosts = hosts;
    }

    public LocalHosts localHosts() {
        return localHosts;
    }

    /** Returns the parameter with which a node of this mode announces its host. */
    public ConfigKey announcedHostKey() {
        return flag(ConfigKey.CLUSTER_ENABLED) ? ConfigKey.CLUSTER_ANNOUNCE_IP : ConfigKey.REPLICA_ANNOUNCE_IP;
    }

    public void simulatedDisk(SimulatedDisk disk) {
        simulatedDisk = disk;
    }

    public @Nullable SimulatedDisk simulatedDisk() {
        return simulatedDisk;
    }

    /** Lets an edge node pass requests to its machine. */
    public void machineLink(MachineLink link) {
        machineLink = link;
    }

    public @Nullable MachineLink machineLink() {
        return machineLink;
    }

    public void lostEvents(LostEvents ofNode) {
        lostEvents = ofNode;
    }

    public LostEvents lostEvents() {
        return lostEvents;
    }

    /** Injects a bug. For this project's tests only. */
    public void inject(InjectedBug bug) {
        injectedBug = bug;
    }

    /** Returns true if the given bug is injected. */
    public boolean isInjected(InjectedBug bug) {
        return injectedBug == bug;
    }

    /** Returns a numeric value in the representation of its {@link ConfigKind}. */
    public long number(ConfigKey key) {
        return numbers[key.ordinal()];
    }

    /** Returns {@link #number} clamped to the range of {@code int}. */
    public int integer(ConfigKey key) {
        return Math.clamp(numbers[key.ordinal()], Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    public boolean flag(ConfigKey key) {
        return numbers[key.ordinal()] != 0;
    }

    /** Returns any value as {@code CONFIG GET} formats it. */
    public String text(ConfigKey key) {
        String text = texts[key.ordinal()];
        return text != null ? text : parameters.format(key, numbers[key.ordinal()]);
    }

    /** Returns true if Redis would share small integers between keys. It cannot while it tracks each key's use. */
    public boolean sharesIntegers() {
        String policy = text(ConfigKey.MAXMEMORY_POLICY);
        return number(ConfigKey.MAXMEMORY) == 0 || !(policy.endsWith("-lru") || policy.endsWith("-lfu"));
    }

    /** Returns true if {@code maxmemory-policy} is an LFU policy. */
    public boolean isLfu() {
        return text(ConfigKey.MAXMEMORY_POLICY).endsWith("-lfu");
    }

    /** Returns the decoded password of the deployment's clients, normally {@code requirepass}, or an empty string. */
    public String password() {
        String password = imported.password();
        return password != null ? password : decodedText(ConfigKey.REQUIREPASS);
    }

    /** Returns what an embedded node has taken from the user's files, other than parameters. */
    public ImportedFiles imported() {
        return imported;
    }

    public void imported(ImportedFiles files) {
        imported = files;
    }

    /** Returns a value as decoded text, in configuration file syntax. */
    public String decodedText(ConfigKey key) {
        if (key == ConfigKey.NOTIFY_KEYSPACE_EVENTS) {
            return EventClasses.format(integer(key), parameters.choices(key), true);
        }
        String text = text(key);
        return BINARY_VALUES.contains(key) ? Bytes.fromByteString(text) : text;
    }

    /** Returns a value as a byte string for the configuration file. */
    String fileText(ConfigKey key) {
        return BINARY_VALUES.contains(key) ? text(key) : toBytes(key, decodedText(key));
    }

    /** Returns a parameter that names a file, resolved against the working directory if the server has one. */
    public String path(ConfigKey key) {
        String name = text(key);
        return workingDirectory == null || name.isEmpty() ? name : workingDirectory.resolve(name);
    }

    /** Returns the start of the names of the AOF's files and its manifest, including their subdirectory. */
    public String aofPrefix() {
        return text(ConfigKey.APPENDDIRNAME) + "/" + text(ConfigKey.APPENDFILENAME);
    }

    /** Returns the decoded value of the named parameter, or an empty string if the name is unknown. */
    public String decodedText(String name) {
        ConfigKey key = find(name);
        return key == null ? "" : decodedText(key);
    }

    /** Returns the {@code user} directives, each a name and its rules, in order of definition. */
    public List<String> users() {
        return users;
    }

    /** Returns the {@code rename-command} directives in order of definition. */
    public List<CommandRename> commandRenames() {
        return commandRenames;
    }

    /** Returns {@code save} as alternating seconds and change counts. */
    public long[] savePoints() {
        List<String> args = ConfigValueCodec.splitArgs(text(ConfigKey.SAVE));
        long[] points = new long[args.size()];
        for (int i = 0; i < points.length; i++) {
            points[i] = Long.parseLong(args.get(i));
        }
        return points;
    }

    /**
     * Returns {@code client-output-buffer-limit} as nine numbers: hard limit in bytes, soft limit in bytes and seconds
     * for normal, replica and Pub/Sub clients.
     */
    public long[] outputLimits() {
        return ConfigValueCodec.parseLimits(text(ConfigKey.CLIENT_OUTPUT_BUFFER_LIMIT));
    }

    public double[] percentiles() {
        List<String> args = ConfigValueCodec.splitArgs(text(ConfigKey.LATENCY_TRACKING_INFO_PERCENTILES));
        double[] percentiles = new double[args.size()];
        for (int i = 0; i < percentiles.length; i++) {
            percentiles[i] = Double.parseDouble(args.get(i));
        }
        return percentiles;
    }

    /**
     * Implements {@code CONFIG GET}. Passes each matching name once to the consumer, with its value as a byte string.
     */
    public void get(List<String> patterns, BiConsumer<String, String> consumer) {
        if (modules != null) {
            modules.get(patterns, profile(), consumer);
        }
        List<String> emitted = new ArrayList<>();
        for (String pattern : patterns) {
            byte[] glob = isGlob(pattern) ? pattern.getBytes(StandardCharsets.ISO_8859_1) : NO_GLOB;
            if (glob == NO_GLOB) {
                ConfigKey key = find(pattern);
                if (key != null) {
                    emit(key, pattern, emitted, consumer);
                }
                continue;
            }
            for (ConfigKey key : parameters.keys()) {
                if (!parameters.isHidden(key)) {
                    emitIfMatching(key, key.configName(), glob, emitted, consumer);
                    String alias = parameters.alias(key);
                    if (alias != null) {
                        emitIfMatching(key, alias, glob, emitted, consumer);
                    }
                }
            }
        }
    }

    private void emitIfMatching(
            ConfigKey key, String name, byte[] glob, List<String> emitted, BiConsumer<String, String> consumer) {
        if (Glob.matches(glob, name.getBytes(StandardCharsets.ISO_8859_1), true)) {
            emit(key, name, emitted, consumer);
        }
    }

    private void emit(ConfigKey key, String name, List<String> emitted, BiConsumer<String, String> consumer) {
        for (String earlier : emitted) {
            if (earlier.equalsIgnoreCase(name)) {
                return;
            }
        }
        emitted.add(name);
        String text = text(key);
        consumer.accept(name, BINARY_VALUES.contains(key) ? text : toBytes(key, text));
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

    /**
     * Sets a parameter from decoded text. The directives {@code user} and {@code rename-command} take one definition
     * per line and add to the existing ones. A {@linkplain #isRetired retired} directive is skipped.
     *
     * @throws IllegalArgumentException if the name is unknown or the value is invalid
     */
    public void set(String name, String value) {
        setByteString(name, Bytes.toByteString(value));
    }

    /** Like {@link #set(String, String)}, but takes a byte string. */
    public void setByteString(String name, String value) {
        if (name.equalsIgnoreCase(USER)) {
            value.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(this::addUser);
            return;
        }
        if (name.equalsIgnoreCase(RENAME)) {
            List<CommandRename> more = new ArrayList<>(commandRenames);
            Bytes.fromByteString(value)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .forEach(line -> more.add(CommandRename.of(line)));
            commandRenames = List.copyOf(more);
            return;
        }
        ConfigKey key = find(name);
        if (key != null) {
            set(key, fromBytes(key, value));
        } else if (name.equalsIgnoreCase(LOAD_MODULE)) {
            for (String line : Bytes.fromByteString(value).strip().lines().toList()) {
                List<String> args = ConfigValueCodec.splitArgs(line);
                if (!args.isEmpty()) {
                    modules().load(args.get(0), args.subList(1, args.size()));
                }
            }
        } else if (modules != null && modules.accepts(name)) {
            modules.set(name, value);
        } else if (!isRetired(name)) {
            throw new IllegalArgumentException(ConfigNames.unknownMessage(name, parameters.keys()));
        }
    }

    /** Decodes a value. {@code CONFIG SET} and rewritten files can have any bytes, so invalid UTF-8 keeps them. */
    static String valueText(String byteString) {
        return Bytes.readable(Bytes.latin1(byteString));
    }

    /** Converts a value with one char per byte to the form in which it is stored. */
    private String fromBytes(ConfigKey key, String byteString) {
        if (BINARY_VALUES.contains(key)) {
            return byteString;
        }
        String text = valueText(byteString);
        if (!Bytes.toByteString(text).equals(byteString) || text.equals(latin1Values.get(key))) {
            Map<ConfigKey, String> changed = new EnumMap<>(ConfigKey.class);
            changed.putAll(latin1Values);
            changed.put(key, byteString);
            latin1Values = changed;
        }
        return text;
    }

    private String toBytes(ConfigKey key, String text) {
        return text.equals(latin1Values.get(key)) ? text : Bytes.toByteString(text);
    }

    /** Replaces the {@code user} directives, which are byte strings. */
    public void setUsers(List<String> all) {
        users = List.copyOf(all);
    }

    private void addUser(String line) {
        String user = ConfigValueCodec.splitArgs(line).get(0);
        String prefix = user + " ";
        if (users.stream().anyMatch(known -> known.startsWith(prefix) || known.equals(user))) {
            throw new IllegalArgumentException("user=" + user + " is defined twice");
        }
        List<String> more = new ArrayList<>(users);
        more.add(line);
        users = List.copyOf(more);
    }

    /**
     * Sets a parameter.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    public void set(ConfigKey key, String value) {
        try {
            change(new ConfigKey[] {key}, new String[] {value});
            explicit.set(key.ordinal());
        } catch (InvalidConfigException e) {
            throw new IllegalArgumentException(key.configName() + "=" + value + ": " + e.reason());
        }
    }

    public void set(ConfigKey key, long value) {
        set(key, Long.toString(value));
    }

    public void set(ConfigKey key, boolean value) {
        set(key, value ? "yes" : "no");
    }

    /**
     * Implements {@code CONFIG SET}, atomically. Names and values alternate and are byte strings.
     *
     * @param allowProtected true if {@code enable-protected-configs} lets this client set protected parameters
     * @return null on success, otherwise the error reply without the leading {@code -}
     */
    public @Nullable String setAll(List<String> namesAndValues, boolean allowProtected) {
        if (modules == null) {
            return setOwn(namesAndValues, allowProtected);
        }
        List<String> own = new ArrayList<>();
        Map<ModuleParameter, String> changes = new LinkedHashMap<>();
        for (int i = 0; i + 1 < namesAndValues.size(); i += 2) {
            ModuleParameter parameter = modules.find(namesAndValues.get(i));
            if (parameter == null) {
                own.addAll(namesAndValues.subList(i, i + 2));
                continue;
            }
            try {
                if (parameter.isImmutable()) {
                    return setError(namesAndValues.get(i), "can't set immutable config");
                } else if (changes.put(parameter, parameter.normalize(namesAndValues.get(i + 1))) != null) {
                    return setError(namesAndValues.get(i), "duplicate parameter");
                }
            } catch (InvalidConfigException e) {
                return setError(parameter.name(), e.reason());
            }
        }
        String error = setOwn(own, allowProtected);
        if (error == null) {
            changes.forEach(modules::store);
        }
        return error;
    }

    private @Nullable String setOwn(List<String> namesAndValues, boolean allowProtected) {
        int count = namesAndValues.size() / 2;
        ConfigKey[] keys = new ConfigKey[count];
        String[] names = new String[count];
        String[] values = new String[count];
        String error = null;
        for (int i = 0; i < count; i++) {
            String name = namesAndValues.get(2 * i);
            ConfigKey key = find(name);
            if (key == null) {
                error = error != null
                        ? error
                        : "ERR Unknown option or number of arguments for CONFIG SET - '" + name + "'";
                continue;
            }
            keys[i] = key;
            names[i] = name.equalsIgnoreCase(parameters.alias(key)) ? name.toLowerCase(Locale.ROOT) : key.configName();
            String value = namesAndValues.get(2 * i + 1);
            values[i] = fromBytes(key, value);
            if (error == null) {
                error = checkSettable(key, name, names, i, allowProtected);
            }
        }
        if (error != null) {
            return error;
        }
        try {
            change(keys, values);
            return null;
        } catch (InvalidConfigException e) {
            return setError(names[changeIndex], e.reason());
        }
    }

    /** Returns true if a parameter that cannot change during loading precedes any unknown or immutable one. */
    public boolean isDeniedWhileLoading(List<String> namesAndValues) {
        for (int i = 0; i < namesAndValues.size(); i += 2) {
            ConfigKey key = find(namesAndValues.get(i));
            if (key == null || parameters.isImmutable(key)) {
                return false;
            }
            if (key == ConfigKey.APPENDONLY || key == ConfigKey.REPL_DISKLESS_LOAD) {
                return true;
            }
        }
        return false;
    }

    /** Returns the error reply if {@code key} is immutable, protected or repeated, otherwise null. */
    private @Nullable String checkSettable(
            ConfigKey key, String givenName, String[] names, int last, boolean allowProtected) {
        if (parameters.isImmutable(key)) {
            return setError(givenName, "can't set immutable config");
        }
        if (key.isProtected() && !allowProtected) {
            return setError(givenName, "can't set protected config");
        }
        for (int i = 0; i < last; i++) {
            if (names[i].equals(names[last])) {
                return setError(givenName, "duplicate parameter");
            }
        }
        return null;
    }

    /** Parses a memory size such as {@code 64mb}. Returns -1 if it is invalid. */
    public static long parseMemory(String text) {
        try {
            return ConfigValueCodec.parseMemory(text, "");
        } catch (InvalidConfigException _) {
            return -1;
        }
    }

    /** Returns true if the named parameter exists and its value must be redacted. */
    public static boolean isSensitive(String name) {
        ConfigKey key = ConfigNames.find(name);
        return key != null
                ? key.sensitive()
                : name.equalsIgnoreCase("primaryauth") || name.equalsIgnoreCase("primaryuser");
    }

    private static String setError(String name, String reason) {
        return "ERR CONFIG SET failed (possibly related to argument '" + name + "') - " + reason;
    }

    private void change(ConfigKey[] keys, String[] values) {
        long[] oldNumbers = numbers.clone();
        @Nullable String[] oldTexts = texts.clone();
        int notified = 0;
        try {
            for (changeIndex = 0; changeIndex < keys.length; changeIndex++) {
                store(keys[changeIndex], values[changeIndex]);
            }
            for (changeIndex = 0; changeIndex < keys.length; changeIndex++, notified++) {
                ConfigKey key = keys[changeIndex];
                if (key.namesFile()
                        || numbers[key.ordinal()] != oldNumbers[key.ordinal()]
                        || !Objects.equals(texts[key.ordinal()], oldTexts[key.ordinal()])) {
                    notifyListeners(key);
                }
            }
        } catch (InvalidConfigException e) {
            System.arraycopy(oldNumbers, 0, numbers, 0, numbers.length);
            System.arraycopy(oldTexts, 0, texts, 0, texts.length);
            int failedIndex = changeIndex;
            for (int i = 0; i < notified; i++) {
                notifyListeners(keys[i]);
            }
            changeIndex = failedIndex;
            throw e;
        }
    }

    private void store(ConfigKey key, String value) {
        if (key == ConfigKey.DIR && workingDirectory != null) {
            texts[key.ordinal()] = workingDirectory.checkDirectory(value);
            return;
        }
        if (!key.kind().numeric()) {
            boolean anyPath = key == ConfigKey.ACLFILE && lenient; // a redis-server process can use any local path
            String text = anyPath ? value : ConfigValueCodec.normalize(key, value, text(key), parameters.choices(key));
            requireSupported(key, text, text.equals(parameters.defaultText(key)));
            texts[key.ordinal()] = text;
            return;
        }
        long number = parameters.parse(key, value);
        requireSupported(key, value, number == parameters.defaultNumber(key));
        if (key == ConfigKey.HZ) {
            number = Math.clamp(number, 1, 500);
        } else if (key == ConfigKey.REPL_BACKLOG_SIZE) {
            number = Math.max(MIN_BACKLOG_BYTES, number);
        } else if (key.configName().startsWith("array-")) {
            ArrayParameters.check(this, key, number);
        }
        numbers[key.ordinal()] = number;
    }

    /**
     * Sets whether unsupported parameters are accepted. The caller must then implement them or report
     * {@link #ignoredParameters()} to the user.
     */
    public void setLenient(boolean enabled) {
        lenient = enabled;
    }

    /**
     * Returns the name and reason for each parameter that differs from its Redis default but has no effect, in
     * declaration order. Those of modules follow, with the {@linkplain ModuleSettings#skipped() skipped} directives.
     */
    public Map<String, String> ignoredParameters() {
        Map<String, String> reasons = new LinkedHashMap<>();
        for (ConfigKey key : parameters.keys()) {
            String unsupported = UnsupportedParameters.rejectionReason(key);
            String reason = unsupported == null ? UnsupportedParameters.ignoreReason(key) : unsupported;
            if (reason != null && !text(key).equals(parameters.defaultText(key))) {
                reasons.put(key.configName(), reason);
            }
        }
        if (modules != null) {
            reasons.putAll(modules.ignored());
        }
        return reasons;
    }

    /** Returns each {@linkplain ModuleSettings#skipped() skipped} module and argument as {@code text (reason)}. */
    public List<String> skippedModuleDirectives() {
        return modules == null
                ? List.of()
                : modules.skipped().entrySet().stream()
                        .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
                        .toList();
    }

    /** Rejects a non-default value of an unsupported parameter. */
    private void requireSupported(ConfigKey key, String value, boolean isDefault) {
        boolean isOfProcess = key == ConfigKey.BIND_SOURCE_ADDR && hasOwnProcess();
        String reason = isDefault || lenient || isOfProcess ? null : UnsupportedParameters.rejectionReason(key, value);
        if (reason != null) {
            throw new InvalidConfigException(reason);
        }
    }

    /**
     * Updates {@code replicaof} after a role change, for {@code CONFIG GET} and {@code CONFIG REWRITE}. Does not notify
     * listeners.
     *
     * @param master host and port, or empty
     */
    public void setReplicaOf(String master) {
        texts[ConfigKey.REPLICAOF.ordinal()] = master;
    }

    /**
     * Runs {@code listener} after each change of {@code key}. If it throws {@link InvalidConfigException}, all changes
     * made by the same command are rolled back.
     */
    public void onChange(ConfigKey key, Runnable listener) {
        onChange(key, _ -> listener.run());
    }

    /** Like {@link #onChange(ConfigKey, Runnable)}, for a listener that receives the key. */
    public void onChange(ConfigKey key, ConfigListener listener) {
        listeners.add(new Listener(key, listener));
    }

    private void notifyListeners(ConfigKey key) {
        for (int i = 0; i < listeners.size(); i++) {
            if (listeners.get(i).key == key) {
                listeners.get(i).run();
            }
        }
    }

    /** Returns the path of the configuration file, or null if the node was started without one. */
    public @Nullable String filePath() {
        return filePath;
    }

    /** Sets the file that {@code CONFIG REWRITE} updates. */
    public void filePath(@Nullable String path) {
        filePath = path;
    }

    /** Sets the working directory of a server that runs as a process, which makes {@code dir} mutable. */
    public void workingDirectory(WorkingDirectory directory) {
        workingDirectory = directory;
    }

    private record Listener(ConfigKey key, ConfigListener listener) {
        void run() {
            listener.onConfigChanged(key);
        }
    }

    /** Parsed once, so that creating a configuration only copies two arrays. */
    private static final class Defaults {
        static final ServerConfig EMBEDDED = new ServerConfig(ServerProfile.REDIS_7_2);
    }
}
