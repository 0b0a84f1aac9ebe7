package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.api.support.ReferenceCommands;
import io.clusterjar.api.support.ReferenceCommands.Row;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.GeneratedPage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/reference/commands.md} and checks that each version serves its catalogue. */
class CommandsPageTest {
    private static final int MAX_COLUMNS = 120;
    private static final String INTRODUCTION = """
            # Commands

            A node implements all %d commands and subcommands of Redis 7.2, and those that its
            [server version](../guides/server-versions.md) [adds](#later-versions). [Modules](../guides/modules.md) add more. A
            linked command has a documented difference from Redis. This page is generated from the command catalogues.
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
        List<String> names = ReferenceCommands.all().stream().map(Row::name).toList();
        assertThat(servedCommands(ServerProfile.REDIS_7_2)).containsAll(names);
        assertThat(DIFFERENCES.keySet()).isSubsetOf(names);

        Map<String, List<String>> groups = new TreeMap<>();
        for (Row row : ReferenceCommands.all()) {
            if (!row.isSubcommand()) {
                groups.computeIfAbsent(title(row.group()), none -> new ArrayList<>())
                        .add(markdown(row));
            }
        }
        StringBuilder page = new StringBuilder(INTRODUCTION.formatted(names.size()));
        page.append("\n");
        groups.forEach((group, commands) -> page.append(item(group, commands)));
        page.append("\n## Later versions\n\n");
        addedCommands().forEach((versions, commands) -> page.append(item(versions, commands)));
        GeneratedPage.check("reference/commands.md", page.toString());
    }

    /** Returns the commands that Redis 7.2 lacks, grouped by the versions that have them. */
    private static Map<String, List<String>> addedCommands() {
        List<String> base = catalogue(ServerProfile.REDIS_7_2);
        Map<String, List<String>> versionsByCommand = new TreeMap<>();
        for (ServerProfile profile : ServerProfile.values()) {
            List<String> served = servedCommands(profile);
            assertThat(served).containsAll(base).containsExactlyInAnyOrderElementsOf(catalogue(profile));
            for (String name : served) {
                if (!base.contains(name)) {
                    versionsByCommand
                            .computeIfAbsent(name.toUpperCase(Locale.ROOT).replace('|', ' '), none -> new ArrayList<>())
                            .add(profile.id());
                }
            }
        }
        Map<String, List<String>> groups = new TreeMap<>();
        versionsByCommand.forEach(
                (name, versions) -> groups.computeIfAbsent(String.join(", ", versions), none -> new ArrayList<>())
                        .add("`" + name + "`"));
        return groups;
    }

    private static List<String> catalogue(ServerProfile profile) {
        return CommandCatalogue.of(profile).dataNodeSpecs().stream()
                .map(CommandSpec::name)
                .toList();
    }

    private static List<String> servedCommands(ServerProfile profile) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(ServerVersion.valueOf(profile.name()))
                .start()) {
            return ((Collection<?>) redis.node(0).execute("COMMAND", "LIST"))
                    .stream().map(Object::toString).toList();
        }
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

    /** Returns a list item of Markdown, wrapped at {@link #MAX_COLUMNS}. */
    private static String item(String title, List<String> items) {
        List<String> lines = new ArrayList<>();
        String line = "- **" + title + ":** " + items.get(0);
        for (String item : items.subList(1, items.size())) {
            String longer = line + ", " + item;
            if (longer.length() < MAX_COLUMNS) {
                line = longer;
            } else {
                lines.add(line);
                line = "  " + item;
            }
        }
        lines.add(line);
        return String.join(",\n", lines) + "\n";
    }
}
