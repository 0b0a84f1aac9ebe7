package io.clusterjar;

import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;

/**
 * The server that embedded nodes emulate. The version determines the commands and their options, the parameters and
 * their defaults, the identity in {@code HELLO} and {@code INFO}, and the format of files and replication.
 *
 * <pre>{@code
 * EmbeddedCluster cluster = EmbeddedCluster.builder().version(ServerVersion.VALKEY_9_1).start();
 * }</pre>
 *
 * <p>Unless the builder sets a version, the system property {@value #PROPERTY} or the environment variable
 * {@code CLUSTERJAR_VERSION} selects it. For example, {@code mvn test -Dclusterjar.version=valkey-9.1} runs a whole
 * suite on Valkey 9.1. The default is {@link #REDIS_7_2}, or {@link #REDIS_8_8} if the test selects modules.
 *
 * <p>No version includes modules. {@link DeploymentBuilder#modules} adds them to any version.
 *
 * <h2>Elections</h2>
 *
 * After its master is marked as FAIL, a replica waits one to two units, plus two units for each replica that ranks
 * before it, and then requests votes. On Redis, a unit is 500 ms, replicas with equal offsets have the same rank, and a
 * master votes again for a shard only after twice the node timeout. Valkey changes these rules:
 *
 * <ul>
 *   <li>Of replicas with equal offsets, the smaller node ID ranks first. A rank that improves shortens the wait. Each
 *       recently failed shard with a smaller ID adds one unit.
 *   <li>A master votes again in the next epoch, and a winner can start its next election at once. An election restarts
 *       if another master wins its epoch.
 *   <li>On 9.1, a unit is 1/30 of the node timeout, and at most 500 ms. The offset 0 adds 500 ms. Otherwise, the first
 *       replica of the first shard does not wait if all other replicas report the FAIL.
 *   <li>Only 9.1 elects a replica that missed its master's last config epoch, at the second attempt.
 *   <li>Redis assigns the slots to an unreachable winner when the old master announces the failover. Valkey 9.1 does
 *       that only if it knew the winner as a replica, and Valkey 8.1 never.
 *   <li>A node rejoins after {@code CLUSTER RESET SOFT} unless its peers have forgotten it.
 * </ul>
 *
 * <h2>Minor differences from the real servers</h2>
 *
 * These apply to every version, unless they name one:
 *
 * <ul>
 *   <li>{@code DEBUG} subcommands about Redis' memory layout have no effect or a constant reply. With
 *       {@code key-load-delay}, {@code RELOAD} and {@code LOADAOF} block the node instead of replying {@code LOADING}.
 *       After {@code SET-DISABLE-DENY-SCRIPTS 1}, scripts still cannot change their connection, run or replace scripts,
 *       save or reload the data, switch {@code appendonly}, or change the node's role.
 *   <li>In {@code INFO}, the CPU times of the system and of children, the counters of the reply buffer and
 *       {@code dump_payload_sanitizations} are 0. All CPU times are 0 in virtual time. {@code hz} equals
 *       {@code configured_hz}, and the fields that describe a native build are fixed.
 *   <li>{@code used_memory} counts 11 bytes per key for a database's hash tables, and lists as uncompressed. It omits
 *       latency histograms, the slow log, AOF buffers, cluster links, and values that are only in Chronicle's files.
 *       {@code MEMORY PURGE} has no effect, and {@code MEMORY MALLOC-STATS} has no figures.
 *   <li>{@code SLOWLOG} and {@code MONITOR} also redact TLS key passphrases, and the credentials of a rejected
 *       {@code HELLO} or {@code CONFIG SET}.
 *   <li>Inside a transaction on a node over {@code maxmemory}, {@code WATCH} and {@code MULTI} fail with {@code ERR}.
 *       Redis 7.2 replies {@code OOM}.
 *   <li>{@code SCRIPT DEBUG YES} runs the script on a copy of the data. With {@code SYNC}, the node remains active in
 *       its cluster. The debugger stops after a callback or a coroutine, not inside it.
 *   <li>In a replica's {@code CLIENT LIST}, the master gets a new client ID with every connection.
 *   <li>{@code repl-diskless-load disabled} and {@code on-empty-db} are equivalent: clients get {@code LOADING} during
 *       the load.
 *   <li>The replication stream and the AOF accept {@code DEL}, {@code RESTORE} and {@code RESTORE-ASKING} even if they
 *       are renamed, because a slot migration propagates them.
 *   <li>{@code SUNSUBSCRIBE} succeeds on a replica, during a slot migration and while the cluster is down. Redis can
 *       redirect or refuse it.
 *   <li>During a slot migration or a demotion, {@code PUBLISH} in a transaction does not prevent a redirect.
 *   <li>Within two node timeouts of a replica's last election, Redis promotes it with its old votes, and the other
 *       masters do not accept that. Here the replica waits for a new election, so a third {@code CLUSTER FAILOVER} in
 *       that time times out.
 * </ul>
 *
 * <p>These apply to several of the versions after Redis 7.2:
 *
 * <ul>
 *   <li>{@code COMMAND DOCS} and {@code HELP} use this project's wording for new commands, without complexity, history
 *       or key notes. The {@code HELP} of older commands omits new options, and {@code DEBUG HELP} omits Valkey's
 *       subcommands. {@code LOLWUT} returns only the version line.
 *   <li>{@code INFO} omits new fields about allocators, I/O threads, prefetching, pipelines, slow-log totals, pauses
 *       ({@code paused_*}) and slot-migration buffers. It does not count {@code evicted_scripts}.
 *   <li>{@code OBJECT ENCODING} can choose differently between {@code embstr} and {@code raw}.
 *   <li>The order of {@code SUNION} and {@code SDIFF} results is that of Redis 7.2 in all versions.
 *   <li>{@code os.clock()} returns seconds of the node's monotonic clock, not CPU time.
 *   <li>The script debugger has the texts of Redis 7.2 in all versions, and {@code SCRIPT DEBUG} takes no engine name.
 *   <li>{@code CLUSTER SHARDS} always lists a shard's slots. Redis can omit them if the shard has a failed master or
 *       two masters.
 *   <li>{@code CLUSTER SLOT-STATS} estimates network traffic and memory.
 *   <li>Nodes always use the full bus header, also for {@code PUBLISH}, so the byte counters of {@code CLUSTER INFO}
 *       are higher.
 *   <li>A {@code SCAN} cursor does not contain a slot number.
 *   <li>A full resync always uses one connection. Real peers fall back to that.
 *   <li>{@code INFO keyspace} counts the keys that an atomic slot migration is importing.
 *   <li>The failure messages of an atomic slot migration are our own, except those for cancellation, a flush, a lost
 *       connection and Valkey's handshake.
 *   <li>After an RDB that it cannot read, a replica retries after 2 to 60 seconds. A real replica retries at once or
 *       every second.
 *   <li>Valkey discards a running election when a manual failover has caught up with the master. Here
 *       {@code CLUSTER FAILOVER} discards it at once.
 *   <li>{@code CLUSTER SETSLOT} inside {@code MULTI}, and the one that {@code reshard(..)} sends, is replicated but
 *       does not wait for the replicas. (The real Valkey 8.1.1 and 9.1.0 drop the connection at {@code EXEC}.)
 *   <li>The queued commands of a transaction do not count towards {@code client-query-buffer-limit}. The heap limits
 *       bound the queue in real time. In virtual time, an endless queue ends in an {@code OutOfMemoryError}.
 *   <li>If a watched key changes after a transaction has queued a write, {@code EXEC} on a full Valkey node fails with
 *       {@code EXECABORT}. The real server replies nil.
 *   <li>A negative {@code LIMIT} offset in a sorted set range returns nothing. Valkey counts it from the end of a large
 *       set.
 *   <li>Over {@code maxmemory}, a script with a {@code #!lua} line starts if the same transaction has loaded it. The
 *       real servers refuse it, unless its flags allow that.
 *   <li>In a cluster, the errors of scripts have the texts of Redis 7.2. Valkey 9.1 checks the slot and the memory of a
 *       script's write first, and so can reply with another error.
 *   <li>{@code RESTORE REPLACE} does not publish {@code overwritten} or {@code type_changed}.
 *   <li>{@code IDMPAUTO} derives its IDs with another hash. After data passes between a real and an embedded server,
 *       the retry of an earlier request is not recognised as a duplicate.
 *   <li>The auxiliary data and key metadata of native modules are skipped with a warning, where the real servers can
 *       refuse the file.
 *   <li>A value with duplicate fields, unsorted members or a pending entry without a consumer is always refused. The
 *       real servers load it unchecked by default.
 *   <li>A Valkey node without peers or slots delays a diskless full resync by at least 5 seconds. Otherwise
 *       {@code restartWithoutData()} would empty the replica before its promotion.
 *   <li>An atomic slot migration sends a changed key again as a whole, so the target raises {@code restore} and
 *       {@code del} events. ACL rules apply to its {@code CLUSTER SYNCSLOTS}. A cancellation is ignored once the target
 *       may have claimed the slots.
 * </ul>
 *
 * @since 0.1.0
 */
public enum ServerVersion {
    /** Redis 7.2, the default unless a test selects modules. */
    REDIS_7_2("redis-7.2"),
    /**
     * Redis 7.4, which adds hash-field expiry. Field TTLs follow the cluster clock.
     *
     * <p>Minor differences from the real server:
     *
     * <ul>
     *   <li>{@code subexpiry} in {@code INFO} and the earliest time in a {@code DUMP} payload are exact. Redis keeps
     *       stale values after {@code HPERSIST} or {@code HDEL}.
     *   <li>When {@code HMGET} expires the only field of a hash, Redis 7.4 publishes no event. Here it publishes
     *       {@code hexpired} and {@code del}.
     *   <li>{@code MEMORY USAGE} estimates 16 bytes per field TTL.
     * </ul>
     */
    REDIS_7_4("redis-7.4"),
    /**
     * Redis 8.8. Its {@linkplain RedisModule modules} are loaded only on request.
     *
     * <p>{@code subexpiry}, {@code DUMP} and {@code MEMORY USAGE} treat field TTLs as in {@link #REDIS_7_4}. Other
     * minor differences from the real server:
     *
     * <ul>
     *   <li>{@code Keysizes} is computed on request, so it is part of {@code INFO keysizes} and {@code INFO all} but
     *       not of plain {@code INFO}. It does not cover arrays.
     *   <li>{@code CLIENT LIST} of Redis 8.8 omits {@code read-events} and {@code avg-pipeline-len-*}.
     *   <li>{@code HOTKEYS} counts exactly for up to 2,048 keys and then drops the lighter half. Keys longer than 1,024
     *       bytes are not ranked. CPU time is the execution time of commands, and replies inside {@code MULTI} are not
     *       counted.
     *   <li>{@code SET} with {@code GET}, and {@code IFDEQ} or {@code IFDNE} with a digest of the wrong length, sends
     *       one error. Redis 8.8 sends two replies: the old value and the error.
     *   <li>Arrays are not stored in slices. The layout fields of {@code ARINFO} are computed from the current
     *       elements, {@code array-slice-size} and {@code array-sparse-kmax}; Redis' values also depend on earlier
     *       writes. {@code array-sparse-kmin} has no effect. {@code MEMORY USAGE} of an array is a rough estimate.
     *   <li>{@code DEBUG DIGEST} differs for an array with more than 1,000,000 empty indexes below its last element.
     *   <li>An idempotent ID expires exactly on time; Redis removes it up to a second later. Expired IDs use memory,
     *       and appear in {@code DUMP}, until the stream's next idempotent write.
     *   <li>{@code aof-load-corrupt-tail-max-size} also removes an open {@code MULTI} before the damage; Redis 8.8
     *       leaves it in the file.
     *   <li>The source of an atomic slot migration reports only {@code send-bulk-and-stream} while it runs, and
     *       {@code rdb_channel_state} in {@code last_error} is constant. Replicas list no tasks.
     *   <li>The {@code cluster_slot_migration_*trim*} fields are always 0, because the source deletes migrated keys in
     *       one step.
     *   <li>Redis 8.8 hides the keys of slots that a node's shard does not serve from {@code KEYS}, {@code SCAN},
     *       {@code RANDOMKEY} and the slot commands. Here only the keys of an atomic import are hidden.
     *   <li>Redis 8.8's stricter validation of {@code cluster-announce-ip} and {@code cluster-announce-human-nodename}
     *       is not applied.
     *   <li>A stream loaded from an older RDB format gets the default deduplication limits, not {@code stream-idmp-*}.
     *   <li>{@code ARGREP RE} has no approximate matching and no inline flag other than {@code i}. It refuses more than
     *       200 nested groups or 200,000 states ({@code Out of memory}), and fails with
     *       {@code regular expression is too complex} after 50 million steps plus 64 per byte searched.
     * </ul>
     */
    REDIS_8_8("redis-8.8"),
    /**
     * Valkey 8.1.
     *
     * <p>Like the real server, it reports {@code redis_version:7.2.4}, and has no hash-field expiry.
     *
     * <p>Minor differences from the real server:
     *
     * <ul>
     *   <li>The large-request and large-reply logs of {@code COMMANDLOG} record top-level commands only, not those
     *       inside {@code MULTI} or a script. A request is measured as a RESP array even if it was sent inline.
     *   <li>The standalone server's {@code --version} and first log lines name Valkey; its other lines name Redis.
     *   <li>If a master with slots and then its replica get {@code CLUSTER RESET SOFT}, neither serves the slots.
     *       The other nodes can show another owner for them than real servers would, or none.
     *   <li>{@code SETSLOT NODE} for a Valkey master's last slot succeeds. The real server can reply
     *       {@code NOREPLICAS}, because its replica leaves the shard before it acknowledges the command.
     *   <li>An {@code availability-zone} with a space, {@code ,}, {@code =} or {@code @} is not gossiped, because it
     *       would corrupt {@code nodes.conf}.
     *   <li>In {@code import-mode}, {@code KEYS} hides expired keys from the import source too, and a write by another
     *       client deletes an expired key.
     *   <li>{@code GEOSEARCH BYPOLYGON} without {@code ASC} or {@code DESC} returns members in geohash order, which can
     *       differ from Valkey's. Polygons that cross the antimeridian were not compared.
     *   <li>Valkey sends an {@code UPDATE} only to a master whose ping claims outdated slots. Here a replica gets one
     *       too, as in Redis.
     * </ul>
     */
    VALKEY_8_1("valkey-8.1"),
    /**
     * Valkey 9.1.
     *
     * <p>Minor differences from the real server, besides those of {@link #VALKEY_8_1}:
     *
     * <ul>
     *   <li>{@code INFO} omits the sections {@code TLS}, {@code Cluster Info} and {@code Scripting Engines}, and
     *       {@code expired_keys_with_volatile_items_stale_perc}.
     *   <li>{@code MEMORY USAGE} estimates 16 bytes per field TTL.
     *   <li>An AOF rewrite without an RDB preamble writes {@code HMSET} and {@code HPEXPIREAT}; Valkey writes
     *       {@code HSETEX}.
     *   <li>A Valkey 9.1 replica reports its master's FAIL to the other replicas only while it lasts. The real 9.1.0
     *       keeps reporting it afterwards, so a later election can skip its wait too early.
     *   <li>An atomic slot migration never has the state {@code waiting-to-snapshot}, and its {@code cow_size} is
     *       always 0.
     *   <li>ACL {@code db=}: a database number beyond {@code databases} gets {@code NOPERM} instead of a range error,
     *       and {@code redis.acl_check_cmd} ignores the selected database.
     *   <li>Hexadecimal numbers are rejected in scores, weights, score bounds and {@code SORT}, but are
     *       still accepted in geo arguments.
     *   <li>{@code CLUSTERSCAN} returns whole slots, so a page can exceed {@code COUNT} by the size of a slot.
     *   <li>Valkey drops expired hash fields in {@code COPY} and when a master loads an RDB. Here they stay hidden
     *       until the next active cycle.
     * </ul>
     */
    VALKEY_9_1("valkey-9.1");

    /** The system property that selects the default version. Its value is read by {@link #parse}. */
    public static final String PROPERTY = "clusterjar.version";

    private final String id;

    ServerVersion(String id) {
        this.id = id;
    }

    /**
     * Returns the version with this {@link #id} or constant name, ignoring case: {@code valkey-9.1} or
     * {@code VALKEY_9_1}.
     *
     * @throws IllegalArgumentException if the name is unknown; the message lists the known names
     */
    public static ServerVersion parse(String name) {
        String wanted = Objects.requireNonNull(name, "name").strip().toLowerCase(Locale.ROOT);
        for (ServerVersion version : values()) {
            if (version.id.equals(wanted) || version.name().equalsIgnoreCase(wanted)) {
                return version;
            }
        }
        throw new IllegalArgumentException("version=" + name + " is not one of "
                + Arrays.stream(values()).map(ServerVersion::id).toList());
    }

    /** Returns the name in properties and on the command line, such as {@code valkey-9.1}. */
    public String id() {
        return id;
    }
}
