package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.UndeliveredBytes;
import java.util.ArrayDeque;

/**
 * Converts undelivered ciphertext to undelivered plaintext. The peer can read a record only once all of it has arrived.
 * If too many records are in flight, the newest are merged and count as delivered together. Thread-safe.
 */
final class UndeliveredPlaintext implements UndeliveredBytes {
    static final int MAX_RECORDS = 4096;
    static final int MAX_RECORDS_AFTER_CLOSE = 8;

    /** The offsets at which a record ends. */
    private record End(long plainBytes, long cipherBytes) {}

    private final UndeliveredBytes ciphertext;
    /** The records with plaintext that may be in flight, oldest first. */
    private ArrayDeque<End> records = new ArrayDeque<>(1);

    private int maxRecords = MAX_RECORDS;
    private long writtenBytes;
    private long encryptedBytes;
    private long deliveredBytes;
    private long cipherBytes;

    UndeliveredPlaintext(UndeliveredBytes ciphertext) {
        this.ciphertext = ciphertext;
    }

    /** Counts plaintext that was written, even if it is never encrypted. */
    synchronized void onWrite(int lengthBytes) {
        writtenBytes += lengthBytes;
    }

    /** Counts a record that was passed to the underlying stream. A handshake message or alert has no plaintext. */
    synchronized void onRecord(int plainLengthBytes, int cipherLengthBytes) {
        encryptedBytes += plainLengthBytes;
        cipherBytes += cipherLengthBytes;
        removeDelivered();
        if (plainLengthBytes > 0) {
            if (records.size() == maxRecords) {
                records.removeLast();
            }
            records.add(new End(encryptedBytes, cipherBytes));
        }
    }

    private void removeDelivered() {
        long arrivedBytes = cipherBytes - ciphertext.count();
        while (!records.isEmpty() && records.getFirst().cipherBytes <= arrivedBytes) {
            deliveredBytes = records.removeFirst().plainBytes;
        }
    }

    @Override
    public synchronized long count() {
        removeDelivered();
        return writtenBytes - deliveredBytes;
    }

    @Override
    public synchronized void shrink() {
        removeDelivered();
        maxRecords = MAX_RECORDS_AFTER_CLOSE;
        End last = records.pollLast();
        while (records.size() >= maxRecords) {
            records.removeLast();
        }
        if (last != null) {
            records.add(last);
        }
        records = new ArrayDeque<>(records);
    }
}
