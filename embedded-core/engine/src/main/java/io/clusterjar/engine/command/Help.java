package io.clusterjar.engine.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The {@code HELP} replies of container commands, with Redis' text. Rarely used, so the resource is not cached. */
public final class Help {
    private static final String RESOURCE = "help.txt";

    private Help() {}

    public static CallOutcome reply(Call call, String container) {
        List<String> lines = lines(container);
        Reply reply = call.reply();
        reply.array(lines.size() + 3);
        String name = call.args().text(0).toUpperCase(Locale.ROOT); // The container may have been renamed.
        reply.status(name + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
        lines.forEach(reply::status);
        reply.status("HELP");
        return reply.status("    Print this help.");
    }

    private static List<String> lines(String container) {
        List<String> lines = new ArrayList<>();
        try (InputStream in = Help.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new AssertionError("resource=" + RESOURCE + " is missing");
            }
            BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
            boolean inSection = false;
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (line.startsWith("[")) {
                    inSection = line.equals("[" + container + "]");
                } else if (inSection) {
                    lines.add(line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assert !lines.isEmpty() : container;
        return lines;
    }
}
