package io.clusterjar.control.http;

import io.clusterjar.control.session.ApiException;
import io.clusterjar.internal.timeline.HtmlTimeline;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The static files of the console. The timeline's page is shown in a frame, with its script and style as separate
 * files, because the content security policy forbids inline code. These files need no token, so they must contain
 * nothing of the deployment.
 */
final class ConsoleFiles {
    private static final String ROOT = "/io/clusterjar/control/console";
    private static final String TIMELINE_SCRIPT = "/timeline-page.js";
    private static final String TIMELINE_STYLE = "/timeline-page.css";

    /** No segment can start with a dot or contain an escape, so a path cannot leave the root. */
    private static final Pattern FILE = Pattern.compile("(?:/[\\w-][\\w.-]{0,63}){1,4}\\.(html|js|css|svg)");

    private static final Map<String, String> MEDIA_TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private ConsoleFiles() {}

    static Reply.Text read(String rawPath) throws IOException {
        return switch (rawPath) {
            case "/timeline-frame.html" ->
                new Reply.Text(
                        "text/html", HtmlTimeline.frame(TIMELINE_SCRIPT, TIMELINE_STYLE, "/panels/timeline-frame.css"));
            case TIMELINE_SCRIPT -> new Reply.Text("text/javascript", HtmlTimeline.script());
            case TIMELINE_STYLE -> new Reply.Text("text/css", HtmlTimeline.style());
            default -> resource(rawPath.equals("/") ? "/index.html" : rawPath);
        };
    }

    private static Reply.Text resource(String path) throws IOException {
        Matcher file = FILE.matcher(path);
        try (InputStream in = file.matches() ? ConsoleFiles.class.getResourceAsStream(ROOT + path) : null) {
            if (in == null) {
                throw ApiException.notFound("There is no file " + ApiException.quote(path) + "; the API is under /v1");
            }
            return new Reply.Text(
                    Objects.requireNonNull(MEDIA_TYPES.get(file.group(1))),
                    new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
