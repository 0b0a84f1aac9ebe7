package io.clusterjar.control.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.clusterjar.control.session.ApiException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads one request body and writes its response. Every blocking call runs under the timeout of {@link Workers}. */
final class Exchange {
    static final int MAX_BODY_BYTES = 1 << 20;

    /** The part of a refused body that is read and discarded. Unread data would reset the connection. */
    static final int MAX_DISCARDED_BYTES = 16 << 20;

    static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self' data:; connect-src 'self'; frame-src 'self'; frame-ancestors 'self'; base-uri 'none';"
            + " form-action 'none'";

    private static final int BLOCK_BYTES = 64 << 10;
    private static final Pattern JSON_TYPE =
            Pattern.compile("application/json\\s*(;\\s*charset=\"?utf-?8\"?\\s*)?", Pattern.CASE_INSENSITIVE);

    private final HttpExchange http;
    private final Workers workers;

    Exchange(HttpExchange http, Workers workers) {
        this.http = http;
        this.workers = workers;
        Headers headers = http.getResponseHeaders();
        headers.set("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Cache-Control", "no-store");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
        // The JDK sends the headers and the body in separate packets. On a reused connection, Nagle's algorithm and
        // delayed ACKs then add 40 ms, and TCP_NODELAY is available only as a global property.
        headers.set("Connection", "close");
    }

    Optional<String> header(String name) {
        return Optional.ofNullable(http.getRequestHeaders().getFirst(name));
    }

    /** Returns the request body, which must be empty or JSON in UTF-8. */
    String readBody() throws IOException {
        // The JDK has already refused a length that is not a number.
        if (header("Content-Length").map(Long::parseLong).orElse(0L) > MAX_BODY_BYTES) {
            throw tooLarge();
        }
        byte[] body = http.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw tooLarge();
        }
        workers.endIo();
        if (body.length > 0) {
            checkMediaType();
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new ApiException(400, "malformed-json", "The body is not valid UTF-8", null);
        }
    }

    /** Sends the response and ends the exchange. After an exception, the JDK closes the connection. */
    void send(int status, Reply reply) throws IOException {
        workers.endIo();
        if (reply instanceof Reply.Value value) {
            sendText(status, new Reply.Text(Route.JSON, Json.write(value.value())));
        } else if (reply instanceof Reply.Text text) {
            sendText(status, text);
        } else if (reply instanceof Reply.Events events) {
            sendEvents(status, events.writer());
        }
        workers.beginIo();
        http.close();
    }

    boolean hasResponded() {
        return http.getResponseCode() != -1;
    }

    private void sendText(int status, Reply.Text text) throws IOException {
        byte[] bytes = text.text().getBytes(StandardCharsets.UTF_8);
        http.getResponseHeaders().set("Content-Type", text.mediaType() + "; charset=utf-8");
        if (text.fileName() != null) {
            String name = text.fileName().replaceAll("[^\\w.-]", "_");
            http.getResponseHeaders().set("Content-Disposition", "attachment; filename=\"" + name + "\"");
        }
        boolean empty = bytes.length == 0 || http.getRequestMethod().equals("HEAD");
        workers.beginIo();
        http.sendResponseHeaders(status, empty ? -1 : bytes.length);
        if (!empty) {
            OutputStream out = new TimedOutput();
            out.write(bytes);
            out.flush();
            discardBody();
        }
    }

    private void sendEvents(int status, Reply.EventWriter writer) throws IOException {
        http.getResponseHeaders().set("Content-Type", Route.EVENT_STREAM + "; charset=utf-8");
        workers.beginIo();
        http.sendResponseHeaders(status, 0);
        OutputStream out = new TimedOutput();
        out.flush();
        try {
            writer.writeTo(out);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void discardBody() throws IOException {
        workers.beginIo();
        InputStream in = http.getRequestBody();
        if (in.read() >= 0) {
            byte[] block = new byte[BLOCK_BYTES];
            int left = MAX_DISCARDED_BYTES;
            while (left > 0 && in.readNBytes(block, 0, BLOCK_BYTES) == BLOCK_BYTES) {
                left -= BLOCK_BYTES;
            }
        }
    }

    private void checkMediaType() {
        String type = header("Content-Type").orElse("");
        if (!JSON_TYPE.matcher(type).matches()) {
            throw unsupportedMedia("Content-Type " + ApiException.quote(type) + " is not application/json in UTF-8");
        }
        String encoding = header("Content-Encoding").orElse("identity");
        if (!encoding.equalsIgnoreCase("identity")) {
            throw unsupportedMedia("Content-Encoding " + ApiException.quote(encoding) + " is not supported");
        }
    }

    private static ApiException unsupportedMedia(String message) {
        return new ApiException(415, "unsupported-media-type", message, null);
    }

    private static ApiException tooLarge() {
        return new ApiException(413, "too-large", "The body exceeds " + MAX_BODY_BYTES + " bytes", null);
    }

    /** The response body. Each block has its own timeout, so a large response only needs to make progress. */
    private final class TimedOutput extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, bytes.length);
            for (int done = 0; done < length; done += BLOCK_BYTES) {
                workers.beginIo();
                http.getResponseBody().write(bytes, offset + done, Math.min(BLOCK_BYTES, length - done));
                workers.endIo();
            }
        }

        @Override
        public void flush() throws IOException {
            workers.beginIo();
            http.getResponseBody().flush();
            workers.endIo();
        }
    }
}
