package io.clusterjar.control.http;

import io.clusterjar.control.session.ApiException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpVersion;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.AbstractMessageParser;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.message.LazyLineParser;
import org.apache.hc.core5.http.message.RequestLine;
import org.apache.hc.core5.util.CharArrayBuffer;

/**
 * Reads one request with the parsers of HttpCore. It throws {@link ApiException} for invalid or oversized input, and
 * {@link IOException} if the client disconnects.
 *
 * <p>The JDK's server refuses a URL with braces or raw UTF-8, which browsers, curl and {@code fetch} send. HttpCore's
 * own connection class has no limit on the total size of the headers, and accepts headers that were cut off.
 */
final class RequestReader {
    static final int MAX_URL_BYTES = 8192;
    static final int MAX_HEADERS = 200;
    static final int MAX_HEADER_BYTES = 256 << 10;
    static final int MAX_BODY_BYTES = 1 << 20;

    /** The sizes and trailers of a chunked body. A chunk of one byte needs five. */
    private static final int MAX_FRAMING_BYTES = 6 * MAX_BODY_BYTES;

    private static final Pattern TARGET = Pattern.compile("(?:https?://[^/]*)?(/[!-~\\x80-\\xff]*)");
    private static final Http1Config CONFIG =
            Http1Config.custom().setMaxHeaderCount(MAX_HEADERS + 1).build(); // HttpCore's limit is exclusive.

    private final InputStream in;
    private final LineBuffer buffer = new LineBuffer();

    /** Empty until the request is read, because an invalid request also gets a response. */
    private BasicHttpRequest request = new BasicHttpRequest("", null, null, "");

    RequestReader(InputStream in) {
        this.in = in;
    }

    /** Reads the request line and the headers. */
    void readHead() throws IOException {
        readRequestLine();
        buffer.leftBytes = MAX_HEADER_BYTES;
        try {
            request.setHeaders(AbstractMessageParser.parseHeaders(
                    buffer, in, CONFIG.getMaxHeaderCount(), CONFIG.getMaxLineLength(), LazyLineParser.INSTANCE));
        } catch (MessageConstraintException _) {
            throw tooLarge(431, "The headers exceed " + MAX_HEADERS + " fields or " + MAX_HEADER_BYTES + " bytes");
        } catch (HttpException _) { // Its message may contain the token.
            throw malformed("A header does not have the form Name: value");
        }
    }

    String method() {
        return request.getMethod();
    }

    /** Returns the path and query, with one character per byte. */
    String target() {
        return request.getPath();
    }

    String path() {
        return target().split("\\?", 2)[0];
    }

    boolean isHttp10() {
        return HttpVersion.HTTP_1_0.equals(request.getVersion());
    }

    /** Returns a header. The values of a repeated one are joined with commas, and then match no accepted value. */
    Optional<String> header(String name) {
        return Optional.ofNullable(request.getCondensedHeader(name)).map(Header::getValue);
    }

    byte[] readBody() throws IOException {
        if (request.containsHeader("Transfer-Encoding") && request.containsHeader("Content-Length")) {
            throw malformed("A request cannot have both Transfer-Encoding and Content-Length");
        }
        buffer.leftBytes = MAX_FRAMING_BYTES;
        try {
            long lengthBytes = DefaultContentLengthStrategy.INSTANCE.determineLength(request);
            checkBodySize(lengthBytes);
            InputStream content = lengthBytes == ContentLengthStrategy.CHUNKED
                    ? new ChunkedInputStream(buffer, in, CONFIG)
                    : new ContentLengthInputStream(buffer, in, Math.max(lengthBytes, 0));
            byte[] body = content.readNBytes(MAX_BODY_BYTES + 1);
            checkBodySize(body.length);
            return body;
        } catch (TruncatedChunkException disconnected) {
            throw disconnected;
        } catch (HttpException | MalformedChunkCodingException | MessageConstraintException e) {
            throw malformed("The body has invalid framing: " + ApiException.quote(String.valueOf(e.getMessage())));
        }
    }

    private void readRequestLine() throws IOException {
        CharArrayBuffer text = new CharArrayBuffer(128);
        try {
            buffer.readLine(text, in);
            RequestLine line = LazyLineParser.INSTANCE.parseRequestLine(text);
            Matcher target = TARGET.matcher(line.getUri());
            if (!target.matches() || line.getProtocolVersion().getMajor() != 1) {
                throw invalidLine(text);
            }
            if (target.group(1).length() > MAX_URL_BYTES) {
                throw urlTooLong();
            }
            request = new BasicHttpRequest(line.getMethod(), null, null, target.group(1));
            request.setVersion(line.getProtocolVersion());
        } catch (MessageConstraintException _) {
            throw urlTooLong();
        } catch (HttpException _) {
            throw invalidLine(text);
        }
    }

    private static void checkBodySize(long lengthBytes) {
        if (lengthBytes > MAX_BODY_BYTES) {
            throw tooLarge(413, "The body exceeds " + MAX_BODY_BYTES + " bytes");
        }
    }

    private static ApiException invalidLine(CharArrayBuffer line) {
        return malformed(
                ApiException.quote(line.toString()) + " is not an HTTP/1.1 request line; encode a space as %20");
    }

    private static ApiException urlTooLong() {
        return tooLarge(414, "The URL exceeds " + MAX_URL_BYTES + " bytes");
    }

    private static ApiException tooLarge(int status, String message) {
        return new ApiException(status, "too-large", message, null);
    }

    private static ApiException malformed(String message) {
        return new ApiException(400, "malformed-request", message, null);
    }

    /** Limits the total size of consecutive lines, and fails at the end of the stream. */
    private static final class LineBuffer extends SessionInputBufferImpl {
        private int leftBytes = MAX_HEADER_BYTES;

        LineBuffer() {
            super(CONFIG.getBufferSize(), MAX_HEADER_BYTES);
        }

        @Override
        public int readLine(CharArrayBuffer line, InputStream in) throws IOException {
            int lengthBytes = super.readLine(line, in);
            if (lengthBytes < 0) {
                throw new EOFException("The client disconnected within the request");
            }
            leftBytes -= lengthBytes + 2;
            if (leftBytes < 0) {
                throw new MessageConstraintException("Too many bytes in lines");
            }
            return lengthBytes;
        }
    }
}
