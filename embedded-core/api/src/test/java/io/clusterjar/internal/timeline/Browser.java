package io.clusterjar.internal.timeline;

import io.clusterjar.testing.OptionalProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A headless browser that returns the DOM of a page after its scripts have run. */
final class Browser {
    private static final long TIMEOUT_SECONDS = 120;

    private final Path executable;
    private final Path directory;

    private Browser(Path executable, Path directory) {
        this.executable = executable;
        this.directory = directory;
    }

    /** Returns the installed browser, or skips the test if there is none. */
    static Browser orSkip(Path directory) {
        return new Browser(OptionalProgram.BROWSER.require(), directory);
    }

    /**
     * Opens the page from a file and runs a script in it.
     *
     * @param script must end with a {@code return} of a value that can be serialised as JSON
     */
    Page open(String html, String script) throws IOException, InterruptedException {
        String guard = "<script>window.wrong = []; onerror = (m, s, line) => { wrong.push(m + ' in line ' + line); "
                + "};</script>";
        String probe = """
                <script>addEventListener('load', () => setTimeout(() => {
                  let answer; try { answer = (() => { %s })(); } catch (e) { wrong.push(String(e)); }
                  const p = document.createElement('pre'); p.id = 'answer'; p.textContent = JSON.stringify({answer, wrong}); document.body.append(p);
                }, 300));</script>
                """.formatted(script);
        Path file = Files.writeString(
                directory.resolve("page.html"),
                html.replace("<head>", "<head>" + guard).replace("</body>", probe + "</body>"));
        return new Page(dump(file));
    }

    private String dump(Path file) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(executable.toString()));
        command.addAll(List.of(
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--window-size=1400,800",
                "--virtual-time-budget=4000",
                "--user-data-dir=" + directory.resolve("profile"),
                "--dump-dom",
                file.toUri().toString()));
        Path dom = directory.resolve("dom.html");
        Process process = new ProcessBuilder(command)
                .redirectOutput(dom.toFile())
                .redirectError(directory.resolve("log").toFile())
                .start();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError(executable + " did not end within " + TIMEOUT_SECONDS + " s");
        }
        return Files.readString(dom, StandardCharsets.UTF_8);
    }

    record Page(String dom) {
        /** Returns the script's result and any JavaScript errors, as JSON. */
        String answer() {
            Matcher answer = Pattern.compile("<pre id=\"answer\">(.*?)</pre>", Pattern.DOTALL)
                    .matcher(dom);
            if (!answer.find()) {
                throw new AssertionError(
                        "the script did not come to its end: " + dom.substring(0, Math.min(400, dom.length())));
            }
            return answer.group(1).replace("&gt;", ">").replace("&lt;", "<").replace("&amp;", "&");
        }

        /** Returns the value of a {@code data-} attribute of the body. */
        long number(String name) {
            Matcher value =
                    Pattern.compile("<body[^>]* data-" + name + "=\"(\\d+)\"").matcher(dom);
            if (!value.find()) {
                throw new AssertionError("the page says nothing of " + name);
            }
            return Long.parseLong(value.group(1));
        }
    }
}
