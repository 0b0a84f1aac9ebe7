package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.FatalConfigException;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import io.clusterjar.internal.settings.ConfigImport.TlsMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The parameters, files and TLS options of a builder, from which the servers' configurations are resolved. */
public final class NodeSettings {
    private final ConfigDraft parameters = new ConfigDraft();
    private final List<UserFile> configFiles = new ArrayList<>();
    private @Nullable UserFile aclFile;
    private boolean tls;
    /** The value of {@code tls-cert-file} from {@code tls(certificate, key, ca)}, or null. */
    private @Nullable String tlsCertificate;

    private @Nullable Consumer<Resolved> production;
    private final List<Consumer<Resolved>> completions = new ArrayList<>(0);

    /**
     * Configures the nodes as servers of an edge machine. The files then determine the addresses and the master, and no
     * credentials are derived from them.
     *
     * @param completion applies the machine's defaults and checks to the merged settings
     */
    public void useInProduction(Consumer<Resolved> completion) {
        production = completion;
        parameters.implementBusProtection();
    }

    /** Adds defaults and checks that apply to the merged settings, after those of production. */
    public void addCompletion(Consumer<Resolved> completion) {
        completions.add(completion);
    }

    public boolean isProduction() {
        return production != null;
    }

    public ConfigDraft parameters() {
        return parameters;
    }

    public void addConfigFile(UserFile file) {
        configFiles.add(file);
    }

    public void aclFile(UserFile file) {
        aclFile = file;
    }

    public void enableTls() {
        tls = true;
    }

    /** Returns true if TLS was enabled on the builder, and not only in a configuration file. */
    public boolean requestsTls() {
        return tls;
    }

    /** Enables TLS with the user's certificates. */
    public void enableTls(UserFile certificate, UserFile key, UserFile authority) {
        List<String> values = List.of(certificate, key, authority).stream()
                .map(CertificateCopies::parameter)
                .toList();
        parameters.addLiteral(ConfigKey.TLS_CERT_FILE.configName(), values.get(0));
        parameters.addLiteral(ConfigKey.TLS_KEY_FILE.configName(), values.get(1));
        parameters.addLiteral(ConfigKey.TLS_CA_CERT_FILE.configName(), values.get(2));
        tlsCertificate = values.get(0);
        tls = true;
    }

    /**
     * Reads the files and resolves the configuration of the Redis nodes.
     *
     * @param hasSentinels true if files may configure sentinels
     * @param directory the storage directory
     * @throws IllegalArgumentException if a file or parameter is invalid
     */
    public Resolved resolve(ServerProfile profile, boolean hasSentinels, Optional<Path> directory) {
        if (configFiles.isEmpty() && aclFile == null && !isProduction()) {
            return new Resolved(parameters.resolve(profile), tls, Set.of(), List.of(), List.of(), null);
        }
        if (aclFile != null && parameters.sets(ConfigKey.ACLFILE)) {
            throw new IllegalArgumentException(
                    "aclFile=" + aclFile + " and the parameter aclfile are both set; remove one");
        }
        try {
            List<ConfigFile> nodeFiles = new ArrayList<>();
            List<ConfigFile> sentinelFiles = new ArrayList<>();
            for (UserFile location : configFiles) {
                ConfigFile file = new ConfigFile(location);
                Directive sentinel = file.firstSentinelDirective();
                if (sentinel != null && !hasSentinels) {
                    throw sentinel.line()
                            .error("sentinel directive in a deployment without sentinels; use EmbeddedSentinel");
                }
                boolean isNamedSo = hasSentinels && location.fileName().equals("sentinel.conf");
                (sentinel != null || isNamedSo ? sentinelFiles : nodeFiles).add(file);
            }
            ConfigImport merger = new ConfigImport(
                    nodeFiles, aclFile, parameters, profile, tls ? TlsMode.REQUESTED : TlsMode.AS_IN_FILES);
            ServerConfig config = isProduction() ? merger.mergeForProduction() : merger.merge();
            requireOutsideNodeDirectories(merger.aclFile(), directory);
            return new Resolved(
                    config, merger.usesTls(), merger.applied(), sentinelFiles, merger.openUsers(), merger.files());
        } catch (FatalConfigException e) {
            throw new IllegalArgumentException(e.summary(), e);
        }
    }

    /** {@code ACL SAVE} writes a file of the same name in the node's directory. */
    private static void requireOutsideNodeDirectories(@Nullable UserFile file, Optional<Path> directory) {
        if (file != null && directory.isPresent() && NodeDirectories.contain(directory.get(), file)) {
            throw new IllegalArgumentException("aclFile=" + file
                    + " is in the directory of a node, where ACL SAVE would overwrite it; move it elsewhere");
        }
    }

    /** The settings after reading the files. */
    public final class Resolved {
        private final ServerConfig config;
        private final boolean usesTls;
        private final Set<ConfigKey> fromFiles;
        private final List<ConfigFile> sentinelFiles;
        private final List<String> openUsers;
        /** Null without files, so that such a deployment loads no class that examines them. */
        private final @Nullable ServerFiles nodeFiles;

        private @Nullable UncheckedSentinelSettings uncheckedOfSentinels;
        /** The value of {@code port} before TLS replaces it with 0. */
        private final int plainPort;

        private Resolved(
                ServerConfig config,
                boolean usesTls,
                Set<ConfigKey> fromFiles,
                List<ConfigFile> sentinelFiles,
                List<String> openUsers,
                @Nullable ServerFiles nodeFiles) {
            this.nodeFiles = nodeFiles;
            this.openUsers = openUsers;
            plainPort = config.integer(ConfigKey.PORT);
            this.config = config;
            this.usesTls = usesTls;
            this.fromFiles = fromFiles;
            this.sentinelFiles = sentinelFiles;
            if (usesTls) {
                TlsParameters.applyToNodes(config, this::sets);
            }
            String certificate = config.text(ConfigKey.TLS_CERT_FILE);
            boolean isFromFile = !certificate.isEmpty() && !parameters.sets(ConfigKey.TLS_CERT_FILE);
            if (isFromFile || certificate.equals(tlsCertificate)) {
                config.imported(config.imported().withCertificate());
            }
        }

        /** Returns the configuration of the Redis nodes. */
        public ServerConfig config() {
            return config;
        }

        /** Returns true if the builder or a file determines the parameter. */
        public boolean sets(ConfigKey key) {
            return parameters.sets(key) || fromFiles.contains(key);
        }

        /** Returns the first argument of a parameter in the files, even if it is not applied, or else its default. */
        public String valueInFiles(ConfigKey key) {
            Directive directive = nodeFiles == null ? null : nodeFiles.last(key);
            return directive == null ? key.defaultValue() : directive.argument(0);
        }

        /** Returns the enabled users who need no password. It is known only in production. */
        public List<String> openUsers() {
            return openUsers;
        }

        /** Applies the completion of {@link #useInProduction}, if there is one, and the added ones. */
        public void completeForProduction() {
            if (production != null) {
                production.accept(this);
            }
            for (Consumer<Resolved> completion : completions) {
                completion.accept(this);
            }
        }

        /** Returns consecutive ports from the one in the files, which applies only in production, or else zeros. */
        public int[] portsFromFiles(int nodes) {
            ConfigKey key = usesTls && config.number(ConfigKey.TLS_PORT) != 0 ? ConfigKey.TLS_PORT : ConfigKey.PORT;
            int port = key == ConfigKey.PORT ? plainPort : config.integer(key);
            return fromFiles.contains(key) && port != 0
                    ? NodePorts.assign(new int[] {port}, true, nodes)
                    : new int[nodes];
        }

        /**
         * Makes {@code requirepass} the default of {@code masterauth}, and rejects a configuration with which the nodes
         * could not connect or authenticate to each other.
         */
        public void checkReplication(int nodes) {
            TlsParameters.checkLinks(config, usesTls, nodes > 1);
            if (!config.text(ConfigKey.MASTERAUTH).isEmpty() || isProduction()) {
                return;
            }
            if (!config.text(ConfigKey.REQUIREPASS).isEmpty()
                    && config.imported().password() == null) {
                if (!sets(ConfigKey.MASTERAUTH)
                        && config.text(ConfigKey.MASTERUSER).isEmpty()
                        && defaultUserRules().isEmpty()) {
                    config.set(ConfigKey.MASTERAUTH.configName(), config.text(ConfigKey.REQUIREPASS));
                    return;
                }
                throw new IllegalArgumentException("requirepass without masterauth: replicas cannot authenticate to "
                        + "their masters. Set masterauth, or use password(..) or --password");
            }
            if (nodes > 1 && !isDefaultUserOpen()) {
                throw new IllegalArgumentException("user=default needs a password, but masterauth is empty: replicas "
                        + "cannot authenticate. Set masterauth, and masteruser for a user other than default");
            }
        }

        /** Records what the deployment supplies or replaces in the nodes' files. Call when the logins are final. */
        public void recordUnchecked(boolean hasReplicas) {
            if (nodeFiles != null && !isProduction()) {
                config.imported(config.imported()
                        .withUnchecked(UncheckedSettings.ofNodes(nodeFiles, parameters, config, hasReplicas)));
            }
        }

        /** Returns the checks of the sentinels' files, or null if there are none. Call after {@link #sentinelConfig}. */
        public @Nullable UncheckedSentinelSettings uncheckedOfSentinels() {
            return uncheckedOfSentinels;
        }

        private boolean isDefaultUserOpen() {
            List<String> rules = defaultUserRules();
            return rules.isEmpty() || (rules.contains("on") && rules.contains("nopass"));
        }

        /** Returns the words of the directive {@code user default}, or an empty list if there is none. */
        private List<String> defaultUserRules() {
            for (String user : config.users()) {
                List<String> rules = List.of(user.toLowerCase(Locale.ROOT).split("\\s+"));
                if (rules.get(0).equals("default")) {
                    return rules;
                }
            }
            return List.of();
        }

        /** Returns the configuration of the sentinels, in which {@code own} takes precedence over the files. */
        public ServerConfig sentinelConfig(ConfigDraft own) {
            try {
                ServerConfig sentinel =
                        sentinelFiles.isEmpty() ? own.resolve(config.profile()) : mergeSentinelFiles(own);
                if (sentinel.flag(ConfigKey.CLUSTER_ENABLED)) {
                    throw new IllegalArgumentException(
                            "cluster-enabled=yes: a sentinel cannot join a cluster. Remove it");
                }
                if (sentinel.hasModules()) {
                    throw new IllegalArgumentException("loadmodule: a sentinel cannot load modules. Remove it");
                }
                TlsParameters.applyToSentinels(sentinel, own, usesTls ? config : null);
                return sentinel;
            } catch (FatalConfigException e) {
                throw new IllegalArgumentException(e.summary(), e);
            }
        }

        private ServerConfig mergeSentinelFiles(ConfigDraft own) {
            ConfigImport merger = new ConfigImport(sentinelFiles, null, own, config.profile(), TlsMode.INHERITED);
            ServerConfig sentinel = merger.merge();
            uncheckedOfSentinels = new UncheckedSentinelSettings(nodeFiles(), parameters, merger.files(), own);
            return sentinel;
        }

        private ServerFiles nodeFiles() {
            return nodeFiles != null ? nodeFiles : new ServerFiles(List.of(), config, null);
        }

        /**
         * Returns the {@code sentinel} directives of the files.
         *
         * @param explicit the options that the builder sets
         * @param validator throws {@link IllegalArgumentException} for an invalid option and value
         */
        public SentinelImport sentinelDirectives(Set<String> explicit, BiConsumer<String, String> validator) {
            boolean hasLogin = explicit.contains("auth-pass") || parameters.sets(ConfigKey.REQUIREPASS);
            Predicate<String> isExplicit =
                    option -> explicit.contains(option) || (hasLogin && option.startsWith("auth-"));
            List<Directive> directives = new ArrayList<>();
            for (ConfigFile file : sentinelFiles) {
                file.directives().stream()
                        .filter(directive -> directive.name().equals("sentinel"))
                        .forEach(directives::add);
            }
            try {
                return new SentinelImport(
                        directives, isExplicit, validator, new SentinelRenames(nodeFiles(), parameters, config));
            } catch (FatalConfigException e) {
                throw new IllegalArgumentException(e.summary(), e);
            }
        }
    }
}
