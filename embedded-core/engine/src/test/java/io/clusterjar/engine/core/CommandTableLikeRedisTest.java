package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.bitmap.BitmapCommands;
import io.clusterjar.engine.command.dump.DumpCommands;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.command.geo.GeoCommands;
import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.command.hyperloglog.HyperLogLogCommands;
import io.clusterjar.engine.command.list.ListCommands;
import io.clusterjar.engine.command.set.SetCommands;
import io.clusterjar.engine.command.stream.StreamCommands;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@code COMMAND} replies with redis-server. */
@BesideRedis
class CommandTableLikeRedisTest {
    /** Commands whose metadata changed between Redis 7.0 and 7.2. They are not compared. */
    private static final Set<String> CHANGED_SINCE = Set.of(
            "acl",
            "client",
            "client|pause",
            "command",
            "command|getkeys",
            "command|getkeysandflags",
            "quit",
            "asking",
            "blmove",
            "blmpop",
            "blpop",
            "brpop",
            "brpoplpush",
            "bzmpop",
            "bzpopmax",
            "bzpopmin");

    private final RealRedis redis;
    private final Engine engine;

    CommandTableLikeRedisTest(RealRedis redis) {
        this.redis = redis;
        CommandGroup[] groups = {
            new GenericCommands(),
            new HashCommands(),
            new ListCommands(),
            new SetCommands(),
            new BitmapCommands(),
            new HyperLogLogCommands(),
            new GeoCommands(),
            new StreamCommands(),
            new DumpCommands()
        };
        EngineFixture fixture = new EngineFixture(List.of(), groups);
        new EngineCommands(fixture.engine());
        engine = fixture.engine();
    }

    @Test
    void shouldDescribeCommandsAsRedisDoes() {
        SoftAssertions softly = new SoftAssertions();
        try (RespClient client = redis.connect()) {
            for (String name : names()) {
                List<RespValue> expected = elements(parse(client.call(RespText.splitArgs("command info " + name))));
                List<RespValue> actual = elements(executeAndParse("command info " + name));
                if (!CHANGED_SINCE.contains(name) && expected.get(0) instanceof RespValue.Array) {
                    softly.assertThat(description(elements(actual.get(0))))
                            .as(name)
                            .isEqualTo(description(elements(expected.get(0))));
                }
            }
        }
        softly.assertAll();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command info nope config|get nope|x",
                "command docs nope",
                "command list foo",
                "command list filterby foo x",
                "command list filterby module x",
                "command list filterby aclcat zzz",
                "command getkeys mset a b c d",
                "command getkeys nope a",
                "command getkeys mset a",
                "command getkeys config get x",
                "command getkeys ssubscribe x",
                "command getkeys get a",
                "command getkeysandflags lmove a b left left",
                "command getkeysandflags rename a b",
                "command getkeysandflags del a b",
                "command getkeysandflags xread count 2 streams a b 0 $",
                "command getkeysandflags xreadgroup group g c noack streams streams >",
                "command getkeys xread streams a",
                "command getkeys xreadgroup group streams c streams a b c",
                "command getkeysandflags xgroup create k g 0",
                "command getkeys xinfo help",
            })
    void shouldAnswerTheSame(String line) {
        try (RespClient client = redis.connect()) {
            assertThat(RespText.show(execute(line))).isEqualTo(RespText.show(client.call(RespText.splitArgs(line))));
        }
    }

    private List<String> names() {
        List<String> names = new ArrayList<>();
        for (Command command : engine.commands().commands()) {
            if (!command.name().startsWith("t.")) {
                names.add(command.name());
                command.children().forEach(child -> names.add(child.name()));
            }
        }
        return names;
    }

    private byte[] execute(String line) {
        return engine.inProcessCalls().execute(0, Args.of(RespText.splitArgs(line)));
    }

    private RespValue executeAndParse(String line) {
        return parse(execute(line));
    }

    private static RespValue parse(byte[] reply) {
        RespReader reader = new RespReader();
        reader.feed(reply, 0, reply.length);
        RespValue value = reader.next();
        assertThat(value).isNotNull();
        return value;
    }

    private static List<RespValue> elements(RespValue value) {
        return value instanceof RespValue.Array array ? array.elements() : List.of();
    }

    /** Formats a command's metadata, without key specification notes and the version-dependent tips. */
    private static String description(List<RespValue> command) {
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            if (i == 8) {
                parts.add(withoutNotes(command.get(i)));
            } else if (i != 7) {
                parts.add(text(command.get(i)));
            }
        }
        Set<String> children = new TreeSet<>();
        elements(command.get(9))
                .forEach(child -> children.add(text(elements(child).get(0))));
        return parts + " " + children;
    }

    private static String withoutNotes(RespValue keySpecs) {
        StringBuilder text = new StringBuilder();
        for (RespValue spec : elements(keySpecs)) {
            List<RespValue> pairs = elements(spec);
            for (int i = 0; i < pairs.size(); i += 2) {
                if (!text(pairs.get(i)).equals("notes")) {
                    text.append(text(pairs.get(i)))
                            .append('=')
                            .append(text(pairs.get(i + 1)))
                            .append(' ');
                }
            }
        }
        return text.toString();
    }

    private static String text(RespValue value) {
        if (value instanceof RespValue.Array array) {
            List<String> parts = new ArrayList<>();
            array.elements().forEach(element -> parts.add(text(element)));
            return parts.toString();
        }
        return value instanceof RespValue.Bulk bulk
                ? new String(bulk.bytes(), StandardCharsets.ISO_8859_1)
                : value.asText();
    }
}
