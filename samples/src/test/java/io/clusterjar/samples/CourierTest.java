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

class CourierTest {
    /** The central server rejects one event in the middle of a burst with an OOM error. */
    @Test
    void shouldBringAnEventAgainWhenItWasRefusedBetweenOthers() {
        try (EmbeddedRedis centre = EmbeddedRedis.builder().start();
                EmbeddedRedis box = EmbeddedRedis.builder().start();
                LocalClient there = centre.client();
                LocalClient here = box.client();
                Fault full = centre.when(command("XADD").nth(3))
                        .answerError("OOM command not allowed when used memory > 'maxmemory'.");
                Courier courier = new Courier(
                        box.initialMaster().client(), new HostAndPort("127.0.0.1", centre.port()), "events:box")) {
            for (int i = 1; i <= 6; i++) {
                here.execute("XADD", EdgeBox.EVENTS, i + "-1", "number", "" + i);
            }
            courier.start();
            box.await().until("all are sent", () -> Long.valueOf(0).equals(here.execute("XLEN", EdgeBox.EVENTS)));

            assertThat(full.isActive()).isTrue();
            assertThat((List<?>) there.execute("XRANGE", "events:box", "-", "+"))
                    .map(event -> ((List<?>) event).get(0))
                    .isEqualTo(List.of("1-1", "2-1", "3-1", "4-1", "5-1", "6-1"));
        }
    }

    /** The local server replies BUSY to the forwarder's first read. */
    @Test
    void shouldBringBytesAsTheyAreWhenTheBoxWasBusyBefore() {
        try (EmbeddedRedis centre = EmbeddedRedis.builder().start();
                EmbeddedRedis box = EmbeddedRedis.builder().start();
                LocalClient there = centre.client();
                LocalClient here = box.client();
                RequestFault busy = box.when(command("XRANGE").nth(1)).answerError(RedisError.BUSY);
                Courier courier = new Courier(
                        box.initialMaster().client(), new HostAndPort("127.0.0.1", centre.port()), "events:box")) {
            byte[][] event = SafeEncoder.encodeMany("XADD", EdgeBox.EVENTS, "1-1", "name", "");
            event[4] = new byte[] {(byte) 0xe9};
            here.executeBytes(event);
            Object told = here.execute("DEBUG", "DIGEST-VALUE", EdgeBox.EVENTS);
            courier.start();
            box.await().until("it is sent", () -> Long.valueOf(0).equals(here.execute("XLEN", EdgeBox.EVENTS)));

            assertThat(busy.acted()).isEqualTo(1);
            assertThat(there.execute("DEBUG", "DIGEST-VALUE", "events:box")).isEqualTo(told);
        }
    }
}
