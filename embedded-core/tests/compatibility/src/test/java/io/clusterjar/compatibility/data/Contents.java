package io.clusterjar.compatibility.data;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.edge.EdgeClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lists everything that a deployment stores, one line per item. The fixtures depend on the exact text. */
final class Contents {
    /** Longer values are abbreviated to their start, their length and a hash. */
    private static final int MAX_VALUE_CHARS = 100;

    /** Fields of XINFO that a restart may change. */
    private static final Set<String> TRANSIENT_FIELDS =
            Set.of("radix-tree-keys", "radix-tree-nodes", "seen-time", "active-time");

    private interface Client {
        Object executeBytes(byte[]... words);
    }

    private Contents() {}

    static List<String> of(RedisDeployment deployment) {
        List<String> lines = new ArrayList<>();
        for (ClusterNode node : deployment.nodes()) {
            lines.add(node.name()
                    + node.master()
                            .map(master -> " replica of " + master.name())
                            .orElse(" master"));
            if (deployment instanceof EmbeddedCluster) {
                lines.add("  id " + node.id() + " epoch " + node.configEpoch() + " slots "
                        + node.slots().stream()
                                .map(range -> range.first() + "-" + range.last())
                                .toList());
            }
            List<String> data = data(node);
            boolean equalsMaster =
                    node.master().map(Contents::data).filter(data::equals).isPresent();
            lines.addAll(equalsMaster ? List.of("  same data as its master") : data);
        }
        if (deployment instanceof EmbeddedSentinel redis) {
            for (SentinelNode sentinel : redis.sentinels()) {
                lines.add(sentinel.name() + " id " + sentinel.id() + " epoch " + sentinel.currentEpoch());
                redis.masterNames()
                        .forEach(name -> lines.add("  " + name + " is "
                                + sentinel.masterNamed(name).orElseThrow().name() + " since epoch "
                                + sentinel.configEpochOf(name)));
            }
        }
        return lines;
    }

    /** Lists the keys whose names start with one of the hash tags, from whichever machines have them. */
    static List<String> of(EdgeClient client, List<String> hashTags) {
        List<String> lines = new ArrayList<>();
        for (String tag : hashTags) {
            Object keys = call(client::executeBytes, "EVAL_RO", "return redis.call('KEYS', KEYS[1] .. '*')", "1", tag);
            sorted(keys).forEach(key -> lines.add(escape(key) + " " + describe(client::executeBytes, key)));
        }
        return lines;
    }

    private static List<String> data(ClusterNode node) {
        List<String> lines = new ArrayList<>();
        try (LocalClient local = node.client()) {
            Client client = local::executeBytes;
            boolean cluster = node.deployment() instanceof EmbeddedCluster;
            if (cluster) {
                local.execute("READONLY");
            }
            sorted(call(client, "ACL", "LIST")).forEach(user -> lines.add("  " + user));
            for (Object library : (List<?>) call(client, "FUNCTION", "LIST", "WITHCODE")) {
                lines.add("  library " + abbreviate(text(library)));
            }
            for (int database = 0; database < (cluster ? 1 : 16); database++) {
                local.execute("SELECT", Integer.toString(database));
                for (String key : sorted(call(client, "KEYS", "*"))) {
                    String fieldTtls = Dataset.hasFieldTtls(node.version()) ? fieldTtls(client, key) : "";
                    lines.add("  db" + database + " " + escape(key) + " " + describe(client, key) + fieldTtls);
                }
            }
        }
        return lines;
    }

    private static String describe(Client client, String key) {
        String type = text(call(client, "TYPE", key));
        String value = switch (type) {
            case "string" -> text(call(client, "GET", key));
            case "list" -> text(call(client, "LRANGE", key, "0", "-1"));
            case "set" -> text(sorted(call(client, "SMEMBERS", key)));
            case "hash" -> text(sorted(pairs(call(client, "HGETALL", key))));
            case "zset" -> text(call(client, "ZRANGE", key, "0", "-1", "WITHSCORES"));
            case "stream" -> text(persistent(call(client, "XINFO", "STREAM", key, "FULL", "COUNT", "0")));
            case "array" -> text(call(client, "ARSCAN", key, "0", Long.toString(Long.MAX_VALUE)));
            default -> throw new AssertionError("Unknown type " + type + " of key " + key);
        };
        // The encoding of a string is not stored. It depends on the last command that wrote the string.
        String encoding = type.equals("string") ? "" : "/" + text(call(client, "OBJECT", "ENCODING", key));
        return type + encoding + " expires=" + call(client, "PEXPIRETIME", key) + " [" + abbreviate(value) + "]";
    }

    private static String fieldTtls(Client client, String key) {
        if (!text(call(client, "TYPE", key)).equals("hash")) {
            return "";
        }
        List<String> fields = sorted(call(client, "HKEYS", key));
        List<String> command = new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", "" + fields.size()));
        command.addAll(fields);
        List<?> times = (List<?>) call(client, command.toArray(String[]::new));
        return IntStream.range(0, fields.size())
                .filter(i -> !times.get(i).equals(-1L))
                .mapToObj(i -> " " + fields.get(i) + " expires=" + times.get(i))
                .collect(Collectors.joining());
    }

    private static Object call(Client client, String... arguments) {
        return client.executeBytes(Arrays.stream(arguments).map(Dataset::latin1).toArray(byte[][]::new));
    }

    private static Object persistent(Object reply) {
        if (!(reply instanceof List<?> items)) {
            return reply;
        }
        List<Object> kept = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            if (TRANSIENT_FIELDS.contains(text(items.get(i)))) {
                i++;
            } else {
                kept.add(persistent(items.get(i)));
            }
        }
        return kept;
    }

    private static List<?> pairs(Object reply) {
        List<?> items = (List<?>) reply;
        return IntStream.range(0, items.size() / 2)
                .mapToObj(i -> items.subList(2 * i, 2 * i + 2))
                .toList();
    }

    private static List<String> sorted(Object reply) {
        return ((List<?>) reply).stream().map(Contents::text).sorted().toList();
    }

    private static String text(Object reply) {
        if (reply instanceof List<?> items) {
            return items.stream().map(Contents::text).collect(Collectors.joining(" ", "(", ")"));
        }
        return reply instanceof byte[] bytes ? new String(bytes, StandardCharsets.ISO_8859_1) : String.valueOf(reply);
    }

    private static String abbreviate(String value) {
        return value.length() <= MAX_VALUE_CHARS
                ? escape(value)
                : escape(value.substring(0, 20)) + "... " + value.length() + " bytes, hash "
                        + UUID.nameUUIDFromBytes(Dataset.latin1(value));
    }

    private static String escape(String value) {
        return value.chars()
                .mapToObj(c -> c >= ' ' && c <= '~'
                        ? Character.toString(c)
                        : "\\x" + HexFormat.of().toHexDigits((byte) c))
                .collect(Collectors.joining());
    }
}
