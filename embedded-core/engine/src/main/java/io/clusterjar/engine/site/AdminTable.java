package io.clusterjar.engine.site;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import java.util.List;

/** The effect of each administrative command and each parameter on the guarantee of a site. */
public final class AdminTable {
    /** The forms of a command that a site refuses. */
    enum Scope {
        ALL,
        /** On a replica, or on a master with slots. */
        ON_A_COPY,
        /** The same, unless the new master is in the node's own shard. */
        TO_ANOTHER_SHARD,
        /** For a reachable master with slots. */
        OF_A_LIVE_MASTER,
        WITH_IMPORT,
        WITH_FAILOVER,
        WITHOUT_COPY,
        /** Unless the subcommand is in {@link #HARMLESS_DEBUG}. */
        UNLISTED_DEBUG
    }

    /** Commands that would void the guarantee. {@code advice} names the supported way. */
    record Refusal(Scope scope, String advice, List<String> commands) {}

    /**
     * A boolean parameter of which the guarantee needs one value. Health reports the other value.
     *
     * @param refused true if {@code CONFIG SET} also refuses the other value
     * @param risk the effect of the other value
     */
    public record Requirement(ConfigKey key, String value, boolean refused, String risk) {}

    private static final String RESIZE = "Use addMachine(..) or removeMachine(..), which move slots and copies safely";

    static final List<Refusal> REFUSALS = List.of(
            refuse(Scope.ALL, RESIZE, "cluster|addslots cluster|addslotsrange cluster|delslots cluster|delslotsrange"),
            refuse(Scope.ALL, RESIZE, "cluster|flushslots cluster|setslot cluster|migrateslots cluster|syncslots"),
            refuse(Scope.ALL, RESIZE, "trimslots"),
            refuse(Scope.WITH_IMPORT, RESIZE, "cluster|migration"),
            refuse(Scope.WITHOUT_COPY, RESIZE + ", or add COPY to export keys", "migrate"),
            refuse(Scope.ALL, "Use addMachine(..), or send CLUSTER MEET to the empty real server", "cluster|meet"),
            refuse(Scope.OF_A_LIVE_MASTER, RESIZE, "cluster|forget"),
            refuse(Scope.TO_ANOTHER_SHARD, RESIZE, "cluster|replicate"),
            refuse(
                    Scope.ON_A_COPY,
                    "Use removeMachine(..), or stop one machine and empty its directory",
                    "cluster|reset"),
            refuse(Scope.WITH_FAILOVER, "Use CLUSTER FAILOVER", "psync"),
            refuse(Scope.UNLISTED_DEBUG, "Write with ordinary commands, and restart a machine to reload it", "debug"));

    static final Requirement AOF = new Requirement(ConfigKey.APPENDONLY, "yes", true, "the node stores no writes");

    static final List<Requirement> REQUIREMENTS = List.of(
            AOF,
            new Requirement(ConfigKey.REPLICA_READ_ONLY, "yes", true, "a client can erase a replica"),
            new Requirement(ConfigKey.REPLICA_IGNORE_MAXMEMORY, "yes", true, "a replica can evict confirmed keys"),
            new Requirement(ConfigKey.CLUSTER_ALLOW_REPLICA_MIGRATION, "no", true, "a replica can leave its shard"),
            new Requirement(ConfigKey.AOF_USE_RDB_PREAMBLE, "yes", false, "a rewritten AOF has no checksum"),
            new Requirement(ConfigKey.RDBCHECKSUM, "yes", false, "a rewritten AOF has no checksum"));

    /** These change no data. Some inject a fault, such as a crash, a pause or lost packets. */
    static final List<String> HARMLESS_DEBUG = words("""
            aof-flush-sleep assert change-repl-id client-eviction close-cluster-link-on-packet-drop clusterlink
            config-rewrite-force-all digest digest-value disable-cluster-random-ping disable-cluster-reconnection
            drop-cluster-packet-filter error help htstats htstats-key internal_secret leak listpack log object oom
            panic pause-cron protocol quicklist quicklist-packed-threshold replybuffer sdslen segfault
            set-active-expire sleep stringmatch-test structsize
            """);

    /** These can stop a node, a link or the writes. Health reports that when it happens. */
    static final String REPORTED_COMMANDS = """
            acl|deluser acl|setuser client|pause shutdown module|load module|loadex module|unload
            """;

    /** These can do the same, or evict keys, which health also reports. */
    static final String REPORTED_PARAMETERS = """
            aof-load-truncated bind bind-source-addr client-output-buffer-limit client-query-buffer-limit
            cluster-announce-bus-port cluster-announce-human-nodename cluster-announce-ip cluster-announce-port
            cluster-announce-tls-port cluster-link-sendbuf-limit masterauth masteruser maxclients maxmemory
            maxmemory-clients maxmemory-policy min-replicas-max-lag min-replicas-to-write port
            propagation-error-behavior protected-mode proto-max-bulk-len repl-timeout replica-ignore-disk-write-errors
            requirepass stop-writes-on-bgsave-error tls-auth-clients tls-auth-clients-user tls-ca-cert-dir
            tls-ca-cert-file tls-cert-file tls-ciphers tls-ciphersuites tls-client-cert-file tls-client-key-file
            tls-client-key-file-pass tls-cluster tls-key-file tls-key-file-pass tls-port tls-protocols tls-replication
            """;

    /** These keep the guarantee. A deletion is an ordinary write, and cluster mode itself refuses {@code REPLICAOF}. */
    static final String HARMLESS_COMMANDS = """
            acl|dryrun acl|getuser acl|list acl|load acl|log acl|save acl|users
            bgrewriteaof bgsave client|kill client|list
            client|no-evict client|unblock client|unpause cluster|bumpepoch cluster|cancelslotmigrations
            cluster|count-failure-reports cluster|failover cluster|flushslot cluster|getslotmigrations
            cluster|replicas cluster|saveconfig cluster|set-config-epoch cluster|slaves commandlog|get commandlog|len
            commandlog|reset config|get config|resetstat config|rewrite failover flushall flushdb hotkeys|get
            hotkeys|reset hotkeys|start hotkeys|stop info keys lastsave latency|doctor latency|graph latency|histogram
            latency|history latency|latest latency|reset module|list monitor pfdebug pfselftest replconf replicaof
            restore restore-asking role save slaveof slowlog|get slowlog|len slowlog|reset sort sort_ro swapdb sync
            """;

    /** These keep the guarantee, or cannot be set. A confirmation causes an fsync under every fsync policy. */
    static final String HARMLESS_PARAMETERS = """
            acl-pubsub-default aclfile acllog-max-len active-defrag-cycle-max active-defrag-cycle-min
            active-defrag-cycle-us active-defrag-ignore-bytes active-defrag-max-scan-fields
            active-defrag-threshold-lower active-defrag-threshold-upper active-expire-effort activedefrag
            activerehashing always-show-logo aof-disable-auto-gc aof-load-corrupt-tail-max-size
            aof-rewrite-incremental-fsync aof-timestamp-enabled aof_rewrite_cpulist appenddirname appendfilename
            appendfsync array-slice-size array-sparse-kmax array-sparse-kmin auto-aof-rewrite-min-size
            auto-aof-rewrite-percentage availability-zone bgsave_cpulist bio_cpulist busy-reply-threshold
            cluster-allow-pubsubshard-when-down cluster-allow-reads-when-down cluster-announce-client-ipv4
            cluster-announce-client-ipv6 cluster-announce-client-port cluster-announce-client-tls-port
            cluster-announce-hostname cluster-blacklist-ttl cluster-compatibility-sample-ratio cluster-config-file
            cluster-config-save-behavior cluster-databases cluster-enabled cluster-manual-failover-timeout
            cluster-message-gossip-perc cluster-migration-barrier cluster-node-timeout cluster-ping-interval
            cluster-port cluster-preferred-endpoint-type cluster-replica-no-failover cluster-replica-validity-factor
            cluster-require-full-coverage cluster-slot-migration-handoff-max-lag-bytes
            cluster-slot-migration-log-max-len cluster-slot-migration-max-archived-tasks
            cluster-slot-migration-sync-buffer-drain-timeout cluster-slot-migration-write-pause-timeout
            cluster-slot-stats-enabled commandlog-large-reply-max-len commandlog-large-request-max-len
            commandlog-reply-larger-than commandlog-request-larger-than crash-log-enabled crash-memcheck-enabled
            daemonize databases dbfilename debug-context dir disable-thp dual-channel-replication-enabled dynamic-hz
            enable-debug-assert enable-debug-command enable-module-command enable-protected-configs
            events-per-io-thread extended-redis-compatibility hash-max-listpack-entries hash-max-listpack-value
            hash-seed hide-user-data-from-log hll-sparse-max-bytes hz ignore-warnings import-mode io-threads
            io-threads-always-active io-threads-do-reads jemalloc-bg-thread key-load-delay key-memory-histograms
            latency-monitor-threshold latency-tracking latency-tracking-info-percentiles
            lazyexpire-nested-arbitrary-keys lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del
            lazyfree-lazy-user-del lazyfree-lazy-user-flush lfu-decay-time lfu-log-factor list-compress-depth
            list-max-listpack-size loading-process-events-interval-bytes locale-collate log-format
            log-timestamp-format logfile loglevel lookahead lua-enable-deprecated-api max-new-connections-per-cycle
            max-new-tls-connections-per-cycle maxmemory-eviction-tenacity maxmemory-samples
            min-io-threads-avoid-copy-reply min-string-size-avoid-copy-reply min-string-size-avoid-copy-reply-threaded
            mptcp no-appendfsync-on-rewrite notify-keyspace-events oom-score-adj oom-score-adj-values pidfile
            prefetch-batch-max-size proc-title-template rdb-del-sync-files rdb-key-save-delay
            rdb-save-incremental-fsync rdb-version-check rdbcompression rdma-bind rdma-completion-vector rdma-port
            rdma-rx-size repl-backlog-size repl-backlog-ttl repl-disable-tcp-nodelay repl-diskless-load
            repl-diskless-sync repl-diskless-sync-delay repl-diskless-sync-max-replicas repl-mptcp
            repl-ping-replica-period repl-rdb-channel replica-announce-ip replica-announce-port replica-announced
            replica-full-sync-buffer-limit replica-lazy-flush replica-priority replica-serve-stale-data replicaof
            sanitize-dump-payload save server_cpulist set-max-intset-entries set-max-listpack-entries
            set-max-listpack-value set-proc-title shutdown-on-sigint shutdown-on-sigterm shutdown-timeout
            slot-migration-max-failover-repl-bytes slowlog-entry-max-argc slowlog-entry-max-string-len
            slowlog-log-slower-than slowlog-max-len socket-mark-id stream-idmp-duration stream-idmp-maxsize
            stream-node-max-bytes stream-node-max-entries supervised syslog-enabled syslog-facility syslog-ident
            tcp-backlog tcp-keepalive timeout tls-auto-reload-interval tls-dh-params-file tls-prefer-server-ciphers
            tls-session-cache-size tls-session-cache-timeout tls-session-caching tracking-table-max-keys unixsocket
            unixsocketgroup unixsocketperm use-exit-on-panic vset-force-single-threaded-execution watchdog-period
            zset-max-listpack-entries zset-max-listpack-value
            """;

    private AdminTable() {}

    /** Returns the requirements that an edge node does not meet. A single machine needs only its AOF. */
    public static List<Requirement> unmetBy(ServerConfig config) {
        List<Requirement> required = config.edge().siteCopies() == 0 ? List.of(AOF) : REQUIREMENTS;
        return required.stream()
                .filter(each -> config.flag(each.key()) != each.value().equals("yes"))
                .toList();
    }

    private static Refusal refuse(Scope scope, String advice, String commands) {
        return new Refusal(scope, advice, words(commands));
    }

    static List<String> words(String text) {
        return List.of(text.strip().split("\\s+"));
    }
}
