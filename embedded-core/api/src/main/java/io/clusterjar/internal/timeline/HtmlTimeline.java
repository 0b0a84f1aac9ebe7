package io.clusterjar.internal.timeline;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Renders a recording as a self-contained HTML page that embeds its style, scripts and data, and works offline. */
public final class HtmlTimeline {
    private static final String[] SCRIPTS = {"model.js", "draw.js", "ui.js"};

    private HtmlTimeline() {}

    public static String of(Recording recording) {
        return of(recording, JsonLines.of(recording));
    }

    /** Renders the page from a recording that has already been converted to JSON Lines. */
    public static String of(Recording recording, String jsonLines) {
        StringBuilder script = new StringBuilder();
        for (String part : SCRIPTS) {
            script.append(resource(part));
        }
        String[] pieces = resource("page.html").split("%(?=(?:TITLE|STYLE|RECORDING|GROUPS|SCRIPT)%)", -1);
        StringBuilder out = new StringBuilder(pieces[0]);
        for (int i = 1; i < pieces.length; i++) {
            String piece = pieces[i];
            int end = piece.indexOf('%');
            out.append(
                    switch (piece.substring(0, end)) {
                        case "TITLE" -> escaped(title(recording));
                        case "STYLE" -> resource("page.css");
                        case "RECORDING" -> jsonLines;
                        case "GROUPS" -> groups();
                        default -> script;
                    });
            out.append(piece, end + 1, piece.length());
        }
        return out.toString();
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
