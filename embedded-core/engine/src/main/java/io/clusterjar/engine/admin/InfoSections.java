package io.clusterjar.engine.admin;

import io.clusterjar.engine.core.Connection;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The {@code INFO} sections of one node. Other packages replace ({@link #set}) or extend ({@link #add}) them. */
public final class InfoSections {
    /** The sections in output order. */
    public enum Name {
        SERVER("Server", true),
        CLIENTS("Clients", true),
        MEMORY("Memory", true),
        PERSISTENCE("Persistence", true),
        THREADS("Threads", true),
        STATS("Stats", true),
        REPLICATION("Replication", true),
        CPU("CPU", true),
        HOTKEYS("Hotkeys", true),
        MODULES("Modules", true),
        COMMANDSTATS("Commandstats", false),
        ERRORSTATS("Errorstats", true),
        LATENCYSTATS("Latencystats", false),
        CLUSTER("Cluster", true),
        KEYSPACE("Keyspace", true),
        /** Not a default section, because it visits every key. */
        KEYSIZES("Keysizes", false);

        private final String title;
        private final boolean byDefault;

        Name(String title, boolean byDefault) {
            this.title = title;
            this.byDefault = byDefault;
        }

        private boolean isInEveryVersion() {
            return this != THREADS && this != HOTKEYS && this != KEYSIZES;
        }
    }

    private final EngineCommands server;
    private final Map<Name, InfoSection> replacements = new HashMap<>();
    private final Map<Name, List<InfoSection>> additions = new HashMap<>();
    private final Map<String, Supplier<Map<String, Map<String, String>>>> modules = new LinkedHashMap<>(0);

    InfoSections(EngineCommands server) {
        this.server = server;
    }

    /** Replaces the content of a section. */
    public void set(Name name, InfoSection section) {
        replacements.put(name, section);
        additions.remove(name);
    }

    /** Appends to a section. */
    public void add(Name name, InfoSection section) {
        additions.computeIfAbsent(name, _ -> new ArrayList<>()).add(section);
    }

    /**
     * Renders the named sections for a client, or the default sections if none is named. Names are case-insensitive.
     */
    public String render(List<String> requested, Connection client) {
        Set<Name> chosen = EnumSet.noneOf(Name.class);
        if (requested.isEmpty()) {
            choose(chosen, false);
        }
        for (String arg : requested) {
            switch (arg.toLowerCase(Locale.ROOT)) {
                case "default" -> choose(chosen, false);
                case "all", "everything" -> choose(chosen, true);
                default -> {
                    for (Name name : Name.values()) {
                        if (name.title.equalsIgnoreCase(arg)) {
                            chosen.add(name);
                        }
                    }
                }
            }
        }
        InfoText text = new InfoText(client);
        for (Name name : chosen) {
            InfoSection replacement = replacements.get(name);
            if (!name.isInEveryVersion() && replacement == null && !additions.containsKey(name)) {
                continue; // a section of a later version
            }
            text.title(name.title);
            if (replacement == null) {
                server.engineInfo().write(name, text);
            } else {
                replacement.writeInfo(text);
            }
            for (InfoSection part : additions.getOrDefault(name, List.of())) {
                part.writeInfo(text);
            }
        }
        if (!modules.isEmpty()) {
            writeModules(
                    requested.stream().map(arg -> arg.toLowerCase(Locale.ROOT)).toList(), text);
        }
        return text.toString();
    }

    /** Adds a module's sections, as fields by title. They appear only on request, as in Redis. */
    public void addModule(String name, Supplier<Map<String, Map<String, String>>> sections) {
        modules.put(name.toLowerCase(Locale.ROOT), sections);
    }

    private void writeModules(List<String> requested, InfoText text) {
        if (requested.isEmpty()) {
            return;
        }
        boolean all = requested.contains("everything") || requested.contains("modules");
        modules.forEach((name, sections) -> sections.get().forEach((title, fields) -> {
            if (all || requested.contains(name) || requested.contains(title.toLowerCase(Locale.ROOT))) {
                text.title(title);
                fields.forEach(text::add);
            }
        }));
    }

    private static void choose(Set<Name> chosen, boolean all) {
        for (Name name : Name.values()) {
            if (all || name.byDefault) {
                chosen.add(name);
            }
        }
    }
}
