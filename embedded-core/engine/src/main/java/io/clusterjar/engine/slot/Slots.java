package io.clusterjar.engine.slot;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps keys to hash slots: the CRC16 of the key or its hash tag, modulo 16384. See the <a
 * href="https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/#key-distribution-model">key
 * distribution model</a>.
 */
public final class Slots {
    public static final int COUNT = 16384;

    private static final short[] CRC16 = crc16Table();

    private Slots() {}

    public static int slotOf(byte[] key) {
        return slotOf(key, 0, key.length);
    }

    /**
     * Returns the slot of a key, like {@code keyHashSlot}. If the text between the first opening brace and the next
     * closing brace is not empty, only that hash tag is hashed.
     */
    public static int slotOf(byte[] buffer, int offset, int length) {
        int end = offset + length;
        for (int open = offset; open < end; open++) {
            if (buffer[open] == '{') {
                for (int close = open + 1; close < end; close++) {
                    if (buffer[close] == '}') {
                        return close == open + 1
                                ? crc16(buffer, offset, length) & (COUNT - 1)
                                : crc16(buffer, open + 1, close - open - 1) & (COUNT - 1);
                    }
                }
                break;
            }
        }
        return crc16(buffer, offset, length) & (COUNT - 1);
    }

    /** Computes CRC16/XMODEM: polynomial 0x1021, initial value 0. */
    public static int crc16(byte[] buffer, int offset, int length) {
        return wideCrc16(buffer, offset, length) & 0xffff;
    }

    /** Computes {@link #crc16} without masking the bits that were shifted above the low 16. */
    public static int wideCrc16(byte[] buffer, int offset, int length) {
        int crc = 0;
        for (int i = offset, end = offset + length; i < end; i++) {
            crc = (crc << 8) ^ CRC16[((crc >> 8) ^ buffer[i]) & 0xff] & 0xffff;
        }
        return crc;
    }

    /**
     * Divides the slots among masters like {@code redis-cli --cluster create}, including its single-precision rounding.
     *
     * @param masters 1 to {@link #COUNT}
     */
    public static List<SlotSpan> distribute(int masters) {
        if (masters < 1 || masters > COUNT) {
            throw new IllegalArgumentException("masters=" + masters + " is not in 1.." + COUNT);
        }
        float perNode = COUNT / (float) masters;
        float cursor = 0;
        int first = 0;
        List<SlotSpan> ranges = new ArrayList<>(masters);
        for (int i = 0; i < masters; i++) {
            int last = Math.round(cursor + perNode - 1);
            if (last >= COUNT || i == masters - 1) {
                last = COUNT - 1;
            }
            last = Math.max(last, first);
            ranges.add(new SlotSpan(first, last));
            first = last + 1;
            cursor += perNode;
        }
        return ranges;
    }

    private static short[] crc16Table() {
        short[] table = new short[256];
        for (int i = 0; i < 256; i++) {
            int crc = i << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) != 0 ? (crc << 1) ^ 0x1021 : crc << 1;
            }
            table[i] = (short) crc;
        }
        return table;
    }
}
