package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.clusterjar.engine.cluster.gossip.BusCodec;
import io.clusterjar.engine.cluster.gossip.BusFramer;
import io.clusterjar.engine.cluster.gossip.NodesFile;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replays corrupted copies of recorded cluster bus packets. The node must not throw, and its {@code nodes.conf} must
 * stay parsable. {@code -Dclusterjar.test.bus.packets=N} sets the number of packets.
 */
class BusFuzzTest {
    private static final int PACKETS =
            Integer.getInteger("clusterjar.test.bus.packets", Tier.isLong() ? 30_000 : 10_000);
    /** Offsets of header fields. Corruption is biased towards them. */
    private static final int[] FIELDS = {4, 8, 10, 12, 14, 16, 24, 32, 40, 80, 2128, 2168, 2214, 2246, 2248, 2250, 2253
    };

    private final SimulatedBus bus = new SimulatedBus();
    private final List<byte[]> sent = new ArrayList<>();

    private void recordPackets() {
        bus.packetListener = sent::add;
        bus.formCluster(3, 1);
        bus.nodes.get(0).stateMachine.membership().publish(new byte[] {'c'}, new byte[] {'m'}, false);
        bus.nodes.get(0).stateMachine.membership().publish(new byte[] {'c'}, new byte[] {'m'}, true);
        bus.nodes.get(3).stateMachine.startManualFailover(false, bus.nowMs);
        bus.run(5000);
        bus.nodes.get(1).crash();
        bus.run(10_000);
        bus.nodes.get(1).restart();
        bus.run(5000);
        bus.packetListener = packet -> {};
    }

    private static byte[] corrupt(byte[] packet, SplittableRandom random) {
        byte[] bytes = packet.clone();
        int changes = 1 + random.nextInt(4);
        for (int i = 0; i < changes; i++) {
            int at = random.nextInt(3) == 0
                    ? random.nextInt(bytes.length)
                    : FIELDS[random.nextInt(FIELDS.length)] + random.nextInt(8);
            int count = Math.min(bytes.length - at, 1 + random.nextInt(random.nextInt(8) == 0 ? 40 : 4));
            for (int j = 0; j < count; j++) {
                bytes[at + j] = (byte) (random.nextInt(4) == 0 ? random.nextInt(2) * 255 : random.nextInt(256));
            }
        }
        if (random.nextInt(4) == 0) {
            bytes = Arrays.copyOf(bytes, BusCodec.HEADER_BYTES + random.nextInt(bytes.length));
        }
        if (random.nextInt(8) != 0) { // most packets get a valid signature and length
            bytes[0] = 'R';
            bytes[1] = 'C';
            bytes[2] = 'm';
            bytes[3] = 'b';
            for (int i = 0; i < 4; i++) {
                bytes[4 + i] = (byte) (bytes.length >>> 24 - 8 * i);
            }
        }
        return bytes;
    }

    @Tag("slow")
    @Test
    void shouldSurviveCorruptPackets() {
        recordPackets();
        SplittableRandom random = new SplittableRandom(7);
        SimulatedBus.FakeNode target = bus.nodes.get(0);
        for (int i = 0; i < PACKETS; i++) {
            byte[] bytes = corrupt(sent.get(random.nextInt(sent.size())), random);
            List<MemoryLink> links = target.links;
            MemoryLink link = links.isEmpty() || random.nextInt(4) == 0
                    ? new MemoryLink(bus, target, null, bus.nowMs)
                    : links.get(random.nextInt(links.size()));
            String description = "packet " + i + " of type " + BusCodec.typeOf(bytes, 0);
            assertThatCode(() -> {
                        boolean accepted = new BusFramer()
                                .accept(
                                        bytes,
                                        0,
                                        bytes.length,
                                        (packet, at, length) ->
                                                target.stateMachine.onPacket(link, packet, at, length, bus.nowMs));
                        if (!accepted) {
                            target.stateMachine.membership().onProtocolError(link);
                        }
                        target.stateMachine.runDeferred(bus.nowMs);
                    })
                    .as(description)
                    .doesNotThrowAnyException();
            if (i % 100 == 0) {
                bus.run(200);
                byte[] saved = target.disk;
                assertThat(saved).isNotNull();
                assertThatCode(() -> NodesFile.read(saved, "nodes.conf", bus.nowMs, (slot, owner) -> {}))
                        .as("nodes.conf after " + description + ":\n"
                                + new String(saved, java.nio.charset.StandardCharsets.ISO_8859_1))
                        .doesNotThrowAnyException();
            }
        }
    }
}
