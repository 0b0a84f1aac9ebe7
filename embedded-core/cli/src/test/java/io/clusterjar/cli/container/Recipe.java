package io.clusterjar.cli.container;

import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A command of the manual's section "Clients in a container".
 *
 * @param arguments the words after {@code clusterjar}
 */
record Recipe(List<String> arguments) {
    static final String HOST_IP = "172.17.0.1";
    static final String FORWARDED_NAME = "host.testcontainers.internal";

    enum Topology {
        CLUSTER,
        STANDALONE,
        SENTINEL
    }

    static List<Recipe> ofManual() throws IOException {
        String page = Files.readString(Repository.ROOT.resolve("docs/guides/tests/migration.md"));
        int start = page.indexOf("### Clients in a container");
        return Pattern.compile("```bash\\s+clusterjar ([^`]+)```")
                .matcher(page.substring(start, page.indexOf("\n## ", start)))
                .results()
                .map(block -> new Recipe(List.of(block.group(1).split("[\\s\\\\]+"))))
                .toList();
    }

    Topology topology() {
        return arguments.contains("--sentinel")
                ? Topology.SENTINEL
                : arguments.contains("--standalone") ? Topology.STANDALONE : Topology.CLUSTER;
    }

    /** Returns the host that clients must use. */
    String host() {
        return String.join(" ", arguments).contains(FORWARDED_NAME) ? FORWARDED_NAME : HOST_IP;
    }

    /** Returns the values of a repeatable flag as the lines of a configuration file. */
    List<String> directives(String flag) {
        List<String> lines = new ArrayList<>();
        for (int i = 1; i < arguments.size(); i++) {
            if (arguments.get(i - 1).equals(flag)) {
                lines.add(arguments.get(i).replaceFirst("=", " "));
            }
        }
        return lines;
    }

    @Override
    public String toString() {
        return topology() + " at " + host();
    }
}
