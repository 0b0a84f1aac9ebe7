package io.clusterjar.engine.profile;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The releases after the newest emulated ones, with what each has added. None of them is emulated. The table lets their
 * default configuration and their ordinary data load, and lets an error name the release.
 *
 * <p>A row is a kind, a name and details:
 *
 * <pre>
 * directive NAME [DEFAULT]    a parameter; without a default, it is empty; with *, no value changes a result
 * command NAME...             commands
 * option COMMAND/NAME...      options of older commands
 * category NAME               an ACL category
 * record NUMBER... : TEXT     type bytes and opcodes of an RDB, with the feature and how to avoid it
 * module TYPE/ENCODING : TEXT the same for a module's value
 * </pre>
 */
public enum LaterRelease {
    REDIS_8_10(ServerProfile.REDIS_8_8, "8.10", 15, """
            directive backupdirname backupdir
            directive backup-sealed-ttl 0
            directive hash-min-template-entries 0
            directive hash-max-template-entries 0
            directive hash-rdb-load-min-template-entries 0
            directive hash-rdb-load-max-template-entries 0
            directive hash-rdb-load-template-disassembly-threshold 0
            directive repl-compression-max-latency *
            directive preload-file
            directive tls-expected-peer-name
            directive search-max-foreground-timeout-limit 60000
            directive search-max-aggregate-groups 1000000
            command lmovem blmovem sunioncard sdiffcard himport backup
            command ft.aliaslist ts.nrange ts.nrevrange ts.read ts.querylabels
            option xread/maxcount xread/maxsize xreadgroup/maxcount xreadgroup/maxsize
            record 29 30 31 32 242 : a compact hash. Do not use HIMPORT, set hash-min-template-entries and \
            hash-rdb-load-min-template-entries to 0, and write the hashes again
            """),
    REDIS_8_12(ServerProfile.REDIS_8_8, "8.12", 17, """
            directive bitmap-default-roaring no
            directive stream-stats no
            directive off-cpu-tracking *
            directive config-rewrite-source-aware *
            directive io-threads-client-types *
            directive tls-groups
            directive json-auto-create-deep-paths no
            directive json-legacy-rdb-depth-limit no
            directive cluster-bus-port-protected-mode no
            command saddex sexpire spexpire sexpireat spexpireat sttl spttl sexpiretime spexpiretime spersist
            command zmove bzmove zmovemember bless bitrangeintarray
            record 241 : a key that is never evicted. Do not use BLESS SET
            record 33 : a roaring bitmap. Set bitmap-default-roaring to no, and write the bitmaps again
            record 34 35 : a set whose members expire. Do not use SADDEX, SEXPIRE and their relatives
            module CMSk-TYPE/1 : a count-min sketch with a cell size. Delete the sketches
            """),
    VALKEY_9_2(ServerProfile.VALKEY_9_1, "9.2", 81, """
            directive repl-compression no
            directive repl-throttling-enabled no
            directive forkless-infrastructure-enabled no
            directive forkless-policy require-fork
            directive hotkeys-top-k 0
            directive hotkeys-sampling-percentage 1
            directive hotkeys-window-seconds 1
            directive maxmemory-scripts 0
            directive maxclients-reserved 0
            directive cluster-replica-priority 0
            directive priority-preemptive-poll-interval-us 2000
            directive priority-subnets
            directive tls-alt-cert-file
            directive tls-alt-key-file
            directive tls-alt-key-file-pass
            directive role
            command phset phmset phget phmget phgetall phexists phcard phlongest phprefixes phdel phdelprefix phscan
            command increx delex xackdel xdelex hotkeys
            option set/ifne move/replace
            category pathhash
            record 23 : a path hash. Delete the keys that PHSET has written
            """);

    private static final String TEXT_SEPARATOR = " : ";

    private final ServerProfile closest;
    private final String version;
    private final int rdbVersion;
    private final String rows;

    LaterRelease(ServerProfile closest, String version, int rdbVersion, String rows) {
        this.closest = closest;
        this.version = version;
        this.rdbVersion = rdbVersion;
        this.rows = rows;
    }

    /** Returns the newest emulated version of the same server. */
    public ServerProfile closest() {
        return closest;
    }

    /** Returns the major and minor version. */
    public String version() {
        return version;
    }

    /** Returns the newest RDB version of one server that the table describes. */
    public static int newestRdbVersion(boolean valkey) {
        return of(valkey).mapToInt(release -> release.rdbVersion).max().orElseThrow();
    }

    /** Describes a type byte or an opcode in an RDB of Redis or Valkey, and how to avoid it. */
    public static Optional<String> describeRecord(boolean valkey, int number) {
        return describe(of(valkey), "record", Integer.toString(number));
    }

    /** Describes a later encoding of a module's type, and how to avoid it. */
    public static Optional<String> describeModuleValue(String type, int encodingVersion) {
        return describe(Stream.of(values()), "module", type + "/" + encodingVersion);
    }

    /** Returns the release that has added a command, preferably of the same server as {@code own}. */
    public static Optional<LaterRelease> ofCommand(ServerProfile own, String command) {
        return find(own, "command", command);
    }

    /** Returns the release that has added an option to an older command. */
    public static Optional<LaterRelease> ofOption(ServerProfile own, String command, String option) {
        return find(own, "option", command + "/" + option);
    }

    /** Returns the release that has added an ACL category, which is named without {@code @}. */
    public static Optional<LaterRelease> ofCategory(ServerProfile own, String category) {
        return find(own, "category", category);
    }

    /** Returns the release that has added a directive. */
    public static Optional<LaterRelease> ofDirective(String name) {
        return Stream.of(values())
                .filter(release -> release.defaultOf(name).isPresent())
                .findFirst();
    }

    /** Returns the value of one of this release's directives that leaves its feature as it is in {@link #closest}. */
    public Optional<String> defaultOf(String directive) {
        return rows("directive")
                .map(LaterRelease::words)
                .filter(words -> words.get(0).equalsIgnoreCase(directive))
                .map(words -> words.size() > 1 ? words.get(1) : "")
                .findFirst();
    }

    /** Returns the name in messages, such as {@code Redis 8.10}. */
    @Override
    public String toString() {
        return (closest.isValkey() ? "Valkey " : "Redis ") + version;
    }

    /**
     * Returns false if an emulated version with a feature of this release is better advice for a user of {@code own}:
     * one of the same server, or one of the other server if this release is of that server too.
     */
    public boolean isBestAdvice(ServerProfile own, Predicate<ServerProfile> hasFeature) {
        return Stream.of(ServerProfile.values())
                .filter(profile -> profile.isValkey() == own.isValkey() || closest.isValkey() != own.isValkey())
                .noneMatch(hasFeature);
    }

    private static Stream<LaterRelease> of(boolean valkey) {
        return Stream.of(values()).filter(release -> release.closest.isValkey() == valkey);
    }

    private static Optional<LaterRelease> find(ServerProfile own, String kind, String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return Stream.concat(of(own.isValkey()), of(!own.isValkey()))
                .filter(release -> release.rows(kind).anyMatch(row -> words(row).contains(lower)))
                .findFirst();
    }

    private static Optional<String> describe(Stream<LaterRelease> releases, String kind, String name) {
        return releases.flatMap(release -> release.rows(kind))
                .filter(row -> words(row).contains(name))
                .map(row -> row.substring(row.indexOf(TEXT_SEPARATOR) + TEXT_SEPARATOR.length()))
                .findFirst();
    }

    /** Returns the rows of one kind, without that kind. */
    private Stream<String> rows(String kind) {
        return rows.lines().filter(row -> row.startsWith(kind + " ")).map(row -> row.substring(kind.length() + 1));
    }

    private static List<String> words(String row) {
        return List.of(row.split(TEXT_SEPARATOR, 2)[0].split(" "));
    }
}
