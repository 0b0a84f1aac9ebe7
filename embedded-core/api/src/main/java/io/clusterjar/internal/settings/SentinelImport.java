package io.clusterjar.internal.settings;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The {@code sentinel} directives of the user's files, without addresses, scripts and saved state. */
public final class SentinelImport {
    private static final int MAX_QUORUM_DIGITS = 9;

    private final Map<String, Master> masters = new LinkedHashMap<>();
    private final Map<String, String> globalOptions = new LinkedHashMap<>();
    private final List<String> overridden = new ArrayList<>();

    private final SentinelRenames renameRules;

    /**
     * A monitored master.
     *
     * @param line the location and text of its {@code monitor} line, or empty
     * @param renames the {@code rename-command} lines, by command in upper case
     */
    private record Master(int quorum, String line, Map<String, String> options, Map<String, Directive> renames) {
        Master(int quorum, String line) {
            this(quorum, line, new LinkedHashMap<>(), new LinkedHashMap<>());
        }
    }

    /**
     * Sorts directives that have passed {@link SentinelLineCheck}, and validates the values that are applied.
     *
     * @param isExplicit tests whether the builder sets an option
     * @param password the effect of {@code password(..)}
     * @param validator throws {@link IllegalArgumentException} for an invalid option and value
     */
    SentinelImport(
            List<Directive> directives,
            Predicate<String> isExplicit,
            PasswordOption password,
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
                        option(directive, option, isExplicit, validator);
                    }
                } catch (IllegalArgumentException e) {
                    throw directive.line().error("sentinel " + option + ": " + e.getMessage());
                }
            }
        }
        masters.forEach((name, master) -> applyPassword(name, master.options(), password, directives));
    }

    private void applyPassword(
            String master, Map<String, String> options, PasswordOption option, List<Directive> directives) {
        String written = Bytes.toByteString(options.getOrDefault("auth-pass", ""));
        String password = option.passwordFor(options.getOrDefault("auth-user", ""), written);
        if (!password.equals(written)) {
            options.put("auth-pass", Bytes.fromByteString(password));
            directives.stream()
                    .filter(line -> line.argument(0).equalsIgnoreCase("auth-pass")
                            && line.argument(1).equals(master))
                    .forEach(line -> overridden.add(line.overridden(ConfigImport.EXPLICIT)));
        }
    }

    private void monitor(Directive directive) {
        String name = directive.argument(1);
        String quorum = directive.argument(4);
        if (!name.matches("[A-Za-z0-9._-]+")) {
            throw new IllegalArgumentException("name=" + name + " may contain only letters, digits, '.', '-' and '_'");
        }
        if (!quorum.matches("0*[1-9][0-9]*") || quorum.length() > MAX_QUORUM_DIGITS) {
            throw new IllegalArgumentException("quorum=" + quorum + " must be 1 or more");
        }
        masters.put(name, new Master(Integer.parseInt(quorum), directive.masked()));
        overridden.add(directive.overridden("the address is that of the deployment's master"));
    }

    private void rename(Directive directive) {
        Master master = Objects.requireNonNull(masters.get(directive.argument(1)));
        String command = directive.argument(2).toUpperCase(Locale.ROOT);
        Directive earlier = master.renames().put(command, directive);
        if (earlier != null) {
            overridden.add(earlier.overridden("a later file overrides it"));
        }
        if (!renameRules.applies(command, directive.argument(3))) {
            overridden.add(directive.overridden("sentinels use the rename-command directives of the nodes"));
        }
    }

    private void option(
            Directive directive, String option, Predicate<String> isExplicit, BiConsumer<String, String> validator) {
        String reason = switch (option) {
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
                Master master = Objects.requireNonNull(masters.get(directive.argument(1)));
                String name = option.replace("primary-", "master-");
                validator.accept(name, directive.argument(2));
                master.options().put(name, directive.argument(2));
            }
            default -> throw new IllegalArgumentException("Unrecognized sentinel configuration statement");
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

    /** Returns the location and text of the line that sets a master's quorum, or an empty string. */
    public String monitorLine(String name) {
        return master(name, 0).line();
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

    /** Returns true if the files decide under which name the sentinels send a command to this master. */
    public boolean determinesName(String name, String command) {
        return monitors(name) && renameRules.filesDetermine(command);
    }

    /** Returns true if the files have settings for this master. */
    public boolean monitors(String name) {
        return masters.size() == 1 || masters.containsKey(name);
    }

    /** The settings of a file's only master also apply to masters that the builder has named differently. */
    private Master master(String name, int defaultQuorum) {
        return masters.size() == 1
                ? masters.values().iterator().next()
                : masters.getOrDefault(name, new Master(defaultQuorum, ""));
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
