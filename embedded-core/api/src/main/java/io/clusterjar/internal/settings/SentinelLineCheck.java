package io.clusterjar.internal.settings;

import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.sentinel.SentinelConfCheck;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Refuses the {@code sentinel} directives that a real sentinel refuses, even if the deployment does not apply them. */
final class SentinelLineCheck {
    private static final String MONITOR = "monitor";
    private static final String RESOLVE = "resolve-hostnames";

    private SentinelLineCheck() {}

    /**
     * Checks each file as the configuration of one sentinel. It may refer to the masters of the other files, and a file
     * without a {@code monitor} line may enable host names for all.
     *
     * @param explicit the options that the builder sets
     * @throws io.clusterjar.engine.config.FatalConfigException with the line that a real sentinel refuses
     */
    static void check(List<ConfigFile> files, ServerProfile profile, Set<String> explicit) {
        boolean sharesResolve = explicit.contains(RESOLVE)
                || files.stream()
                        .anyMatch(file -> named(file, MONITOR).isEmpty()
                                && !named(file, RESOLVE).isEmpty());
        for (ConfigFile file : files) {
            List<Directive> own = file.directives().stream()
                    .filter(directive -> directive.name().equals("sentinel"))
                    .filter(directive -> !directive.line().arguments().isEmpty())
                    .toList();
            List<List<String>> lines = new ArrayList<>();
            own.forEach(directive -> lines.add(arguments(directive, profile)));
            if (sharesResolve) {
                lines.add(List.of(RESOLVE, "yes"));
            }
            for (String master : mastersOfOthers(file, files)) {
                lines.add(List.of(MONITOR, master, "127.0.0.1", "0", "1"));
            }
            SentinelConfCheck.check(lines, (index, reason) -> {
                Directive directive = own.get(index);
                return directive.line().error("sentinel " + option(directive) + ": " + reason + remedy(reason));
            });
        }
        for (ConfigFile file : files) {
            for (ConfigFile other : files) {
                if (!Collections.disjoint(masters(file), masters(other))) {
                    SentinelLogins.requireSame(file, other);
                }
            }
        }
    }

    private static Set<String> mastersOfOthers(ConfigFile file, List<ConfigFile> files) {
        Set<String> names = new HashSet<>();
        files.forEach(each -> names.addAll(masters(each)));
        masters(file).forEach(names::remove);
        return names;
    }

    private static List<String> masters(ConfigFile file) {
        return named(file, MONITOR).stream()
                .flatMap(directive ->
                        directive.line().arguments().stream().skip(1).limit(1))
                .toList();
    }

    private static List<Directive> named(ConfigFile file, String option) {
        return file.directives().stream()
                .filter(directive ->
                        directive.name().equals("sentinel") && option(directive).equals(option))
                .toList();
    }

    private static String option(Directive directive) {
        return directive.argument(0).toLowerCase(Locale.ROOT);
    }

    private static List<String> arguments(Directive directive, ServerProfile profile) {
        List<String> arguments = new ArrayList<>(directive.line().arguments());
        if (profile.isValkey() && option(directive).equals("primary-reboot-down-after-period")) {
            arguments.set(0, "master-reboot-down-after-period");
        }
        return arguments;
    }

    private static String remedy(String reason) {
        return switch (reason) {
            case "Can't resolve instance hostname." -> " Add sentinel resolve-hostnames yes, or use an IP address";
            case "No such master with specified name." -> " Use the name in a sentinel monitor line";
            case "Unrecognized sentinel configuration statement." ->
                " Check the option, its number of arguments and the server version";
            default -> "";
        };
    }
}
