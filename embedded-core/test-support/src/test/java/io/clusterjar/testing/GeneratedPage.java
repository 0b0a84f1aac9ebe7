package io.clusterjar.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks a generated documentation page. {@code -Dclusterjar.test.write=true} regenerates it. */
public final class GeneratedPage {
    private GeneratedPage() {}

    /** Asserts that {@code docs/name} contains exactly {@code text}. */
    public static void check(String name, String text) throws IOException {
        Path page = Repository.ROOT.resolve("docs").resolve(name);
        if (Boolean.getBoolean("clusterjar.test.write")) {
            Files.writeString(page, text);
        }
        assertThat(Files.exists(page) ? Files.readString(page) : "")
                .as("docs/%s, regenerate it with -Dclusterjar.test.write=true", name)
                .isEqualTo(text);
    }
}
