package io.clusterjar.internal.settings;

import io.clusterjar.engine.acl.AclRuleException;
import io.clusterjar.engine.acl.AnyCommand;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.config.RedisConfParser;
import io.clusterjar.engine.config.RedisConfParser.Line;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.ClientListeners;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.profile.ConfigFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Refuses the lines with which a real server does not start, even if the deployment does not apply them. It ignores
 * what depends on the production machine, such as the existence of a directory or an address.
 */
final class ParameterCheck implements RedisConfParser.Host {
    private final ServerConfig config;
    private final List<Directive> directives;

    private ParameterCheck(List<Directive> directives, ServerProfile profile) {
        this.directives = directives;
        config = ServerConfig.redisDefaults(profile);
        config.setLenient(true);
        RedisConfParser parser = new RedisConfParser(config, this, false);
        for (Directive directive : directives) {
            if (isParameter(directive) || directive.name().matches("user|rename-command")) {
                parser.read(directive.line());
            }
        }
    }

    /**
     * Checks the files of the nodes or of the sentinels. A setting that one file lacks may come from another, or from
     * an option.
     *
     * @param requestsTls true if an option supplies a TLS port and certificates
     * @throws io.clusterjar.engine.config.FatalConfigException with the line that a real server refuses
     */
    static void check(List<ConfigFile> files, ServerProfile profile, ConfigDraft options, boolean requestsTls) {
        List<Directive> all = new ArrayList<>();
        for (ConfigFile file : files) {
            ParameterCheck own = new ParameterCheck(file.directives(), profile);
            own.checkBind();
            own.checkPorts();
            own.checkConflicts();
            own.checkNames();
            own.checkUsersAndRenames();
            file.directives().stream().filter(own::isParameter).forEach(all::add);
        }
        if (!requestsTls) {
            ParameterCheck merged = new ParameterCheck(all, profile);
            merged.requireListener();
            merged.requireCertificates(options);
        }
    }

    private boolean isParameter(Directive directive) {
        return config.find(directive.name()) != null;
    }

    private void checkBind() {
        Set<String> seen = new HashSet<>();
        for (String entry : config.text(ConfigKey.BIND).split(" ", -1)) {
            String host = entry.startsWith("-") ? entry.substring(1) : entry;
            if (!host.matches("[\\w.-]*|(::)?\\*") && !IpLiterals.isScopedLiteral(host)) {
                throw refusal(
                        "bind=" + host + " is not an address or a host name. List only those, separated by spaces",
                        ConfigKey.BIND);
            } else if (!seen.add(host) && !entry.startsWith("-")) {
                throw refusal("bind lists " + host + " twice. Remove one", ConfigKey.BIND);
            }
        }
    }

    private void checkPorts() {
        requireDifferent(ConfigKey.PORT, ConfigKey.TLS_PORT);
        if (!config.flag(ConfigKey.CLUSTER_ENABLED)) {
            return;
        }
        requireDifferent(ConfigKey.PORT, ConfigKey.CLUSTER_PORT);
        requireDifferent(ConfigKey.TLS_PORT, ConfigKey.CLUSTER_PORT);
        ConfigKey client = config.flag(ConfigKey.TLS_CLUSTER) ? ConfigKey.TLS_PORT : ConfigKey.PORT;
        int highest = Address.MAX_PORT - Address.BUS_PORT_OFFSET;
        if (config.number(ConfigKey.CLUSTER_PORT) == 0 && config.number(client) > highest) {
            throw refusal(client.configName() + " must be " + highest + " or less without a cluster-port", client);
        }
    }

    /** A default port does not count, because production may replace it on the command line. */
    private void requireDifferent(ConfigKey one, ConfigKey other) {
        boolean isWritten = directives.stream().anyMatch(directive -> config.find(directive.name()) == one);
        if (isWritten && config.number(one) != 0 && config.number(one) == config.number(other)) {
            throw refusal(
                    one.configName() + " and " + other.configName() + " are the same port. Change one", one, other);
        }
    }

    private void checkConflicts() {
        if (config.flag(ConfigKey.CLUSTER_ENABLED) && has(ConfigKey.REPLICAOF)) {
            throw refusal("replicaof directive not allowed in cluster mode. Remove it", ConfigKey.REPLICAOF);
        }
        if (has(ConfigKey.ACLFILE)
                && directives.stream().anyMatch(directive -> directive.name().equals("user"))) {
            throw refusal(
                    "aclfile cannot be combined with user directives; define users in only one of them",
                    ConfigKey.ACLFILE);
        }
    }

    private void checkNames() {
        String announced = config.text(ConfigKey.CLUSTER_ANNOUNCE_IP);
        if (config.profile().has(ConfigFeature.CHECKED_ANNOUNCE_IP)
                && !announced.matches("[A-Za-z0-9.-]{0,45}")
                && !IpLiterals.isLiteral(announced)) {
            throw refusal(
                    "cluster-announce-ip must be an IP address, or a host name of at most 45 letters, digits, hyphens"
                            + " and dots",
                    ConfigKey.CLUSTER_ANNOUNCE_IP);
        }
        for (ConfigKey key : List.of(ConfigKey.DBFILENAME, ConfigKey.CLUSTER_CONFIG_FILE)) {
            if (config.profile().has(ConfigFeature.REQUIRED_FILE_NAMES) && !has(key)) {
                throw refusal(key.configName() + " can't be empty", key);
            }
        }
    }

    /** Only a node knows the names of its commands, so it checks them in the lines that it applies. */
    private void checkUsersAndRenames() {
        Set<String> renamed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (Directive directive : directives) {
            String subject = directive.argument(0);
            if (directive.name().equals("rename-command")) {
                if (!renamed.add(subject)) {
                    throw directive.line().error("No such command in rename-command: " + subject + " is renamed twice");
                }
                renamed.remove(directive.argument(1));
            } else if (directive.name().equals("user")) {
                List<String> words = directive.line().arguments();
                try {
                    new Users(AnyCommand.INSTANCE, () -> false).define(words.get(0), words.subList(1, words.size()));
                } catch (AclRuleException e) {
                    throw directive.line().error("user=" + subject + ": " + e.text());
                }
            }
        }
    }

    private void requireListener() {
        if (!ClientListeners.listensOnTcp(config) && !has(ConfigKey.UNIXSOCKET)) {
            throw has(ConfigKey.BIND)
                    ? refusal(
                            "the server would listen nowhere. Set port or tls-port, or use tls() or --tls",
                            ConfigKey.PORT)
                    : refusal("the server would listen nowhere. Add an address to bind", ConfigKey.BIND);
        }
    }

    private void requireCertificates(ConfigDraft options) {
        ConfigKey cause = config.number(ConfigKey.TLS_PORT) != 0
                ? ConfigKey.TLS_PORT
                : config.flag(ConfigKey.TLS_REPLICATION) ? ConfigKey.TLS_REPLICATION : ConfigKey.TLS_CLUSTER;
        if (config.number(cause) == 0) {
            return;
        }
        List<ConfigKey> needed = new ArrayList<>(List.of(ConfigKey.TLS_CERT_FILE, ConfigKey.TLS_KEY_FILE));
        boolean verifiesPeers = config.flag(ConfigKey.TLS_REPLICATION)
                || config.flag(ConfigKey.TLS_CLUSTER)
                || !(config.text(ConfigKey.TLS_AUTH_CLIENTS).equals("no") || options.sets(ConfigKey.TLS_AUTH_CLIENTS));
        if (verifiesPeers && !has(ConfigKey.TLS_CA_CERT_DIR) && !options.sets(ConfigKey.TLS_CA_CERT_DIR)) {
            needed.add(ConfigKey.TLS_CA_CERT_FILE);
        }
        for (ConfigKey key : needed) {
            if (!has(key) && !options.sets(key)) {
                throw refusal(
                        cause.configName() + " needs " + key.configName()
                                + ". Add it, or use tls() or --tls for generated certificates",
                        cause);
            }
        }
    }

    private boolean has(ConfigKey key) {
        return !config.text(key).isEmpty();
    }

    /** Returns an error for the last line that sets one of the parameters. */
    private RuntimeException refusal(String reason, ConfigKey... keys) {
        List<Line> lines = directives.stream()
                .filter(directive -> Arrays.asList(keys).contains(config.find(directive.name())))
                .map(Directive::line)
                .toList();
        return lines.getLast().error(reason);
    }

    @Override
    public String changeDirectory(String path) {
        if (path.isEmpty()) {
            throw new IllegalArgumentException("dir needs a directory");
        }
        return path;
    }

    @Override
    public void include(String pattern, Consumer<IncludeStack.File> reader) {
        throw new AssertionError("includes are already expanded");
    }

    @Override
    public String versionOption() {
        throw new AssertionError("only the parameters of this version are read");
    }
}
