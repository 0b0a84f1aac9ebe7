package io.clusterjar.engine.command;

import io.clusterjar.engine.profile.ServerProfile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The {@code HELP} replies of container commands. Rarely used, so the resources are not cached. */
public final class Help {
    private static final String RESOURCE = "help.txt";
    private static final String ADDED_RESOURCE = "help-added.txt";

    private Help() {}

    public static CallOutcome reply(Call call, String container) {
        List<String> lines = lines(RESOURCE, container::equals);
        if (call.profile() != ServerProfile.REDIS_7_2) {
            CommandCatalogue catalogue = CommandCatalogue.of(call.profile());
            lines.addAll(lines(ADDED_RESOURCE, id -> id.startsWith(container + "_") && catalogue.find(id) != null));
        }
        assert !lines.isEmpty() : container;
        Reply reply = call.reply();
        reply.array(lines.size() + 3);
        String name = call.args().text(0).toUpperCase(Locale.ROOT); // The container may have been renamed.
        reply.status(name + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
        lines.forEach(reply::status);
        reply.status("HELP");
        return reply.status("    Print this help.");
    }

    private static List<String> lines(String resource, Predicate<String> sections) {
        List<String> lines = new ArrayList<>();
        try (InputStream in = Help.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new AssertionError("resource=" + resource + " is missing");
            }
            BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
            boolean inSection = false;
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (line.startsWith("[")) {
                    inSection = sections.test(line.substring(1, line.length() - 1));
                } else if (inSection) {
                    lines.add(line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }
}
