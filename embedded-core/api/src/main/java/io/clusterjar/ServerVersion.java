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
 * suite on Valkey 9.1. The default is {@link #REDIS_7_2}.
 *
 * <p>No version includes modules. {@link DeploymentBuilder#modules} adds them to any version.
 *
 * <p>These minor differences from the real servers apply to several of the versions after Redis 7.2:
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
 * </ul>
 *
 * @since 0.1.0
 */
public enum ServerVersion {
    /** Redis 7.2, the default. */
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
