package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FingerprintHashTest {
    private static final int MAX_LENGTH_BYTES = 25;

    private final FingerprintHash hash = new FingerprintHash();

    @Test
    void shouldGiveSameHashWhenInputIsSplitAnywhere() {
        byte[] input = Bytes.latin1("more than three words of \u00ff input");
        byte[] whole = hash.digest(input);
        for (int split = 0; split <= input.length; split++) {
            hash.update(input, 0, split);
            hash.update(input, split, input.length - split);
            assertThat(hash.digest()).as("split at %d", split).isEqualTo(whole);
        }
    }

    @Test
    void shouldGiveDifferentHashesWhenLengthOrOneBitDiffers() {
        List<String> hashes = new ArrayList<>();
        for (int length = 0; length <= MAX_LENGTH_BYTES; length++) {
            hashes.add(Bytes.hex(hash.digest(new byte[length])));
            for (int bit = 0; bit < length * Byte.SIZE; bit++) {
                byte[] input = new byte[length];
                input[bit / Byte.SIZE] = (byte) (1 << (bit % Byte.SIZE));
                hashes.add(Bytes.hex(hash.digest(input)));
            }
        }
        assertThat(hashes).doesNotHaveDuplicates();
    }

    /** A digest XORs the hashes of set members. With a linear hash, these two sets would cancel out. */
    @Test
    void shouldGiveDifferentDigestsWhenMembersExchangeParts() {
        assertThat(setDigest("aaaaaaaa1", "bbbbbbbb2")).isNotEqualTo(setDigest("aaaaaaaa2", "bbbbbbbb1"));
    }

    private byte[] setDigest(String... members) {
        Digest digest = new Digest(hash, true);
        for (String member : members) {
            digest.xor(Bytes.latin1(member));
        }
        return digest.bytes();
    }
}
