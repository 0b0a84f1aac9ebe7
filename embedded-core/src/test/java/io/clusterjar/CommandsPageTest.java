package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.CommandRows.Row;
import io.clusterjar.testing.Page;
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

/** {@code docs/reference/commands.md} tells of every command of Redis 7.2 whether it is there, and where it differs. */
class CommandsPageTest {
    private static final String DRAWS = "a count below -16777216 is out of range";
    private static final Map<String, String> DIFFERENCES = new TreeMap<>(Map.ofEntries(
            Map.entry("bgsave", "writes its picture of the data a little at a time, for a JVM cannot fork"),
            Map.entry("config|set", "some parameters cannot be had, see [parameters.md](parameters.md)"),
            Map.entry(
                    "debug",
                    "subcommands that inspect the allocator or the process, and `JMAP`, are missing; "
                            + "[a few are limited](settings.md#debug-subcommands)"),
            Map.entry(
                    "eval",
                    "scripts and functions have no `getfenv`, `setfenv` and `newproxy`, and cannot change the metatable of"
                            + " strings, as from 7.2.11 on. One that has no memory left is ended, where Redis would take all"
                            + " there is. Where it cannot let others have their turn (in a transaction, asked by the test itself, in a"
                            + " coroutine or a callback) it is ended after five seconds, and what it has written stays"),
            Map.entry("hrandfield", DRAWS),
            Map.entry("lolwut", "draws no pictures (`VERSION 5` and `6`)"),
            Map.entry("memory|malloc-stats", "says that the JVM allocates"),
            Map.entry("memory|purge", "does nothing: the JVM collects garbage by itself"),
            Map.entry("memory|usage", "what the key would take in Redis, reckoned from its structures"),
            Map.entry(
                    "migrate",
                    "refused in transactions and scripts, which cannot wait for the target: a node goes on meanwhile, where Redis"
                            + " stands still"),
            Map.entry("module|load", "refused: there are no modules"),
            Map.entry("module|loadex", "refused: there are no modules"),
            Map.entry(
                    "script|debug",
                    "without `SYNC` a script gets a copy of the data, for a JVM cannot fork; with it the node's clients wait, but"
                            + " the node stays a member of its cluster. A script stops behind a callback (of `table.sort`,"
                            + " `string.gsub`, a coroutine), not within it"),
            Map.entry("shutdown", "ends the node, not the JVM"),
            Map.entry("srandmember", DRAWS),
            Map.entry("zrandmember", DRAWS)));

    @Test
    void shouldBeTrue() throws IOException {
        Set<String> there = new HashSet<>();
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ((Collection<?>) redis.node(0).execute("COMMAND", "LIST")).forEach(name -> there.add(name.toString()));
        }
        Map<String, List<String>> groups = new TreeMap<>();
        StringBuilder differences = new StringBuilder();
        List<String> missing = new ArrayList<>();
        for (Row row : CommandRows.all()) {
            String difference = DIFFERENCES.get(row.name());
            if (!there.contains(row.name())) {
                missing.add(row.name());
                assertThat(difference).as(row.name()).startsWith("not there");
            }
            if (difference != null) {
                differences.append("| `" + shown(row) + "` | " + difference + " |\n");
            }
            if (!row.isSubcommand()) {
                groups.computeIfAbsent(row.group().replace('_', ' '), none -> new ArrayList<>())
                        .add(difference == null ? shown(row) : shown(row) + "\\*");
            }
        }
        assertThat(DIFFERENCES.keySet())
                .isSubsetOf(CommandRows.all().stream().map(Row::name).toList());
        StringBuilder page = new StringBuilder("""
                # Commands

                Every command of Redis 7.2 and whether a node has it. Those without a mark answer as a real server does, as far as could be compared; all their
                subcommands are there. Sentinel's own commands are in [sentinel.md](sentinel.md). A test writes this page and keeps it true.

                | group | commands |
                |---|---|
                """);
        groups.forEach((group, names) -> page.append("| " + group + " | " + String.join(", ", names) + " |\n"));
        page.append("\n" + (CommandRows.all().size() - missing.size()) + " of "
                + CommandRows.all().size()
                + " commands and subcommands are there.\n\n## \\* Where they differ\n\n| command | how |\n|---|---|\n");
        Page.check("reference/commands.md", page.append(differences).toString());
    }

    private static String shown(Row row) {
        return row.name().replace('|', ' ').toUpperCase(Locale.ROOT);
    }
}
