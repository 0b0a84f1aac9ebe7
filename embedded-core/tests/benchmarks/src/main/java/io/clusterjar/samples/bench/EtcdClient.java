package io.clusterjar.samples.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A blocking client for two calls of etcd's gRPC API. Like Jedis, it has no thread and sends a request in one write, so
 * that it leaves the cores to the servers. Each string must be shorter than 127 bytes.
 */
final class EtcdClient implements ReplicatedStore.Client {
    // The frame types and flags of HTTP/2.
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;

    /** More than one connection of the benchmark receives. */
    private static final int WINDOW_BYTES = 1 << 30;
    /** References to the six headers that the previous call has added to HPACK's dynamic table. */
    private static final byte[] SAME_HEADERS = {(byte) 195, (byte) 194, (byte) 193, (byte) 192, (byte) 191, (byte) 190};

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private int stream = -1;
    private String lastMethod = "";

    EtcdClient(Socket socket) throws IOException {
        this.socket = socket;
        if (socket instanceof SSLSocket tls) {
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            tls.setSSLParameters(parameters);
        }
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        frame(SETTINGS, 0, 0, new byte[0]);
        frame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(WINDOW_BYTES).array());
    }

    @Override
    public void put(String key, String value) throws IOException {
        call("Put", field(1, key) + field(2, value));
    }

    @Override
    public boolean has(String key, String value) throws IOException {
        return call("Range", field(1, key)).contains(value);
    }

    /** Encodes a string field of Protocol Buffers. */
    private static String field(int number, String text) {
        return (char) (number << 3 | 2) + withLength(text);
    }

    /** Encodes a header that HPACK adds to its table. */
    private static String header(String name, String value) {
        return (char) 0x40 + withLength(name) + withLength(value);
    }

    private static String withLength(String text) {
        return (char) text.length() + text;
    }

    private byte[] headers(String method) {
        String block = header(":method", "POST")
                + header(":scheme", socket instanceof SSLSocket ? "https" : "http")
                + header(":path", "/etcdserverpb.KV/" + method)
                + header(":authority", "localhost")
                + header("content-type", "application/grpc")
                + header("te", "trailers");
        return block.getBytes(ISO_8859_1);
    }

    private String call(String method, String message) throws IOException {
        stream += 2;
        frame(HEADERS, END_HEADERS, stream, method.equals(lastMethod) ? SAME_HEADERS : headers(method));
        lastMethod = method;
        ByteBuffer body = ByteBuffer.allocate(5 + message.length());
        body.put((byte) 0).putInt(message.length()).put(message.getBytes(ISO_8859_1));
        frame(DATA, END_STREAM, stream, body.array());
        out.flush();
        String reply = receive();
        if (reply.isEmpty()) { // a failed call has only trailers
            throw new IOException("etcd failed a call of " + method);
        }
        return reply;
    }

    /** Returns the data of the current stream. Acknowledgements leave with the next request. */
    private String receive() throws IOException {
        StringBuilder reply = new StringBuilder();
        while (true) {
            int lengthAndType = in.readInt();
            int type = lengthAndType & 0xff;
            int flags = in.readUnsignedByte();
            boolean current = in.readInt() == stream;
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            if (type == DATA && current) {
                reply.append(new String(payload, ISO_8859_1));
            } else if (type == HEADERS && current && (flags & END_STREAM) != 0) {
                return reply.toString();
            } else if ((type == SETTINGS || type == PING) && (flags & ACK) == 0) {
                frame(type, ACK, 0, type == PING ? payload : new byte[0]);
            } else if (type == GOAWAY || (type == RST_STREAM && current)) {
                throw new IOException("etcd ended the call with a frame of type " + type);
            }
        }
    }

    private void frame(int type, int flags, int streamId, byte[] payload) throws IOException {
        out.writeInt(payload.length << 8 | type);
        out.writeByte(flags);
        out.writeInt(streamId);
        out.write(payload);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
