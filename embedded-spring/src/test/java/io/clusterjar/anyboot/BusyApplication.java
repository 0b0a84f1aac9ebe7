package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.context.SmartLifecycle;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;
import org.springframework.data.redis.stream.StreamReceiver;
import org.springframework.data.redis.stream.Subscription;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/**
 * A bean that uses Redis during each cleanup. It has a scheduled job, a queue worker, and a stream listener that it
 * replaces after a failure. With Lettuce, it also has a reactive consumer, and keeps a connection.
 */
final class BusyApplication implements SmartLifecycle {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    private static final Duration POP_TIMEOUT = Duration.ofSeconds(3);
    private static final long JOB_PERIOD_MS = 50;

    private final RedisConnectionFactory factory;
    private final StreamMessageListenerContainer<String, MapRecord<String, String, String>> container;
    private final Semaphore completedJobs = new Semaphore(0);
    private final BlockingQueue<String> audited = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> consumed = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> popped = new LinkedBlockingQueue<>();
    private final List<Subscription> listeners = new ArrayList<>();
    private volatile String lastAudited = "0-0";
    private volatile String lastConsumed = "0-0";
    private volatile Disposable.Composite work;
    private RedisConnection kept;
    private int tests;

    BusyApplication(RedisConnectionFactory factory) {
        this.factory = factory;
        container = StreamMessageListenerContainer.create(
                factory,
                StreamMessageListenerContainerOptions.builder()
                        .pollTimeout(POLL_TIMEOUT)
                        .executor(task -> {
                            Thread thread = new Thread(task, "audit");
                            thread.setDaemon(true);
                            thread.start();
                        })
                        .build());
        container.start();
    }

    @Override
    public void start() {
        work = Disposables.composite();
        StringRedisTemplate template = new StringRedisTemplate(factory);
        schedule(() -> {
            template.opsForValue().get("settings");
            completedJobs.release();
            return true;
        });
        schedule(() -> {
            String job = template.opsForList().rightPop(TestSequence.QUEUE, POP_TIMEOUT);
            return job != null && popped.add(job);
        });
        schedule(this::replaceFailedListener);
        if (factory instanceof LettuceConnectionFactory lettuce) {
            kept = lettuce.getConnection();
            var receiver = StreamReceiver.create(
                    lettuce,
                    StreamReceiver.StreamReceiverOptions.builder()
                            .pollTimeout(POLL_TIMEOUT)
                            .build());
            work.add(Flux.defer(() -> receiver.receive(StreamOffset.create("audit", ReadOffset.from(lastConsumed))))
                    .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(JOB_PERIOD_MS)))
                    .subscribe(entry -> {
                        lastConsumed = entry.getId().getValue();
                        consumed.add(lastConsumed);
                    }));
        }
    }

    /** Repeats a job, also after an error. */
    private void schedule(Callable<Boolean> job) {
        Scheduler thread = Schedulers.newBoundedElastic(1, 10, "job", 60, true);
        work.add(thread);
        work.add(Mono.fromCallable(job)
                .delaySubscription(Duration.ofMillis(JOB_PERIOD_MS), thread)
                .repeat()
                .retry()
                .subscribe());
    }

    private synchronized boolean replaceFailedListener() throws InterruptedException {
        Disposable owner = work;
        if (owner.isDisposed() || (!listeners.isEmpty() && listeners.getLast().isActive())) {
            return false;
        }
        Subscription listener = container.receive(StreamOffset.create("audit", ReadOffset.from(lastAudited)), entry -> {
            if (!owner.isDisposed()) {
                lastAudited = entry.getId().getValue();
                audited.add(lastAudited + " on " + Thread.currentThread().getName());
            }
        });
        listeners.add(listener);
        return listener.await(Duration.ofSeconds(2));
    }

    /** Asserts that every part works, and that each entry arrives once. */
    void verify(RedisDeployment redis) throws InterruptedException {
        String id = ++tests + "-0";
        completedJobs.drainPermits();
        redis.findMasterOf(redis instanceof EmbeddedSentinel ? "mymaster" : "audit")
                .orElseThrow()
                .execute("XADD", "audit", id, "item", "book");
        redis.findMasterOf(redis instanceof EmbeddedSentinel ? "mymaster" : TestSequence.QUEUE)
                .orElseThrow()
                .execute("LPUSH", TestSequence.QUEUE, id);
        assertThat(popped.poll(20, TimeUnit.SECONDS)).as("worker").isEqualTo(id);
        if (kept != null) {
            assertThat(kept.stringCommands().incr(new byte[] {'k'})).isOne();
            assertThat(consumed.poll(20, TimeUnit.SECONDS))
                    .as("reactive consumer")
                    .isEqualTo(id);
        }
        assertThat(audited.poll(20, TimeUnit.SECONDS)).as("replaced listener").isEqualTo(id + " on audit");
        assertThat(completedJobs.tryAcquire(20, TimeUnit.SECONDS)).as("job").isTrue();
    }

    @Override
    public synchronized void stop() {
        work.dispose();
        listeners.forEach(container::remove);
        listeners.clear();
    }

    @Override
    public boolean isRunning() {
        return work != null && !work.isDisposed();
    }
}
