package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.SafeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The texts of other servers in health, events and logs. */
class ForeignTextTest {
    @TempDir
    Path directory;

    @Test
    void shouldEscapeAndShortenTheErrorOfAnUpstream() throws IOException, InterruptedException {
        RecordedEvents events = new RecordedEvents();
        String error = "-WRONGPASS \u001b[2J\bforged" + "x".repeat(50_000) + " end\r\n";
        try (ServerSocket upstream = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                EdgeRedis edge = EdgeRedis.builder(directory)
                        .replicaOf(Upstream.at("127.0.0.1", upstream.getLocalPort())
                                .password("secret"))
                        .listener(events)
                        .start();
                Socket link = upstream.accept()) {
            BufferedReader in = new BufferedReader(new InputStreamReader(link.getInputStream(), ISO_8859_1));
            for (String line = in.readLine(); !line.equals("AUTH"); line = in.readLine()) {
                if (line.equals("PING")) {
                    link.getOutputStream().write("+PONG\r\n".getBytes(ISO_8859_1));
                }
            }
            link.getOutputStream().write(error.getBytes(ISO_8859_1));

            assertSafe(List.of(events.next(EdgeEvent.Type.LINK_DOWN).message()), 1);
            assertSafe(edge.health().reasons(), 1);
        }
        assertSafe(CapturedLog.lines(), 2); // the event, and the engine's own warning
    }

    private static void assertSafe(List<String> texts, int quotes) {
        assertThat(texts)
                .allSatisfy(text -> assertThat(text).hasSizeLessThan(1100).doesNotContainPattern("\\p{Cntrl}"));
        assertThat(texts)
                .filteredOn(text -> text.contains("\\x1b[2J\\x08forged") && text.endsWith("x end"))
                .hasSize(quotes);
    }

    @Test
    void shouldChangeOnlyWhatIsUnsafeOrTooLong() {
        String longest = "C:\\d\u00e4ta ".repeat(SafeText.MAX_CHARS / 8);
        String emojis = SafeText.line("a" + "\ud83d\ude00".repeat(SafeText.MAX_CHARS) + "b");

        assertThat(SafeText.line(longest)).isSameAs(longest).hasSize(SafeText.MAX_CHARS);
        assertThat(SafeText.line(longest + "!"))
                .contains(" [51 characters omitted] ")
                .endsWith(" !");
        assertThat(SafeText.line("a\nb\r\u009b\u202e")).isEqualTo("a\\nb\\x0d\\x9b\\u202e");
        assertThat(SafeText.line(emojis)).isSameAs(emojis);
        assertThat(emojis.codePoints()).noneMatch(c -> Character.getType(c) == Character.SURROGATE);
    }
}
