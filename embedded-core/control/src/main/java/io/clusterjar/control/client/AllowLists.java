package io.clusterjar.control.client;

import java.util.Set;

/** The commands and parameters that the API passes to a node. Anything new is refused until it is listed here. */
final class AllowLists {
    /** Commands of all server versions in lower case, with {@code |} before a subcommand. */
    static final Set<String> COMMANDS = words("""
            acl|cat acl|deluser acl|dryrun acl|genpass acl|getuser acl|help acl|list acl|log acl|setuser
            acl|users acl|whoami append arcount ardel ardelrange arget argetrange argrep arinfo arinsert
            arlastitems arlen armget armset arnext arop arring arscan arseek arset bgrewriteaof bgsave
            bitcount bitfield bitfield_ro bitop bitpos blmove blmpop blpop brpop brpoplpush bzmpop
            bzpopmax bzpopmin client|getname client|getredir client|help client|id client|info client|kill
            client|list client|pause client|trackinginfo client|unblock client|unpause clusterscan
            cluster|addslots cluster|addslotsrange cluster|bumpepoch cluster|cancelslotmigrations
            cluster|count-failure-reports cluster|countkeysinslot cluster|delslots cluster|delslotsrange
            cluster|failover cluster|flushslot cluster|flushslots cluster|forget cluster|getkeysinslot
            cluster|getslotmigrations cluster|help cluster|info cluster|keyslot cluster|links cluster|meet
            cluster|migrateslots cluster|migration cluster|myid cluster|myshardid cluster|nodes
            cluster|replicas cluster|replicate cluster|reset cluster|set-config-epoch cluster|setslot
            cluster|shards cluster|slaves cluster|slot-stats cluster|slots command commandlog|get
            commandlog|help commandlog|len commandlog|reset command|count command|docs command|getkeys
            command|getkeysandflags command|help command|info command|list config|get config|help
            config|resetstat config|set copy dbsize debug|change-repl-id debug|digest debug|digest-value
            debug|help debug|object debug|set-active-expire decr decrby del delex delifeq digest dump echo
            eval eval_ro evalsha evalsha_ro exists expire expireat expiretime failover fcall fcall_ro
            flushall flushdb function|delete function|dump function|flush function|help function|kill
            function|list function|load function|restore function|stats geoadd geodist geohash geopos
            georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch geosearchstore get
            getbit getdel getex getrange getset hdel hexists hexpire hexpireat hexpiretime hget hgetall
            hgetdel hgetex hincrby hincrbyfloat hkeys hlen hmget hmset hotkeys|get hotkeys|help
            hotkeys|reset hotkeys|start hotkeys|stop hpersist hpexpire hpexpireat hpexpiretime hpttl
            hrandfield hscan hset hsetex hsetnx hstrlen httl hvals incr incrby incrbyfloat increx info
            keys lastsave latency|doctor latency|graph latency|help latency|histogram latency|history
            latency|latest latency|reset lcs lindex linsert llen lmove lmpop lolwut lpop lpos lpush lpushx
            lrange lrem lset ltrim memory|doctor memory|help memory|malloc-stats memory|purge memory|stats
            memory|usage mget migrate module|help module|list move mset msetex msetnx object|encoding
            object|freq object|help object|idletime object|refcount persist pexpire pexpireat pexpiretime
            pfadd pfcount pfdebug pfmerge ping psetex pttl publish pubsub|channels pubsub|help
            pubsub|numpat pubsub|numsub pubsub|shardchannels pubsub|shardnumsub randomkey rename renamenx
            replicaof restore restore-asking role rpop rpoplpush rpush rpushx sadd save scan scard
            script|exists script|flush script|help script|kill script|load script|show sdiff sdiffstore
            sentinel|ckquorum sentinel|failover sentinel|get-master-addr-by-name
            sentinel|get-primary-addr-by-name sentinel|help sentinel|info-cache
            sentinel|is-master-down-by-addr sentinel|is-primary-down-by-addr sentinel|master
            sentinel|masters sentinel|monitor sentinel|myid sentinel|pending-scripts sentinel|primaries
            sentinel|primary sentinel|remove sentinel|replicas sentinel|reset sentinel|sentinels
            sentinel|set sentinel|slaves set setbit setex setnx setrange sinter sintercard sinterstore
            sismember slaveof slowlog|get slowlog|help slowlog|len slowlog|reset smembers smismember smove
            sort sort_ro spop spublish srandmember srem sscan strlen substr sunion sunionstore swapdb time
            touch trimslots ttl type unlink wait waitaof xack xackdel xadd xautoclaim xcfgset xclaim xdel
            xdelex xgroup|create xgroup|createconsumer xgroup|delconsumer xgroup|destroy xgroup|help
            xgroup|setid xidmprecord xinfo|consumers xinfo|groups xinfo|help xinfo|stream xlen xnack
            xpending xrange xread xreadgroup xrevrange xsetid xtrim zadd zcard zcount zdiff zdiffstore
            zincrby zinter zintercard zinterstore zlexcount zmpop zmscore zpopmax zpopmin zrandmember
            zrange zrangebylex zrangebyscore zrangestore zrank zrem zremrangebylex zremrangebyrank
            zremrangebyscore zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion
            zunionstore
            """);

    /** Parameters of {@code CONFIG SET} that contain no path, address or credential. */
    static final Set<String> PARAMETERS = words("""
            acllog-max-len aof-disable-auto-gc aof-load-corrupt-tail-max-size aof-load-truncated
            aof-rewrite-incremental-fsync aof-timestamp-enabled aof-use-rdb-preamble appendfsync appendonly
            array-slice-size array-sparse-kmax auto-aof-rewrite-min-size auto-aof-rewrite-percentage
            busy-reply-threshold client-output-buffer-limit client-query-buffer-limit
            cluster-allow-pubsubshard-when-down cluster-allow-reads-when-down cluster-allow-replica-migration
            cluster-blacklist-ttl cluster-link-sendbuf-limit cluster-manual-failover-timeout
            cluster-migration-barrier cluster-node-timeout cluster-replica-no-failover
            cluster-replica-validity-factor cluster-require-full-coverage cluster-slave-no-failover
            cluster-slave-validity-factor cluster-slot-migration-handoff-max-lag-bytes
            cluster-slot-migration-log-max-len cluster-slot-migration-write-pause-timeout
            cluster-slot-stats-enabled commandlog-large-reply-max-len commandlog-large-request-max-len
            commandlog-reply-larger-than commandlog-request-larger-than extended-redis-compatibility
            hash-max-listpack-entries hash-max-listpack-value hll-sparse-max-bytes hz import-mode key-load-delay
            latency-monitor-threshold latency-tracking latency-tracking-info-percentiles lazyfree-lazy-eviction
            lazyfree-lazy-expire lazyfree-lazy-server-del lazyfree-lazy-user-del lazyfree-lazy-user-flush
            lfu-decay-time lfu-log-factor list-max-listpack-size lua-time-limit maxclients maxmemory
            maxmemory-clients maxmemory-eviction-tenacity maxmemory-policy maxmemory-samples
            min-replicas-max-lag min-replicas-to-write min-slaves-max-lag min-slaves-to-write
            no-appendfsync-on-rewrite notify-keyspace-events propagation-error-behavior rdb-key-save-delay
            rdb-save-incremental-fsync rdb-version-check rdbcompression repl-backlog-size repl-backlog-ttl
            repl-diskless-load repl-diskless-sync repl-diskless-sync-delay repl-diskless-sync-max-replicas
            repl-ping-replica-period repl-ping-slave-period repl-timeout replica-announced
            replica-ignore-disk-write-errors replica-ignore-maxmemory replica-priority replica-read-only
            replica-serve-stale-data save set-max-intset-entries set-max-listpack-entries set-max-listpack-value
            shutdown-timeout slave-priority slave-read-only slave-serve-stale-data
            slot-migration-max-failover-repl-bytes slowlog-entry-max-argc slowlog-entry-max-string-len
            slowlog-log-slower-than slowlog-max-len stop-writes-on-bgsave-error stream-idmp-duration
            stream-idmp-maxsize stream-node-max-bytes stream-node-max-entries tcp-keepalive timeout
            tracking-table-max-keys zset-max-listpack-entries zset-max-listpack-value
            """);

    /** Options of {@code SENTINEL SET}. */
    static final Set<String> SENTINEL_OPTIONS =
            words("down-after-milliseconds failover-timeout master-reboot-down-after-period parallel-syncs quorum");

    private AllowLists() {}

    static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }
}
