package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.proxy.predixy.PredixyCommand.Access;
import io.clusterjar.engine.proxy.predixy.PredixyCommand.KeyLayout;
import io.clusterjar.engine.proxy.predixy.PredixyCommand.Kind;
import io.clusterjar.engine.util.NameTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that predixy supports, including custom ones. Immutable. */
final class PredixyCommandTable {
    private static final int MANY = Integer.MAX_VALUE;

    /**
     * Columns: name, minimum and maximum argument count, flags, and an optional {@link PredixyCommand.Kind}. Flags: r
     * read, w write, a admin; k no key, 2 or 3 key index, m multiple keys, v key-value pairs, c channels; p dedicated
     * connection.
     */
    private static final String TABLE = """
            ping 1 2 r PING
            echo 2 2 r PING
            auth 2 2 r AUTH
            select 2 2 r SELECT
            quit 1 * r QUIT
            command 1 1 r COMMAND
            info 1 4 r INFO
            config 2 4 a CONFIG
            watch 2 * wp WATCH
            unwatch 1 1 w UNWATCH
            multi 1 1 wkp MULTI
            exec 1 1 wk EXEC
            discard 1 1 wk EXEC
            eval 3 * w3
            evalsha 3 * w3
            script 2 * w SCRIPT
            del 2 * wm SUM
            dump 2 2 r
            exists 2 * rm SUM
            expire 3 3 w
            expireat 3 3 w
            move 3 3 w
            persist 2 2 w
            pexpire 3 3 w
            pexpireat 3 3 w
            pttl 2 2 r
            randomkey 1 1 rk ANYWHERE
            rename 3 3 w
            renamenx 3 3 w
            restore 4 5 w
            sort 2 * w
            touch 2 * wm SUM
            ttl 2 2 r
            type 2 2 r
            unlink 2 * wm SUM
            scan 2 6 r SCAN
            append 3 3 w
            bitcount 2 4 r
            bitfield 2 * w
            bitop 4 * w2
            bitpos 3 5 r
            decr 2 2 w
            decrby 3 3 w
            get 2 2 r
            getbit 3 3 r
            getrange 4 4 r
            getset 3 3 w
            incr 2 2 w
            incrby 3 3 w
            incrbyfloat 3 3 w
            mget 2 * rm MGET
            mset 3 * wv MSET
            msetnx 3 * wv MSETNX
            psetex 4 4 w
            set 3 8 w
            setbit 4 4 w
            setex 4 4 w
            setnx 3 3 w
            setrange 4 4 w
            strlen 2 2 r
            hdel 3 * w
            hexists 3 3 r
            hget 3 3 r
            hgetall 2 2 r
            hincrby 4 4 w
            hincrbyfloat 4 4 w
            hkeys 2 2 r
            hlen 2 2 r
            hmget 3 * r
            hmset 4 * w
            hscan 3 7 r
            hset 4 * w
            hsetnx 4 4 w
            hstrlen 3 3 r
            hvals 2 2 r
            blpop 3 * wp BLOCK
            brpop 3 * wp BLOCK
            brpoplpush 4 4 wp BLOCK
            lindex 3 3 r
            linsert 5 5 w
            llen 2 2 r
            lpop 2 2 w
            lpush 3 * w
            lpushx 3 3 w
            lrange 4 4 r
            lrem 4 4 w
            lset 4 4 w
            ltrim 4 4 w
            rpop 2 2 w
            rpoplpush 3 3 w
            rpush 3 * w
            rpushx 3 3 w
            sadd 3 * w
            scard 2 2 r
            sdiff 2 * r
            sdiffstore 3 * w
            sinter 2 * r
            sinterstore 3 * w
            sismember 3 3 r
            smembers 2 2 r
            smove 4 4 w
            spop 2 3 w
            srandmember 2 3 r
            srem 3 * w
            sscan 3 7 r
            sunion 2 * r
            sunionstore 3 * w
            zadd 4 * w
            zcard 2 2 r
            zcount 4 4 r
            zincrby 4 4 w
            zinterstore 4 * w
            zlexcount 4 4 r
            zpopmax 2 3 w
            zpopmin 2 3 w
            zrange 4 5 r
            zrangebylex 4 7 r
            zrangebyscore 4 8 r
            zrank 3 3 r
            zrem 3 * w
            zremrangebylex 4 4 w
            zremrangebyrank 4 4 w
            zremrangebyscore 4 4 w
            zrevrange 4 5 r
            zrevrangebylex 4 7 r
            zrevrangebyscore 4 8 r
            zrevrank 3 3 r
            zscan 3 7 r
            zscore 3 3 r
            zunionstore 4 * w
            pfadd 3 * w
            pfcount 2 * r
            pfmerge 3 * w
            geoadd 5 * w
            geodist 4 5 r
            geohash 3 * r
            geopos 3 * r
            georadius 6 16 w
            georadiusbymember 5 15 w
            psubscribe 2 * wcp SUBSCRIBE
            subscribe 2 * wcp SUBSCRIBE
            punsubscribe 1 * wc UNSUBSCRIBE
            unsubscribe 1 * wc UNSUBSCRIBE
            publish 3 3 w
            pubsub 2 * r
            """;

    private final NameTable<PredixyCommand> byName = new NameTable<>();
    private final List<PredixyCommand> all = new ArrayList<>();

    PredixyCommandTable(List<PredixyCommand> custom) {
        TABLE.lines().map(PredixyCommandTable::parse).forEach(this::add);
        custom.forEach(this::add);
    }

    private void add(PredixyCommand command) {
        byName.put(command.name(), command);
        all.add(command);
    }

    private static PredixyCommand parse(String row) {
        String[] columns = row.split(" ");
        String flags = columns[3];
        Access access = flags.contains("r") ? Access.READ : flags.contains("w") ? Access.WRITE : Access.ADMIN;
        KeyLayout keys = KeyLayout.FIRST;
        for (int i = 0; i < flags.length(); i++) {
            keys = switch (flags.charAt(i)) {
                case 'k' -> KeyLayout.NONE;
                case '2' -> KeyLayout.SECOND;
                case '3' -> KeyLayout.THIRD;
                case 'm' -> KeyLayout.ALL;
                case 'v' -> KeyLayout.PAIRS;
                case 'c' -> KeyLayout.CHANNELS;
                default -> keys;
            };
        }
        return new PredixyCommand(
                columns[0],
                Integer.parseInt(columns[1]),
                columns[2].equals("*") ? MANY : Integer.parseInt(columns[2]),
                access,
                keys,
                flags.contains("p"),
                columns.length > 4 ? Kind.valueOf(columns[4]) : Kind.PASS);
    }

    @Nullable
    PredixyCommand find(Args args) {
        return byName.find(args.buffer(), args.offset(0), args.length(0));
    }

    @Nullable
    PredixyCommand find(String name) {
        return byName.find(name);
    }

    List<PredixyCommand> all() {
        return all;
    }
}
