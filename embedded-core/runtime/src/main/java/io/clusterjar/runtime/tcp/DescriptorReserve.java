package io.clusterjar.runtime.tcp;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * File descriptors that clients cannot take. A listener releases them when the process has no other descriptors left,
 * so that the JVM can still load classes and log, and nodes can still open files. Used by one thread at a time.
 */
final class DescriptorReserve {
    private static final int SIZE = 8;

    private final Deque<SocketChannel> held = new ArrayDeque<>();

    void fill() throws IOException {
        while (held.size() < SIZE) {
            held.push(SocketChannel.open());
        }
    }

    void release() throws IOException {
        while (!held.isEmpty()) {
            held.pop().close();
        }
    }
}
