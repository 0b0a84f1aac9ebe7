package io.clusterjar.engine.proxy.twemproxy;

import java.util.List;

/** Formats statistics as twemproxy does: one line of JSON with the same names and order. */
final class TwemproxyStats {
    private static final String VERSION = "0.5.0";

    private final StringBuilder out = new StringBuilder("{");

    private TwemproxyStats() {}

    static String of(List<TwemproxyPool> pools, String source, long uptimeSeconds, long timestampSeconds) {
        TwemproxyStats page = new TwemproxyStats();
        page.out.append("\"service\":\"nutcracker\", \"source\":\"").append(source);
        page.out.append("\", \"version\":\"").append(VERSION).append("\", ");
        long total = 0;
        long open = 0;
        for (TwemproxyPool pool : pools) {
            total += 1 + pool.totalConnections; // twemproxy counts the listener as a connection
            open += 1 + pool.clientCount();
            for (Backend server : pool.servers) {
                open += server.linkCount();
            }
        }
        page.number("uptime", uptimeSeconds);
        page.number("timestamp", timestampSeconds);
        page.number("total_connections", total);
        page.number("curr_connections", open);
        pools.forEach(page::pool);
        page.out.setLength(page.out.length() - 1);
        return page.out.append("}\n").toString();
    }

    private void pool(TwemproxyPool pool) {
        begin(pool.config.name);
        number("client_eof", pool.clientEofCount);
        number("client_err", pool.clientErrors);
        number("client_connections", pool.clientCount());
        number("server_ejects", pool.ejections);
        number("forward_error", pool.forwardErrors);
        number("fragments", 0); // twemproxy has not counted these since 0.4
        pool.servers.forEach(this::server);
        end();
    }

    private void server(Backend server) {
        begin(server.config.name());
        number("server_eof", server.eofCount);
        number("server_err", server.errors);
        number("server_timedout", server.timeouts);
        number("server_connections", server.connections());
        number("server_ejected_at", server.ejectedAtUs);
        number("requests", server.requests);
        number("request_bytes", server.requestBytes);
        number("responses", server.responses);
        number("response_bytes", server.responseBytes);
        number("in_queue", server.queued(false));
        number("in_queue_bytes", server.queuedBytes(false));
        number("out_queue", server.queued(true));
        number("out_queue_bytes", server.queuedBytes(true));
        end();
    }

    private void begin(String name) {
        out.append('"').append(name).append("\": {");
    }

    private void number(String name, long value) {
        out.append('"').append(name).append("\":").append(value).append(", ");
    }

    /** Replaces the trailing separator with a closing brace. */
    private void end() {
        out.setLength(out.length() - (out.charAt(out.length() - 1) == ' ' ? 2 : 1));
        out.append("},");
    }
}
