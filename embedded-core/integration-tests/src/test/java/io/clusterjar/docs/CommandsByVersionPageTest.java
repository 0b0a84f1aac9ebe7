package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.GeneratedPage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/reference/commands-by-version.md} and checks that each profile serves its catalogue. */
class CommandsByVersionPageTest {
    private static final List<ServerProfile> PROFILES = List.of(
            ServerProfile.REDIS_7_4, ServerProfile.REDIS_8_8, ServerProfile.VALKEY_8_1, ServerProfile.VALKEY_9_1);

    private static final String INTRODUCTION = """
            # Commands by version

            Every [server version](../guides/server-versions.md) has the [commands of Redis 7.2](commands.md). This page lists
            the commands that later versions add to a data node. `COMMAND DOCS` describes their arguments, and the new
            options of older commands.

            An empty cell means that the version does not have the command.
            Module commands, including vector sets, are not implemented.

            This page is generated from the command catalogues.

            | Command | Redis 7.4 | Redis 8.8 | Valkey 8.1 | Valkey 9.1 |
            |---|---|---|---|---|
            """;

    @Test
    void shouldListEveryAddedCommand() throws IOException {
        Map<String, String[]> rows = new TreeMap<>();
        Set<String> missing = new TreeSet<>();
        List<String> base = names(ServerProfile.REDIS_7_2);
        for (ServerProfile profile : PROFILES) {
            List<String> served = servedCommands(profile);
            assertThat(served).containsAll(base).isSubsetOf(names(profile));
            for (String name : names(profile)) {
                if (!served.contains(name)) {
                    missing.add(name);
                }
                if (!base.contains(name)) {
                    String[] cells = rows.computeIfAbsent(
                            name.toUpperCase(Locale.ROOT).replace('|', ' '), absent -> new String[] {"", "", "", ""});
                    cells[PROFILES.indexOf(profile)] = "yes";
                }
            }
        }
        StringBuilder page = new StringBuilder(INTRODUCTION);
        rows.forEach((name, cells) -> page.append("| `" + name + "` | " + String.join(" | ", cells) + " |\n"));
        GeneratedPage.check("reference/commands-by-version.md", page.toString());
        assertThat(missing).as("catalogue entries without a handler").isEmpty();
    }

    private static List<String> names(ServerProfile profile) {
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
}
