package io.clusterjar.cli.support;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Opens the console in the user's browser.
 *
 * <p>The URL contains the token, and other users can read a command line. The browser therefore receives the path of an
 * owner-only page that redirects to the URL. {@link #close} deletes that page.
 */
public final class Browser implements AutoCloseable {
    private final Context context;
    private @Nullable Path page;

    private Browser(Context context) {
        this.context = context;
    }

    /** Opens the URL if there is a desktop. A failure is only a warning, because the caller also prints the URL. */
    public static Browser open(Context context, URI url) {
        requireNonNull(url, "url");
        Browser browser = new Browser(requireNonNull(context, "context"));
        List<String> launcher = launcher(context, System.getProperty("os.name"));
        if (!launcher.isEmpty()) {
            browser.launch(launcher, url);
        }
        return browser;
    }

    /** Returns the program that opens a file, with its arguments, or an empty list if there is no desktop. */
    static List<String> launcher(Context context, String osName) {
        Optional<String> chosen = context.variable("BROWSER");
        if (chosen.isPresent()) {
            return List.of(chosen.get());
        }
        String os = osName.toLowerCase(Locale.ROOT);
        if (os.startsWith("mac") || os.startsWith("windows")) {
            if (context.variable("SSH_CONNECTION").isPresent()) {
                return List.of();
            }
            return os.startsWith("mac") ? List.of("open") : List.of("rundll32", "url.dll,FileProtocolHandler");
        }
        boolean desktop = context.variable("DISPLAY")
                .or(() -> context.variable("WAYLAND_DISPLAY"))
                .isPresent();
        return desktop ? List.of("xdg-open") : List.of();
    }

    private void launch(List<String> launcher, URI url) {
        try {
            // A temporary file is readable only by its owner.
            Path file = Files.createTempFile("clusterjar-console-", ".html");
            page = file;
            Files.writeString(file, redirectPage(url));
            List<String> command = new ArrayList<>(launcher);
            command.add(file.toString());
            new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            context.err().println(Text.line("clusterjar: cannot start a browser; open the URL yourself: " + e));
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
