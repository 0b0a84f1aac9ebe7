package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.NameTable;
import org.jspecify.annotations.Nullable;

/** twemproxy's commands, grouped by arity and key position. Other commands are not forwarded. */
enum TwemproxyCommandKind {
    PING(0, 0, "ping"),
    QUIT(0, 0, "quit"),
    AUTH(1, 1, "auth"),
    /** Any server can reply. */
    COMMAND(0, 0, "command"),
    NO_KEY(0, Integer.MAX_VALUE, "lolwut"),
    KEY(
            1,
            1,
            "persist pttl ttl type dump decr get getdel incr strlen hgetall hkeys hlen hvals llen scard smembers zcard"),
    KEY_AND_1(
            2,
            2,
            "expire expireat pexpire pexpireat append decrby getbit getset incrby incrbyfloat setnx hexists hget "
                    + "hstrlen lindex rpoplpush sismember zrank zrevrank zscore"),
    /** twemproxy parses this command, but disconnects the client instead of forwarding it. */
    MOVE(2, 2, "move"),
    KEY_AND_2(
            3,
            3,
            "getrange psetex setbit setex setrange hincrby hincrbyfloat hsetnx lrange lrem lset ltrim smove zcount "
                    + "zlexcount zincrby zremrangebylex zremrangebyrank zremrangebyscore"),
    KEY_AND_3(4, 4, "linsert lmove"),
    KEY_AND_MORE(
            1,
            Integer.MAX_VALUE,
            "sort copy bitcount bitpos bitfield exists getex set hdel hmget hmset hscan hset hrandfield lpush lpushx "
                    + "rpush rpushx lpop rpop lpos sadd sdiff sdiffstore sinter sinterstore srem sunion sunionstore "
                    + "srandmember sscan spop smismember pfadd pfmerge pfcount zadd zdiff zdiffstore zinter "
                    + "zinterstore zmscore zpopmax zpopmin zrandmember zrange zrangebylex zrangebyscore zrangestore "
                    + "zrem zrevrange zrevrangebylex zrevrangebyscore zscan zunion zunionstore geodist geopos geohash "
                    + "geoadd georadius georadiusbymember geosearch geosearchstore restore"),
    /** Split by server; the array replies are merged. */
    MGET(1, Integer.MAX_VALUE, "mget"),
    /** Split by server; the integer replies are summed. */
    COUNTED(1, Integer.MAX_VALUE, "del unlink touch"),
    /** Split by server into key-value pairs. */
    MSET(2, Integer.MAX_VALUE, "mset"),
    /** The first key follows the key count. */
    SCRIPT(3, Integer.MAX_VALUE, "eval evalsha");

    private static final int MANY = Integer.MAX_VALUE;
    /** A key must fit into one of twemproxy's buffers: 16 KB minus a 48-byte header. */
    private static final int KEY_LIMIT_BYTES = 16 * 1024 - 48;

    private static final NameTable<TwemproxyCommandKind> BY_NAME = new NameTable<>();

    static {
        for (TwemproxyCommandKind kind : values()) {
            for (String name : kind.names) {
                BY_NAME.put(name, kind);
            }
        }
    }

    private final int minArgs;
    private final int maxArgs;
    private final String[] names;

    /** The argument counts exclude the command name. */
    TwemproxyCommandKind(int minArgs, int maxArgs, String names) {
        this.minArgs = minArgs;
        this.maxArgs = maxArgs;
        this.names = names.split(" ");
    }

    /** Classifies a request. Returns null if twemproxy would reject it. */
    static @Nullable TwemproxyCommandKind of(Args args) {
        TwemproxyCommandKind kind = BY_NAME.find(args.buffer(), args.offset(0), args.length(0));
        int argCount = args.count() - 1;
        if (kind == null || argCount < kind.minArgs || argCount > kind.maxArgs) {
            return null;
        }
        boolean valid = switch (kind) {
            case MSET -> argCount % 2 == 0;
            case SCRIPT -> hasKeys(args);
            default -> true;
        };
        return valid && kind.keysFit(args) ? kind : null;
    }

    private boolean keysFit(Args args) {
        int step = argsPerKey();
        int last = step == 0 ? firstKey() : args.count() - 1;
        for (int arg = firstKey(); arg <= last; arg += Math.max(1, step)) {
            if (args.length(arg) >= KEY_LIMIT_BYTES) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if the key count is a positive integer. */
    private static boolean hasKeys(Args args) {
        long count = 0;
        for (int i = 0; i < args.length(2); i++) {
            int digit = args.buffer()[args.offset(2) + i] - '0';
            if (digit < 0 || digit > 9) {
                return false;
            }
            count = Math.min(count * 10 + digit, MANY);
        }
        return count > 0 && args.length(2) > 0;
    }

    /** Returns the argument index of the first key, or 0 if there is none. */
    int firstKey() {
        return switch (this) {
            case PING, QUIT, AUTH, COMMAND, NO_KEY -> 0;
            case SCRIPT -> 3;
            default -> 1;
        };
    }

    /** Returns the number of arguments per key for a command that can be split, otherwise 0. */
    int argsPerKey() {
        return switch (this) {
            case MGET, COUNTED -> 1;
            case MSET -> 2;
            default -> 0;
        };
    }
}
