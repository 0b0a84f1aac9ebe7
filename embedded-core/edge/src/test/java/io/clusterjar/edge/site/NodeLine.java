package io.clusterjar.edge.site;

import java.util.Arrays;
import java.util.List;

/** A line of {@code CLUSTER NODES}. */
record NodeLine(String id, String host, int port, List<String> flags, String masterId, List<String> slots) {
    /** Parses the node lines of a text, and skips all others. */
    static List<NodeLine> parse(String text) {
        return text.lines()
                .filter(line -> line.matches("[0-9a-f]{40} .*"))
                .map(line -> line.split(" ", -1))
                .map(fields -> {
                    String[] address = fields[1].split("[:@]", -1);
                    return new NodeLine(
                            fields[0],
                            address[0],
                            Integer.parseInt(address[1]),
                            List.of(fields[2].split(",", -1)),
                            fields[3],
                            Arrays.asList(fields).subList(8, fields.length));
                })
                .toList();
    }

    boolean hasSlots() {
        return !slots.isEmpty();
    }

    boolean isHealthy() {
        return List.of("myself", "master", "slave").containsAll(flags);
    }

    boolean owns(int slot) {
        return slots.stream()
                .map(range -> range.split("-", -1))
                .anyMatch(ends -> slot >= Integer.parseInt(ends[0]) && slot <= Integer.parseInt(ends[ends.length - 1]));
    }
}
