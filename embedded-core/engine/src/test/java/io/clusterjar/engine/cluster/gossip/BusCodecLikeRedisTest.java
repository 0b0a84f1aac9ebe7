package io.clusterjar.engine.cluster.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class BusCodecLikeRedisTest {
    private static final String ID = "a".repeat(40);

    private static byte[] readPacket(DataInputStream in) throws IOException {
        byte[] head = new byte[8];
        in.readFully(head);
        byte[] packet = new byte[(int) BusCodec.getInt(head, 4)];
        System.arraycopy(head, 0, packet, 0, 8);
        in.readFully(packet, 8, packet.length - 8);
        return packet;
    }

    private static String text(byte[] reply) {
        return new String(reply, StandardCharsets.ISO_8859_1);
    }

    private static byte[] call(RespClient client, String line) {
        String[] args = line.split(" ");
        byte[][] bytes = new byte[args.length][];
        for (int i = 0; i < args.length; i++) {
            bytes[i] = args[i].getBytes(StandardCharsets.ISO_8859_1);
        }
        return client.call(bytes);
    }

    @Test
    void shouldEncodeHandshakePacketsLikeRedis() throws IOException {
        int bus = FreePorts.next();
        try (RealRedis redis = RealRedis.start("--cluster-enabled", "yes", "--cluster-port", Integer.toString(bus));
                ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                RespClient client = redis.connect()) {
            listener.setSoTimeout(60_000);
            call(client, "CLUSTER ADDSLOTSRANGE 0 100 16383 16383");
            call(client, "CLUSTER SET-CONFIG-EPOCH 7");
            call(client, "CLUSTER MEET 127.0.0.1 7000 " + listener.getLocalPort());
            try (Socket link = listener.accept()) {
                link.setSoTimeout(60_000);
                byte[] bytes = readPacket(new DataInputStream(link.getInputStream()));
                BusPacket packet = BusCodec.decode(bytes, 0, bytes.length);

                assertThat(packet).isNotNull();
                assertThat(packet.type).isEqualTo(BusType.MEET);
                assertThat(packet.slots.toString()).isEqualTo("0-100 16383");
                assertThat(packet.currentEpoch).isEqualTo(7);
                assertThat(packet.configEpoch).isEqualTo(7);
                assertThat(packet.port).isEqualTo(redis.port());
                assertThat(packet.busPort).isEqualTo(bus);
                assertThat(packet.down).isTrue();
                assertThat(packet.flags & NodeFlag.MASTER).isNotZero();
                assertThat(BusCodec.encode(packet)).isEqualTo(bytes);

                meetAndGossip(client, bus, packet.sender);
            }
        }
    }

    /** Verifies that Redis accepts a MEET from the codec and applies the slots, epoch and hostname of later packets. */
    private void meetAndGossip(RespClient client, int bus, String redisId) throws IOException {
        try (Socket link = new Socket(InetAddress.getLoopbackAddress(), bus);
                ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            link.setSoTimeout(60_000);
            listener.setSoTimeout(60_000);
            BusPacket meet = newPacket(BusType.MEET, listener.getLocalPort());
            link.getOutputStream().write(BusCodec.encode(meet));
            DataInputStream in = new DataInputStream(link.getInputStream());
            byte[] bytes = readPacket(in);
            BusPacket pong = BusCodec.decode(bytes, 0, bytes.length);
            assertThat(pong).isNotNull();
            assertThat(pong.type).isEqualTo(BusType.PONG);
            assertThat(pong.sender).isEqualTo(redisId);
            assertThat(BusCodec.encode(pong)).isEqualTo(bytes);

            try (Socket back = listener.accept()) { // Redis' outbound link, which starts with a PING
                back.setSoTimeout(60_000);
                byte[] ping = readPacket(new DataInputStream(back.getInputStream()));
                assertThat(BusCodec.typeOf(ping, 0)).isEqualTo(BusType.PING.ordinal());
                BusPacket answer = newPacket(BusType.PONG, listener.getLocalPort());
                answer.slots.set(200, 300);
                answer.configEpoch = 9;
                answer.currentEpoch = 9;
                back.getOutputStream().write(BusCodec.encode(answer));
                BusPacket update = newPacket(BusType.PING, listener.getLocalPort());
                update.slots.set(200, 300);
                update.configEpoch = 9;
                update.currentEpoch = 9;
                update.hostname = "here.example";
                link.getOutputStream().write(BusCodec.encode(update));
                readPacket(in); // the PONG confirms that the PING was processed
                assertThat(text(call(client, "CLUSTER NODES")))
                        .contains(ID + " 127.0.0.1:7000@" + listener.getLocalPort() + ",here.example master - ")
                        .contains(" 9 connected 200-300\n");
            }
        }
    }

    private static BusPacket newPacket(BusType type, int busPort) {
        BusPacket packet = new BusPacket(type);
        packet.sender = ID;
        packet.port = 7000;
        packet.busPort = busPort;
        packet.flags = NodeFlag.MASTER | NodeFlag.MYSELF;
        packet.messageFlags = BusPacket.EXT_DATA;
        return packet;
    }
}
