package io.clusterjar.engine.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.engine.util.Bytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigSourceTest {
    private static final String TEXT = "port 1\n\nrequirepass s\u00e9cret\u2026\n";

    static Stream<Arguments> encodings() {
        return Stream.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")
                .flatMap(charset -> Stream.of("", "\uFEFF")
                        .flatMap(bom -> Stream.of("\n", "\r\n", "\r").map(end -> Arguments.of(charset, bom, end))));
    }

    private static ConfigSource decode(String bytes) {
        return ConfigSource.decode("a.conf", Bytes.latin1(bytes));
    }

    @ParameterizedTest
    @MethodSource("encodings")
    void shouldDecodeToTheSameTextAndEncodeToTheSameBytesWhenTheEncodingDiffers(
            String charset, String bom, String end) {
        byte[] content = (bom + TEXT.replace("\n", end)).getBytes(Charset.forName(charset));

        ConfigSource source = ConfigSource.decode("a.conf", content);

        assertThat(source.text()).isEqualTo(Bytes.toByteString(TEXT));
        assertThat(source.encode(source.text())).isEqualTo(content);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "#", "\u00e9", "# \u00e9\u0085\nrequirepass \u00c3\u00a9\n", "requirepass \"a\r\"\n"})
    void shouldKeepEveryByteWhenTheFileHasASingleByteEncoding(String bytes) {
        ConfigSource source = decode(bytes);

        assertThat(source.text()).isEqualTo(bytes);
        assertThat(source.encode(bytes)).isEqualTo(Bytes.latin1(bytes));
    }

    @Test
    void shouldDropMarksAndPaddingWhenFilesWereConcatenated() {
        assertThat(decode("a 1\r\n\u00ef\u00bb\u00bfb 2\n\u001a\0\0").lines()).containsExactly("a 1", "b 2");
        assertThat(decode("# a\rb 2\rc 3\n").lines()).containsExactly("# a", "b 2", "c 3");
    }

    @Test
    void shouldEncodePlainBytesWhenUtf16CannotRepresentTheContent() {
        ConfigSource source = ConfigSource.decode("a.conf", "a 1\n".getBytes(StandardCharsets.UTF_16));

        assertThat(source.encode("a \u00ff\n")).isEqualTo(Bytes.latin1("a \u00ff\n"));
    }

    @Test
    void shouldNameTheCauseWhenTheContentIsNotText() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> decode("a 1\nb\0 \0002\0\n"))
                .withMessage("a.conf:2: the line contains a NUL byte; the file is binary or mixes encodings");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> decode("\u00ff\u00fea\0b"))
                .withMessageStartingWith("a.conf starts as UTF-16LE but is not valid in that encoding");
    }

    @Test
    void shouldRefuseAFileWhenItExceedsTheSizeLimit() {
        byte[] content = new byte[ConfigSource.MAX_BYTES + 1];
        Arrays.fill(content, (byte) '#');

        assertThat(ConfigSource.decode("a.conf", Arrays.copyOf(content, ConfigSource.MAX_BYTES))
                        .lines())
                .hasSize(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ConfigSource.decode("a.conf", content))
                .withMessage("a.conf exceeds the size limit for configuration files of 16777216 bytes");
    }
}
