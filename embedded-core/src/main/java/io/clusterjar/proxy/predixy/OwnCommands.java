package io.clusterjar.proxy.predixy;

import io.clusterjar.base.Bytes;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RequestParser;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.proxy.predixy.ProxyCommand.Deed;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that the proxy executes itself or spreads over several servers. */
final class OwnCommands {
    private static final int GROUP_MASK = (1 << ServerPool.GROUP_BITS) - 1;

    final List<Latencies> monitors;
    private final Desk desk;
    private final ServerPool pool;
    private final InfoPage info;
    private final ConfigPage config;

    OwnCommands(Desk desk) {
        this.desk = desk;
        pool = desk.pool;
        monitors = desk.config.monitors.stream().map(Latencies::new).toList();
        info = new InfoPage(desk, monitors);
        config = new ConfigPage(desk.config);
    }

    ConfigPage config() {
        return config;
    }

    String info() {
        return info.of(List.of("info"));
    }

    /** Returns true if the request was handled, or false if it must be forwarded normally. */
    boolean answers(Ask ask) {
        String key = ask.command.deed() == Deed.PASS ? "" : ask.key();
        switch (ask.command.deed()) {
            case PING -> desk.answer(ask, ask.keyLength == 0 ? "+PONG" : "$" + ask.keyLength + "\r\n" + key);
            case SELECT -> desk.answer(ask, select(ask.client.session, key));
            case QUIT -> {
                desk.answer(ask, "+OK");
                ask.client.leaveAfterReplies();
            }
            case COMMAND -> desk.answer(ask, "*0");
            case INFO -> desk.answer(ask, info(words(ask)));
            case CONFIG -> desk.answer(ask, config.answer(words(ask), this::resetStats));
            case WATCH, MULTI -> {
                if (pool.isCluster() || pool.splits()) {
                    desk.answer(ask, "-ERR forbid transaction in current server pool");
                    return true;
                }
                return false;
            }
            case SCRIPT -> script(ask, key);
            case SCAN -> scan(ask, key);
            default -> {
                return false;
            }
        }
        return true;
    }

    private static List<String> words(Ask ask) {
        List<String> words = new ArrayList<>();
        RequestParser parser = new RequestParser();
        parser.feed(ask.request, 0, ask.request.length);
        Args args = parser.next();
        for (int i = 0; args != null && i < args.count(); i++) {
            words.add(args.text(i));
        }
        return words;
    }

    private String select(Session session, String key) {
        int database = key.matches("\\d{1,4}") ? Integer.parseInt(key) : -1;
        if (database < 0 || database >= desk.config.servers.databases) {
            return "-ERR invalid DB index";
        }
        session.database = database;
        return "+OK";
    }

    private String info(List<String> words) {
        if (words.size() > 1 && words.get(1).equalsIgnoreCase("ResetStats")) {
            resetStats();
            return "+OK";
        }
        String page = info.of(words);
        return page.startsWith("-") ? page : bulk(page);
    }

    /** Encodes a bulk string without its final CRLF, with one char per byte. */
    static String bulk(String text) {
        String sent = Bytes.text(Bytes.utf8(text));
        return "$" + sent.length() + "\r\n" + sent;
    }

    private void resetStats() {
        pool.stats.reset();
        pool.servers().forEach(PoolServer::resetStats);
        monitors.forEach(Latencies::reset);
    }

    /** Records the latency of a request, globally and for its server. */
    void note(Ask ask, @Nullable PoolServer server, long elapsedUs) {
        for (int i = 0; i < monitors.size(); i++) {
            monitors.get(i).add(ask.command, elapsedUs);
            if (server != null) {
                server.latencies.get(i).add(ask.command, elapsedUs);
            }
        }
    }

    // ---- SCRIPT LOAD goes to every server, because the script may run on any of them

    private void script(Ask ask, String key) {
        if (!key.equalsIgnoreCase("load")) {
            desk.answer(ask, "-ERR unknown command");
            return;
        }
        List<PoolServer> servers =
                pool.servers().stream().filter(server -> server.online).toList();
        if (servers.isEmpty()) {
            desk.answer(ask, "-ERR no server avaliable");
            return;
        }
        for (Ask part : ask.forEach(servers.size())) {
            desk.send(part, servers.get(part.part).share(ask.client.session.database));
        }
    }

    // ---- SCAN visits the groups in turn; the cursor's low bits hold the group index

    private void scan(Ask ask, String key) {
        long cursor = key.matches("\\d{1,19}") ? Long.parseUnsignedLong(key) : 0;
        int named = (int) cursor & GROUP_MASK;
        if (named >= pool.groups.size()) {
            desk.answer(ask, "-ERR invalid cursor");
            return;
        }
        int index = named;
        PoolServer server = pool.groups.get(index).master();
        while (server == null && ++index < pool.groups.size()) {
            server = pool.groups.get(index).master();
        }
        if (server == null) {
            desk.answer(ask, "*2\r\n$1\r\n0\r\n*0");
            return;
        }
        // Groups without a master are skipped. The next group starts at cursor 0.
        String own = index == named ? Long.toUnsignedString(cursor >>> ServerPool.GROUP_BITS) : "0";
        Ask next = ask.withKey(own);
        next.scannedGroup = index;
        desk.send(next, server.share(ask.client.session.database));
    }

    /** Rewrites the cursor in a group's reply, so that it includes the group index. */
    byte[] scanned(int group, byte[] buffer, int offset, int length) {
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
        boolean ends = cursor == 0 && index >= pool.groups.size();
        RespWriter out = new RespWriter();
        out.array(2);
        out.bulk(ends ? "0" : Long.toUnsignedString(cursor << ServerPool.GROUP_BITS | index));
        out.raw(buffer, end + 2, offset + length - end - 2);
        return out.toBytes();
    }
}
