package io.clusterjar.runtime.tcp;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;

/**
 * TCP behaviour that differs between operating systems. The default methods describe this machine; a test overrides
 * them to impose the rules of another system. Thread-safe.
 */
public interface TcpPlatform {
    /** This machine. Each probe runs once per JVM, on first use, and uses the loopback interface only. */
    TcpPlatform SYSTEM = new TcpPlatform() {};

    /** Returns true if a bound port that is not listening refuses connections. macOS drops them instead. */
    default boolean refusesOnBoundPort() {
        return RefusalProbe.RESULT;
    }

    /** Returns true if a port can be bound again while connections accepted on it are open. Windows may refuse. */
    default boolean rebindsWithOpenConnections() {
        return RebindProbe.RESULT;
    }

    /** Returns true if a loopback connection enters the backlog at once and stays there after the client resets it. */
    default boolean keepsResetConnectionsInBacklog() {
        return "Linux".equals(System.getProperty("os.name"));
    }

    /** Connects to a bound socket that is not listening. */
    final class RefusalProbe {
        private static final int TIMEOUT_MS = 250;
        private static final boolean RESULT = run();

        private RefusalProbe() {}

        private static boolean run() {
            try (Socket bound = new Socket(Proxy.NO_PROXY);
                    Socket client = new Socket(Proxy.NO_PROXY)) {
                bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                client.connect(bound.getLocalSocketAddress(), TIMEOUT_MS);
                return false;
            } catch (IOException e) {
                return e instanceof ConnectException;
            }
        }
    }

    /** Closes a listener that has an open connection and binds its port again. */
    final class RebindProbe {
        private static final int TIMEOUT_MS = 5000;
        private static final boolean RESULT = !System.getProperty("os.name", "").startsWith("Windows") || run();

        private RebindProbe() {}

        static boolean run() {
            try (Socket client = new Socket(Proxy.NO_PROXY);
                    Socket accepted = acceptAndStopListening(client);
                    ServerSocket second = new ServerSocket()) {
                second.bind(accepted.getLocalSocketAddress());
                return true;
            } catch (IOException _) {
                return false;
            }
        }

        private static Socket acceptAndStopListening(Socket client) throws IOException {
            try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                SocketAddress address = listener.getLocalSocketAddress();
                listener.setSoTimeout(TIMEOUT_MS);
                client.connect(address, TIMEOUT_MS);
                return listener.accept();
            }
        }
    }
}
