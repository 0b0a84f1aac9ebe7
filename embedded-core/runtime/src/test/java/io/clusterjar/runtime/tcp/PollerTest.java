package io.clusterjar.runtime.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.memory.Memory;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PollerTest {
    @Test
    @Timeout(60)
    void shouldKeepAWakeUpThroughTheReleaseOfPorts() {
        Poller poller = new Poller(Memory.UNLIMITED);
        try {
            poller.wakeup();
            poller.releasePorts();

            poller.await(0); // blocks for ever if the wake-up was lost

            assertThat(poller.handleReady()).isZero();
        } finally {
            poller.close();
        }
    }

    /**
     * A blocked selector misses new registrations. An in-process caller can register between the loop's last check and
     * its wait.
     */
    @Test
    @Timeout(60)
    void shouldNotBlockAfterANewRegistration() {
        Poller poller = new Poller(Memory.UNLIMITED);
        try {
            TcpListener listener =
                    TcpListener.open(poller, TcpListener.bind("127.0.0.1", 0), new TcpListener.AcceptHandler() {
                        @Override
                        public void onAccept(SocketChannel channel) {
                            throw new IllegalStateException("nobody comes");
                        }

                        @Override
                        public void onAcceptFailed(IOException cause) {
                            throw new IllegalStateException(cause);
                        }
                    });

            poller.await(0); // blocks for ever without a wake-up

            assertThat(listener.port()).isPositive();
        } finally {
            poller.close();
        }
    }
}
