package io.clusterjar.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OptionalProgram;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvSource({
        "Linux, HOME, ''",
        "Linux, DISPLAY, xdg-open",
        "Linux, WAYLAND_DISPLAY, xdg-open",
        "Linux, BROWSER, value",
        "Mac OS X, HOME, open",
        "Mac OS X, SSH_CONNECTION, ''",
        "Windows 11, HOME, 'rundll32 url.dll,FileProtocolHandler'"
    })
    void shouldSelectALauncherOnlyWhenThereIsADesktop(String os, String variable, String launcher) {
        assertThat(Browser.launchers(context(Map.of(variable, "value")), os).stream()
                        .flatMap(List::stream)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(launcher);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell and named pipes")
    void shouldPassAPrivatePageInsteadOfTheTokenWhenItStartsTheBrowser(@TempDir Path directory) throws Exception {
        Path pipe = directory.resolve("arguments");
        assertThat(new ProcessBuilder(OptionalProgram.MKFIFO.require().toString(), pipe.toString())
                        .start()
                        .waitFor())
                .isZero();
        Path program = Files.writeString(directory.resolve("browser"), "#!/bin/sh\necho \"$@\" > '" + pipe + "'\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));

        Browser browser = Browser.open(
                context(Map.of(
                        "BROWSER", directory.resolve("missing") + ":" + program + " %s", "HOME", directory.toString())),
                URI.create("http://console.invalid/#token=secret"));
        assertThat(err.toString(UTF_8)).isEmpty();
        Path page = Path.of(Files.readString(pipe).strip());

        assertThat(page.toString()).doesNotContain("secret");
        assertThat(page.startsWith(directory)).isEqualTo(OS.LINUX.isCurrentOs());
        assertThat(page).content().contains("url=http://console.invalid/#token=secret");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(page)))
                .isEqualTo("rw-------");
        browser.close();
        assertThat(page).doesNotExist();
    }

    @Test
    void shouldWarnWhenTheBrowserIsMissing(@TempDir Path directory) {
        Browser.open(
                        context(Map.of("BROWSER", directory.resolve("missing").toString())),
                        URI.create("http://console.invalid/"))
                .close();

        assertThat(err.toString(UTF_8)).contains("cannot start a browser; open the URL yourself");
    }

    private Context context(Map<String, String> environment) {
        PrintStream stream = new PrintStream(err, true, UTF_8);
        return new Context(stream, stream, environment);
    }
}
