package io.clusterjar.clients.redisson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.redisson.api.RBlockingDeque;
import org.redisson.api.RBlockingQueue;
import org.redisson.api.RBoundedBlockingQueue;
import org.redisson.api.RDelayedQueue;
import org.redisson.api.RDeque;
import org.redisson.api.RList;
import org.redisson.api.RPriorityBlockingQueue;
import org.redisson.api.RPriorityQueue;
import org.redisson.api.RRingBuffer;

/** Tests of Redisson's lists and queues. */
@SuppressWarnings("deprecation") // applications still use these queues
interface QueueCases extends RedissonFixture {
    @Test
    default void shouldDeliverAnElementToABlockedConsumer() throws InterruptedException {
        RBlockingQueue<String> queue = redisson().getBlockingQueue("blocking");
        Future<String> taken = RedissonFixture.startInOtherThread(queue::take);
        queue.put("work");
        assertThat(redis().await().resultOf(taken)).isEqualTo("work");

        queue.put("more");
        assertThat(queue.pollLastAndOfferFirstTo("{blocking}:done", 1, TimeUnit.SECONDS))
                .isEqualTo("more");
        assertThat(queue).isEmpty();
        assertThat(redisson().getQueue("{blocking}:done").peek()).isEqualTo("more");
    }

    @Test
    default void shouldTakeFromBothEndsOfADeque() throws InterruptedException {
        RDeque<Integer> deque = redisson().getDeque("deque");
        deque.addLast(2);
        deque.addLast(3);
        deque.addFirst(1);
        assertThat(deque.pollFirst()).isEqualTo(1);
        assertThat(deque.pollLast()).isEqualTo(3);
        assertThat(deque.removeFirstOccurrence(2)).isTrue();
        assertThat(deque.pollFirst()).isNull();

        RBlockingDeque<Integer> blocking = redisson().getBlockingDeque("deque");
        Future<Integer> last = RedissonFixture.startInOtherThread(blocking::takeLast);
        blocking.putFirst(4);
        assertThat(redis().await().resultOf(last)).isEqualTo(4);
    }

    @Test
    default void shouldBlockAProducerWhileTheQueueIsFull() throws InterruptedException {
        RBoundedBlockingQueue<String> queue = redisson().getBoundedBlockingQueue("bounded");
        assertThat(queue.trySetCapacity(1)).isTrue();
        assertThat(queue.offer("first")).isTrue();
        assertThat(queue.offer("too many")).isFalse();
        Future<Boolean> offered = RedissonFixture.startInOtherThread(() -> queue.offer("second", 1, TimeUnit.HOURS));

        assertThat(queue.take()).isEqualTo("first");

        assertThat(redis().await().resultOf(offered)).isTrue();
        assertThat(queue.take()).isEqualTo("second");
    }

    @Test
    default void shouldPollAPriorityQueueInOrder() throws InterruptedException {
        RPriorityQueue<Integer> queue = redisson().getPriorityQueue("priority");
        queue.addAll(List.of(5, 1, 4));
        queue.add(2);
        assertThat(queue.readAll()).containsExactly(1, 2, 4, 5);
        assertThat(queue.poll()).isEqualTo(1);
        assertThat(queue.remove(4)).isTrue();
        assertThat(queue.readAll()).containsExactly(2, 5);

        RPriorityBlockingQueue<Integer> blocking = redisson().getPriorityBlockingQueue("priority-blocking");
        assertThat(blocking.trySetComparator(Comparator.reverseOrder())).isTrue();
        blocking.add(1);
        blocking.add(3);
        assertThat(blocking.take()).isEqualTo(3);
    }

    @Test
    default void shouldDeliverDelayedElementsWhenDue() throws InterruptedException {
        RBlockingQueue<String> queue = redisson().getBlockingQueue("delayed");
        RDelayedQueue<String> delayed = redisson().getDelayedQueue(queue);
        delayed.offer("soon", 50, TimeUnit.MILLISECONDS); // first, or a late reply for the other would cancel its timer
        delayed.offer("in an hour", 1, TimeUnit.HOURS);

        assertThat(queue.take()).isEqualTo("soon");

        assertThat(queue).isEmpty();
        assertThat(delayed.readAll()).containsExactly("in an hour");
        delayed.destroy();
    }

    @Test
    default void shouldKeepTheNewestElementsOfARingBuffer() {
        RRingBuffer<Integer> ring = redisson().getRingBuffer("ring");
        assertThat(ring.trySetCapacity(3)).isTrue();
        ring.addAll(List.of(1, 2, 3, 4));
        ring.add(5);
        assertThat(ring.readAll()).containsExactly(3, 4, 5);
        assertThat(ring.remainingCapacity()).isZero();
    }

    @Test
    default void shouldInsertIntoAList() {
        RList<String> list = redisson().getList("list");
        list.addAll(List.of("a", "d", "a"));
        assertThat(list.addAll(1, List.of("b", "c"))).isTrue();
        assertThat(list.addAfter("d", "e")).isPositive();
        assertThat(list.set(0, "A")).isEqualTo("a");
        assertThat(list.lastIndexOf("a")).isEqualTo(5);
        assertThat(list.remove(1)).isEqualTo("b");
        assertThat(list.readAll()).containsExactly("A", "c", "d", "e", "a");
        list.trim(1, 2);
        assertThat(list.readAll()).containsExactly("c", "d");
    }
}
