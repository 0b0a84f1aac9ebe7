package io.clusterjar.agent.internal.net;

import io.clusterjar.agent.internal.process.JdkUrlConnections;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The idle connections of one process' {@link java.net.HttpURLConnection}s. The JDK's cache and its threads belong to
 * the whole JVM. This one has the same limits, and closes expired connections when it is next used.
 */
public final class UrlConnections {
    private static final String PACKAGE = "sun/net/www/http/";
    private static final int MAX_IDLE_PER_SERVER = 5;
    private static final int DEFAULT_IDLE_SECONDS = 5;

    private record Idle(Object connection, long expiresNs) {}

    /** The connections to each server, newest first. */
    private final Map<String, Deque<Idle>> idle = new LinkedHashMap<>();

    private UrlConnections() {}

    static void register(Rules rules) {
        Class<?> hooks = UrlConnections.class;
        String cache = PACKAGE + "KeepAliveCache.";
        String key = "Ljava/net/URL;Ljava/lang/Object;";
        String connection = "L" + PACKAGE + "HttpClient;";
        rules.replaceIf(cache + "get(" + key + ")" + connection, hooks, "isSimulated", "take");
        rules.skipIf(cache + "put(" + key + connection + ")V", hooks, "keep");
        rules.skipIf(
                PACKAGE + "KeepAliveStream.queueForCleanup(L" + PACKAGE + "KeepAliveCleanerEntry;)V", hooks, "discard");
    }

    public static boolean isSimulated() {
        return Task.current() != null;
    }

    /** Removes and returns the newest idle connection to the server of a URL. */
    public static @Nullable Object take(Object cache, URL url) {
        Idle newest = connectionsTo(url).pollFirst();
        return newest == null ? null : newest.connection();
    }

    /** Keeps a connection for reuse. Returns false outside a simulation. */
    public static boolean keep(Object cache, URL url, @Nullable Object tlsKey, Object connection) {
        Task task = Task.current();
        if (task == null) {
            return false;
        }
        Deque<Idle> connections = connectionsTo(url);
        int seconds = JdkUrlConnections.idleSeconds(connection);
        if (seconds < 0 || connections.size() == MAX_IDLE_PER_SERVER) {
            JdkUrlConnections.close(connection);
        } else {
            long idleNs = TimeUnit.SECONDS.toNanos(seconds == 0 ? DEFAULT_IDLE_SECONDS : seconds);
            connections.addFirst(new Idle(connection, task.process().scheduler().deadlineNs(idleNs)));
        }
        return true;
    }

    /** Closes a connection whose response was not read to its end. Returns false outside a simulation. */
    public static boolean discard(Object cleanerEntry) {
        if (!isSimulated()) {
            return false;
        }
        JdkUrlConnections.close(JdkUrlConnections.connectionOf(cleanerEntry));
        return true;
    }

    private static Deque<Idle> connectionsTo(URL url) {
        Task task = Objects.requireNonNull(Task.current());
        UrlConnections own = task.process().attachment(UrlConnections.class, _ -> new UrlConnections());
        long nowNs = task.process().scheduler().nowNs();
        for (Deque<Idle> connections : own.idle.values()) {
            while (!connections.isEmpty() && connections.getLast().expiresNs() <= nowNs) {
                JdkUrlConnections.close(connections.removeLast().connection());
            }
        }
        return own.idle.computeIfAbsent(url.getProtocol() + "://" + url.getAuthority(), _ -> new ArrayDeque<>());
    }
}
