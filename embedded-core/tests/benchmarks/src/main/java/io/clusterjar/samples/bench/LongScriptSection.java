package io.clusterjar.samples.bench;

import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import io.clusterjar.samples.bench.Servers.Server;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures a script with many calls in a new server process, before and after the JIT has compiled it. */
final class LongScriptSection {
    private static final int CALLS = 243_000;
    private static final int MAX_ROUNDS = 3;
    private static final int LATER_RUNS = 3;
    private static final int TIMEOUT_MS = 60_000;

    private static final String ONE_HASH = "for i=1,ARGV[1] do redis.call('HSET',KEYS[1],'field:'..i,i) end return 1";
    private static final String SMALL_HASHES = "for i=1,ARGV[1]/10 do for j=1,10 do"
            + " redis.call('HSET',KEYS[1]..i,'field:'..j,'value:'..i) end end return 1";
    private static final String FROM_ARGUMENTS =
            "for i=1,#ARGV,2 do redis.call('HSET',KEYS[1],ARGV[i],ARGV[i+1]) end return 1";

    private final ChildJvms jvms;
    private final int calls;
    private final int rounds;

    /** The times of one server. */
    private record Times(Samples first, Samples later) {}

    LongScriptSection(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        calls = Math.min(CALLS, sizes.keys());
        rounds = Math.min(MAX_ROUNDS, sizes.rounds());
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("First run of a long script");
        report.method("""
                The time until the reply to an `EVAL` with %s `HSET` calls, and in parentheses the ratio to Redis. Each
                server is a standalone process without persistence. The first run is the first script of a new process,
                as the median of %d processes. The later runs are the median of the next %d in the last process.
                """.formatted(Report.count(calls), rounds, LATER_RUNS));
        if (!Servers.isInstalled(Servers.REDIS, report)) {
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Script", "Server", "First run", "Later runs"));
        addRows(rows, "One hash", RespWriter.request("EVAL", ONE_HASH, "1", "key", "" + calls));
        addRows(rows, "Hashes of 10 fields", RespWriter.request("EVAL", SMALL_HASHES, "1", "key", "" + calls));
        addRows(rows, "One hash, from `ARGV`", requestWithFields());
        report.table(rows);
    }

    private byte[] requestWithFields() {
        List<String> args = new ArrayList<>(List.of("EVAL", FROM_ARGUMENTS, "1", "key"));
        for (int i = 0; i < calls; i++) {
            args.add("field:" + BulkLoad.digits(i, 12));
            args.add("value:" + BulkLoad.digits(i, 12).repeat(3));
        }
        return RespWriter.request(args.toArray(String[]::new));
    }

    private void addRows(List<List<String>> rows, String title, byte[] request)
            throws IOException, InterruptedException {
        Map<String, Times> times = measure(request);
        Times redis = times.values().iterator().next();
        times.forEach((server, own) ->
                rows.add(List.of(title, server, cell(own.first(), redis.first()), cell(own.later(), redis.later()))));
    }

    private static String cell(Samples own, Samples redis) {
        String time = Report.time(own.median());
        return own.equals(redis) ? time : time + " (" + Report.ratio(own.median(), redis.median()) + ")";
    }

    /** Returns the times by server name, with Redis first. */
    private Map<String, Times> measure(byte[] request) throws IOException, InterruptedException {
        Map<String, Times> times = new LinkedHashMap<>();
        for (int round = 1; round <= rounds; round++) {
            int laterRuns = round == rounds ? LATER_RUNS : 0;
            try (Servers servers = new Servers()) {
                servers.startPeers(List.of(Servers.REDIS));
                measure(servers.all().get(0), request, laterRuns, times);
            }
            for (Build build : jvms.builds()) {
                try (Servers servers = new Servers()) { // one at a time, because a JIT continues after the reply
                    servers.startEmbedded(jvms, build);
                    measure(servers.all().get(0), request, laterRuns, times);
                }
            }
        }
        return times;
    }

    private static void measure(Server server, byte[] request, int laterRuns, Map<String, Times> times)
            throws IOException {
        Times own = times.computeIfAbsent(server.name(), _ -> new Times(new Samples(), new Samples()));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            var replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            for (int run = 0; run <= laterRuns; run++) {
                call(socket, RespWriter.request("FLUSHALL"), replies, "+OK");
                long startNs = System.nanoTime();
                call(socket, request, replies, ":1");
                (run == 0 ? own.first() : own.later()).addTimeSince(startNs);
            }
        }
    }

    private static void call(Socket socket, byte[] request, BufferedReader replies, String expected)
            throws IOException {
        socket.getOutputStream().write(request);
        String reply = replies.readLine();
        if (!expected.equals(reply)) {
            throw new IOException("Expected " + expected + " from port " + socket.getPort() + ", but got " + reply);
        }
    }
}
