package io.clusterjar;

import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RespClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A JVM with 64 MB in which {@link CrowdedHeapServer} runs: what it is told, and connections to its master. */
final class CrowdedHeap implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 180;

    private final Process jvm;
    private final BufferedReader answers;
    private final int port;
    private final StringBuilder logged = new StringBuilder();

    CrowdedHeap(String... options) throws IOException {
        List<String> all = new ArrayList<>(List.of("-Xmx64m", "-XX:TieredStopAtLevel=1"));
        all.addAll(List.of(options));
        jvm = OtherJvm.start(System.getProperty("java.home"), all, CrowdedHeapServer.class);
        answers = new BufferedReader(new InputStreamReader(jvm.getInputStream(), StandardCharsets.UTF_8));
        port = Integer.parseInt(answer().replace("port ", ""));
    }

    /** What the JVM says next; what it logs meanwhile is passed over. */
    private String answer() throws IOException {
        logged.setLength(0);
        CompletableFuture<Void> impatience = impatience();
        try {
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                if (line.startsWith("> ")) {
                    return line.substring(2);
                }
                logged.append(line).append('\n');
            }
        } finally {
            impatience.cancel(false);
        }
        throw new AssertionError("the JVM has ended, or hung for " + PATIENCE_SECONDS + " s: " + logged);
    }

    /** Reading from a process cannot be interrupted: one that hangs is ended, so that the test fails. */
    private CompletableFuture<Void> impatience() {
        return CompletableFuture.runAsync(
                jvm::destroyForcibly, CompletableFuture.delayedExecutor(PATIENCE_SECONDS, TimeUnit.SECONDS));
    }

    /** Gives an order, and waits for the answer. */
    String tell(String order) throws IOException {
        OutputStream orders = jvm.getOutputStream();
        orders.write((order + "\n").getBytes(StandardCharsets.US_ASCII));
        orders.flush();
        return answer();
    }

    /** Returns what the JVM logged before its last answer. */
    String log() {
        return logged.toString();
    }

    /** A client of the master. */
    RespClient client() throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** A connection to the master. */
    Socket socket() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        return socket;
    }

    /** Ends it in order; what it should not have said fails the test. */
    @Override
    public void close() throws IOException {
        jvm.getOutputStream().close();
        CompletableFuture<Void> impatience = impatience();
        List<String> said = answers.lines().toList();
        impatience.cancel(false);
        int code = jvm.onExit().join().exitValue();
        if (code != 0 || said.stream().anyMatch(line -> line.startsWith("> "))) {
            throw new AssertionError("ended with code " + code + " and " + String.join("\n", said));
        }
    }
}
