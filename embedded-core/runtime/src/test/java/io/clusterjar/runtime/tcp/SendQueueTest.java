package io.clusterjar.runtime.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SendQueueTest {
    private final SendQueue queue = new SendQueue();
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    /** Simulates a socket write that accepts at most {@code maxBytes}. */
    private void send(int maxBytes) {
        ByteBuffer out = ByteBuffer.allocate(maxBytes);
        queue.copyTo(out);
        sent.write(out.array(), 0, out.position());
        queue.remove(out.position());
    }

    @Test
    void shouldKeepOrderUnderRandomWritesAndSends() {
        Random random = new Random(5);
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        for (int i = 0; i < 3000; i++) {
            byte[] bytes = new byte[random.nextInt(random.nextInt(20) == 0 ? 200_000 : 300)];
            random.nextBytes(bytes);
            int length = random.nextInt(bytes.length + 1);
            if (random.nextInt(10) == 0) {
                written.write(bytes, 0, length);
                queue.addOwned(bytes, length);
            } else {
                written.write(bytes, bytes.length - length, length);
                queue.add(bytes, bytes.length - length, length);
            }
            for (int sends = random.nextInt(4); sends > 0 && !queue.isEmpty(); sends--) {
                send(1 + random.nextInt(70_000));
            }
            queue.shrink();
            assertThat(queue.sizeBytes()).isEqualTo(written.size() - sent.size());
            assertThat(queue.isEmpty()).isEqualTo(written.size() == sent.size());
        }
        while (!queue.isEmpty()) {
            send(65_536);
        }
        assertThat(sent.toByteArray()).isEqualTo(written.toByteArray());
    }
}
