package io.clusterjar.testing.endurance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/**
 * Clients that send a request to a loopback port and disconnect. One attempt opens a connection for each request. One
 * of them in turn ends in order, and the others with a reset, because ports in {@code TIME_WAIT} are scarce.
 */
public final class VanishingClients implements Endurance.Attempt {
    /** Nothing, and the beginnings of a command, a TLS handshake and a bus packet. */
    public static final List<String> PROBES =
            List.of("", "*2\r\n$3\r\nGET\r\n$900\r\nk", "\026\003\001\002\000\001", "RCmb\0\0\020\0");

    /** Requests that leave state in a server, or that it rejects. */
    public static final List<String> SESSIONS = List.of(
            resp("BLPOP list# 0"),
            resp("SUBSCRIBE channel#", "PSUBSCRIBE pattern#*"),
            resp("HELLO 3", "CLIENT TRACKING ON BCAST PREFIX p#", "WATCH key#", "MULTI", "GET key#"),
            resp("GET key#", "AUTH user# wrong", "WAIT 9 0"),
            "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n");

    private static final int TIMEOUT_MS = 120_000;

    private final int port;
    private final List<String> requests;
    private int attempts;

    public VanishingClients(int port, List<String> requests) {
        this.port = port;
        this.requests = requests;
    }

    /** Encodes commands. Each {@code #} becomes the number of the attempt, so that no name is used twice. */
    public static String resp(String... commands) {
        StringBuilder text = new StringBuilder();
        for (String command : commands) {
            String[] words = command.replace("#", "######").split(" ", -1);
            text.append('*').append(words.length).append("\r\n");
            for (String word : words) {
                text.append('$')
                        .append(word.length())
                        .append("\r\n")
                        .append(word)
                        .append("\r\n");
            }
        }
        return text.toString();
    }

    @Override
    public void run() throws IOException {
        String number = Integer.toString(100_000 + ++attempts);
        List<Socket> clients = new ArrayList<>();
        try {
            for (int i = 0; i < requests.size(); i++) {
                Socket client = new Socket("127.0.0.1", port);
                clients.add(client);
                client.setSoLinger(true, 0);
                client.setSoTimeout(TIMEOUT_MS);
                String request = requests.get((attempts + i) % requests.size());
                client.getOutputStream().write(request.replace("######", number).getBytes(ISO_8859_1));
            }
            awaitClose(clients.get(clients.size() - 1)); // by then, the server has accepted the others
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    private static void awaitClose(Socket client) throws IOException {
        try {
            client.shutdownOutput();
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException reset) {
            client.close(); // a server may reject a request with a reset
        }
    }
}
