package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.testing.endurance.Endurance;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The resolver and its threads while every look-up fails. */
@Tag("slow")
class NameLookupEnduranceTest {
    @ParameterizedTest
    @CsvSource({"false, 1", "false, 1000000", "true, 1", "true, 1000000"})
    void shouldNotGrowWhenLookUpsFail(boolean hangs, int distinctNames, @TempDir Path directory) throws Exception {
        CountDownLatch answer = new CountDownLatch(hangs ? 1 : 0);
        AtomicInteger lookUps = new AtomicInteger();
        AtomicLong seconds = new AtomicLong();
        SystemNameService service = new SystemNameService("names", name -> {
            lookUps.incrementAndGet();
            Uninterruptibly.await(answer::await);
            throw new UnknownHostException(name);
        });
        NameResolver names = new NameResolver(service, () -> TimeUnit.SECONDS.toNanos(seconds.get()));
        try {
            new Endurance(directory).assertNoGrowth(() -> {
                assertThat(names.resolve("host-" + seconds.incrementAndGet() % distinctNames)
                                .addresses())
                        .isEmpty();
                return hangs ? 1 : lookUps.getAndSet(0);
            });
        } finally {
            answer.countDown();
            names.close();
        }
    }
}
