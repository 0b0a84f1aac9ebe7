package io.clusterjar.anyboot;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ConnectionInfo;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.function.Executable;
import org.redisson.Redisson;
import org.redisson.api.BatchOptions;
import org.redisson.api.LocalCachedMapOptions;
import org.redisson.api.RBatch;
import org.redisson.api.RLock;
import org.redisson.api.RScript;
import org.redisson.api.RateIntervalUnit;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.redisson.api.TransactionOptions;
import org.redisson.api.annotation.REntity;
import org.redisson.api.annotation.RId;
import org.redisson.api.annotation.RIndex;
import org.redisson.api.condition.Conditions;
import org.redisson.api.stream.StreamAddArgs;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/** Uses of each family of Redisson's objects, for {@link SecondRunTest}. Each expects an empty server. */
@SuppressWarnings("deprecation") // Redisson 3.52 lacks some replacements.
public final class RedissonUses implements AutoCloseable {
    final Map<String, Executable> byName = new LinkedHashMap<>();
    private final RedissonClient client;

    RedissonUses(RedissonClient client) {
        this.client = client;
        addValues();
        addCollections();
        addQueuesAndTopics();
        addSynchronizers();
        addBatches();
        addServices();
    }

    static RedissonClient connect(Config config, RedisDeployment redis) {
        ConnectionInfo info = ConnectionInfo.of(redis);
        String address = "redis://" + info.entryPoints().getFirst().address();
        switch (info.mode()) {
            case CLUSTER ->
                config.useClusterServers()
                        .addNodeAddress(address)
                        .setMasterConnectionMinimumIdleSize(1)
                        .setSlaveConnectionMinimumIdleSize(1);
            case SENTINEL ->
                config.useSentinelServers()
                        .addSentinelAddress(address)
                        .setMasterName(info.masterName())
                        .setMasterConnectionMinimumIdleSize(1)
                        .setSlaveConnectionMinimumIdleSize(1);
            default -> {
                return connect(config, info.entryPoints().getFirst().address());
            }
        }
        return Redisson.create(config.setNettyThreads(2));
    }

    static RedissonClient connect(Config config, String address) {
        config.useSingleServer().setAddress("redis://" + address).setConnectionMinimumIdleSize(1);
        return Redisson.create(config.setNettyThreads(2));
    }

    /** Writes to each key with a script, and checks the effect. */
    static void runBatch(RedissonClient client, BatchOptions options, String... keys) {
        RBatch batch = client.createBatch(options);
        for (String key : keys) {
            var _ = batch.getAtomicLong(key).compareAndSetAsync(0, 7);
        }
        batch.execute();
        assertThat(keys).allMatch(key -> client.getAtomicLong(key).getAndDelete() == 7);
    }

    private void add(String name, Object expected, Callable<Object> use) {
        byName.put("Redisson " + name, () -> assertThat(use.call()).isEqualTo(expected));
    }

    private void addValues() {
        add("bucket", true, () -> client.getBucket("k").compareAndSet(null, "v"));
        add("buckets", true, () -> client.getBuckets().trySet(Map.of("{k}1", "v", "{k}2", "v")));
        add("binary stream", true, () -> client.getBinaryStream("k").setIfAbsent(new byte[1]));
        add("atomic long", true, () -> client.getAtomicLong("k").compareAndSet(0, 1));
        add("atomic double", 1.5, () -> client.getAtomicDouble("k").addAndGet(1.5));
        add("bit set", false, () -> client.getBitSet("k").set(7L));
        add("HyperLogLog", true, () -> client.getHyperLogLog("k").add("v"));
        add("Bloom filter", true, () -> {
            var filter = client.getBloomFilter("k");
            return filter.tryInit(100, 0.01) && filter.add("v");
        });
        add("ID generator", 5L, () -> {
            var ids = client.getIdGenerator("k");
            ids.tryInit(5, 10);
            return ids.nextId();
        });
        // Adders are left out: sum() can miss its semaphore's message inside Redisson, and then hangs in any run.
    }

    private void addCollections() {
        add("map", null, () -> client.getMap("k").put("f", "v"));
        add("map cache", null, () -> client.getMapCache("map-cache").put("f", "v", 1, MINUTES));
        add("local cached map", null, () -> {
            var map = client.getLocalCachedMap("local", LocalCachedMapOptions.defaults());
            Object previous = map.put("f", "v");
            map.destroy();
            return previous;
        });
        add("multimap", true, () -> client.getSetMultimap("k").put("f", "v"));
        add(
                "list",
                true,
                () -> client.getList("k").add("v") && client.getList("k").contains("v"));
        add("set", true, () -> client.getSet("k").tryAdd("v", "w"));
        add("set cache", true, () -> client.getSetCache("set-cache").add("v", 1, MINUTES));
        add("sorted set", true, () -> client.getSortedSet("k").add("v"));
        add("scored set", 0, () -> client.getScoredSortedSet("k").addAndGetRank(1, "v"));
        add("lexicographic set", true, () -> client.getLexSortedSet("k").add("v"));
        add("geo", 1L, () -> client.getGeo("k").add(10.7, 59.9, "Oslo"));
        add("time series", "v", () -> {
            client.getTimeSeries("series").add(1, "v");
            return client.getTimeSeries("series").get(1);
        });
    }

    private void addQueuesAndTopics() {
        add("blocking queue", "v", () -> {
            client.getQueue("k").add("v");
            return client.getBlockingQueue("k").take();
        });
        add("priority queue", true, () -> client.getPriorityQueue("k").add("v"));
        add(
                "ring buffer",
                true,
                () -> client.getRingBuffer("k").trySetCapacity(1)
                        && client.getRingBuffer("k").add("v"));
        add("delayed queue", "v", () -> {
            var due = client.getBlockingQueue("due");
            client.getDelayedQueue(due).offer("v", 0, MINUTES);
            return due.take();
        });
        add("stream", 1L, () -> {
            client.getStream("k").add(StreamAddArgs.entry("f", "v"));
            return client.getStream("k").size();
        });
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        client.getTopic("news").addListener(String.class, (channel, message) -> received.add(message));
        add("topic", "v", () -> {
            client.getTopic("news").publish("v");
            return received.take();
        });
        add("reliable topic", 1L, () -> {
            client.getReliableTopic("k").publish("v");
            return client.getReliableTopic("k").size();
        });
    }

    private void addSynchronizers() {
        addLock("lock", () -> client.getLock("k"));
        addLock("fair lock", () -> client.getFairLock("k"));
        addLock("fenced lock", () -> client.getFencedLock("k"));
        addLock("spin lock", () -> client.getSpinLock("k"));
        addLock("write lock", () -> client.getReadWriteLock("k").writeLock());
        addLock("multi-lock", () -> client.getMultiLock(client.getLock("a"), client.getLock("b")));
        add(
                "semaphore",
                true,
                () -> client.getSemaphore("k").trySetPermits(1)
                        && client.getSemaphore("k").tryAcquire());
        add("expirable semaphore", true, () -> {
            var semaphore = client.getPermitExpirableSemaphore("k");
            return semaphore.trySetPermits(1) && semaphore.tryRelease(semaphore.acquire());
        });
        add("latch", true, () -> client.getCountDownLatch("k").trySetCount(1));
        add("rate limiter", true, () -> {
            var limiter = client.getRateLimiter("k");
            return limiter.trySetRate(RateType.OVERALL, 1, 1, RateIntervalUnit.HOURS) && limiter.tryAcquire();
        });
    }

    private void addLock(String name, Supplier<RLock> supplier) {
        add(name, true, () -> {
            RLock lock = supplier.get();
            boolean locked = lock.tryLock();
            lock.unlock();
            return locked;
        });
    }

    private void addBatches() {
        for (BatchOptions.ExecutionMode mode : List.of(
                BatchOptions.ExecutionMode.IN_MEMORY,
                BatchOptions.ExecutionMode.IN_MEMORY_ATOMIC,
                BatchOptions.ExecutionMode.REDIS_WRITE_ATOMIC)) {
            byName.put(
                    "Redisson batch " + mode,
                    () -> runBatch(client, BatchOptions.defaults().executionMode(mode), "k"));
        }
        byName.put(
                "Redisson batch without results",
                () -> runBatch(client, BatchOptions.defaults().skipResult(), "a", "b", "c"));
        add("reactive batch", List.of(true), () -> {
            var batch = client.reactive().createBatch();
            var _ = batch.getAtomicLong("k").compareAndSet(0, 1);
            return batch.execute().block().getResponses();
        });
        add("Rx batch", List.of(true), () -> {
            var batch = client.rxJava().createBatch();
            var _ = batch.getAtomicLong("k").compareAndSet(0, 1);
            return batch.execute().blockingGet().getResponses();
        });
        add("transaction", "v", () -> {
            var transaction = client.createTransaction(TransactionOptions.defaults());
            transaction.getMap("k").put("f", "v");
            transaction.commit();
            return client.getMap("k").get("f");
        });
    }

    private void addServices() {
        add(
                "script",
                "v",
                () -> client.getScript(StringCodec.INSTANCE)
                        .eval(RScript.Mode.READ_WRITE, "return 'v'", RScript.ReturnType.VALUE));
        add("function", 1, () -> {
            client.getFunction().load("shop", "redis.register_function('one', function() return 1 end)");
            return client.getFunction().list().size();
        });
        add("live object", 1, () -> {
            client.getLiveObjectService().persist(new Customer("c1", "Oslo"));
            return client.getLiveObjectService()
                    .find(Customer.class, Conditions.eq("city", "Oslo"))
                    .size();
        });
        client.getRemoteService().register(Greeter.class, name -> "Hello " + name);
        add(
                "remote service",
                "Hello v",
                () -> client.getRemoteService()
                        .get(Greeter.class, 1, MINUTES, 1, MINUTES)
                        .greet("v"));
        var executor = client.getExecutorService("tasks");
        add("executor", true, () -> executor.hasTask(executor.submit(new Task()).getTaskId()));
        if (!client.getConfig().isClusterConfig()) { // Redisson 4.7 sends keys of two slots, and gets CROSSSLOT.
            add("executor with several tasks", 2, () -> {
                var _ = executor.submit(new Task(), new Task());
                return executor.getTaskCount();
            });
        }
    }

    /** The default shutdown would wait ten seconds for the pops of the services. */
    @Override
    public void close() {
        client.shutdown(0, 100, MILLISECONDS);
    }

    public interface Greeter {
        String greet(String name);
    }

    public static class Task implements Callable<String>, Serializable {
        private static final long serialVersionUID = 1;

        @Override
        public String call() {
            return "done";
        }
    }

    @REntity
    public static class Customer {
        @RId
        private String id;

        @RIndex
        private String city;

        public Customer() {}

        Customer(String id, String city) {
            this.id = id;
            this.city = city;
        }

        public String getId() {
            return id;
        }

        public String getCity() {
            return city;
        }

        public void setCity(String city) {
            this.city = city;
        }
    }
}
