package io.clusterjar.clients.redisson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.redisson.api.BatchOptions;
import org.redisson.api.BatchResult;
import org.redisson.api.RBatch;
import org.redisson.api.RFuture;
import org.redisson.api.RLiveObjectService;
import org.redisson.api.RRemoteService;
import org.redisson.api.RScheduledExecutorService;
import org.redisson.api.RScheduledFuture;
import org.redisson.api.RScript;
import org.redisson.api.RTransaction;
import org.redisson.api.RedissonClient;
import org.redisson.api.RemoteInvocationOptions;
import org.redisson.api.TransactionOptions;
import org.redisson.api.annotation.REntity;
import org.redisson.api.annotation.RId;
import org.redisson.api.annotation.RIndex;
import org.redisson.api.condition.Conditions;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.ReadMode;

/** Tests of Redisson's batches, transactions, live objects, remote services, executors and scripts. */
@SuppressWarnings({"deprecation", "FutureReturnValueIgnored"}) // still in use; execute() returns the batch results
interface ServiceCases extends RedissonFixture {
    @Test
    default void shouldExecuteAnAtomicBatch() {
        RBatch batch = redisson()
                .createBatch(BatchOptions.defaults().executionMode(BatchOptions.ExecutionMode.IN_MEMORY_ATOMIC));
        batch.getBucket("{batch}:a").setAsync("x");
        RFuture<Long> count = batch.getAtomicLong("{batch}:count").addAndGetAsync(5);
        RFuture<Boolean> changed = batch.getBucket("{batch}:a").compareAndSetAsync("x", "y");

        BatchResult<?> result = batch.execute();

        assertThat(result.getResponses()).hasSize(3);
        assertThat(count.toCompletableFuture().join()).isEqualTo(5);
        assertThat(changed.toCompletableFuture().join()).isTrue();
        assertThat(redisson().getBucket("{batch}:a").get()).isEqualTo("y");
    }

    @Test
    default void shouldShowATransactionToOthersWhenItIsCommitted() {
        RTransaction undone = redisson().createTransaction(TransactionOptions.defaults());
        undone.<String>getBucket("{tx}:a").set("never");
        undone.rollback();
        RTransaction transaction = redisson().createTransaction(TransactionOptions.defaults());
        transaction.<String>getBucket("{tx}:a").set("new");
        transaction.<String, Integer>getMap("{tx}:map").put("count", 1);
        assertThat(redisson().getBucket("{tx}:a").isExists()).isFalse();

        transaction.commit();

        assertThat(redisson().getBucket("{tx}:a").get()).isEqualTo("new");
        assertThat(redisson().getMap("{tx}:map").get("count")).isEqualTo(1);
    }

    @Test
    default void shouldFindLiveObjectsByIndexedField() {
        RLiveObjectService service = redisson().getLiveObjectService();
        Account account = new Account();
        account.setId("ann");
        account.setCity("Rome");
        Account live = service.persist(account);
        live.setCity("Oslo");

        Account found = service.get(Account.class, "ann");
        assertThat(found.getCity()).isEqualTo("Oslo");
        assertThat(service.find(Account.class, Conditions.eq("city", "Oslo"))).hasSize(1);
        assertThat(service.find(Account.class, Conditions.eq("city", "Rome"))).isEmpty();
        assertThat(service.delete(Account.class, "ann")).isEqualTo(1);
        assertThat(service.get(Account.class, "ann")).isNull();
    }

    @Test
    default void shouldCallARemoteService() {
        RedissonClient server = workerClient();
        RRemoteService remote = server.getRemoteService("calculator");
        ExecutorService workers = Executors.newSingleThreadExecutor();
        try {
            remote.register(Calculator.class, new CalculatorImpl(), 1, workers);
            Calculator calculator = redisson()
                    .getRemoteService("calculator")
                    .get(
                            Calculator.class,
                            RemoteInvocationOptions.defaults()
                                    .expectAckWithin(30, TimeUnit.SECONDS)
                                    .expectResultWithin(30, TimeUnit.SECONDS));
            assertThat(calculator.add(2, 3)).isEqualTo(5);
            assertThatThrownBy(() -> calculator.add(Integer.MAX_VALUE, 1)).isInstanceOf(ArithmeticException.class);
            remote.deregister(Calculator.class);
        } finally {
            server.shutdown(0, 2, TimeUnit.SECONDS);
            workers.shutdownNow();
        }
    }

    @Test
    default void shouldRunSubmittedAndScheduledTasks() {
        RedissonClient server = workerClient();
        try {
            server.getExecutorService("executor").registerWorkers(1);
            RScheduledExecutorService executor = redisson().getExecutorService("executor");
            assertThat(redis().await().<Integer>resultOf(executor.submit(new LengthTask("now"))))
                    .isEqualTo(3);
            assertThat(redis().await()
                            .<Integer>resultOf(executor.schedule(new LengthTask("later"), 50, TimeUnit.MILLISECONDS)))
                    .isEqualTo(5);
            RScheduledFuture<Integer> never = executor.schedule(new LengthTask("never"), 1, TimeUnit.HOURS);
            assertThat(executor.hasTask(never.getTaskId())).isTrue();
            assertThat(never.cancel(true)).isTrue();
            assertThat(executor.hasTask(never.getTaskId())).isFalse();
            executor.shutdown();
            assertThat(executor.isShutdown()).isTrue();
            executor.delete();
        } finally {
            server.shutdown(0, 2, TimeUnit.SECONDS);
        }
    }

    /**
     * Creates a separate client for workers. When a worker stops, Redisson cancels its BLPOP but may resend it, which
     * blocks the next user of that connection for a minute.
     */
    private RedissonClient workerClient() {
        return RedissonClients.of(redis(), Duration.ofMinutes(1), ReadMode.MASTER);
    }

    @Test
    default void shouldRunAScriptByItsDigest() {
        RScript script = redisson().getScript(StringCodec.INSTANCE);
        String text = "redis.call('set', KEYS[1], ARGV[1]); return redis.call('incr', KEYS[1])";
        String digest = script.scriptLoad(text);
        assertThat(script.scriptExists(digest)).containsExactly(true);
        assertThat(script.<Long>evalSha(
                        RScript.Mode.READ_WRITE, digest, RScript.ReturnType.LONG, List.of("script"), "41"))
                .isEqualTo(42);
    }

    /** A live object, whose fields are stored in Redis. */
    @REntity
    class Account {
        @RId
        private String id;

        @RIndex
        private String city;

        public String getId() {
            return id;
        }

        public void setId(String id) {
            this.id = id;
        }

        public String getCity() {
            return city;
        }

        public void setCity(String city) {
            this.city = city;
        }
    }

    /** The interface of the remote service. */
    interface Calculator {
        int add(int a, int b);
    }

    final class CalculatorImpl implements Calculator {
        @Override
        public int add(int a, int b) {
            return Math.addExact(a, b);
        }
    }

    /** A task that is serialised through Redis. */
    record LengthTask(String text) implements Callable<Integer>, Serializable {
        @Override
        public Integer call() {
            return text.length();
        }
    }
}
