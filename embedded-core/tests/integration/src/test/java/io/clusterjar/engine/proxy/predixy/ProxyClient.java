package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.ProxyNode;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A pipelining connection to a proxy in virtual time. It renders replies as text, and never reconnects. */
final class ProxyClient {
    static final String OK = "+OK";
    static final String PONG = "+PONG";
    static final String CLOSE = "-ERR server connection close";
    static final String NO_CONNECTION = "-ERR no server connection avaliable";
    static final String NO_SERVER = "-ERR no server avaliable";
    static final String DENY = "-ERR auth permission deny";
    static final String CLUSTER_DOWN = "-CLUSTERDOWN The cluster is down";

    /** The proxy has closed the connection. */
    static final String DISCONNECTED = "DISCONNECTED";

    static final String NO_REPLY = "NO REPLY";

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Launcher launcher;
    private final ManagedNode proxy;
    private InProcessStream stream;

    ProxyClient(ProxyNode node) {
        launcher = Handles.deployment(node.deployment()).launcher();
        proxy = Handles.server(node).managedNode();
        launcher.lifecycle().runOnNode(proxy, () -> stream = proxy.instance().connectLocally());
    }

    /** Sends requests whose words are separated by spaces. {@code ''} is an empty word. */
    ProxyClient send(String... requests) {
        launcher.lifecycle().runOnNode(proxy, () -> {
            for (String request : requests) {
                stream.send(Stream.of(request.split(" "))
                        .map(word -> word.replace("''", "").getBytes(StandardCharsets.UTF_8))
                        .toArray(byte[][]::new));
            }
        });
        return this;
    }

    String call(String request) {
        return send(request).reply();
    }

    /** Sends each request after the reply to the previous one. */
    List<String> calls(String... requests) {
        return Stream.of(requests).map(this::call).toList();
    }

    List<String> repeat(int times, String request) {
        return Stream.generate(() -> call(request)).limit(times).toList();
    }

    List<String> replies(int count) {
        return Stream.generate(this::reply).limit(count).toList();
    }

    String reply() {
        return replyWithin(TIMEOUT);
    }

    String replyWithin(Duration timeout) {
        RespValue[] reply = new RespValue[1];
        boolean hasEnded = launcher.runtime()
                .await(
                        () -> {
                            reply[0] = reply[0] == null ? stream.poll() : reply[0];
                            return reply[0] != null || !stream.isOpen();
                        },
                        timeout,
                        Duration.ZERO);
        return reply[0] != null ? render(reply[0]) : hasEnded ? DISCONNECTED : NO_REPLY;
    }

    private static String render(RespValue reply) {
        return switch (reply) {
            case RespValue.Status status -> "+" + status.text();
            case RespValue.ErrorReply error -> "-" + error.text();
            case RespValue.Int number -> ":" + number.value();
            case RespValue.Array array ->
                array.elements().stream().map(ProxyClient::render).toList().toString();
            case RespValue.Null _ -> "nil";
            default -> reply.asText();
        };
    }
}
