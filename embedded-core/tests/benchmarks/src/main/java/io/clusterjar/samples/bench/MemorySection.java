package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import io.clusterjar.samples.bench.Servers.Server;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Measures the bytes per key or element, beside Redis and Valkey. */
final class MemorySection {
    /** A prime that spreads the scores of consecutive members. */
    private static final long SCORE_STEP = 7919;

    private final ChildJvms jvms;
    private final Sizes sizes;

    /** A data set, built by requests that each add one key or element. */
    private record Data(String title, IntFunction<List<String>> request) {}

    MemorySection(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.sizes = sizes;
    }

    private List<Data> dataSets() {
        return List.of(
                new Data("String: 16-byte key, 20-byte value", i -> List.of("SET", "key:" + pad(i, 12), value(i))),
                new Data(
                        "Hash field: 13 and 10 bytes",
                        i -> List.of("HSET", "h", "field:" + pad(i, 7), "abc" + pad(i, 7))),
                new Data("Set member: 14 bytes", i -> List.of("SADD", "s", member(i))),
                new Data(
                        "Sorted set member: 14 bytes",
                        i -> List.of("ZADD", "z", "" + i * SCORE_STEP % sizes.keys(), member(i))),
                new Data("List element: 20 bytes", i -> List.of("RPUSH", "l", value(i))),
                new Data(
                        "Stream entry: two fields",
                        i -> List.of("XADD", "x", "*", "sensor", pad(i, 7), "value", "20.5")));
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Memory");
        report.method("""
                Bytes per item with %s items: the growth of the live heap for clusterjar, and of `used_memory` for the
                real servers. The ratio is that of clusterjar to the better real server.
                """.formatted(Report.count(sizes.keys())));
        try (Servers servers = new Servers()) {
            for (Build build : jvms.builds()) {
                servers.startEmbedded(jvms, build);
            }
            servers.startPeers(Servers.installedPeers(report));
            List<String> header = new ArrayList<>(List.of("Item"));
            servers.all().forEach(server -> header.add(server.name()));
            header.add("Ratio");
            List<List<String>> rows = new ArrayList<>(List.of(header));
            for (Data data : dataSets()) {
                double[] bytes = measure(servers, data);
                List<String> cells = new ArrayList<>(List.of(data.title()));
                for (double value : bytes) {
                    cells.add(Report.format("%.0f", value));
                }
                cells.add(Report.ratio(bytes[0], servers.bestReal(bytes)));
                rows.add(cells);
            }
            report.table(rows);
        }
    }

    private double[] measure(Servers servers, Data data) throws IOException {
        List<Server> all = servers.all();
        servers.load(new BulkLoad(1, _ -> List.of("FLUSHALL", "SYNC")));
        double[] bytes = new double[all.size()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (double) all.get(i).usedBytes();
        }
        servers.load(new BulkLoad(sizes.keys(), data.request()));
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = ((double) all.get(i).usedBytes() - bytes[i]) / sizes.keys();
        }
        return bytes;
    }

    private static String member(int i) {
        return "member:" + pad(i, 7);
    }

    private static String value(int i) {
        return "value:" + pad(i, 7) + "abcdefg";
    }

    private static String pad(int i, int length) {
        return BulkLoad.digits(i, length);
    }
}
