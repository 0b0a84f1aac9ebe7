package io.clusterjar.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SecondWordsTest {
    private static final String PIPELINE =
            "*2\r\n$3\r\nGET\r\n$1\r\na\r\n*3\r\n$3\r\nSET\r\n$2\r\nbb\r\n$11\r\n*2\r\n$3\r\nGET\r\n*2\r\n$3\r\nGET\r\n$0\r\n\r\n";

    private final RequestParser parser = new RequestParser();
    private final SecondWords words = new SecondWords();

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Parses the first request and returns the lookahead keys. The list is empty if no request follows. */
    private List<String> seen(byte[] stream, int length) {
        parser.feed(stream, 0, length);
        parser.next();
        List<String> seen = new ArrayList<>();
        if (parser.showNext(words)) {
            for (int i = 0; i < words.count(); i++) {
                int offset = words.offsets()[i];
                seen.add(new String(words.buffer(), offset, words.lengths()[i], StandardCharsets.ISO_8859_1));
            }
        }
        return seen;
    }

    @Test
    void shouldSeeTheKeysOfAPipelineFromTheRequestOnThatWasRead() {
        byte[] stream = bytes(PIPELINE);
        assertThat(seen(stream, stream.length)).containsExactly("a", "bb", "");
    }

    @Test
    void shouldSeeOnlyWhatHasComeWhole() {
        byte[] stream = bytes(PIPELINE);
        int first = PIPELINE.indexOf("*3");
        int second = PIPELINE.lastIndexOf("*2");
        for (int length = first + 1; length < stream.length; length++) {
            assertThat(new SecondWordsTest().seen(stream, length))
                    .as("%d bytes", length)
                    .isEqualTo(length < second ? List.of("a") : List.of("a", "bb"));
        }
        assertThat(seen(stream, first)).as("nothing comes after it").isEmpty();
    }

    @Test
    void shouldEndAtWhatIsNoPlainRequest() {
        String get = "*2\r\n$3\r\nGET\r\n$1\r\na\r\n";
        String longKey = "*2\r\n$3\r\nGET\r\n$2000\r\n" + "k".repeat(2000) + "\r\n";
        for (String other : List.of("PING\r\n", "*1\r\n$4\r\nPING\r\n", "*10\r\n$4\r\nMGET\r\n", longKey)) {
            byte[] stream = bytes(get + other + get);
            assertThat(new SecondWordsTest().seen(stream, stream.length))
                    .as(other)
                    .containsExactly("a");
        }
    }

    @Test
    void shouldLookNoFurtherWhenTwoNameTheSame() {
        byte[] stream = bytes("*3\r\n$5\r\nLPUSH\r\n$1\r\na\r\n$1\r\nb\r\n".repeat(5));
        assertThat(seen(stream, stream.length)).containsExactly("a");
    }

    @Test
    void shouldSurviveWhateverComes() {
        Random random = new Random(1);
        String parts = "*$\r\n0123456789-a";
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder(PIPELINE);
            for (int change = random.nextInt(8); change >= 0; change--) {
                text.setCharAt(random.nextInt(text.length()), parts.charAt(random.nextInt(parts.length())));
            }
            byte[] stream = bytes(text.toString());
            int end = random.nextInt(stream.length + 1);
            words.look(stream, random.nextInt(end + 1), end);
            for (int word = 0; word < words.count(); word++) {
                assertThat(words.lengths()[word]).isBetween(0, end - words.offsets()[word]);
            }
        }
    }
}
