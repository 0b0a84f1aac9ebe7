package io.clusterjar.agent.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.simulation.Run;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RRateLimiter;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.config.Config;

/** Shows two bugs of Redisson with its default timeouts. Each test fails with a version that has the fix. */
@Tag("slow")
class RedissonFindingsTest {
    private static final Duration STALL = Duration.ofSeconds(6);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    static class Service implements Application {
        RedissonClient redisson;

        @Override
        public void start(Instance instance) {
            Config config = new Config();
            config.useSingleServer()
                    .setAddress("redis://" + instance.redis().nodes().get(0));
            redisson = Redisson.create(config);
        }
    }

    @SimulatedApplication(value = Service.class, deployment = DeploymentType.STANDALONE, replicas = 0, seeds = "1")
    void shouldLoseAPermitForGoodWhenTheServerStallsOnce(Instance app, Run run) {
        app.execute(() -> {
            RRateLimiter limiter = redisson(app).getRateLimiter("requests");
            limiter.trySetRate(RateType.OVERALL, 10, MINUTE);
            assertThat(permits(limiter)).isEqualTo(10);
            run.sleep(MINUTE.multipliedBy(2));

            run.deployment().node(0).pause(STALL);
            assertThat(limiter.tryAcquire()).isTrue();

            run.sleep(MINUTE.multipliedBy(10));
            assertThat(permits(limiter)).isEqualTo(9);
        });
    }

    @SimulatedApplication(
            value = Service.class,
            instances = 2,
            deployment = DeploymentType.STANDALONE,
            replicas = 0,
            seeds = "1")
    void shouldStarveOtherClientsWhenALockCallHasTimedOut(Instances apps, Run run) {
        Instance owner = apps.get("app-1");
        Instance other = apps.get("app-2");
        owner.execute(() -> {
            RLock lock = redisson(owner).getLock("report");
            use(lock);
            run.deployment().node(0).pause(STALL);
            assertThatThrownBy(lock::lock).isInstanceOf(RedisException.class);
            run.sleep(STALL);

            CompletableFuture<Boolean> acquired =
                    other.submit(() -> redisson(other).getLock("report").tryLock(5, TimeUnit.MINUTES));
            while (!acquired.isDone()) {
                use(lock);
                run.sleep(Duration.ofSeconds(5));
            }
            assertThat(acquired.join()).isFalse();
        });
    }

    private static RedissonClient redisson(Instance app) {
        return app.bean(Service.class).redisson;
    }

    /** Takes all permits that are available, and returns their number. */
    private static long permits(RRateLimiter limiter) {
        return Stream.generate(limiter::tryAcquire)
                .takeWhile(granted -> granted)
                .count();
    }

    @SuppressWarnings("LockNotBeforeTry") // nothing runs under the lock
    private static void use(RLock lock) {
        lock.lock();
        lock.unlock();
    }
}
