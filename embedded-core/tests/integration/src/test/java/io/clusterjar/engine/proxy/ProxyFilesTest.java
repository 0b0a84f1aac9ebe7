package io.clusterjar.engine.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.Predixy;
import io.clusterjar.Twemproxy;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.util.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Proxy configuration files on disk: encodings, includes and errors. */
class ProxyFilesTest {
    private static final String POOL = "StandaloneServerPool {\nGroup a {\n+ 127.0.0.1:1\n}\n}\n";

    @TempDir
    private Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Path write(String text, String charset, boolean bom, String lineEnd) throws IOException {
        String content = (bom ? "\uFEFF" : "")
                + text.replace("\n", lineEnd.replace("CR", "\r").replace("LF", "\n"));
        return Files.writeString(directory.resolve("proxy.conf"), content, Charset.forName(charset));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true, CRLF", "UTF-16LE, true, CRLF", "UTF-16BE, true, LF", "ISO-8859-1, false, CR"})
    void shouldServeWhenAFileHasAnotherEncodingOrLineEnd(String charset, boolean bom, String end) throws IOException {
        String yaml = "a:\n  listen: 127.0.0.1:0 # Jos\u00e9\n  redis: true\n  servers:\n  - 127.0.0.1:1:1\n";
        Twemproxy twemproxy = Twemproxy.config(write(yaml, charset, bom, end));
        Predixy predixy = Predixy.config(write(POOL + "# Jos\u00e9\n", charset, bom, end));

        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                LocalClient first = redis.proxy(twemproxy).client();
                LocalClient second = redis.proxy(predixy.port(0)).client()) {
            first.set("k", "v");
            assertThat(second.get("k")).isEqualTo("v");
        }
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1, ISO-8859-1", "UTF-8, UTF-8", "UTF-16, UTF-8"})
    void shouldCompareAndSendTheBytesOfAPasswordWhenItIsNotAscii(String ofFile, String onWire) throws IOException {
        String text = "Authority {\nAuth \"s\u00e9cret\" {\nMode write\n}\n}\n"
                + POOL.replace("Group", "Password s\u00e9cret\nGroup");
        Predixy predixy = Predixy.config(write(text, ofFile, false, "LF")).port(0);
        byte[] password = "s\u00e9cret".getBytes(Charset.forName(onWire));

        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                LocalClient direct = redis.initialMaster().client()) {
            direct.executeBytes(Bytes.utf8("CONFIG"), Bytes.utf8("SET"), Bytes.utf8("requirepass"), password);
            try (LocalClient client = redis.proxy(predixy).client()) {
                client.executeBytes(Bytes.utf8("AUTH"), password);
                client.set("k", "v");
                assertThat(client.get("k")).isEqualTo("v");
            }
        }
    }

    @Test
    void shouldNameTheLineWhenAValueIsNotUtf8() throws IOException {
        Path yaml = write("a:\n  redis_auth: s\u00e9cret\n", "windows-1252", false, "LF");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Twemproxy.config(yaml))
                .withMessageContaining("proxy.conf:2: pool a: redis_auth is not valid UTF-8");

        Path conf = write("Name Jos\u00e9\n" + POOL, "windows-1252", false, "LF");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Predixy.config(conf))
                .withMessageContaining("proxy.conf:1: Name is not valid UTF-8");
    }

    @Test
    void shouldResolveAnIncludeAgainstTheIncludingFileWhenIncludesAreNested() throws IOException {
        write("pool.conf", "NotThisOne 1\n");
        write("conf/all.conf", "Include pool.conf\n");
        write("conf/pool.conf", POOL);
        Predixy predixy = Predixy.config(write("predixy.conf", "Include conf/all.conf\n"));

        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                LocalClient client = redis.proxy(predixy.port(0)).client()) {
            client.set("k", "v");
            assertThat(redis.client().get("k")).isEqualTo("v");
        }
    }

    @Test
    void shouldNameTheIncludeLineWhenItFormsACycleOrItsFileIsMissing() throws IOException {
        Path top = write("predixy.conf", "Include conf/a.conf\n");
        Path included = write("conf/a.conf", "Name a\nInclude ../predixy.conf\n");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Predixy.config(top))
                .withMessageStartingWith(included + ":2: include cycle: " + top + " -> " + included + " -> ");

        Files.delete(included);
        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(() -> Predixy.config(top))
                .withMessage(top + ":1: cannot read " + included + ": No such file or directory");
    }

    @Test
    void shouldNameTheFileWhenItIsInvalidOrTooLarge() throws IOException {
        Path file = Files.writeString(directory.resolve("shop.yml"), "a:\n  hash:\n", StandardCharsets.UTF_16);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Twemproxy.config(file))
                .withMessage(file + ":2: pool a: hash has no value");

        try (RandomAccessFile large = new RandomAccessFile(file.toFile(), "rw")) {
            large.setLength(ConfigSource.MAX_BYTES + 1L);
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Twemproxy.config(file))
                .withMessageStartingWith(file + " exceeds the size limit");
    }
}
