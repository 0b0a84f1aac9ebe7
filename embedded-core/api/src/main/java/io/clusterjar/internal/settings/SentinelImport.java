package io.clusterjar.internal.settings;

import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The {@code sentinel} directives of the user's files, without addresses, scripts and saved state. */
public final class SentinelImport {
    private static final int MAX_QUORUM_DIGITS = 9;

    private final Map<String, Master> masters = new LinkedHashMap<>();
    private final Map<String, String> globalOptions = new LinkedHashMap<>();
    private final List<String> overridden = new ArrayList<>();
    /** The last line of each option that belongs to no master, even if the builder overrides it. */
    private final Map<String, Directive> globalLines = new LinkedHashMap<>();

    private final SentinelRenames renameRules;

    /**
     * A monitored master. Its lines include those that are not applied.
     *
     * @param lines the last line of each option
     * @param renames the {@code rename-command} lines, by command in upper case
     */
    private record Master(
            int quorum, Map<String, String> options, Map<String, Directive> lines, Map<String, Directive> renames) {
        Master(int quorum) {
            this(quorum, new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
        }
    }

    /**
     * Validates and sorts the directives.
     *
     * @param isExplicit tests whether the builder sets an option
     * @param validator throws {@link IllegalArgumentException} for an invalid option and value
     */
    SentinelImport(
            List<Directive> directives,
            Predicate<String> isExplicit,
            BiConsumer<String, String> validator,
            SentinelRenames renameRules) {
        this.renameRules = renameRules;
        // As in Redis, monitor lines are applied first.
        for (boolean monitors : new boolean[] {true, false}) {
            for (Directive directive : directives) {
                String option = directive.argument(0).toLowerCase(Locale.ROOT);
                try {
                    if (monitors && option.equals("monitor")) {
                        monitor(directive);
                    } else if (!monitors && option.equals("rename-command")) {
                        rename(directive);
                    } else if (!monitors && !option.equals("monitor") && !option.isEmpty()) {
                        remember(directive, option);
                        option(directive, option, isExplicit, validator);
                    }
                } catch (IllegalArgumentException e) {
                    throw directive.line().error("sentinel " + option + ": " + e.getMessage());
                }
            }
        }
    }

    private void monitor(Directive directive) {
        requireArguments(directive, "NAME HOST PORT QUORUM");
        String name = directive.argument(1);
        String quorum = directive.argument(4);
        if (!name.matches("[A-Za-z0-9._-]+")) {
            throw new IllegalArgumentException("name=" + name + " may contain only letters, digits, '.', '-' and '_'");
        }
        if (!quorum.matches("0*[1-9][0-9]*") || quorum.length() > MAX_QUORUM_DIGITS) {
            throw new IllegalArgumentException("quorum=" + quorum + " must be 1 or more");
        }
        if (masters.put(name, new Master(Integer.parseInt(quorum))) != null) {
            throw new IllegalArgumentException("duplicate master name " + name);
        }
        overridden.add(directive.overridden("the address is that of the deployment's master"));
    }

    private void rename(Directive directive) {
        Master master = masters.get(directive.argument(1));
        String command = directive.argument(2).toUpperCase(Locale.ROOT);
        if (master == null || directive.line().arguments().size() != 4) {
            overridden.add(directive.overridden("expected a monitored master, a command and its new name"));
        } else if (master.renames().putIfAbsent(command, directive) != null) {
            overridden.add(directive.overridden("an earlier line renames this command"));
        } else if (!renameRules.applies(command, directive.argument(3))) {
            overridden.add(directive.overridden("sentinels use the rename-command directives of the nodes"));
        }
    }

    private void remember(Directive directive, String option) {
        Master master = masters.get(directive.argument(1));
        int arguments = directive.line().arguments().size();
        if (arguments == 2) {
            globalLines.put(option, directive);
        } else if (arguments == 3 && master != null) {
            master.lines().put(option, directive);
        }
    }

    private void option(
            Directive directive, String option, Predicate<String> isExplicit, BiConsumer<String, String> validator) {
        String reason =
                switch (option) {
                    case "announce-ip", "announce-port" -> "each sentinel announces its own address";
                    case "notification-script", "client-reconfig-script" -> "scripts in a file are never run";
                    case "myid",
                            "current-epoch",
                            "config-epoch",
                            "leader-epoch",
                            "known-replica",
                            "known-slave",
                            "known-sentinel" -> "saved state of another deployment";
                    default -> isExplicit.test(option) ? "an explicit setting overrides it" : "";
                };
        if (!reason.isEmpty()) {
            overridden.add(directive.overridden(reason));
            return;
        }
        switch (option) {
            case "deny-scripts-reconfig",
                    "resolve-hostnames",
                    "announce-hostnames",
                    "sentinel-user",
                    "sentinel-pass" -> {
                requireArguments(directive, "VALUE");
                validator.accept(option, directive.argument(1));
                globalOptions.put(option, directive.argument(1));
            }
            case "down-after-milliseconds",
                    "failover-timeout",
                    "parallel-syncs",
                    "master-reboot-down-after-period",
                    "primary-reboot-down-after-period",
                    "auth-user",
                    "auth-pass" -> {
                requireArguments(directive, "NAME VALUE");
                Master master = masters.get(directive.argument(1));
                if (master == null) {
                    throw new IllegalArgumentException("no sentinel monitor line names this master");
                }
                String name = option.replace("primary-", "master-");
                validator.accept(name, directive.argument(2));
                master.options().put(name, directive.argument(2));
            }
            default -> throw new IllegalArgumentException("Unrecognized sentinel configuration statement");
        }
    }

    private static void requireArguments(Directive directive, String expected) {
        if (directive.line().arguments().size() != 1 + expected.split(" ").length) {
            throw new IllegalArgumentException("wrong number of arguments; expected " + expected);
        }
    }

    /** Returns the names of the monitored masters, in order. */
    public List<String> masterNames() {
        return List.copyOf(masters.keySet());
    }

    /** Returns the quorum of a master, or {@code defaultValue} if the files have none. */
    public int quorum(String name, int defaultValue) {
        return master(name, defaultValue).quorum();
    }

    /** Returns a mutable copy of a master's options. */
    public Map<String, String> options(String name) {
        return new LinkedHashMap<>(master(name, 0).options());
    }

    /** Returns the names that the files give to a master's commands, by command in upper case. */
    public Map<String, String> renames(String name) {
        Map<String, String> renames = new LinkedHashMap<>();
        for (Map.Entry<String, Directive> line : master(name, 0).renames().entrySet()) {
            String newName = line.getValue().argument(3);
            if (renameRules.applies(line.getKey(), newName)) {
                renames.put(line.getKey(), newName);
            }
        }
        return renames;
    }

    /** Describes the command names that the deployment supplies or corrects for a master. */
    List<String> uncheckedRenames(String name) {
        return renameRules.unchecked(master(name, 0).renames());
    }

    boolean hasSeveralMasters() {
        return masters.size() > 1;
    }

    /** Returns true if the files have settings for this master. */
    boolean monitors(String name) {
        return masters.size() == 1 || masters.containsKey(name);
    }

    @Nullable
    Directive line(String name, String option) {
        return master(name, 0).lines().get(option);
    }

    @Nullable
    Directive globalLine(String option) {
        return globalLines.get(option);
    }

    /** The settings of a file's only master also apply to masters that the builder has named differently. */
    private Master master(String name, int defaultQuorum) {
        return masters.size() == 1
                ? masters.values().iterator().next()
                : masters.getOrDefault(name, new Master(defaultQuorum));
    }

    /** Returns a mutable copy of the options that do not belong to a master. */
    public Map<String, String> globalOptions() {
        return new LinkedHashMap<>(globalOptions);
    }

    /** Describes the directives that were not applied. */
    public List<String> overridden() {
        return List.copyOf(overridden);
    }
}
