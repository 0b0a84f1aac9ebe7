package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.api.support.ReferenceCommands;
import io.clusterjar.api.support.ReferenceCommands.Row;
import io.clusterjar.testing.GeneratedPage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/reference/commands.md} and checks that a node has every command of Redis 7.2. */
class CommandsPageTest {
    private static final int MAX_COLUMNS = 120;
    private static final String INTRODUCTION = """
            # Commands

            A node implements all %d commands and subcommands of Redis 7.2. It has no modules. Other server versions
            [add commands](commands-by-version.md). For sentinels, see [Sentinel](../guides/sentinel.md).

            A linked command has a documented [difference from Redis](differences-from-redis.md). The test suite compares
            replies with a real `redis-server`, using both fixed and randomly generated requests.

            This page is generated from the command table.
            """;

    /** The heading in {@code differences-from-redis.md} that covers each command. */
    private static final Map<String, String> DIFFERENCES = Map.ofEntries(
            Map.entry("bgsave", "commands"),
            Map.entry("config", "commands"),
            Map.entry("debug", "debug"),
            Map.entry("eval", "scripts"),
            Map.entry("fcall", "scripts"),
            Map.entry("hrandfield", "commands"),
            Map.entry("info", "info"),
            Map.entry("lolwut", "commands"),
            Map.entry("memory", "commands"),
            Map.entry("migrate", "commands"),
            Map.entry("module", "commands"),
            Map.entry("script", "scripts"),
            Map.entry("shutdown", "commands"),
            Map.entry("srandmember", "commands"),
            Map.entry("zrandmember", "commands"));

    @Test
    void shouldListEveryCommand() throws IOException {
        Set<String> implemented = new HashSet<>();
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ((Collection<?>) redis.node(0).execute("COMMAND", "LIST"))
                    .forEach(name -> implemented.add(name.toString()));
        }
        List<String> names = ReferenceCommands.all().stream().map(Row::name).toList();
        assertThat(implemented).containsAll(names);
        assertThat(DIFFERENCES.keySet()).isSubsetOf(names);

        Map<String, List<String>> groups = new TreeMap<>();
        for (Row row : ReferenceCommands.all()) {
            if (!row.isSubcommand()) {
                groups.computeIfAbsent(title(row.group()), none -> new ArrayList<>())
                        .add(markdown(row));
            }
        }
        StringBuilder page = new StringBuilder(INTRODUCTION.formatted(names.size()));
        groups.forEach((group, commands) -> page.append("\n## " + group + "\n\n" + wrap(commands)));
        GeneratedPage.check("reference/commands.md", page.toString());
    }

    private static String title(String group) {
        return switch (group) {
            case "hyperloglog" -> "HyperLogLog";
            case "pubsub" -> "Pub/Sub";
            default ->
                Character.toUpperCase(group.charAt(0)) + group.substring(1).replace('-', ' ');
        };
    }

    private static String markdown(Row row) {
        String code = "`" + row.name().toUpperCase(Locale.ROOT) + "`";
        String heading = DIFFERENCES.get(row.name());
        return heading == null ? code : "[" + code + "](differences-from-redis.md#" + heading + ")";
    }

    private static String wrap(List<String> items) {
        List<String> lines = new ArrayList<>();
        String line = items.get(0);
        for (String item : items.subList(1, items.size())) {
            String longer = line + ", " + item;
            if (longer.length() < MAX_COLUMNS) {
                line = longer;
            } else {
                lines.add(line);
                line = item;
            }
        }
        lines.add(line);
        return String.join(",\n", lines) + "\n";
    }
}
