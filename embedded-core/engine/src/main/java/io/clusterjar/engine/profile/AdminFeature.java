package io.clusterjar.engine.profile;

import static io.clusterjar.engine.profile.ServerProfile.REDIS_7_4;
import static io.clusterjar.engine.profile.ServerProfile.REDIS_8_8;
import static io.clusterjar.engine.profile.ServerProfile.VALKEY_8_1;
import static io.clusterjar.engine.profile.ServerProfile.VALKEY_9_1;

/** Differences in identity, introspection, connections, access control and diagnostics. */
public enum AdminFeature implements Feature {
    /** The ACL category {@code array} exists. */
    ARRAY_CATEGORY(REDIS_8_8),
    /** Large requests and replies are logged, and the flag {@code skip_slowlog} is named {@code skip_commandlog}. */
    COMMAND_LOG(VALKEY_8_1, VALKEY_9_1),
    /** {@code LOLWUT} names the server as {@code HELLO} does. */
    VALKEY_LOLWUT(VALKEY_9_1),
    /** The Lua interpreter is listed as a module. */
    LUA_MODULE(VALKEY_9_1),
    /** {@code CLIENT LIST} and {@code INFO} count watched keys; {@code INFO} also subscribers and buffer overruns. */
    WATCH_COUNTS(REDIS_7_4, REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** {@code CLIENT LIST} and {@code INFO} describe I/O threads. */
    THREAD_INFO(REDIS_8_8),
    /** {@code HOTKEYS} and the {@code INFO} sections {@code Hotkeys} and {@code Keysizes} exist. */
    KEY_STATISTICS(REDIS_8_8),
    /** {@code CLIENT LIST} reports the bytes and commands of each client. */
    CLIENT_TRAFFIC(REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** {@code CLIENT LIST} reports the capabilities that {@code CLIENT CAPA} declares. */
    CLIENT_CAPABILITIES(VALKEY_8_1, VALKEY_9_1),
    /** {@code CLIENT KILL} has the filter {@code MAXAGE}. */
    KILL_BY_AGE(REDIS_7_4, REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** {@code CLIENT LIST} and {@code CLIENT KILL} have the same filters, with several IDs and the type primary. */
    SHARED_CLIENT_FILTERS(VALKEY_8_1, VALKEY_9_1),
    /** Clients can be filtered by most of their attributes, and filters can be negated. */
    EXTENDED_CLIENT_FILTERS(VALKEY_9_1),
    /** {@code BGSAVE} has the option {@code CANCEL}. */
    BGSAVE_CANCEL(VALKEY_8_1, VALKEY_9_1),
    /** An unauthenticated client gets {@code NOAUTH} even for an unknown command or a wrong argument count. */
    EARLY_NOAUTH(VALKEY_9_1),
    /** Over {@code maxmemory}, a transaction still queues the commands that need no memory. */
    QUEUEING_OVER_MAXMEMORY(REDIS_7_4, REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** ACL rules can restrict a user to some databases. */
    DATABASE_RULES(VALKEY_9_1),
    /** The subscribers of a channel share one copy of its name. */
    SHARED_CHANNEL_NAMES(REDIS_7_4, REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** The slow log redacts the user names of {@code ACL GETUSER} and {@code ACL DELUSER}. */
    REDACTED_USER_NAMES(REDIS_7_4, REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** {@code LATENCY LATEST} also reports the sum and the number of all samples. */
    LATENCY_TOTALS(VALKEY_8_1, VALKEY_9_1),
    /** {@code INFO} reports the time for which the main thread was busy. */
    ACTIVE_TIME(VALKEY_9_1),
    /** {@code DEBUG} has the subcommand {@code INTERNAL_SECRET}. */
    INTERNAL_SECRET(REDIS_8_8),
    /** Each header and argument of a request must end with CRLF, not with any two bytes. */
    STRICT_LINE_ENDS(VALKEY_9_1),
    /** An argument of an inline request continues after a closing quote. */
    JOINED_QUOTES(VALKEY_9_1);

    private final int profiles;

    AdminFeature(ServerProfile... profiles) {
        this.profiles = Feature.in(profiles);
    }

    @Override
    public int profiles() {
        return profiles;
    }
}
