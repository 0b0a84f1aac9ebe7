package io.clusterjar.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A master on loopback that performs one full resync for each call of {@link #send}. */
public final class ScriptedUpstream implements AutoCloseable {
    private static final int TIMEOUT_MS = 60_000;

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));
    private Socket link = new Socket();

    public ScriptedUpstream() throws IOException {
        listener.setSoTimeout(TIMEOUT_MS);
    }

    /** Returns an RDB file without a checksum. */
    public static byte[] rdb(int version, String records) {
        return ("REDIS00" + version + records + "\377" + "\0".repeat(8)).getBytes(ISO_8859_1);
    }

    /** Returns the record of a string. Both texts are shorter than 64 bytes. */
    public static String string(String key, String value) {
        return "\0" + (char) key.length() + key + (char) value.length() + value;
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Closes the previous link, waits for the replica's next one, and sends the file. */
    public void send(byte[] rdb) throws IOException {
        link.close();
        link = listener.accept();
        link.setSoTimeout(TIMEOUT_MS);
        BufferedReader in = new BufferedReader(new InputStreamReader(link.getInputStream(), ISO_8859_1));
        for (String line = in.readLine(); !line.equals("PSYNC"); line = in.readLine()) {
            if (line.equals("PING") || line.equals("REPLCONF") || line.equals("HELLO")) {
                link.getOutputStream().write("+OK\r\n".getBytes(ISO_8859_1));
            }
        }
        String header = "+FULLRESYNC " + "a".repeat(40) + " 0\r\n$" + rdb.length + "\r\n";
        link.getOutputStream().write(header.getBytes(ISO_8859_1));
        link.getOutputStream().write(rdb);
    }

    /** Sends commands after the file. */
    public void replicate(byte[] commands) throws IOException {
        link.getOutputStream().write(commands);
    }

    @Override
    public void close() throws IOException {
        link.close();
        listener.close();
    }
}
