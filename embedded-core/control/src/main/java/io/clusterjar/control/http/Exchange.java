package io.clusterjar.control.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.engine.util.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.impl.io.ChunkedOutputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseWriter;
import org.apache.hc.core5.http.impl.io.IdentityOutputStream;
import org.apache.hc.core5.http.impl.io.SessionOutputBufferImpl;
import org.apache.hc.core5.http.io.SessionOutputBuffer;
import org.apache.hc.core5.http.message.BasicClassicHttpResponse;

/**
 * The one request and response of a connection. Every blocking call runs under the timeout of {@link Workers}. Only its
 * request thread uses it.
 */
final class Exchange {
    /** The part of a refused request that is read and discarded. Unread data would reset the connection. */
    static final int MAX_DISCARDED_BYTES = 16 << 20;

    static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self' data:; connect-src 'self'; frame-src 'self'; frame-ancestors 'self'; base-uri 'none';"
            + " form-action 'none'";

    private static final int BLOCK_BYTES = 64 << 10;
    private static final int BUFFER_BYTES = 8 << 10;
    private static final Pattern JSON_TYPE =
            Pattern.compile("application/json\\s*(;\\s*charset=\"?utf-?8\"?\\s*)?", Pattern.CASE_INSENSITIVE);

    private final SocketChannel channel;
    private final Workers workers;
    private final InputStream in;
    private final OutputStream out;
    private final RequestReader request;
    private final SessionOutputBuffer buffer = new SessionOutputBufferImpl(BUFFER_BYTES);
    private final ClassicHttpResponse response = new BasicClassicHttpResponse(200);
    private boolean responded;

    Exchange(SocketChannel channel, Workers workers) {
        this.channel = channel;
        this.workers = workers;
        in = Channels.newInputStream(channel);
        out = Channels.newOutputStream(channel);
        request = new RequestReader(in);
        setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        setHeader("X-Content-Type-Options", "nosniff");
        setHeader("Cache-Control", "no-store");
        setHeader("Referrer-Policy", "no-referrer");
        setHeader("Cross-Origin-Resource-Policy", "same-origin");
        setHeader("Connection", "close");
    }

    RequestReader request() {
        return request;
    }

    /** Returns the request body, which must be empty or JSON. */
    String readBody() throws IOException {
        if (!request.isHttp10() && request.header("Expect").orElse("").equalsIgnoreCase("100-continue")) {
            writeHead(new BasicClassicHttpResponse(100));
            buffer.flush(out);
        }
        byte[] body = request.readBody();
        workers.endIo();
        if (body.length > 0) {
            checkMediaType();
        }
        try {
            return TextDecoder.text("body", body);
        } catch (IllegalArgumentException e) {
            throw new ApiException(400, "malformed-json", String.valueOf(e.getMessage()), null);
        }
    }

    /** Sets a response header. The value must not contain a user's text. */
    void setHeader(String name, String value) {
        response.setHeader(name, value);
    }

    void send(int status, Reply reply) throws IOException {
        workers.endIo();
        switch (reply) {
            case Reply.Value(Object value) -> sendText(status, new Reply.Text(Route.JSON, Json.write(value)));
            case Reply.Text text -> sendText(status, text);
            case Reply.Events(Reply.EventWriter writer) -> sendEvents(status, writer);
        }
    }

    boolean hasResponded() {
        return responded;
    }

    /** Ends the response, and waits until the client has closed its side. */
    void finish() throws IOException {
        workers.beginIo();
        channel.shutdownOutput();
        byte[] block = new byte[BLOCK_BYTES];
        int leftBytes = MAX_DISCARDED_BYTES;
        while (leftBytes > 0 && in.readNBytes(block, 0, BLOCK_BYTES) == BLOCK_BYTES) {
            leftBytes -= BLOCK_BYTES;
        }
    }

    private void sendText(int status, Reply.Text text) throws IOException {
        byte[] bytes = text.text().getBytes(UTF_8);
        setHeader("Content-Length", Integer.toString(bytes.length));
        if (text.fileName() != null) {
            String name = text.fileName().replaceAll("[^\\w.-]", "_");
            setHeader("Content-Disposition", "attachment; filename=\"" + name + "\"");
        }
        OutputStream body = startResponse(status, text.mediaType(), false);
        if (!request.method().equals("HEAD")) {
            body.write(bytes);
        }
        body.flush();
    }

    private void sendEvents(int status, Reply.EventWriter writer) throws IOException {
        boolean chunked = !request.isHttp10(); // The last chunk shows that the stream was not cut off.
        if (chunked) {
            setHeader("Transfer-Encoding", "chunked");
        }
        OutputStream body = startResponse(status, Route.EVENT_STREAM, chunked);
        body.flush();
        try {
            writer.writeTo(body);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        body.close();
    }

    private OutputStream startResponse(int status, String mediaType, boolean chunked) throws IOException {
        setHeader("Content-Type", mediaType + "; charset=utf-8");
        response.setCode(status);
        responded = true;
        workers.beginIo();
        writeHead(response);
        return new Body(
                chunked ? new ChunkedOutputStream(buffer, out, BUFFER_BYTES) : new IdentityOutputStream(buffer, out));
    }

    private void writeHead(ClassicHttpResponse head) throws IOException {
        try {
            new DefaultHttpResponseWriter().write(head, buffer, out);
        } catch (HttpException e) {
            throw new IOException("Cannot write the response headers", e);
        }
    }

    private void checkMediaType() {
        String type = request.header("Content-Type").orElse("");
        if (!JSON_TYPE.matcher(type).matches()) {
            throw unsupportedMedia("Content-Type " + ApiException.quote(type) + " is not application/json in UTF-8");
        }
        String encoding = request.header("Content-Encoding").orElse("identity");
        if (!encoding.equalsIgnoreCase("identity")) {
            throw unsupportedMedia("Content-Encoding " + ApiException.quote(encoding) + " is not supported");
        }
    }

    private static ApiException unsupportedMedia(String message) {
        return new ApiException(415, "unsupported-media-type", message, null);
    }

    /** The response body. Each block has its own timeout, so a large response only needs to make progress. */
    private final class Body extends OutputStream {
        private final OutputStream content;

        Body(OutputStream content) {
            this.content = content;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, bytes.length);
            for (int done = 0; done < length; done += BLOCK_BYTES) {
                workers.beginIo();
                content.write(bytes, offset + done, Math.min(BLOCK_BYTES, length - done));
                workers.endIo();
            }
        }

        @Override
        public void flush() throws IOException {
            workers.beginIo();
            content.flush();
            workers.endIo();
        }

        @Override
        public void close() throws IOException {
            workers.beginIo();
            content.close();
            workers.endIo();
        }
    }
}
