package io.clusterjar.runtime.tls;

import java.nio.ByteBuffer;

/**
 * Scratch buffers shared by all TLS streams of a node, so that an idle stream holds none. Their content must be
 * consumed before the loop runs anything else.
 */
final class TlsBuffers {
    /** A 16 KB record plus overhead. The buffers grow for peers that send more. */
    private static final int RECORD_BYTES = 17 * 1024;

    private ByteBuffer incoming = ByteBuffer.allocate(0);
    private ByteBuffer plain = ByteBuffer.allocate(RECORD_BYTES);
    private final ByteBuffer content = ByteBuffer.allocate(RECORD_BYTES);
    private ByteBuffer encrypted = ByteBuffer.allocate(RECORD_BYTES);

    /** Wraps received bytes. Reuses the wrapper, because a loop reads all sockets into one array. */
    ByteBuffer wrap(byte[] bytes, int offset, int length) {
        if (incoming.array() != bytes) {
            incoming = ByteBuffer.wrap(bytes);
        }
        incoming.clear();
        return incoming.position(offset).limit(offset + length);
    }

    /** Returns the cleared buffer for decrypted data. */
    ByteBuffer plain() {
        return plain.clear();
    }

    ByteBuffer growPlain() {
        plain = ByteBuffer.allocate(plain.capacity() * 2);
        return plain;
    }

    /** Returns the cleared buffer for one record of data to encrypt. */
    ByteBuffer content() {
        return content.clear();
    }

    /** Returns the cleared buffer for encrypted data. */
    ByteBuffer encrypted() {
        return encrypted.clear();
    }

    /** Returns true if the last wrap produced no output. */
    boolean isEncryptedEmpty() {
        return encrypted.position() == 0;
    }

    ByteBuffer growEncrypted() {
        encrypted = ByteBuffer.allocate(encrypted.capacity() * 2);
        return encrypted;
    }
}
