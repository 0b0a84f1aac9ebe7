package io.clusterjar.engine.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class AofManifestTest {
    private static final String FILE = "dir/appendonly.aof.manifest";

    private static AofManifest parse(String text) {
        return AofManifest.parse(text.getBytes(StandardCharsets.UTF_8), FILE);
    }

    private static String text(AofManifest manifest) {
        return new String(manifest.text(), StandardCharsets.UTF_8);
    }

    @Test
    void shouldTrackFilesAcrossRewrites() {
        AofManifest manifest = AofManifest.EMPTY.withBase("log", true, 0).withIncrement("log", false);
        assertThat(text(manifest)).isEqualTo("file log.1.base.rdb seq 1 type b\nfile log.1.incr.aof seq 1 type i\n");
        manifest = manifest.withIncrement("log", false).withBase("log", false, 1);
        assertThat(text(manifest)).isEqualTo("""
                        file log.2.base.aof seq 2 type b
                        file log.1.base.rdb seq 1 type h
                        file log.1.incr.aof seq 1 type h
                        file log.2.incr.aof seq 2 type i
                        """);
        assertThat(parse(text(manifest))).isEqualTo(manifest);
        assertThat(text(manifest.withoutHistory()))
                .isEqualTo("file log.2.base.aof seq 2 type b\nfile log.2.incr.aof seq 2 type i\n");
    }

    /** Otherwise the new file would be deleted together with the history file. */
    @Test
    void shouldNotReuseIncrementNames() {
        AofManifest manifest = AofManifest.EMPTY.withIncrement("log", false).withBase("log", true, 0);
        assertThat(manifest.increments()).isEmpty();
        for (AofManifest known : List.of(
                manifest,
                parse(text(manifest)),
                manifest.withoutHistory(),
                AofManifest.EMPTY.withMinLastIncrement(1))) {
            assertThat(known.withIncrement("log", false).newestIncrement().name())
                    .isEqualTo("log.2.incr.aof");
        }
    }

    @Test
    void shouldKeepNamesThatNeedQuotes() {
        AofManifest manifest = AofManifest.EMPTY.withIncrement("my \"log\" ü\n", false);
        assertThat(text(manifest)).isEqualTo("file \"my \\\"log\\\" \\xc3\\xbc\\x0a.1.incr.aof\" seq 1 type i\n");
        assertThat(parse(text(manifest))).isEqualTo(manifest);
    }

    @Test
    void shouldIgnoreCommentsAndUnknownFields() {
        AofManifest manifest = parse("# a remark\nfile a seq 3 type i more of\n");
        assertThat(manifest.newestIncrement()).isEqualTo(new AofManifest.Part("a", 3));
    }
}
