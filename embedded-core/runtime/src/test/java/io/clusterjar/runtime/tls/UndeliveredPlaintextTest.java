package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UndeliveredPlaintextTest {
    private static final int PLAIN_BYTES = 5;
    private static final int CIPHER_BYTES = 43;

    private long inFlightBytes;
    private final UndeliveredPlaintext plaintext = new UndeliveredPlaintext(() -> inFlightBytes);

    private void send(int records) {
        for (int i = 0; i < records; i++) {
            plaintext.onWrite(PLAIN_BYTES);
            inFlightBytes += CIPHER_BYTES;
            plaintext.onRecord(PLAIN_BYTES, CIPHER_BYTES);
        }
    }

    private long undeliveredAfter(long arrivedBytes) {
        inFlightBytes -= arrivedBytes;
        return plaintext.count();
    }

    @Test
    void shouldCountOnlyWholeRecordsWhenHandshakeAndAlertAreInFlight() {
        inFlightBytes = 1000; // a session ticket
        send(2);
        inFlightBytes += 24; // close_notify
        plaintext.onRecord(0, 24);

        assertThat(undeliveredAfter(1000 + CIPHER_BYTES - 1)).isEqualTo(2 * PLAIN_BYTES);
        assertThat(undeliveredAfter(1)).isEqualTo(PLAIN_BYTES);
        assertThat(undeliveredAfter(CIPHER_BYTES)).isZero();
    }

    @Test
    void shouldMergeTheNewestRecordsWhenTooManyAreInFlight() {
        send(UndeliveredPlaintext.MAX_RECORDS + 1);

        assertThat(undeliveredAfter((long) UndeliveredPlaintext.MAX_RECORDS * CIPHER_BYTES))
                .isEqualTo(2 * PLAIN_BYTES);
        assertThat(undeliveredAfter(CIPHER_BYTES)).isZero();
    }

    @Test
    void shouldKeepTheOldestRecordsWhenShrunk() {
        send(UndeliveredPlaintext.MAX_RECORDS_AFTER_CLOSE + 1);
        plaintext.shrink();

        assertThat(undeliveredAfter((long) UndeliveredPlaintext.MAX_RECORDS_AFTER_CLOSE * CIPHER_BYTES))
                .isEqualTo(2 * PLAIN_BYTES);
        assertThat(undeliveredAfter(CIPHER_BYTES)).isZero();
    }
}
