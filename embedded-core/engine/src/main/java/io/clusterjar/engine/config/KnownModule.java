package io.clusterjar.engine.config;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The modules of Redis 8 and the names by which users' commands and files refer to them. Error messages use this table
 * to name a module that is not loaded, or not even on the class path.
 */
public enum KnownModule {
    JSON("json", "JSON", "JsonModule", "rejson redisjson", "json.", "json-", "json", "ReJSON-RL"),
    SEARCH(
            "search",
            "Search",
            "SearchModule",
            "redisearch redisearch-oss",
            "ft. _ft.",
            "search-",
            "search",
            "trietype0 ft_index0 cj-search"),
    BLOOM(
            "bloom",
            "Bloom",
            "BloomModule",
            "redisbloom rebloom",
            "bf. cf. cms. topk. tdigest.",
            "bf- cf-",
            "bloom cuckoo cms topk tdigest",
            "MBbloom-- MBbloomCF CMSk-TYPE TopK-TYPE TDIS-TYPE"),
    TIMESERIES(
            "timeseries",
            "TimeSeries",
            "TimeSeriesModule",
            "redistimeseries",
            "ts.",
            "ts-",
            "timeseries",
            "TSDB-TYPE cj-tsrule"),
    /** Built into Redis 8, so it has no file. */
    VECTOR_SET(
            "vectorset",
            "vector set",
            "VectorSetModule",
            "",
            "vadd vcard vdim vemb vgetattr vinfo vismember vlinks vrandmember vrange vrem vsetattr vsim",
            "vectorset-",
            "",
            "vectorset");

    private final String id;
    private final String title;
    private final String service;
    private final String files;
    private final String commands;
    private final String parameters;
    private final String aclCategories;
    private final String rdbTypes;

    /** Takes lists of words. A command that ends in a dot, and each parameter, is a prefix. */
    KnownModule(
            String id,
            String title,
            String service,
            String files,
            String commands,
            String parameters,
            String aclCategories,
            String rdbTypes) {
        this.id = id;
        this.title = title;
        this.service = service;
        this.files = files;
        this.commands = commands;
        this.parameters = parameters;
        this.aclCategories = aclCategories;
        this.rdbTypes = rdbTypes;
    }

    /** Returns the name that selects the module, such as {@code json}. */
    public String id() {
        return id;
    }

    /** Returns the name in messages, such as {@code JSON}. */
    public String title() {
        return title;
    }

    /** Returns the Maven artifact that implements the module. */
    public String artifact() {
        return "clusterjar-" + id;
    }

    /** Returns true if Redis 8 loads the module from a file. The others are built into it. */
    boolean hasFile() {
        return !files.isEmpty();
    }

    /** Returns the names of the parameters for a message, such as {@code ts-*}. */
    String parameterPatterns() {
        return parameters.replace(" ", "* and ") + "*";
    }

    /** Returns a sentence that tells how to load the module. */
    public String advice() {
        return (isOnClassPath() ? "Set" : "Add the dependency io.clusterjar:" + artifact() + " and set")
                + " modules(RedisModule." + name() + ") on a builder, modules = RedisModule." + name()
                + " in an annotation, or --modules " + id;
    }

    /** Looks for the module's service class, such as {@code io.clusterjar.json.JsonModule}, without loading it. */
    private boolean isOnClassPath() {
        return KnownModule.class.getClassLoader().getResource("io/clusterjar/" + id + "/" + service + ".class") != null;
    }

    /** Describes a command in an AOF, which can be the internal form of what a client has sent. */
    public String describeLogged(String command) {
        boolean isDefinition = this == SEARCH && !lower(command).contains(".sug");
        return isDefinition
                ? "It records an index definition or a related setting of the Search module"
                : "It belongs to the " + title + " module";
    }

    /**
     * Returns the modules that a name in a flag or property selects: an ID, the name of a constant, or {@code all}.
     *
     * @param label the setting as the user typed it
     * @throws IllegalArgumentException if the name is unknown
     */
    public static List<KnownModule> select(String label, String name) {
        String id = name.strip().replace("_", "").replace("-", "");
        KnownModule module = ofId(id);
        if (module != null) {
            return List.of(module);
        } else if (id.equalsIgnoreCase("all")) {
            return List.of(values());
        }
        throw new IllegalArgumentException(label + "=" + name + " is not one of "
                + Stream.concat(Stream.of(values()).map(KnownModule::id), Stream.of("all"))
                        .toList());
    }

    public static @Nullable KnownModule ofId(String id) {
        for (KnownModule module : values()) {
            if (module.id.equalsIgnoreCase(id)) {
                return module;
            }
        }
        return null;
    }

    /** Returns the module of a {@code loadmodule} path, such as {@code /usr/lib/redis/modules/rejson.so}. */
    public static @Nullable KnownModule ofFile(String path) {
        String base = baseName(path);
        for (KnownModule module : values()) {
            if (words(module.files).contains(base)) {
                return module;
            }
        }
        return null;
    }

    /** Returns true for the other modules of Redis Stack, which its stock configuration loads. */
    static boolean isCompanion(String path) {
        return words("rediscompat redisgears redisgraph").contains(baseName(path));
    }

    private static String baseName(String path) {
        String name = lower(path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1));
        int dot = name.indexOf('.');
        return name.substring(name.startsWith("lib") ? "lib".length() : 0, dot < 0 ? name.length() : dot);
    }

    public static @Nullable KnownModule ofCommand(String command) {
        String key = upTo('.', command);
        for (KnownModule module : values()) {
            if (words(module.commands).contains(key)) {
                return module;
            }
        }
        return null;
    }

    public static @Nullable KnownModule ofParameter(String name) {
        String key = upTo('-', name);
        for (KnownModule module : values()) {
            if (words(module.parameters).contains(key)) {
                return module;
            }
        }
        return null;
    }

    public static @Nullable KnownModule ofAclCategory(String category) {
        for (KnownModule module : values()) {
            if (words(module.aclCategories).contains(lower(category))) {
                return module;
            }
        }
        return null;
    }

    /** Returns the module of a nine-character type name in an RDB file. */
    public static @Nullable KnownModule ofRdbType(String typeName) {
        for (KnownModule module : values()) {
            if (words(module.rdbTypes).contains(typeName)) {
                return module;
            }
        }
        return null;
    }

    private static String upTo(char separator, String name) {
        int at = name.indexOf(separator);
        return lower(at < 0 ? name : name.substring(0, at + 1));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Describes auxiliary RDB data that no loaded module reads, with advice if its loss affects the user. */
    public static String describeSkippedData(String type) {
        return type.equals("ft_index0")
                ? "Redis' Search index definitions (type ft_index0, which clusterjar cannot read; repeat FT.CREATE"
                        + " for each index, on a replica between CONFIG SET replica-read-only no and yes)"
                : "the auxiliary data of the module type " + type;
    }
}
