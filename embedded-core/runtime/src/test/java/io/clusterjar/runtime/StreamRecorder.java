package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the events of a stream and concatenates its data. */
final class StreamRecorder implements StreamHandler {
    final List<String> events = new CopyOnWriteArrayList<>();
    final StringBuffer text = new StringBuffer();
    final boolean echo;
    volatile Stream stream;

    StreamRecorder(boolean echo) {
        this.echo = echo;
    }

    StreamRecorder() {
        this(false);
    }

    @Override
    public void onOpen(Stream opened) {
        events.add("open");
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        String read = new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
        text.append(read);
        events.add(read);
        if (echo) {
            from.write(bytes, offset, length);
        }
    }

    @Override
    public void onClose(Stream closed, CloseCause cause) {
        events.add(cause.toString());
    }

    @Override
    public void onDrained(Stream drained) {
        events.add("drained");
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
