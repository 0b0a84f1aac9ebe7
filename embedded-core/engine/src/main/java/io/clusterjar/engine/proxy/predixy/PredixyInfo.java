package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.net.Address;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Builds the proxy's {@code INFO} reply. */
final class PredixyInfo {
    private static final String VERSION = "1.0.5";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final PredixyDispatcher dispatcher;
    private final List<PredixyLatencies> monitors;
    private final long startedSeconds;

    PredixyInfo(PredixyDispatcher dispatcher, List<PredixyLatencies> monitors) {
        this.dispatcher = dispatcher;
        this.monitors = monitors;
        startedSeconds = dispatcher.pool.ports.clock().nowMs() / 1000;
    }

    /** Returns the requested sections, or an error that starts with {@code -}. */
    String of(List<String> args) {
        String section = args.size() > 1 ? args.get(1).toLowerCase(Locale.ROOT) : "all";
        return switch (section) {
            case "latency" -> args.size() == 3 ? latency(args.get(2)) : "-ERR argument wrong";
            case "serverlatency" -> args.size() > 2 ? serverLatency(args) : "-ERR argument wrong";
            default -> sections(section);
        };
    }

    private String sections(String section) {
        StringBuilder out = new StringBuilder();
        boolean all = section.equals("all");
        if (all || section.equals("proxy") || section.equals("server")) {
            proxy(out);
        }
        if (all || section.equals("systemresource")) {
            out.append("# SystemResource\n");
            line(out, "UsedMemory", 0);
            line(out, "MaxMemory", dispatcher.localCommands().config().maxMemoryBytes());
            line(out, "MaxRSS", 0);
            out.append("UsedCpuSys:0.000\nUsedCpuUser:0.000\n\n");
        }
        if (all || section.equals("stats")) {
            stats(out);
        }
        if (all || section.equals("servers")) {
            out.append("# Servers\n");
            dispatcher.pool.servers().stream().filter(server -> server.online).forEach(server -> server(out, server));
            out.append('\n');
        }
        if (all || section.equals("latencymonitor")) {
            out.append("# LatencyMonitor\n");
            monitors.forEach(monitor -> table(out, "LatencyMonitorName:", monitor));
        }
        return out.toString();
    }

    private void proxy(StringBuilder out) {
        Address bind = dispatcher.config.bind;
        out.append("# Proxy\nVersion:").append(VERSION);
        out.append("\nName:").append(dispatcher.config.inertParameters.get("Name"));
        out.append("\nBind:").append(bind);
        out.append("\nRedisMode:proxy\nSingleThread:false\nWorkerThreads:");
        out.append(dispatcher.config.inertParameters.get("WorkerThreads")).append('\n');
        line(out, "Uptime", startedSeconds);
        out.append("UptimeSince:").append(TIME.format(Instant.ofEpochSecond(startedSeconds)));
        out.append("\n\n");
    }

    private void stats(StringBuilder out) {
        PredixyStats stats = dispatcher.pool.stats;
        out.append("# Stats\n");
        line(out, "Accept", stats.accepted);
        line(out, "ClientConnections", dispatcher.clients().size());
        line(out, "TotalRequests", stats.requests);
        line(out, "TotalResponses", stats.responses);
        line(out, "TotalRecvClientBytes", stats.receivedFromClients);
        line(out, "TotalSendServerBytes", stats.sentToServers);
        line(out, "TotalRecvServerBytes", stats.receivedFromServers);
        line(out, "TotalSendClientBytes", stats.sentToClients);
        out.append('\n');
    }

    private static void server(StringBuilder out, PoolServer server) {
        ServerGroup group = server.group;
        out.append("Server:").append(server.address);
        out.append("\nRole:").append(server.role);
        out.append("\nGroup:").append(group == null ? "" : group.name);
        out.append("\nDC:").append(server.center).append('\n');
        line(out, "CurrentIsFail", server.isFailing() ? 1 : 0);
        line(out, "Connections", server.connections);
        line(out, "Connect", server.connects);
        line(out, "Requests", server.requests);
        line(out, "Responses", server.responses);
        line(out, "SendBytes", server.sentBytes);
        line(out, "RecvBytes", server.receivedBytes);
        out.append('\n');
    }

    private static void line(StringBuilder out, String name, long value) {
        out.append(name).append(':').append(value).append('\n');
    }

    private static void table(StringBuilder out, String title, PredixyLatencies monitor) {
        out.append(title).append(monitor.name()).append('\n');
        monitor.print(out);
        out.append('\n');
    }

    private String latency(String name) {
        int found = find(name);
        if (found < 0) {
            return "-ERR latency \"" + name + "\" no exists";
        }
        StringBuilder out = new StringBuilder("# LatencyMonitor\n");
        table(out, "LatencyMonitorName:", monitors.get(found));
        out.append("# ServerLatencyMonitor\n");
        for (PoolServer server : dispatcher.pool.servers()) {
            if (server.online) {
                table(out, "ServerLatencyMonitorName:" + server.address + " ", server.latencies.get(found));
            }
        }
        return out.toString();
    }

    private String serverLatency(List<String> args) {
        for (PoolServer server : dispatcher.pool.servers()) {
            if (server.address.toString().equals(args.get(2))) {
                StringBuilder out = new StringBuilder("# ServerLatencyMonitor\n");
                String title = "ServerLatencyMonitorName:" + server.address + " ";
                if (args.size() == 4 && find(args.get(3)) < 0) {
                    return "-ERR latency \"" + args.get(3) + "\" no exists";
                } else if (args.size() == 4) {
                    table(out, title, server.latencies.get(find(args.get(3))));
                } else {
                    server.latencies.forEach(monitor -> table(out, title, monitor));
                }
                return out.toString();
            }
        }
        return "-ERR server \"" + args.get(2) + "\" no exists";
    }

    private int find(String name) {
        for (int i = 0; i < monitors.size(); i++) {
            if (monitors.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }
}
