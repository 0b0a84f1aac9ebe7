package io.clusterjar.internal.settings;

import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the rules of a user allow. The nodes validate the rules at the start. */
final class UserRules {
    /** The password of each hash, or null if only the hash is known. */
    private final Map<String, @Nullable String> passwords = new LinkedHashMap<>();

    private final List<String> rules;

    private boolean enabled;
    private boolean noPassword;
    private boolean hasCommands;
    private boolean hasAllCommands;
    private boolean hasKeys;

    UserRules(List<String> rules) {
        this.rules = rules.stream().map(rule -> rule.toLowerCase(Locale.ROOT)).toList();
        rules.stream().filter(rule -> !rule.isEmpty()).forEach(this::apply);
    }

    /** Returns the rules of a {@code user} directive that has a name. */
    static UserRules of(Directive user) {
        List<String> arguments = user.line().arguments();
        return new UserRules(arguments.subList(1, arguments.size()));
    }

    boolean isOpen() {
        return enabled && noPassword;
    }

    boolean mayUseKeys() {
        return hasCommands && hasKeys;
    }

    boolean hasAllCommands() {
        return hasAllCommands;
    }

    boolean hasAllChannels() {
        return grants("&*", "allchannels", "resetchannels");
    }

    /** Returns true if the rules at most demand a password. */
    boolean isUnrestricted() {
        return enabled && hasAllCommands && hasAllChannels() && grants("~*", "allkeys", "resetkeys");
    }

    private boolean grants(String rule, String alias, String reset) {
        return Math.max(rules.lastIndexOf(rule), rules.lastIndexOf(alias))
                > Math.max(rules.lastIndexOf(reset), rules.lastIndexOf("reset"));
    }

    /** Returns true if the user may run the commands, whichever commands each category contains. */
    boolean surelyAllows(List<String> commands) {
        return enabled && commands.stream().allMatch(this::surelyAllows);
    }

    private boolean surelyAllows(String command) {
        boolean allowed = false;
        for (String rule : rules) {
            if (List.of("+@all", "allcommands", "+" + command).contains(rule)) {
                allowed = true;
            } else if (List.of("reset", "nocommands", "-" + command).contains(rule)
                    || rule.startsWith("-@")
                    || rule.startsWith("-" + command + "|")) {
                allowed = false;
            }
        }
        return allowed;
    }

    private void apply(String rule) {
        String rest = rule.substring(1);
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "on", "off" -> enabled = rule.equalsIgnoreCase("on");
            case "nopass", "resetpass" -> {
                noPassword = rule.equalsIgnoreCase("nopass");
                passwords.clear();
            }
            case "+@all", "allcommands" -> hasCommands = hasAllCommands = true;
            case "-@all", "nocommands" -> hasCommands = hasAllCommands = false;
            case "allkeys", "resetkeys" -> hasKeys = rule.equalsIgnoreCase("allkeys");
            case "reset" -> List.of("off", "resetpass", "-@all", "resetkeys").forEach(this::apply);
            default -> {
                switch (rule.charAt(0)) {
                    case '>' -> passwords.put(AclImport.sha256(rest), rest);
                    case '#' -> passwords.putIfAbsent(rest, null);
                    case '<' -> passwords.remove(AclImport.sha256(rest));
                    case '!' -> passwords.remove(rest);
                    case '+' -> hasCommands = true;
                    case '-' -> hasAllCommands = false;
                    case '~', '%' -> hasKeys = true;
                    default -> {}
                }
                noPassword &= passwords.isEmpty();
            }
        }
    }

    /** Returns a password that logs in: empty if none is needed, or null if none is known. */
    @Nullable
    String password(List<String> candidates) {
        if (!enabled || noPassword) {
            return enabled ? "" : null;
        }
        for (String candidate : candidates) {
            if (!candidate.isEmpty() && passwords.containsKey(AclImport.sha256(candidate))) {
                return candidate;
            }
        }
        for (String known : passwords.values()) {
            if (known != null && !known.isEmpty()) {
                return known;
            }
        }
        return null;
    }
}
