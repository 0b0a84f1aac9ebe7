package io.clusterjar.samples;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A stream that runs a callback after each flush. */
final class FlushCallbackStream extends PrintStream {
    private final Runnable onFlush;

    FlushCallbackStream(PrintStream to, Runnable onFlush) {
        super(to, false, StandardCharsets.UTF_8);
        this.onFlush = onFlush;
    }

    @Override
    public void flush() {
        super.flush();
        onFlush.run();
    }
}
