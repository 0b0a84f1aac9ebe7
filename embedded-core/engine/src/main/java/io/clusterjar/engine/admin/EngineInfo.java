package io.clusterjar.engine.admin;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.connection.ServerIdentity;
import io.clusterjar.engine.connection.Tracking;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandHistogram;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Connections;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.Expiry;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.core.Stats;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.HashFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.pubsub.PubSub;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;

/** The {@code INFO} sections that the engine provides. */
final class EngineInfo {

    private static final int LRU_CLOCK_MASK = 0xFFFFFF;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final NodeRole role;
    private final CommandTable commands;
    private final Connections connections;
    private final Expiry expiry;
    private final BlockedClients blockedClients;
    private final PubSub pubSub;
    private final Tracking tracking;
    private final MemoryInfo memory;
    private final long startedMs;
    private final String runId;
    private final EngineCommands server;

    EngineInfo(
            NodeEnvironment env,
            Dataset dataset,
            NodeRole role,
            CommandTable commands,
            Connections connections,
            Expiry expiry,
            BlockedClients blockedClients,
            EngineCommands server) {
        this.server = server;
        memory = server.memory();
        this.env = env;
        this.dataset = dataset;
        this.role = role;
        this.commands = commands;
        this.connections = connections;
        this.expiry = expiry;
        this.blockedClients = blockedClients;
        pubSub = server.pubSub();
        tracking = server.tracking();
        startedMs = server.startedMs();
        runId = server.runId();
    }

    /** Writes the lines of a section that every version has. */
    void write(InfoSections.Name section, InfoText out) {
        switch (section) {
            case SERVER -> server(out);
            case CLIENTS -> clients(out);
            case MEMORY -> memory.write(out);
            case PERSISTENCE -> persistence(out);
            case STATS -> stats(out);
            case REPLICATION -> replication(out);
            case CPU -> cpu(out);
            case COMMANDSTATS -> commandStats(out);
            case ERRORSTATS -> errorStats(out);
            case LATENCYSTATS -> latencyStats(out);
            case CLUSTER -> out.add("cluster_enabled", env.clusterEnabled() ? 1 : 0);
            case KEYSPACE -> keyspace(out);
            case MODULES, THREADS, HOTKEYS, KEYSIZES -> {} // empty, or written by a later version
        }
    }

    private void server(InfoText out) {
        ServerConfig config = env.config();
        boolean plain = config.number(ConfigKey.PORT) != 0;
        long uptimeSeconds = (env.monotonicMs() - startedMs) / 1000;
        boolean valkey = config.profile().isValkey();
        out.add("redis_version", ServerIdentity.redisVersion(config.profile()));
        if (valkey) {
            out.add("server_name", config.profile().serverName())
                    .add("valkey_version", config.profile().version())
                    .add("valkey_release_stage", "ga");
        }
        out.add("redis_git_sha1", "00000000")
                .add("redis_git_dirty", 0)
                .add("redis_build_id", "0")
                .add(
                        ServerIdentity.claimsRedis(config) ? "redis_mode" : "server_mode",
                        env.mode().toString())
                .add("os", "JVM")
                .add("arch_bits", 64)
                .add("monotonic_clock", "System.nanoTime")
                .add("multiplexing_api", "nio");
        if (!valkey) {
            out.add("atomicvar_api", "none");
        }
        out.add("gcc_version", "0.0.0")
                .add("process_id", server.host().processId())
                .add("process_supervised", "no")
                .add("run_id", runId)
                .add("tcp_port", config.number(plain ? ConfigKey.PORT : ConfigKey.TLS_PORT))
                .add("server_time_usec", env.clock().nowUs())
                .add("uptime_in_seconds", uptimeSeconds)
                .add("uptime_in_days", uptimeSeconds / (24 * 60 * 60))
                .add("hz", config.number(ConfigKey.HZ))
                .add("configured_hz", config.number(ConfigKey.HZ));
        if (valkey) {
            out.add("clients_hz", config.number(ConfigKey.HZ));
        }
        out.add("lru_clock", env.clock().nowMs() / 1000 & LRU_CLOCK_MASK).add("executable", "clusterjar");
        String file = config.filePath();
        out.add("config_file", file == null ? "" : Bytes.toByteString(file)).add("io_threads_active", 0);
        if (valkey) {
            out.add("availability_zone", Bytes.toByteString(config.text(ConfigKey.AVAILABILITY_ZONE)));
        }
        if (plain && !config.text(ConfigKey.BIND).isEmpty()) {
            out.add("listener0", listener("tcp", ConfigKey.PORT));
        }
        String socket = config.path(ConfigKey.UNIXSOCKET);
        if (!socket.isEmpty()) {
            out.add("listener1", "name=unix,bind=" + Bytes.toByteString(socket));
        }
        if (config.number(ConfigKey.TLS_PORT) != 0) {
            out.add("listener2", listener("tls", ConfigKey.TLS_PORT));
        }
    }

    private String listener(String name, ConfigKey port) {
        ServerConfig config = env.config();
        return "name=" + name + ",bind=" + config.text(ConfigKey.BIND).replace(" ", ",bind=") + ",port="
                + config.number(port);
    }

    private void clients(InfoText out) {
        long largestInput = 0;
        long largestOutput = 0;
        int replicas = 0;
        for (Connection client : connections.all()) {
            replicas += client.kind() == Caller.Kind.REPLICA ? 1 : 0;
            largestInput = Math.max(largestInput, client.queryBufferBytes());
            largestOutput = Math.max(largestOutput, client.outputBytes());
        }
        out.add("connected_clients", connections.all().size() - replicas)
                .add("cluster_connections", role.clusterConnections())
                .add("maxclients", env.config().number(ConfigKey.MAXCLIENTS))
                .add("client_recent_max_input_buffer", largestInput)
                .add("client_recent_max_output_buffer", largestOutput)
                .add("blocked_clients", blockedClients.count())
                .add("tracking_clients", tracking.clientCount())
                .add("clients_in_timeout_table", blockedClients.countWithDeadline())
                .add("total_blocking_keys", blockedClients.blockingKeys())
                .add("total_blocking_keys_on_nokey", blockedClients.blockingKeysOnNoKey());
    }

    private void persistence(InfoText out) {
        out.add("loading", 0)
                .add("async_loading", 0)
                .add("current_cow_peak", 0)
                .add("current_cow_size", 0)
                .add("current_cow_size_age", 0)
                .add("current_fork_perc", 0.0)
                .add("current_save_keys_processed", 0)
                .add("current_save_keys_total", 0)
                .add("rdb_changes_since_last_save", env.stats().unsavedChanges)
                .add("rdb_bgsave_in_progress", 0)
                .add("rdb_last_save_time", (env.clock().nowMs() - env.monotonicMs() + startedMs) / 1000)
                .add("rdb_last_bgsave_status", "ok")
                .add("rdb_last_bgsave_time_sec", -1)
                .add("rdb_current_bgsave_time_sec", -1)
                .add("rdb_saves", 0)
                .add("rdb_last_cow_size", 0)
                .add("rdb_last_load_keys_expired", 0)
                .add("rdb_last_load_keys_loaded", 0)
                .add("aof_enabled", env.config().number(ConfigKey.APPENDONLY))
                .add("aof_rewrite_in_progress", 0)
                .add("aof_rewrite_scheduled", 0)
                .add("aof_last_rewrite_time_sec", -1)
                .add("aof_current_rewrite_time_sec", -1)
                .add("aof_last_bgrewrite_status", "ok")
                .add("aof_rewrites", 0)
                .add("aof_rewrites_consecutive_failures", 0)
                .add("aof_last_write_status", "ok")
                .add("aof_last_cow_size", 0)
                .add("module_fork_in_progress", 0)
                .add("module_fork_last_cow_size", 0);
    }

    private void stats(InfoText out) {
        Stats stats = env.stats();
        out.add("total_connections_received", stats.connectionsReceived)
                .add("total_commands_processed", stats.commandsProcessed)
                .add("instantaneous_ops_per_sec", stats.opsPerSecond())
                .add("total_net_input_bytes", stats.netInputBytes + stats.netReplInputBytes)
                .add("total_net_output_bytes", stats.netOutputBytes + stats.netReplOutputBytes)
                .add("total_net_repl_input_bytes", stats.netReplInputBytes)
                .add("total_net_repl_output_bytes", stats.netReplOutputBytes)
                .add("instantaneous_input_kbps", stats.inputBytesPerSecond() / 1024.0)
                .add("instantaneous_output_kbps", stats.outputBytesPerSecond() / 1024.0)
                .add("instantaneous_input_repl_kbps", stats.replInputBytesPerSecond() / 1024.0)
                .add("instantaneous_output_repl_kbps", stats.replOutputBytesPerSecond() / 1024.0)
                .add("rejected_connections", stats.rejectedConnections)
                .add("sync_full", stats.syncFull)
                .add("sync_partial_ok", stats.syncPartialOk)
                .add("sync_partial_err", stats.syncPartialErr);
        expiredCounts(out, stats);
        out.add("expired_stale_perc", expiry.stalePercent())
                .add("expired_time_cap_reached_count", stats.expireCyclesCapped)
                .add("expire_cycle_cpu_milliseconds", stats.expireCycleNanos / 1_000_000)
                .add("evicted_keys", stats.evictedKeys)
                .add("evicted_clients", stats.evictedClients)
                .add("total_eviction_exceeded_time", stats.totalAboveMaxMemoryMs(env.monotonicMs()))
                .add("current_eviction_exceeded_time", stats.currentAboveMaxMemoryMs(env.monotonicMs()))
                .add("keyspace_hits", stats.keyspaceHits)
                .add("keyspace_misses", stats.keyspaceMisses)
                .add("pubsub_channels", pubSub.channelCount())
                .add("pubsub_patterns", pubSub.patternCount())
                .add("pubsubshard_channels", pubSub.shardChannelCount())
                .add("latest_fork_usec", stats.latestForkNanos / 1000)
                .add("total_forks", stats.forks)
                .add("migrate_cached_sockets", stats.migrateSockets == null ? 0 : stats.migrateSockets.getAsInt())
                .add("slave_expires_tracked_keys", expiry.replicaTrackedKeys());
        for (String name : new String[] {"hits", "misses", "key_hits", "key_misses"}) {
            out.add("active_defrag_" + name, 0);
        }
        out.add("total_active_defrag_time", 0)
                .add("current_active_defrag_time", 0)
                .add("tracking_total_keys", tracking.keyCount())
                .add("tracking_total_items", tracking.itemCount())
                .add("tracking_total_prefixes", tracking.prefixCount())
                .add("unexpected_error_replies", stats.unexpectedErrorReplies)
                .add("total_error_replies", stats.errorReplies)
                .add("dump_payload_sanitizations", 0)
                .add("total_reads_processed", stats.readsProcessed)
                .add("total_writes_processed", stats.writesProcessed)
                .add("io_threaded_reads_processed", 0)
                .add("io_threaded_writes_processed", 0)
                .add("reply_buffer_shrinks", 0)
                .add("reply_buffer_expands", 0)
                .add("eventloop_cycles", stats.iterations)
                .add("eventloop_duration_sum", stats.iterationNanos / 1000)
                .add("eventloop_duration_cmd_sum", commandMicros(stats.iterationNanos / 1000))
                .add("instantaneous_eventloop_cycles_per_sec", stats.iterationsPerSecond())
                .add("instantaneous_eventloop_duration_usec", stats.microsPerIteration())
                .add("acl_access_denied_auth", stats.deniedAuth)
                .add("acl_access_denied_cmd", stats.deniedCommands)
                .add("acl_access_denied_key", stats.deniedKeys)
                .add("acl_access_denied_channel", stats.deniedChannels);
    }

    /** Returns the time spent in commands, capped at the time of all iterations. */
    private long commandMicros(long iterationMicros) {
        if (iterationMicros == 0) {
            return 0; // usual in virtual time, where sentinels request INFO thousands of times per second
        }
        long micros = 0;
        for (Command command : commands.created()) {
            micros += command.totalMicros();
        }
        return Math.min(iterationMicros, micros);
    }

    /** Writes the defaults of a node without replication. The replication package replaces this section. */
    private void replication(InfoText out) {
        out.add("role", "master")
                .add("connected_slaves", 0)
                .add("master_failover_state", "no-failover")
                .add("master_replid", runId)
                .add("master_replid2", "0".repeat(EngineCommands.RUN_ID_LENGTH))
                .add("master_repl_offset", 0)
                .add("second_repl_offset", -1)
                .add("repl_backlog_active", 0)
                .add("repl_backlog_size", env.config().number(ConfigKey.REPL_BACKLOG_SIZE))
                .add("repl_backlog_first_byte_offset", 0)
                .add("repl_backlog_histlen", 0);
    }

    /** Nodes share their process and threads, so the time that this node was busy is reported as user time. */
    private void cpu(InfoText out) {
        String none = "0.000000";
        String busy = BigDecimal.valueOf(env.stats().busyNanos() / 1000, 6).toPlainString();
        out.add("used_cpu_sys", none)
                .add("used_cpu_user", busy)
                .add("used_cpu_sys_children", none)
                .add("used_cpu_user_children", none)
                .add("used_cpu_sys_main_thread", none)
                .add("used_cpu_user_main_thread", busy);
        if (env.config().profile().has(AdminFeature.ACTIVE_TIME)) {
            out.add("used_active_time_main_thread", busy);
        }
    }

    private void commandStats(InfoText out) {
        for (Command command : commands.created()) {
            commandStats(out, command);
            for (Command child : command.children()) {
                commandStats(out, child);
            }
        }
    }

    private static void commandStats(InfoText out, Command command) {
        if (command.calls() + command.rejectedCalls() + command.failedCalls() == 0) {
            return;
        }
        double perCall = command.calls() == 0 ? 0 : (double) command.micros() / command.calls();
        out.add(
                "cmdstat_" + command.name(),
                "calls=" + command.calls() + ",usec=" + command.micros() + ",usec_per_call=" + InfoText.decimal(perCall)
                        + ",rejected_calls=" + command.rejectedCalls() + ",failed_calls=" + command.failedCalls());
    }

    private void latencyStats(InfoText out) {
        double[] percentiles = env.config().percentiles();
        for (Command command : commands.created()) {
            latencyStats(out, command, percentiles);
            command.children().forEach(child -> latencyStats(out, child, percentiles));
        }
    }

    private static void latencyStats(InfoText out, Command command, double[] percentiles) {
        CommandHistogram histogram = command.histogram();
        if (histogram != null) {
            String[] parts = new String[percentiles.length];
            for (int i = 0; i < parts.length; i++) {
                String percent = new BigDecimal(Numbers.formatGeneral(percentiles[i], 15)).toPlainString();
                parts[i] = "p" + percent + "="
                        + String.format(Locale.ROOT, "%.3f", histogram.percentileMicros(percentiles[i]));
            }
            out.add("latency_percentiles_usec_" + command.name(), String.join(",", parts));
        }
    }

    private void errorStats(InfoText out) {
        for (Map.Entry<String, long[]> error : env.stats().errorsByCode().entrySet()) {
            out.add("errorstat_" + error.getKey(), "count=" + error.getValue()[0]);
        }
    }

    private void keyspace(InfoText out) {
        for (int i = 0; i < dataset.databases().count(); i++) {
            Database db = dataset.database(i);
            if (db.size() > 0) {
                out.add(
                        "db" + i,
                        "keys=" + db.size() + ",expires=" + db.expiresCount() + ",avg_ttl="
                                + db.averageTtlMs(env.nowMs()) + fieldTtlCount(db));
            }
        }
    }

    private void expiredCounts(InfoText out, Stats stats) {
        ServerProfile profile = env.config().profile();
        if (profile.has(HashFeature.REDIS_FIELD_EXPIRY)) {
            out.add("expired_subkeys", stats.expiredFields);
        }
        if (profile.has(HashFeature.ACTIVE_EXPIRY_COUNTER)) {
            out.add("expired_subkeys_active", stats.activelyExpiredFields);
        }
        out.add("expired_keys", stats.expiredKeys);
        if (profile.has(HashFeature.ACTIVE_EXPIRY_COUNTER)) {
            out.add("expired_keys_active", stats.activelyExpiredKeys);
        }
        if (profile.has(HashFeature.VALKEY_FIELD_EXPIRY)) {
            out.add("expired_fields", stats.expiredFields);
        }
    }

    private String fieldTtlCount(Database db) {
        ServerProfile profile = env.config().profile();
        if (profile.has(HashFeature.REDIS_FIELD_EXPIRY)) {
            return ",subexpiry=" + db.hashesWithFieldTtls();
        }
        return profile.has(HashFeature.VALKEY_FIELD_EXPIRY)
                ? ",keys_with_volatile_items=" + db.hashesWithFieldTtls()
                : "";
    }
}
