package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RequestParser;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.predixy.PredixyCommand.Kind;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that the proxy executes itself or spreads over several servers. */
final class PredixyLocalCommands {
    private static final int GROUP_MASK = (1 << ServerPool.GROUP_BITS) - 1;

    final List<PredixyLatencies> monitors;
    private final PredixyDispatcher dispatcher;
    private final ServerPool pool;
    private final PredixyInfo info;
    private final PredixyConfigCommand config;

    PredixyLocalCommands(PredixyDispatcher dispatcher) {
        this.dispatcher = dispatcher;
        pool = dispatcher.pool;
        monitors =
                dispatcher.config.monitors.stream().map(PredixyLatencies::new).toList();
        info = new PredixyInfo(dispatcher, monitors);
        config = new PredixyConfigCommand(dispatcher.config);
    }

    PredixyConfigCommand config() {
        return config;
    }

    String info() {
        return info.of(List.of("info"));
    }

    /** Returns true if the request was handled, or false if it must be forwarded normally. */
    boolean handle(ProxyRequest request) {
        String key = request.command.kind() == Kind.PASS ? "" : request.key();
        switch (request.command.kind()) {
            case PING ->
                dispatcher.replyLocally(
                        request, request.keyLength == 0 ? "+PONG" : "$" + request.keyLength + "\r\n" + key);
            case SELECT -> dispatcher.replyLocally(request, select(request.client.session, key));
            case QUIT -> {
                dispatcher.replyLocally(request, "+OK");
                request.client.closeAfterReplies();
            }
            case COMMAND -> dispatcher.replyLocally(request, "*0");
            case INFO -> dispatcher.replyLocally(request, info(parseArgs(request)));
            case CONFIG -> dispatcher.replyLocally(request, config.execute(parseArgs(request), this::resetStats));
            case WATCH, MULTI -> {
                if (pool.isCluster() || pool.isSharded()) {
                    dispatcher.replyLocally(request, "-ERR forbid transaction in current server pool");
                    return true;
                }
                return false;
            }
            case SCRIPT -> script(request, key);
            case SCAN -> scan(request, key);
            default -> {
                return false;
            }
        }
        return true;
    }

    private static List<String> parseArgs(ProxyRequest request) {
        List<String> tokens = new ArrayList<>();
        RequestParser parser = new RequestParser();
        parser.feed(request.bytes, 0, request.bytes.length);
        Args args = parser.next();
        for (int i = 0; args != null && i < args.count(); i++) {
            tokens.add(args.text(i));
        }
        return tokens;
    }

    private String select(PredixySession session, String key) {
        int database = key.matches("\\d{1,4}") ? Integer.parseInt(key) : -1;
        if (database < 0 || database >= dispatcher.config.servers.databases) {
            return "-ERR invalid DB index";
        }
        session.database = database;
        return "+OK";
    }

    private String info(List<String> tokens) {
        if (tokens.size() > 1 && tokens.get(1).equalsIgnoreCase("ResetStats")) {
            resetStats();
            return "+OK";
        }
        String page = info.of(tokens);
        return page.startsWith("-") ? page : bulk(page);
    }

    /** Encodes a bulk string without its final CRLF, with one char per byte. */
    static String bulk(String text) {
        String encoded = Bytes.toByteString(text);
        return "$" + encoded.length() + "\r\n" + encoded;
    }

    private void resetStats() {
        pool.stats.reset();
        pool.servers().forEach(PoolServer::resetStats);
        monitors.forEach(PredixyLatencies::reset);
    }

    /** Records the latency of a request, globally and for its server. */
    void recordLatency(ProxyRequest request, @Nullable PoolServer server, long elapsedUs) {
        for (int i = 0; i < monitors.size(); i++) {
            monitors.get(i).add(request.command, elapsedUs);
            if (server != null) {
                server.latencies.get(i).add(request.command, elapsedUs);
            }
        }
    }

    // ---- SCRIPT LOAD goes to every server, because the script may run on any of them

    private void script(ProxyRequest request, String key) {
        if (!key.equalsIgnoreCase("load")) {
            dispatcher.replyLocally(request, "-ERR unknown command");
            return;
        }
        List<PoolServer> servers =
                pool.servers().stream().filter(server -> server.online).toList();
        if (servers.isEmpty()) {
            dispatcher.replyLocally(request, "-ERR no server avaliable");
            return;
        }
        for (ProxyRequest part : request.fanOut(servers.size())) {
            dispatcher.send(part, servers.get(part.part).sharedConnection(request.client.session.database));
        }
    }

    // ---- SCAN visits the groups in turn; the cursor's low bits hold the group index

    private void scan(ProxyRequest request, String key) {
        boolean isNumber = key.matches("\\d{1,19}");
        long cursor = isNumber ? Long.parseUnsignedLong(key) : 0;
        int requested = (int) cursor & GROUP_MASK;
        if (requested >= pool.groups.size()) {
            dispatcher.replyLocally(request, "-ERR invalid cursor");
            return;
        }
        int index = requested;
        PoolServer server = pool.groups.get(index).master();
        while (server == null && ++index < pool.groups.size()) {
            server = pool.groups.get(index).master();
        }
        if (server == null) {
            dispatcher.replyLocally(request, "*2\r\n$1\r\n0\r\n*0");
            return;
        }
        // Groups without a master are skipped. The next group starts at cursor 0.
        String serverCursor = index == requested ? Long.toUnsignedString(cursor >>> ServerPool.GROUP_BITS) : "0";
        ProxyRequest next = request.withKey(isNumber ? serverCursor : key); // the server rejects a malformed cursor
        next.scannedGroup = index;
        dispatcher.send(next, server.sharedConnection(request.client.session.database));
    }

    /** Rewrites the cursor in a group's reply, so that it includes the group index. */
    byte[] rewriteScanReply(int group, byte[] buffer, int offset, int length) {
        int start = offset;
        for (int lines = 0; lines < 2; start++) {
            lines += buffer[start] == '\n' ? 1 : 0;
        }
        int end = start;
        while (buffer[end] != '\r') {
            end++;
        }
        long cursor = Long.parseUnsignedLong(Bytes.text(buffer, start, end - start));
        int index = cursor == 0 ? group + 1 : group;
        boolean finished = cursor == 0 && index >= pool.groups.size();
        RespWriter out = new RespWriter();
        out.array(2);
        out.bulk(finished ? "0" : Long.toUnsignedString(cursor << ServerPool.GROUP_BITS | index));
        out.raw(buffer, end + 2, offset + length - end - 2);
        return out.toBytes();
    }
}
