package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.client.JavaReply;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@BesideRedis
class CommandDocsLikeRedisTest {
    private final EmbeddedRedis embedded;
    private final RespClient ours;
    private final RespClient theirs;

    CommandDocsLikeRedisTest(RealRedis redis) throws IOException {
        theirs = redis.connect();
        embedded = EmbeddedRedis.builder().start();
        ours = new RespClient(new Socket(InetAddress.getLoopbackAddress(), embedded.port()));
        ours.call("HELLO", "3");
        theirs.call("HELLO", "3");
    }

    @AfterEach
    void stop() {
        theirs.close();
        ours.close();
        embedded.close();
    }

    @Test
    void shouldDocumentEveryCommandInRedisWords() {
        Map<String, Object> real = flat(docs(theirs));
        Map<String, Object> own = flat(docs(ours));
        assertThat(own).hasSizeGreaterThan(300);
        SoftAssertions softly = new SoftAssertions();
        real.forEach((name, docs) -> softly.assertThat(own.get(name)).as(name).isEqualTo(docs));
        softly.assertAll();
    }

    @Test
    void shouldNoteInRedisWordsWhatIsDoneWithKeys() {
        for (String name : List.of("set", "getex", "bitfield", "pfcount", "xadd", "sort", "sort_ro")) {
            assertThat(notes(ours, name))
                    .as(name)
                    .isEqualTo(notes(theirs, name))
                    .isNotEmpty();
        }
    }

    private static List<Object> notes(RespClient client, String name) {
        List<Object> notes = new ArrayList<>();
        List<?> info = (List<?>) ((List<?>) ask(client, "COMMAND", "INFO", name)).get(0);
        ((Collection<?>) info.get(8)).forEach(spec -> notes.add(((Map<?, ?>) spec).get("notes")));
        return notes;
    }

    private static Map<?, ?> docs(RespClient client) {
        return (Map<?, ?>) ask(client, "COMMAND", "DOCS");
    }

    private static Object ask(RespClient client, String... words) {
        return JavaReply.decode(client.call(words).getBytes(StandardCharsets.ISO_8859_1), RedisErrorException::new);
    }

    /** Returns commands and subcommands by name, because Redis lists subcommands in random order. */
    private static Map<String, Object> flat(Map<?, ?> docs) {
        Map<String, Object> flat = new LinkedHashMap<>();
        docs.forEach((name, said) -> {
            Map<Object, Object> facts = new LinkedHashMap<>((Map<?, ?>) said);
            if (facts.remove("subcommands") instanceof Map<?, ?> children) {
                flat.putAll(flat(children));
            }
            flat.put((String) name, facts.toString());
        });
        return flat;
    }
}
