package io.clusterjar.engine.fuzz;

import static io.clusterjar.testing.RealServer.REDIS_7_0;
import static io.clusterjar.testing.RealServer.REDIS_8_0;
import static io.clusterjar.testing.RealServer.VALKEY_8_1;

import io.clusterjar.testing.RealServer;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Differences between Redis 7.2 and other servers that patterns can describe, each with its reason. Those that need
 * code are in {@link DifferencesOf70} and {@link DifferencesAfter72}.
 */
final class KnownDifferences {
    private static final Set<RealServer> ONLY_REDIS_70 = EnumSet.of(REDIS_7_0);
    private static final Set<RealServer> AFTER = EnumSet.of(REDIS_8_0, VALKEY_8_1);
    private static final Set<RealServer> ONLY_REDIS_8 = EnumSet.of(REDIS_8_0);
    private static final Set<RealServer> NOT_REDIS_SINCE_72 = EnumSet.of(REDIS_7_0, VALKEY_8_1);
    private static final Set<RealServer> ONLY_VALKEY = EnumSet.of(VALKEY_8_1);

    private static final List<Entry> ENTRIES = List.of(
            // ---- strings and bitmaps
            entry(
                    AFTER,
                    "(BITCOUNT|BITPOS) .*",
                    "-ERR (syntax error|value is not an integer).*",
                    ":.*|-WRONGTYPE.*|-ERR .*",
                    "arguments are read before the key is looked up since 7.4 (redis/redis 11734)"),
            entry(
                    ONLY_VALKEY,
                    "BITCOUNT \\S+ \\S+",
                    ":.*|-.*",
                    "-ERR syntax error.*|:.*",
                    "an end may be left out since Valkey 8.0"),
            entry(
                    ONLY_VALKEY,
                    "OBJECT ENCODING .*",
                    ".*raw.*",
                    ".*embstr.*",
                    "keys are kept beside their values since Valkey 8.1, which leaves less room for an embedded "
                            + "string"),
            entry(
                    ONLY_VALKEY,
                    "OBJECT REFCOUNT .*",
                    ":1.*",
                    ":2147483647.*",
                    "small integers are not shared since Valkey 8.1"),
            // ---- keys
            entry(
                    ONLY_REDIS_70,
                    "OBJECT HELP",
                    ".*Prints this help.*",
                    ".*",
                    "the last line was worded anew since 7.2"),
            entry(
                    AFTER,
                    "(SCAN|HSCAN \\S+|SSCAN \\S+|ZSCAN \\S+) (\"\"|-.*|\" .*)",
                    ".*",
                    ".*",
                    "cursors are read strictly since 7.4: none is empty, negative or begins with a blank (redis/redis "
                            + "12026)"),
            entry(
                    ONLY_VALKEY,
                    "OBJECT ENCODING .*",
                    ".*listpack.*",
                    ".*hashtable.*",
                    "SDIFFSTORE makes its result anew in Valkey, and a small one stays small"),
            entry(
                    ONLY_VALKEY,
                    "OBJECT ENCODING .*",
                    ".*skiplist.*",
                    ".*listpack.*",
                    "ZADD judges the lengths of its members before it looks at XX since Valkey 8.1"),
            // ---- sorted sets and geo
            entry(
                    ONLY_REDIS_8,
                    "SORT .*",
                    ".*",
                    ".*",
                    "Redis 8.0 reads numbers with a library that takes no blanks and no hexadecimal digits, and "
                            + "overflows to infinity"),
            // ---- streams
            entry(
                    NOT_REDIS_SINCE_72,
                    "XINFO (STREAM|GROUPS) .*",
                    ".*lag.*",
                    ".*lag.*",
                    "how far a group is behind is counted otherwise since 7.2.6, but not by Valkey (redis/redis 13338)"),
            entry(
                    ONLY_REDIS_8,
                    "(XREAD|XREADGROUP) .*",
                    "-ERR Unbalanced .* an ID, '[+]', or '[$]'.*|-ERR Unbalanced .*",
                    "-ERR Unbalanced .*",
                    "the text names + since XREAD takes it"));

    private KnownDifferences() {}

    /**
     * Returns true if the two replies to {@code request} differ in a known way. All arguments are in escaped text form.
     */
    static boolean tolerates(RealServer server, String request, String real, String embedded) {
        return ENTRIES.stream().anyMatch(entry -> entry.matches(server, request, real, embedded));
    }

    /** One known difference of the given servers. */
    private record Entry(Set<RealServer> servers, Pattern request, Pattern real, Pattern embedded, String reason) {
        boolean matches(RealServer server, String request, String real, String embedded) {
            return servers.contains(server)
                    && this.request.matcher(request).matches()
                    && this.real.matcher(real).matches()
                    && this.embedded.matcher(embedded).matches();
        }
    }

    private static Entry entry(Set<RealServer> servers, String request, String real, String embedded, String reason) {
        int flags = Pattern.CASE_INSENSITIVE | Pattern.DOTALL;
        return new Entry(
                servers,
                Pattern.compile(request, flags),
                Pattern.compile(real, flags),
                Pattern.compile(embedded, flags),
                reason);
    }
}
