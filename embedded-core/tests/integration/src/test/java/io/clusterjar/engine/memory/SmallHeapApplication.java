package io.clusterjar.engine.memory;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.RedisErrorException;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * Runs a master and a replica in a heap that is barely larger than their data, and prints one result per line for
 * {@link SmallHeapTest}.
 */
final class SmallHeapApplication {
    private static final int VALUE_BYTES = 1_000_000;

    private SmallHeapApplication() {}

    /** Arguments: the number of 1 MB values per node, and optionally a data directory. */
    public static void main(String[] args) {
        int values = Integer.parseInt(args[0]);
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder().replicas(1);
        if (args.length > 1) {
            builder.directory(Path.of(args[1])).config("save", "");
        }
        try (EmbeddedRedis redis = builder.start()) {
            ClusterNode master = redis.initialMaster();
            ClusterNode replica = redis.nodes().get(1);
            for (int i = 0; i < values; i++) {
                master.execute("SET", "key" + i, noise(i));
            }
            redis.await().replicated();
            print("saved", reply(master, "SAVE"));
            print("begun", reply(master, "BGSAVE"));
            redis.await()
                    .until(
                            "the save ends",
                            () -> info(master, "rdb_bgsave_in_progress").equals("0"));
            print("ended", info(master, "rdb_last_bgsave_status"));
            replica.restart(); // It restarts empty and needs a full resync.
            replica.execute("REPLICAOF", "127.0.0.1", Integer.toString(master.port()));
            redis.await()
                    .until(
                            "a snapshot is sent or refused",
                            () -> replica.isLinkedTo(master)
                                    || !info(master, "sync_full").equals("1"));
            if (args.length > 1) {
                redis.await().replicated();
                print("reloaded", reply(replica, "DEBUG", "RELOAD"));
            }
            print("replicated", replica.keyCount());
            print("kept", master.keyCount());
            print("sound", noise(0).equals(master.execute("GET", "key0")));
            print("writable", reply(master, "SET", "key0", "1"));
        }
    }

    private static void print(String name, Object value) {
        System.out.println(name + "=" + value);
    }

    private static Object reply(ClusterNode node, String... args) {
        try {
            return String.valueOf(node.execute(args));
        } catch (RedisErrorException e) {
            return e.getMessage();
        }
    }

    private static String info(ClusterNode node, String field) {
        String all = String.valueOf(node.execute("INFO", "everything"));
        int at = all.indexOf("\r\n" + field + ":") + field.length() + 3;
        return all.substring(at, all.indexOf("\r\n", at));
    }

    /** Returns random text that compresses poorly. */
    private static String noise(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        byte[] text = new byte[VALUE_BYTES];
        for (int i = 0; i < text.length; i++) {
            text[i] = (byte) (' ' + random.nextInt(95));
        }
        return new String(text, java.nio.charset.StandardCharsets.ISO_8859_1);
    }
}
