package io.clusterjar.internal.timeline;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders a recording as a self-contained HTML page that embeds its style, scripts and data, and works offline. */
public final class HtmlTimeline {
    private static final String[] SCRIPTS = {"model.js", "draw.js", "ui.js"};

    private static final Pattern PLACEHOLDER = Pattern.compile("%([A-Z]+)%");

    private HtmlTimeline() {}

    public static String of(Recording recording) {
        return of(recording, JsonLines.of(recording));
    }

    /** Renders the page from a recording that has already been converted to JSON Lines. */
    public static String of(Recording recording, String jsonLines) {
        return page(Map.of(
                "TITLE", escaped(title(recording)),
                "STYLE", "<style>\n" + style() + "\n</style>",
                "BODY", "",
                "RECORDING", "\n" + jsonLines,
                "SCRIPT", "<script>\n" + script() + "\n</script>"));
    }

    /** Renders the compact page without a recording. It loads its script and styles from these URLs. */
    public static String frame(String scriptUrl, String... styleUrls) {
        StringBuilder links = new StringBuilder();
        for (String url : styleUrls) {
            links.append("<link rel=\"stylesheet\" href=\"").append(url).append("\">");
        }
        return page(Map.of(
                "TITLE", "Timeline",
                "STYLE", links.toString(),
                "BODY", " class=\"compact\"",
                "RECORDING", "",
                "SCRIPT", "<script src=\"" + scriptUrl + "\"></script>"));
    }

    /** Returns the page's JavaScript. */
    public static String script() {
        StringBuilder script = new StringBuilder();
        for (String part : SCRIPTS) {
            script.append(resource(part));
        }
        return script.toString();
    }

    /** Returns the page's CSS. */
    public static String style() {
        return resource("page.css");
    }

    private static String page(Map<String, String> parts) {
        return PLACEHOLDER
                .matcher(resource("page.html"))
                .replaceAll(name -> Matcher.quoteReplacement(
                        name.group(1).equals("GROUPS") ? groups() : Objects.requireNonNull(parts.get(name.group(1)))));
    }

    private static String title(Recording recording) {
        TestFailure failure = recording.failure();
        return failure == null ? recording.name() + " timeline" : failure.test();
    }

    private static String groups() {
        StringBuilder out = new StringBuilder();
        TimelineJsonWriter json = new TimelineJsonWriter(out).open();
        for (EventKind kind : EventKind.values()) {
            json.field(kind.label(), kind.group().label());
        }
        json.close();
        return out.toString();
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private static String resource(String name) {
        try (InputStream in = HtmlTimeline.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("Missing classpath resource io/clusterjar/internal/timeline/" + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
