package io.clusterjar.control.http;

import io.clusterjar.Timeline;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The page of {@link Timeline#html()} without its recording, which the console shows in a frame. Its script and style
 * become separate files, because the content security policy forbids inline code. These files need no token, so they
 * must contain nothing of the deployment. Thread-safe.
 */
final class TimelineFrame {
    private static final String PAGE = "/timeline-frame.html";
    private static final String SCRIPT = "/timeline-page.js";
    private static final String STYLE = "/timeline-page.css";
    private static final Set<String> PATHS = Set.of(PAGE, SCRIPT, STYLE);

    private static final String TEMPLATE = """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <title>Timeline</title>
            <link rel="stylesheet" href="%s">
            <link rel="stylesheet" href="/panels/timeline-frame.css">
            </head>
            <body class="compact">%s
            <script type="application/jsonl" id="recording"></script>
            <script type="application/json" id="groups">%s</script>
            <script src="%s"></script>
            </body>
            </html>
            """;

    private final Supplier<String> timelineHtml;
    private @Nullable Map<String, Reply.Text> files;

    /** Creates the frame. {@code timelineHtml} is called once, at the first request. */
    TimelineFrame(Supplier<String> timelineHtml) {
        this.timelineHtml = timelineHtml;
    }

    /** Returns the file at a path, or empty if the path is not one of the frame's. */
    Optional<Reply.Text> read(String path) {
        return PATHS.contains(path) ? Optional.ofNullable(files().get(path)) : Optional.empty();
    }

    private synchronized Map<String, Reply.Text> files() {
        if (files == null) {
            // The page escapes "<" in its title and recording, so no data can imitate one of these tags.
            String html = timelineHtml.get();
            String markup = between(html, "<body>", "<script");
            String groups = between(html, "<script type=\"application/json\" id=\"groups\">", "</script>");
            files = Map.of(
                    PAGE, new Reply.Text("text/html", TEMPLATE.formatted(STYLE, markup, groups, SCRIPT)),
                    SCRIPT, new Reply.Text("text/javascript", between(html, "<script>", "</script>")),
                    STYLE, new Reply.Text("text/css", between(html, "<style>", "</style>")));
        }
        return files;
    }

    private static String between(String html, String opening, String closing) {
        int start = html.indexOf(opening);
        int end = start < 0 ? -1 : html.indexOf(closing, start + opening.length());
        if (end < 0) {
            throw new IllegalStateException("The timeline page has no " + opening + " followed by " + closing
                    + "; clusterjar-core and clusterjar-control must have the same version");
        }
        return html.substring(start + opening.length(), end);
    }
}
