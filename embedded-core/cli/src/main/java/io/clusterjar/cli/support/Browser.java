package io.clusterjar.cli.support;

import static java.util.Objects.requireNonNull;

import io.clusterjar.runtime.os.OwnerOnly;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens the console in the user's browser.
 *
 * <p>The URL contains the token, and other users can read a command line. The browser therefore receives the path of an
 * owner-only page that redirects to the URL. {@link #close} deletes that page.
 */
public final class Browser implements AutoCloseable {
    private static final String PAGE_PREFIX = "clusterjar-console-";
    private static final String PLACEHOLDER = "%s";

    private final Context context;
    private @Nullable Path page;

    private Browser(Context context) {
        this.context = context;
    }

    /** Opens the URL if there is a desktop. A failure is only a warning, because the caller also prints the URL. */
    public static Browser open(Context context, URI url) {
        requireNonNull(url, "url");
        Browser browser = new Browser(requireNonNull(context, "context"));
        String osName = System.getProperty("os.name");
        List<List<String>> launchers = launchers(context, osName);
        if (!launchers.isEmpty()) {
            browser.launch(launchers, url, osName);
        }
        return browser;
    }

    /** Returns the commands that open a file, in the order to try them, or an empty list if there is no desktop. */
    static List<List<String>> launchers(Context context, String osName) {
        Optional<String> chosen = context.variable("BROWSER");
        if (chosen.isPresent()) {
            return Stream.of(chosen.get().split(File.pathSeparator))
                    .map(String::strip)
                    .filter(entry -> !entry.isEmpty())
                    // The path of a program may contain spaces.
                    .map(entry -> new File(entry).isFile() ? List.of(entry) : List.of(entry.split("\\s+")))
                    .toList();
        }
        String os = osName.toLowerCase(Locale.ROOT);
        if (os.startsWith("mac") || os.startsWith("windows")) {
            if (context.variable("SSH_CONNECTION").isPresent()) {
                return List.of();
            }
            return List.of(os.startsWith("mac") ? List.of("open") : List.of("rundll32", "url.dll,FileProtocolHandler"));
        }
        boolean desktop = context.variable("DISPLAY")
                .or(() -> context.variable("WAYLAND_DISPLAY"))
                .isPresent();
        return desktop ? List.of(List.of("xdg-open")) : List.of();
    }

    private void launch(List<List<String>> launchers, URI url, String osName) {
        try {
            Path file = createPage(osName);
            page = file;
            Files.writeString(file, redirectPage(url));
            startFirst(launchers, file.toString());
        } catch (IOException e) {
            context.err().println(Text.line("clusterjar: cannot start a browser; open the URL yourself: " + e));
        }
    }

    /** Creates an owner-only file. Sandboxed browsers on Linux can read neither /tmp nor hidden files. */
    private Path createPage(String osName) throws IOException {
        Optional<Path> home = context.variable("HOME")
                .filter(_ -> osName.startsWith("Linux"))
                .map(Path::of)
                .filter(directory -> Files.isDirectory(directory) && Files.isWritable(directory));
        return OwnerOnly.createTempFile(
                home.orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir"))), PAGE_PREFIX, ".html");
    }

    private static void startFirst(List<List<String>> launchers, String file) throws IOException {
        for (int i = 0; i < launchers.size(); i++) {
            List<String> command = new ArrayList<>(launchers.get(i));
            if (command.stream().noneMatch(word -> word.contains(PLACEHOLDER))) {
                command.add(PLACEHOLDER);
            }
            command.replaceAll(word -> word.replace(PLACEHOLDER, file));
            try {
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
                return;
            } catch (IOException e) {
                if (i == launchers.size() - 1) {
                    throw e;
                }
            }
        }
    }

    static String redirectPage(URI url) {
        // A URI cannot contain quotation marks or angle brackets.
        String link = url.toASCIIString().replace("&", "&amp;");
        return "<!doctype html><meta charset=\"utf-8\"><title>clusterjar</title>"
                + "<meta http-equiv=\"refresh\" content=\"0;url=" + link + "\">"
                + "<a href=\"" + link + "\">Open the clusterjar console</a>\n";
    }

    /** Deletes the redirect page. The browser stays open. */
    @Override
    public void close() {
        if (page != null) {
            try {
                Files.deleteIfExists(page);
            } catch (IOException e) {
                context.err().println(Text.line("clusterjar: cannot delete " + page + ": " + e));
            }
        }
    }
}
