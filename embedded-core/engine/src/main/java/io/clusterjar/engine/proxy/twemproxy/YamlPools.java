package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/**
 * Converts the YAML nodes of {@code nutcracker.yml} to pools. This is the only class that uses the YAML library. Every
 * scalar is text, as in nutcracker: {@code 0777} is not a number and {@code null} is a valid password.
 */
final class YamlPools {
    /** A valid file has three levels. The limit protects the stack, because the library composes nodes recursively. */
    private static final int MAX_DEPTH = 16;

    private static final String SERVERS = "servers";

    private final String file;
    private final String yaml;
    private final LoadSettings settings = LoadSettings.builder()
            .setSchema(new FailsafeSchema())
            .setCodePointLimit(ConfigSource.MAX_BYTES)
            .build();

    YamlPools(ConfigSource source) {
        file = source.name();
        yaml = Bytes.fromByteString(source.text()) + "\n"; // invalid UTF-8 becomes U+FFFD, which a comment may have
    }

    List<PoolConfig> read() {
        Node root = compose().orElseThrow(() -> new IllegalArgumentException(file + " has no pools"));
        List<PoolConfig> pools = new ArrayList<>();
        Set<Address> addresses = new HashSet<>();
        entries(root, root, "the file", "pool").forEach((name, entry) -> {
            PoolConfig pool = pool(name, entry);
            if (pool.listen.port() != 0 && !addresses.add(pool.listen)) {
                throw error(entry.getKeyNode(), "two pools have the same listen address " + pool.listen);
            }
            pools.add(pool);
        });
        return List.copyOf(pools);
    }

    private Optional<Node> compose() {
        try {
            checkDepth();
            return new Composer(settings, parser()).getSingleNode();
        } catch (MarkedYamlEngineException e) {
            String context = e.getContext() == null || e.getContext().isEmpty() ? "" : e.getContext() + ", ";
            String start = e.getContextMark()
                    .filter(mark -> !location(Optional.of(mark)).equals(location(e.getProblemMark())))
                    .map(mark -> " (it starts at line " + (mark.getLine() + 1) + ")")
                    .orElse("");
            throw new IllegalArgumentException(
                    location(e.getProblemMark()) + ": invalid YAML: " + context + e.getProblem() + start, e);
        } catch (ReaderException e) {
            long line = yaml.substring(0, yaml.indexOf(e.getCodePoint()) + 1)
                    .lines()
                    .count();
            throw new IllegalArgumentException(
                    String.format("%s:%s: YAML does not allow the character U+%04X", file, line, e.getCodePoint()), e);
        } catch (YamlEngineException e) {
            throw new IllegalArgumentException(file + ": invalid YAML: " + e.getMessage(), e);
        }
    }

    private Parser parser() {
        return new ParserImpl(settings, new StreamReader(settings, yaml));
    }

    private void checkDepth() {
        int depth = 0;
        for (Parser events = parser(); events.hasNext(); ) {
            Event event = events.next();
            if (event instanceof CollectionEndEvent) {
                depth--;
            } else if (event instanceof CollectionStartEvent && ++depth > MAX_DEPTH) {
                throw new IllegalArgumentException(location(event.getStartMark())
                        + ": lists and maps are nested more than " + MAX_DEPTH + " deep");
            }
        }
    }

    private PoolConfig pool(String name, NodeTuple pool) {
        String owner = "pool " + name;
        Map<String, String> values = new LinkedHashMap<>();
        List<String> servers = new ArrayList<>();
        entries(pool.getValueNode(), pool.getKeyNode(), owner, "directive").forEach((key, entry) -> {
            if (!key.equals(SERVERS)) {
                values.put(key, scalar(entry.getValueNode(), entry.getKeyNode(), owner + ": " + key));
            } else if (entry.getValueNode() instanceof SequenceNode list) {
                list.getValue().forEach(item -> servers.add(scalar(item, item, owner + ": an entry of servers")));
            } else {
                throw error(entry.getKeyNode(), owner + ": servers must be a list of \"- host:port:weight\" lines");
            }
        });
        try {
            return PoolConfig.of(name, values, servers);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    /** Returns the entries of a non-empty map by key. An error about the map refers to the line of {@code at}. */
    private Map<String, NodeTuple> entries(Node node, Node at, String owner, String kind) {
        if (!(node instanceof MappingNode map) || map.getValue().isEmpty()) {
            throw error(at, owner + " must be a map of " + kind + "s; check the colons and the indentation");
        }
        Map<String, NodeTuple> entries = new LinkedHashMap<>();
        for (NodeTuple entry : map.getValue()) {
            String key = scalar(entry.getKeyNode(), entry.getKeyNode(), "a key of " + owner);
            if (entries.put(key, entry) != null) {
                throw error(entry.getKeyNode(), owner + " has the " + kind + " " + key + " twice");
            }
        }
        return entries;
    }

    private String scalar(Node node, Node at, String subject) {
        if (!(node instanceof ScalarNode scalar)) {
            throw error(at, subject + " must be a single value, not a list or map; put brackets and braces in quotes");
        }
        if (scalar.isPlain() && scalar.getValue().isEmpty()) {
            throw error(at, subject + " has no value");
        }
        if (scalar.getValue().indexOf('\uFFFD') >= 0) {
            throw error(at, subject + " is not valid UTF-8; save the text as UTF-8");
        }
        return scalar.getValue();
    }

    private IllegalArgumentException error(Node at, String cause) {
        return new IllegalArgumentException(location(at.getStartMark()) + ": " + cause);
    }

    private String location(Optional<Mark> mark) {
        return file + mark.map(at -> ":" + (at.getLine() + 1)).orElse("");
    }
}
