package io.clusterjar.samples;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisError;
import io.clusterjar.RequestFault;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.util.SafeEncoder;

class OutboxForwarderTest {
    /** The central server rejects one event in the middle of a burst with an OOM error. */
    @Test
    void shouldResendAnEventThatWasRejectedInABurst() {
        try (EmbeddedRedis centre = EmbeddedRedis.builder().start();
                EmbeddedRedis local = EmbeddedRedis.builder().start();
                LocalClient centralClient = centre.client();
                LocalClient localClient = local.client();
                Fault full = centre.when(command("XADD").nth(3))
                        .answerError("OOM command not allowed when used memory > 'maxmemory'.");
                OutboxForwarder forwarder = new OutboxForwarder(
                        local.initialMaster().client(), new HostAndPort("127.0.0.1", centre.port()), "events:box")) {
            for (int i = 1; i <= 6; i++) {
                localClient.execute("XADD", EdgeStore.EVENTS, i + "-1", "number", "" + i);
            }
            forwarder.start();
            local.await()
                    .until("all are sent", () -> Long.valueOf(0).equals(localClient.execute("XLEN", EdgeStore.EVENTS)));

            assertThat(full.isActive()).isTrue();
            assertThat((List<?>) centralClient.execute("XRANGE", "events:box", "-", "+"))
                    .map(event -> ((List<?>) event).get(0))
                    .isEqualTo(List.of("1-1", "2-1", "3-1", "4-1", "5-1", "6-1"));
        }
    }

    /** The local server replies BUSY to the forwarder's first read. */
    @Test
    void shouldForwardBinaryDataAfterABusyError() {
        try (EmbeddedRedis centre = EmbeddedRedis.builder().start();
                EmbeddedRedis local = EmbeddedRedis.builder().start();
                LocalClient centralClient = centre.client();
                LocalClient localClient = local.client();
                RequestFault busy = local.when(command("XRANGE").nth(1)).answerError(RedisError.BUSY);
                OutboxForwarder forwarder = new OutboxForwarder(
                        local.initialMaster().client(), new HostAndPort("127.0.0.1", centre.port()), "events:box")) {
            byte[][] event = SafeEncoder.encodeMany("XADD", EdgeStore.EVENTS, "1-1", "name", "");
            event[4] = new byte[] {(byte) 0xe9};
            localClient.executeBytes(event);
            Object digest = localClient.execute("DEBUG", "DIGEST-VALUE", EdgeStore.EVENTS);
            forwarder.start();
            local.await()
                    .until("it is sent", () -> Long.valueOf(0).equals(localClient.execute("XLEN", EdgeStore.EVENTS)));

            assertThat(busy.acted()).isEqualTo(1);
            assertThat(centralClient.execute("DEBUG", "DIGEST-VALUE", "events:box"))
                    .isEqualTo(digest);
        }
    }
}
