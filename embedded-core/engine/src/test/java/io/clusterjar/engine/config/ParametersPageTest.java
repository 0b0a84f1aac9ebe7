package io.clusterjar.engine.config;

import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.GeneratedPage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/reference/configuration-parameters.md} from {@link ConfigKey}. */
class ParametersPageTest {
    /** The supported parameters, which the page leaves out. A changed name, type or default breaks users' files. */
    private static final String SUPPORTED = "../embedded-core/engine/src/test/resources/supported-parameters.txt";

    private static final String INTRODUCTION = """
            # Configuration parameters

            A node knows every parameter of its [server version](../guides/tests/server-versions.md), with the same
            defaults, ranges, aliases and error replies. Set one with `config(name, value)`, the `config` attribute or
            `CONFIG SET`. Embedded nodes [change a few defaults](differences-from-redis.md#defaults), and ignore or
            reject the parameters below. The [standalone server](../guides/edge/standalone-server.md) also supports
            process-level parameters such as `dir` and `logfile`. This page is generated from the parameter table.
            """;
    private static final List<ParameterSet> PARAMETERS =
            Arrays.stream(ServerProfile.values()).map(ParameterSet::new).toList();

    @Test
    void shouldListEveryParameter() throws IOException {
        StringBuilder supported = new StringBuilder();
        Map<String, List<String>> ignored = new LinkedHashMap<>();
        Map<String, List<String>> rejected = new LinkedHashMap<>();
        List<ConfigKey> keys = Arrays.stream(ConfigKey.values())
                .sorted(Comparator.comparing(ConfigKey::configName))
                .toList();
        for (ConfigKey key : keys) {
            String name = "`" + key.configName() + "`";
            String preset = key.defaultValue().isEmpty() ? "empty" : "`" + key.defaultValue() + "`";
            String rejectionReason = UnsupportedParameters.rejectionReason(key);
            String ignoreReason = UnsupportedParameters.ignoreReason(key);
            if (rejectionReason != null) {
                rejected.computeIfAbsent(reason(key, rejectionReason), absent -> new ArrayList<>())
                        .add(name);
            } else if (ignoreReason != null) {
                ignored.computeIfAbsent(reason(key, ignoreReason), absent -> new ArrayList<>())
                        .add(name);
            } else {
                String type = type(key.kind()) + (key.immutable() ? ", immutable" : "");
                supported.append(row(name + versions(key), type, preset));
            }
        }
        GeneratedPage.check(
                "reference/configuration-parameters.md",
                INTRODUCTION
                        + byReason(
                                "Ignored",
                                "The value is validated and `CONFIG GET` returns it, but it has no effect.",
                                ignored)
                        + byReason(
                                "Rejected",
                                "Any value other than the default is an error. So are `shutdown-on-sigterm safe`,"
                                        + " and\n`repl-diskless-load flushdb` and `flush-before-load`.",
                                rejected)
                        + changes(keys));
        GeneratedPage.check(SUPPORTED, supported.toString());
    }

    private static String byReason(String heading, String introduction, Map<String, List<String>> names) {
        StringBuilder section =
                new StringBuilder("\n## " + heading + "\n\n" + introduction + "\n\n| Names | Reason |\n|---|---|\n");
        names.forEach((reason, group) -> section.append(row(String.join(", ", group), reason)));
        return section.toString();
    }

    private static String versions(ConfigKey key) {
        List<String> ids = PARAMETERS.stream()
                .filter(set -> set.keys().contains(key))
                .map(set -> set.profile().id())
                .toList();
        return ids.size() == PARAMETERS.size() ? "" : " (" + String.join(", ", ids) + ")";
    }

    private static String changes(List<ConfigKey> keys) {
        StringBuilder table =
                new StringBuilder("\n## Differences from Redis 7.2\n\n| Name | Change | Versions |\n|---|---|---|\n");
        for (ConfigKey key : keys) {
            Map<String, List<String>> versions = new LinkedHashMap<>();
            for (ParameterSet set : PARAMETERS) {
                String change = set.keys().contains(key) ? change(key, set) : "";
                if (!change.isEmpty()) {
                    versions.computeIfAbsent(change, absent -> new ArrayList<>())
                            .add(set.profile().id());
                }
            }
            versions.forEach(
                    (change, ids) -> table.append(row("`" + key.configName() + "`", change, String.join(", ", ids))));
        }
        return table.toString();
    }

    private static String change(ConfigKey key, ParameterSet set) {
        if (!set.defaultText(key).equals(key.defaultValue())) {
            return "Default `" + set.defaultText(key) + "`";
        } else if (key.alias() == null && set.alias(key) != null) {
            return "Alias `" + set.alias(key) + "`";
        }
        return Arrays.equals(set.choices(key), key.choices())
                ? ""
                : "Values `" + String.join("`, `", set.choices(key)) + "`";
    }

    /** Two parameters are rejected with an error text of Redis, which does not explain the actual reason. */
    private static String reason(ConfigKey key, String message) {
        return switch (key) {
            case ACTIVEDEFRAG -> "Active defragmentation requires jemalloc";
            case LOCALE_COLLATE -> "Collation locales are not supported";
            default -> Character.toUpperCase(message.charAt(0)) + message.substring(1);
        };
    }

    private static String type(ConfigKind kind) {
        return switch (kind) {
            case BOOL -> "yes/no";
            case INTEGER, OCTAL -> "integer";
            case MEMORY -> "bytes";
            case MEMORY_OR_PERCENT -> "bytes or percentage";
            case ENUM -> "enum";
            case SHUTDOWN, EVENTS, SLOT_STATS -> "flags";
            case SAVE, OUTPUT_LIMITS, OOM_SCORES, PERCENTILES, ADDRESSES, MASTER -> "list";
            case FILE_NAME -> "file name";
            case TEXT, IPV4, IPV6, HOST_NAME, NODE_NAME, PROC_TITLE -> "string";
        };
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
