package io.clusterjar.internal.deployment;

import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.LaterCommands;
import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.LaterRelease;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains which version or module has a command, option or parameter that a node has rejected. An instance serves one
 * report and is not thread-safe.
 */
final class VersionHints {
    /** The tokens in the {@code arguments} field of a catalogue entry. */
    private static final Pattern TOKEN = Pattern.compile(",=([^ ,()]+)");

    private final Map<ServerProfile, Map<String, CommandSpec>> commands = new EnumMap<>(ServerProfile.class);
    private final Map<ServerProfile, ServerConfig> configs = new EnumMap<>(ServerProfile.class);
    private final LoadedModules modules;

    VersionHints(LoadedModules modules) {
        this.modules = modules;
    }

    /** Returns a hint if the request failed because the profile lacks a part of it. */
    Optional<String> explain(ServerProfile profile, List<String> request) {
        List<String> words =
                request.stream().map(word -> word.toLowerCase(Locale.ROOT)).toList();
        Optional<LaterRelease> later = LaterCommands.releaseOf(profile, words.get(0));
        if (later.isPresent()) {
            String name = commandName(words);
            return Optional.of(explainLater(display(name), profile, later.get(), other -> find(other, name) != null));
        }
        if (KnownModule.ofCommand(words.get(0)) != null) {
            return modules.explainMissing(words.get(0));
        }
        String name = commandName(words);
        CommandSpec spec = find(profile, name);
        if (spec == null) {
            return hint(display(name), profile, other -> find(other, name) != null);
        }
        if (name.equals("config|set")) {
            return explainParameters(profile, words);
        }
        return explainOptions(profile, spec, words).or(() -> explainSyntax(profile, words));
    }

    /** The other server can have the subject already, but the user's own comes first. */
    private static String explainLater(
            String subject, ServerProfile profile, LaterRelease release, Predicate<ServerProfile> has) {
        return subject + " is not in " + profile.id() + ". It is first available in " + release
                + ", which clusterjar does not emulate. Run the test on that server with -D" + NodeEngine.PROPERTY
                + "=process"
                + Stream.of(ServerProfile.values())
                        .filter(has)
                        .findFirst()
                        .map(other -> ". ServerVersion." + other.name() + " also has it")
                        .orElse("");
    }

    /** Returns {@code container|sub} if any version has that subcommand, otherwise the first word. */
    private String commandName(List<String> words) {
        String subcommand = words.size() > 1 ? words.get(0) + "|" + words.get(1) : "";
        return Stream.of(ServerProfile.values()).anyMatch(profile -> find(profile, subcommand) != null)
                ? subcommand
                : words.get(0);
    }

    private Optional<String> explainParameters(ServerProfile profile, List<String> words) {
        for (int i = 2; i < words.size(); i += 2) {
            String name = words.get(i);
            Optional<LaterRelease> later = LaterRelease.ofDirective(name);
            if (later.isPresent()) {
                return later.map(release -> explainLater("The parameter " + name, profile, release, _ -> false));
            }
            KnownModule owner = KnownModule.ofParameter(name);
            if (owner != null && !modules.has(owner.id())) {
                return Optional.of(LoadedModules.notLoaded("The parameter " + name, owner));
            }
            Optional<String> hint = hint(
                    "The parameter " + name,
                    profile,
                    other -> configs.computeIfAbsent(other, ServerConfig::redisDefaults)
                                    .find(name)
                            != null);
            if (hint.isPresent()) {
                return hint;
            }
        }
        return Optional.empty();
    }

    private Optional<String> explainOptions(ServerProfile profile, CommandSpec spec, List<String> words) {
        for (int i = spec.name().contains("|") ? 2 : spec.singleKeyIndex() + 1; i < words.size(); i++) {
            String option = display(words.get(i));
            String subject = "The option " + option + " of " + display(spec.name());
            Predicate<ServerProfile> has = other -> hasOption(find(other, spec.name()), option);
            Optional<String> hint = LaterRelease.ofOption(profile, spec.name(), option)
                    .filter(release -> release.isBestAdvice(profile, has))
                    .map(release -> explainLater(subject, profile, release, has))
                    .or(() -> hint(subject, profile, has));
            if (hint.isPresent()) {
                return hint;
            }
        }
        return Optional.empty();
    }

    /** Covers the new forms that have no token in the catalogues. */
    private static Optional<String> explainSyntax(ServerProfile profile, List<String> words) {
        if (words.get(0).equals("xread") && words.contains("+")) {
            return hint("The ID + of XREAD", profile, other -> other != ServerProfile.REDIS_7_2);
        }
        if (words.get(0).equals("bitcount") && words.size() == 3) {
            return hint("BITCOUNT with a start and no end", profile, ServerProfile::isValkey);
        }
        return Optional.empty();
    }

    private static boolean hasOption(@Nullable CommandSpec spec, String option) {
        return spec != null
                && spec.documentation().stream()
                        .filter(line -> line.startsWith("arguments:"))
                        .flatMap(line -> TOKEN.matcher(line).results())
                        .anyMatch(token -> token.group(1).equals(option));
    }

    private @Nullable CommandSpec find(ServerProfile profile, String name) {
        return commands.computeIfAbsent(profile, VersionHints::commandsByName).get(name);
    }

    private static Map<String, CommandSpec> commandsByName(ServerProfile profile) {
        Map<String, CommandSpec> byName = new LinkedHashMap<>();
        CommandCatalogue.of(profile).specs().forEach(spec -> byName.putIfAbsent(spec.name(), spec));
        return byName;
    }

    /** Names the first Redis and the first Valkey version that have the subject, the node's own product first. */
    private static Optional<String> hint(String subject, ServerProfile current, Predicate<ServerProfile> has) {
        if (has.test(current)) {
            return Optional.empty();
        }
        List<ServerProfile> first = new ArrayList<>();
        for (boolean valkey : new boolean[] {current.isValkey(), !current.isValkey()}) {
            Stream.of(ServerProfile.values())
                    .filter(profile -> profile.isValkey() == valkey && has.test(profile))
                    .findFirst()
                    .ifPresent(first::add);
        }
        return first.stream()
                .findFirst()
                .map(suggested -> subject + " is not in " + current.id()
                        + ". It is first available in "
                        + first.stream().map(ServerProfile::id).collect(Collectors.joining(" and "))
                        + ". Set the version to ServerVersion." + suggested.name()
                        + ", or leave it unset and run with -D"
                        + ServerVersion.PROPERTY + "=" + suggested.id());
    }

    /** Returns a command or option name as clients write it. */
    static String display(String name) {
        return name.replace('|', ' ').toUpperCase(Locale.ROOT);
    }
}
