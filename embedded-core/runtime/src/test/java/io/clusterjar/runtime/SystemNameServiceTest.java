package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class SystemNameServiceTest {
    private final BlockingQueue<List<String>> answers = new LinkedBlockingQueue<>();

    @Test
    void shouldAnswerWithNoAddressWhenALookupFails() throws InterruptedException {
        try (SystemNameService service = new SystemNameService("names", name -> {
            if (name.equals("known.test")) {
                return new InetAddress[] {InetAddress.getByAddress(name, new byte[] {10, 0, 0, 1})};
            }
            throw new UnknownHostException(name);
        })) {
            service.lookUp("known.test", answers::add);
            assertThat(answers.take()).containsExactly("10.0.0.1");

            service.lookUp("unknown.test", answers::add);
            assertThat(answers.take()).isEmpty();
        }
    }

    @Test
    void shouldLimitItsThreadsAndEndThemWhenClosed() throws InterruptedException {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        CountDownLatch blocked = new CountDownLatch(BackgroundTasks.MAX_THREADS);
        CountDownLatch timeout = new CountDownLatch(1);
        try (SystemNameService service = new SystemNameService("names", name -> {
            threads.add(Thread.currentThread());
            blocked.countDown();
            Uninterruptibly.await(timeout::await);
            throw new UnknownHostException(name);
        })) {
            for (int i = 0; i < 50; i++) {
                service.lookUp("silent-" + i + ".test", answers::add);
            }
            blocked.await();
            timeout.countDown();
        }

        assertThat(threads).hasSize(BackgroundTasks.MAX_THREADS).noneMatch(Thread::isAlive);
        assertThat(answers).hasSize(50);
    }
}
