package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.slot.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encoder and decoder for cluster bus packets, in the layout of Redis 7 ({@code clusterMsg}).
 *
 * <pre>
 *    0 "RCmb"        4 length u32      8 version u16   10 port u16    12 type u16     14 count u16
 *   16 currentEpoch 24 configEpoch    32 offset       40 sender[40]  80 slots[2048]
 * 2128 master[40] 2168 ip[46]       2214 extensions 2216 reserved[30]
 * 2246 tlsPort  2248 busPort      2250 flags      2252 state u8   2253 messageFlags[3]   2256 payload
 * </pre>
 *
 * <p>With {@code tls-cluster}, port and tlsPort are swapped, in the header and in gossip entries.
 */
public final class BusCodec {
    /** Length of the header, which is also the minimum packet length. */
    public static final int HEADER_BYTES = 2256;

    static final int GOSSIP_BYTES = 104;
    static final int ID_BYTES = 40;
    static final int IP_BYTES = 46;

    private static final int VERSION = 1;
    private static final int EXT_HOSTNAME = 0;
    private static final int EXT_NODENAME = 1;
    private static final int EXT_FORGOTTEN = 2;
    private static final int EXT_SHARD_ID = 3;
    static final int EXT_HEADER_BYTES = 8;

    private BusCodec() {}

    public static byte[] encode(BusPacket packet) {
        byte[] out = new byte[lengthBytes(packet)];
        write(packet, out, out.length);
        return out;
    }

    /** Overwrites the first {@code lengthBytes} of {@code out} with the encoded packet. */
    static void write(BusPacket packet, byte[] out, int lengthBytes) {
        Arrays.fill(out, 0, 80, (byte) 0);
        Arrays.fill(out, 80 + SlotSet.LENGTH_BYTES, lengthBytes, (byte) 0); // the slots are overwritten below
        out[0] = 'R';
        out[1] = 'C';
        out[2] = 'm';
        out[3] = 'b';
        putInt(out, 4, lengthBytes);
        putShort(out, 8, VERSION);
        putShort(out, 10, packet.tls ? packet.tlsPort : packet.port);
        putShort(out, 12, packet.type.ordinal());
        putShort(out, 14, packet.type.isPing() ? packet.gossip.size() + packet.gossipNodes.size() : 0);
        putLong(out, 16, packet.currentEpoch);
        putLong(out, 24, packet.configEpoch);
        putLong(out, 32, packet.offset);
        putText(out, 40, packet.sender, ID_BYTES);
        packet.slots.writeTo(out, 80);
        putText(out, 2128, packet.master, ID_BYTES);
        putText(out, 2168, packet.ip, IP_BYTES - 1);
        putShort(out, 2246, packet.tls ? packet.port : packet.tlsPort);
        putShort(out, 2248, packet.busPort);
        putShort(out, 2250, packet.flags);
        out[2252] = (byte) (packet.down ? 1 : 0);
        out[2253] = (byte) packet.messageFlags;
        switch (packet.type) {
            case PING, PONG, MEET -> encodePing(out, packet);
            case FAIL -> putText(out, HEADER_BYTES, packet.subject, ID_BYTES);
            case UPDATE -> {
                putLong(out, HEADER_BYTES, packet.subjectEpoch);
                putText(out, HEADER_BYTES + 8, packet.subject, ID_BYTES);
                packet.subjectSlots.writeTo(out, HEADER_BYTES + 48);
            }
            case PUBLISH, PUBLISHSHARD -> {
                putInt(out, HEADER_BYTES, packet.channel.length);
                putInt(out, HEADER_BYTES + 4, packet.message.length);
                System.arraycopy(packet.channel, 0, out, HEADER_BYTES + 8, packet.channel.length);
                System.arraycopy(
                        packet.message, 0, out, HEADER_BYTES + 8 + packet.channel.length, packet.message.length);
            }
            case MODULE -> System.arraycopy(packet.message, 0, out, HEADER_BYTES, packet.message.length);
            case AUTH_REQUEST, AUTH_ACK, MFSTART -> {}
        }
    }

    static int lengthBytes(BusPacket packet) {
        return HEADER_BYTES
                + switch (packet.type) {
                    case PING, PONG, MEET ->
                        (packet.gossip.size() + packet.gossipNodes.size()) * GOSSIP_BYTES + extensionBytes(packet);
                    case FAIL -> ID_BYTES;
                    case UPDATE -> 8 + ID_BYTES + SlotSet.LENGTH_BYTES;
                    case PUBLISH, PUBLISHSHARD -> 8 + packet.channel.length + packet.message.length;
                    case MODULE -> packet.message.length;
                    case AUTH_REQUEST, AUTH_ACK, MFSTART -> 0;
                };
    }

    private static int extensionBytes(BusPacket packet) {
        int bytes = packet.forgotten.size() * (EXT_HEADER_BYTES + ID_BYTES + 8);
        bytes += packet.clientDetails.extensionBytes();
        if (packet.hostname != null) {
            bytes += EXT_HEADER_BYTES + padded(packet.hostname.length() + 1);
        }
        if (packet.nodename != null) {
            bytes += EXT_HEADER_BYTES + padded(packet.nodename.length() + 1);
        }
        if (packet.shardId != null) {
            bytes += EXT_HEADER_BYTES + ID_BYTES;
        }
        return bytes;
    }

    static int padded(int bytes) {
        return bytes + 7 & ~7;
    }

    private static void encodePing(byte[] out, BusPacket packet) {
        int at = HEADER_BYTES;
        for (GossipEntry entry : packet.gossip) {
            putText(out, at, entry.id(), ID_BYTES);
            putInt(out, at + 40, (int) entry.pingSentS());
            putInt(out, at + 44, (int) entry.pongReceivedS());
            putText(out, at + 48, entry.ip(), IP_BYTES - 1);
            putShort(out, at + 94, packet.tls ? entry.tlsPort() : entry.port());
            putShort(out, at + 96, entry.busPort());
            putShort(out, at + 98, entry.flags());
            putShort(out, at + 100, packet.tls ? entry.port() : entry.tlsPort());
            at += GOSSIP_BYTES;
        }
        for (int i = 0; i < packet.gossipNodes.size(); i++) {
            putGossip(out, at, packet.gossipNodes.get(i), packet.tls);
            at += GOSSIP_BYTES;
        }
        int extensions = 0;
        if (packet.hostname != null) {
            at = extension(out, at, EXT_HOSTNAME, padded(packet.hostname.length() + 1));
            putText(out, at, packet.hostname, packet.hostname.length());
            at += padded(packet.hostname.length() + 1);
            extensions++;
        }
        if (packet.nodename != null) {
            at = extension(out, at, EXT_NODENAME, padded(packet.nodename.length() + 1));
            putText(out, at, packet.nodename, packet.nodename.length());
            at += padded(packet.nodename.length() + 1);
            extensions++;
        }
        at = packet.clientDetails.writeExtensions(out, at);
        extensions += packet.clientDetails.extensionCount();
        for (BusPacket.Forgotten node : packet.forgotten) {
            at = extension(out, at, EXT_FORGOTTEN, ID_BYTES + 8);
            putText(out, at, node.id(), ID_BYTES);
            putLong(out, at + ID_BYTES, node.ttlS());
            at += ID_BYTES + 8;
            extensions++;
        }
        if (packet.shardId != null) {
            at = extension(out, at, EXT_SHARD_ID, ID_BYTES);
            putText(out, at, packet.shardId, ID_BYTES);
            extensions++;
        }
        putShort(out, 2214, extensions);
    }

    static int extension(byte[] out, int at, int type, int bytes) {
        putInt(out, at, EXT_HEADER_BYTES + bytes);
        putShort(out, at + 4, type);
        return at + EXT_HEADER_BYTES;
    }

    /** Returns the type number of a complete packet, even if the type is unknown. */
    public static int typeOf(byte[] in, int offset) {
        return getShort(in, offset + 12);
    }

    /**
     * Decodes a complete packet.
     *
     * @return null if the version or type is unknown or the length does not match the content; such packets are ignored
     */
    public static @Nullable BusPacket decode(byte[] in, int offset, int length) {
        return decode(in, offset, length, false, false, null);
    }

    /**
     * Decodes a packet except for its gossip entries, of which it records only the position. The packet is valid only
     * while the input bytes are unchanged.
     *
     * @param tls the value of {@code tls-cluster}
     * @param from the probable sender, whose strings and slots are reused if they match
     */
    static @Nullable BusPacket decodeInPlace(byte[] in, int offset, int length, boolean tls, @Nullable KnownNode from) {
        return decode(in, offset, length, tls, true, from);
    }

    private static @Nullable BusPacket decode(
            byte[] in, int offset, int length, boolean tls, boolean inPlace, @Nullable KnownNode from) {
        if (getShort(in, offset + 8) != VERSION) {
            return null;
        }
        int number = getShort(in, offset + 12);
        if (number >= BusType.ALL.size()) {
            return null;
        }
        BusPacket packet = new BusPacket(BusType.ALL.get(number));
        packet.tls = tls;
        packet.port = getShort(in, offset + (tls ? 2246 : 10));
        packet.currentEpoch = getLong(in, offset + 16);
        packet.configEpoch = getLong(in, offset + 24);
        packet.offset = getLong(in, offset + 32);
        packet.sender = getId(in, offset + 40, from);
        packet.master = getId(in, offset + 2128, from == null ? null : from.master());
        SlotSet known = knownSlots(packet, from);
        packet.slots = known != null && known.matches(in, offset + 80) ? known : SlotSet.fromBytes(in, offset + 80);
        packet.ip = getText(in, offset + 2168, IP_BYTES, from == null ? "" : from.ip());
        packet.expectedShardId = from == null ? "" : from.shardId();
        packet.tlsPort = getShort(in, offset + (tls ? 10 : 2246));
        packet.busPort = getShort(in, offset + 2248);
        packet.flags = getShort(in, offset + 2250);
        packet.down = in[offset + 2252] != 0;
        packet.messageFlags = in[offset + 2253] & 0xff;
        return decodePayload(packet, in, offset, length, inPlace) ? packet : null;
    }

    /**
     * Returns the slots that a ping is expected to repeat, or null. The packet may share this set, because a ping that
     * confirms the sender's role and slots does not change it.
     */
    private static @Nullable SlotSet knownSlots(BusPacket packet, @Nullable KnownNode from) {
        if (from == null || from.inHandshake() || !packet.type.isPing()) {
            return null;
        }
        if (from.isMaster()) {
            return packet.master.isEmpty() ? from.slots() : null;
        }
        KnownNode master = from.master();
        return master != null && master.id().equals(packet.master) ? master.slots() : null;
    }

    private static boolean decodePayload(BusPacket packet, byte[] in, int offset, int length, boolean inPlace) {
        int at = offset + HEADER_BYTES;
        int payload = length - HEADER_BYTES;
        switch (packet.type) {
            case PING, PONG, MEET -> {
                return decodePing(packet, in, offset, length, inPlace);
            }
            case FAIL -> {
                if (payload != ID_BYTES) {
                    return false;
                }
                packet.subject = getText(in, at, ID_BYTES);
            }
            case UPDATE -> {
                if (payload != 8 + ID_BYTES + SlotSet.LENGTH_BYTES) {
                    return false;
                }
                packet.subjectEpoch = getLong(in, at);
                packet.subject = getText(in, at + 8, ID_BYTES);
                packet.subjectSlots = SlotSet.fromBytes(in, at + 48);
            }
            case PUBLISH, PUBLISHSHARD -> {
                if (payload < 8) {
                    return false;
                }
                long channel = getInt(in, at);
                long message = getInt(in, at + 4);
                if (payload != 8 + channel + message) {
                    return false;
                }
                int start = at + 8;
                packet.channel = Arrays.copyOfRange(in, start, start + (int) channel);
                packet.message = Arrays.copyOfRange(in, start + (int) channel, offset + length);
            }
            case MODULE -> {
                if (payload < 13 || payload != 13 + getInt(in, at + 8)) {
                    return false;
                }
                packet.message = Arrays.copyOfRange(in, at, offset + length);
            }
            case AUTH_REQUEST, AUTH_ACK, MFSTART -> {
                return payload == 0;
            }
        }
        return true;
    }

    private static boolean decodePing(BusPacket packet, byte[] in, int offset, int length, boolean inPlace) {
        int count = getShort(in, offset + 14);
        int end = offset + length;
        int at = offset + HEADER_BYTES;
        if (end - at < (long) count * GOSSIP_BYTES) {
            return false;
        }
        if (inPlace) {
            packet.gossipOffset = at;
            packet.gossipCount = count;
            at += count * GOSSIP_BYTES;
        } else {
            for (int i = 0; i < count; i++, at += GOSSIP_BYTES) {
                packet.gossip.add(gossipAt(in, at, packet.tls));
            }
        }
        int extensions = (packet.messageFlags & BusPacket.EXT_DATA) != 0 ? getShort(in, offset + 2214) : 0;
        for (int i = 0; i < extensions; i++) {
            if (end - at < EXT_HEADER_BYTES) {
                return false;
            }
            long bytes = getInt(in, at);
            if (bytes < EXT_HEADER_BYTES || (bytes & 7) != 0 || bytes > end - at) {
                return false;
            }
            if (!decodeExtension(packet, getShort(in, at + 4), in, at + EXT_HEADER_BYTES, (int) bytes - 8)) {
                return false;
            }
            at += (int) bytes;
        }
        return at == end;
    }

    /** Writes the ID and IP address fields of a gossip entry. */
    static void putIdentity(byte[] entry, String id, String ip) {
        putText(entry, 0, id, ID_BYTES);
        putText(entry, 48, ip, IP_BYTES - 1);
    }

    private static void putGossip(byte[] out, int at, KnownNode node, boolean tls) {
        node.identity().writeTo(out, at);
        putInt(out, at + 40, (int) (node.pingSentMs() / 1000));
        putInt(out, at + 44, (int) (node.pongReceivedMs() / 1000));
        putShort(out, at + 94, node.port(tls));
        putShort(out, at + 96, node.busPort());
        putShort(out, at + 98, node.flags() & ~NodeFlag.EXTENSIONS);
        putShort(out, at + 100, node.port(!tls));
    }

    /** Decodes one gossip entry. {@code tls} is the value of {@code tls-cluster}. */
    static GossipEntry gossipAt(byte[] in, int at, boolean tls) {
        return new GossipEntry(
                getText(in, at, ID_BYTES),
                getInt(in, at + 40),
                getInt(in, at + 44),
                getText(in, at + 48, IP_BYTES),
                getShort(in, at + (tls ? 100 : 94)),
                getShort(in, at + 96),
                gossipFlags(in, at),
                getShort(in, at + (tls ? 94 : 100)));
    }

    static int gossipFlags(byte[] in, int at) {
        return getShort(in, at + 98);
    }

    /** Returns the pong time of a gossip entry, in seconds. */
    static long gossipPongS(byte[] in, int at) {
        return getInt(in, at + 44);
    }

    private static boolean decodeExtension(BusPacket packet, int type, byte[] in, int at, int bytes) {
        switch (type) {
            case EXT_HOSTNAME -> packet.hostname = getText(in, at, bytes);
            case EXT_NODENAME -> packet.nodename = getText(in, at, bytes);
            case EXT_FORGOTTEN -> {
                if (bytes < ID_BYTES + 8) {
                    return false;
                }
                packet.forgotten.add(new BusPacket.Forgotten(getText(in, at, ID_BYTES), getLong(in, at + ID_BYTES)));
            }
            case EXT_SHARD_ID -> {
                if (bytes < ID_BYTES) {
                    return false;
                }
                packet.shardId = getText(in, at, ID_BYTES, packet.expectedShardId);
            }
            default -> packet.clientDetails = packet.clientDetails.withExtension(type, in, at, bytes);
        }
        return true;
    }

    static void putShort(byte[] out, int at, int value) {
        out[at] = (byte) (value >> 8);
        out[at + 1] = (byte) value;
    }

    static void putInt(byte[] out, int at, int value) {
        putShort(out, at, value >> 16);
        putShort(out, at + 2, value);
    }

    static void putLong(byte[] out, int at, long value) {
        putInt(out, at, (int) (value >> 32));
        putInt(out, at + 4, (int) value);
    }

    @SuppressWarnings("deprecation") // copies the low byte of each character without allocating
    static void putText(byte[] out, int at, String text, int limit) {
        text.getBytes(0, Math.min(text.length(), limit), out, at);
    }

    static int getShort(byte[] in, int at) {
        return (in[at] & 0xff) << 8 | in[at + 1] & 0xff;
    }

    static long getInt(byte[] in, int at) {
        return (long) getShort(in, at) << 16 | getShort(in, at + 2);
    }

    static long getLong(byte[] in, int at) {
        return getInt(in, at) << 32 | getInt(in, at + 4);
    }

    /** Decodes an ID, returning that of {@code expected} instead of a new string if they are equal. */
    private static String getId(byte[] in, int at, @Nullable KnownNode expected) {
        return expected != null && expected.identity().idEquals(in, at) ? expected.id() : getText(in, at, ID_BYTES, "");
    }

    /** Decodes a string, returning {@code expected} instead of a new string if they are equal. */
    private static String getText(byte[] in, int at, int limit, String expected) {
        int length = expected.length();
        if (length > limit || length < limit && in[at + length] != 0) {
            return getText(in, at, limit);
        }
        for (int i = 0; i < length; i++) {
            if (expected.charAt(i) != (in[at + i] & 0xff)) {
                return getText(in, at, limit);
            }
        }
        return expected;
    }

    static String getText(byte[] in, int at, int limit) {
        int end = at;
        while (end < at + limit && in[end] != 0) {
            end++;
        }
        return new String(in, at, end - at, StandardCharsets.ISO_8859_1);
    }
}
