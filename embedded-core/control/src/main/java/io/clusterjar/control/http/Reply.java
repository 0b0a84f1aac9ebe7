package io.clusterjar.control.http;

import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** The body of a successful response. */
public sealed interface Reply {
    /** A record that is written as JSON. */
    record Value(Object value) implements Reply {}

    /**
     * Text that is sent in UTF-8.
     *
     * @param mediaType such as {@code text/plain}, without a charset
     * @param fileName the name under which a browser saves the text, or null
     */
    record Text(String mediaType, String text, @Nullable String fileName) implements Reply {
        /** Creates text without a file name. */
        public Text(String mediaType, String text) {
            this(mediaType, text, null);
        }
    }

    /** Server-sent events. */
    record Events(EventWriter writer) implements Reply {}

    /** Writes a response of unknown length, after the headers have been sent. */
    @FunctionalInterface
    interface EventWriter {
        /**
         * Writes and flushes events until the stream ends. The server interrupts the thread when it closes, and fails a
         * write that the client does not read in time. Only a write detects that the client has disconnected.
         */
        void writeTo(OutputStream out) throws IOException, InterruptedException;
    }
}
