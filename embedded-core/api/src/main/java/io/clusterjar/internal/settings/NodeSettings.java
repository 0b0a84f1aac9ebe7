package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.FatalConfigException;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.launch.LinkVerifier;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import io.clusterjar.internal.settings.ConfigImport.TlsMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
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
    private boolean hasMachineFiles;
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

    /** Declares the files to be those of edge machines, which log in to each other without {@code masterauth}. */
    public void useFilesOfMachines() {
        hasMachineFiles = true;
    }

    /** Adds defaults and checks that apply to the merged settings, after those of production. */
    public void addCompletion(Consumer<Resolved> completion) {
        completions.add(completion);
    }

    public boolean isProduction() {
        return production != null;
    }

    /** Returns true after {@code modules(..)}, except for an edge machine, whose directory has a version. */
    public boolean selectsModulesForTest() {
        return !isProduction() && !hasMachineFiles && parameters.selectsModules();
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
    public Resolved resolve(ServerProfile profile, boolean isCluster, boolean hasSentinels, Optional<Path> directory) {
        if (configFiles.isEmpty() && aclFile == null && !isProduction()) {
            return new Resolved(parameters.resolve(profile), null, null, List.of());
        }
        if (aclFile != null && parameters.sets(ConfigKey.ACLFILE)) {
            throw new IllegalArgumentException(
                    "aclFile=" + aclFile + " and the parameter aclfile are both set; remove one");
        }
        try {
            List<ConfigFile> nodeFiles = new ArrayList<>();
            List<ConfigFile> sentinelFiles = new ArrayList<>();
            for (UserFile location : configFiles) {
                ConfigFile file = new ConfigFile(location, isProduction());
                Directive sentinel = file.firstSentinelDirective();
                if (sentinel != null && !hasSentinels) {
                    throw sentinel.line()
                            .error("sentinel directive in a deployment without sentinels; use EmbeddedSentinel");
                }
                boolean isNamedSo = hasSentinels && location.fileName().equals("sentinel.conf");
                (sentinel != null || isNamedSo ? sentinelFiles : nodeFiles).add(file);
            }
            FileLogins.Supplied supplied = new FileLogins.Supplied(
                    nodeFiles.isEmpty() || hasMachineFiles,
                    hasSentinels && sentinelFiles.isEmpty(),
                    isCluster,
                    hasMachineFiles);
            Resolved master = null;
            for (ConfigImport merger : mergers(nodeFiles, profile)) {
                FileLogins logins = new FileLogins(supplied, master == null ? null : master.logins);
                ServerConfig config = isProduction() ? merger.mergeForProduction() : merger.merge(logins);
                requireOutsideNodeDirectories(merger.aclFile(), directory);
                Resolved role = new Resolved(config, merger, logins, sentinelFiles);
                master = master == null ? role : master;
                master.roles.add(role);
            }
            if (!nodeFiles.isEmpty() && !isProduction() && !hasMachineFiles) {
                FileRoles.split(nodeFiles).forEach(role -> ParameterCheck.check(role, profile, parameters, tls));
                Objects.requireNonNull(master).roles.forEach(Resolved::useDefaultSavePoints);
            }
            return Objects.requireNonNull(master);
        } catch (FatalConfigException e) {
            throw new IllegalArgumentException(e.summary(), e);
        }
    }

    /** Returns the import for the masters, followed by those for replicas that have their own files. */
    private List<ConfigImport> mergers(List<ConfigFile> files, ServerProfile profile) {
        List<List<ConfigFile>> roles = isProduction() || hasMachineFiles ? List.of(files) : FileRoles.split(files);
        Function<TlsMode, List<ConfigImport>> create = mode -> roles.stream()
                .map(role -> new ConfigImport(role, aclFile, parameters, profile, mode))
                .toList();
        List<ConfigImport> mergers = create.apply(tls ? TlsMode.REQUESTED : TlsMode.AS_IN_FILES);
        // All nodes of a deployment use one protocol.
        return mergers.stream().map(ConfigImport::usesTls).distinct().count() > 1
                ? create.apply(TlsMode.REQUESTED)
                : mergers;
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

        private final @Nullable FileLogins logins;
        /** Empty without files. */
        private final List<Resolved> roles = new ArrayList<>(0);
        /** The value of {@code port} before TLS replaces it with 0. */
        private final int plainPort;

        private Resolved(
                ServerConfig config,
                @Nullable ConfigImport merger,
                @Nullable FileLogins logins,
                List<ConfigFile> sentinelFiles) {
            this.config = config;
            this.logins = logins;
            this.sentinelFiles = sentinelFiles;
            nodeFiles = merger == null ? null : merger.files();
            openUsers = merger == null ? List.of() : merger.openUsers();
            usesTls = merger == null ? tls : merger.usesTls();
            fromFiles = merger == null ? Set.of() : merger.applied();
            plainPort = config.integer(ConfigKey.PORT);
            if (usesTls) {
                TlsParameters.applyToNodes(config, this::sets);
            }
            String certificate = config.text(ConfigKey.TLS_CERT_FILE);
            boolean isFromFile = !certificate.isEmpty() && !parameters.sets(ConfigKey.TLS_CERT_FILE);
            if (isFromFile || certificate.equals(tlsCertificate)) {
                config.imported(config.imported().withCertificate());
            }
        }

        /** Gives the nodes of a {@code redis.conf} the save points that Redis has without a {@code save} line. */
        private void useDefaultSavePoints() {
            if (!sets(ConfigKey.SAVE) && !parameters.isForExternalServers()) {
                config.set(ConfigKey.SAVE, ConfigKey.SAVE.defaultValue());
            }
        }

        /** Returns the configuration of the Redis nodes. */
        public ServerConfig config() {
            return config;
        }

        /** Returns these settings, which are the masters', followed by those of replicas that have their own files. */
        public List<Resolved> roles() {
            return roles.isEmpty() ? List.of(this) : roles;
        }

        /** Defines the Redis nodes. The replicas of each master take the replicas' files in turn. */
        public List<NodeDefinition> definitions(ClusterLayout shape, int[] ports) {
            List<NodeDefinition> definitions = new ArrayList<>(ports.length);
            for (int i = 0; i < ports.length; i++) {
                int replica = i - shape.masters();
                Resolved role = replica < 0 || roles.size() < 2
                        ? this
                        : roles.get(1 + replica % shape.replicasPerMaster() % (roles.size() - 1));
                definitions.add(NodeDefinition.ofRedis(i, role.config, ports[i]));
            }
            return definitions;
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
            if (!config.text(ConfigKey.MASTERAUTH).isEmpty()
                    || isProduction()
                    || config.imported().password() != null) {
                return; // with files, the start verifies the links and names the lines
            }
            ReplicaLogin.complete(config, sets(ConfigKey.MASTERAUTH), nodes > 1);
        }

        /** Rejects files with the wrong protocol or without a replica to promote, and lists those that no node uses. */
        public void checkFiles(ClusterLayout shape, boolean hasSentinels) {
            if (nodeFiles == null || isProduction() || hasMachineFiles) {
                return;
            }
            while (roles.size() > 1 + shape.replicasPerMaster()) {
                String unused =
                        roles.removeLast().nodeFiles().name() + " (the deployment has no replica for this file)";
                config.imported(config.imported().withOverridden(List.of(unused)));
            }
            if (shape.replicasPerMaster() == 0) {
                return;
            }
            boolean isCluster = config.flag(ConfigKey.CLUSTER_ENABLED);
            tlsLinks()
                    .checkReplicas(index -> index == 0
                            || ((isCluster || hasSentinels) && LinkVerifier.canBePromoted(roles.get(index).config)));
            for (Resolved role : roles.subList(0, hasSentinels ? roles.size() : 1)) {
                protectedMode()
                        .check(
                                role.nodeFiles(),
                                role.config,
                                parameters,
                                "password(..) or config(\"protected-mode\", \"no\")");
            }
            if (isCluster) {
                requireCandidate(ConfigKey.CLUSTER_REPLICA_NO_FAILOVER, "yes");
            } else if (hasSentinels) {
                requireCandidate(ConfigKey.REPLICA_PRIORITY, "0");
            }
        }

        /** Rejects files that give every replica the value with which it is never promoted. */
        private void requireCandidate(ConfigKey key, String never) {
            List<Resolved> replicas = roles.subList(roles.size() > 1 ? 1 : 0, roles.size());
            Directive line = replicas.getFirst().nodeFiles().withValue(key, never);
            if (line != null
                    && !parameters.sets(key)
                    && replicas.stream().allMatch(role -> role.nodeFiles().withValue(key, never) != null)) {
                throw new IllegalArgumentException(line.masked() + ": no replica is ever promoted. Change the line. If"
                        + " that is intended, or production passes another value elsewhere, state the value with"
                        + " config(\"" + key.configName() + "\", ..)");
            }
        }

        private TlsLinks tlsLinks() {
            return new TlsLinks(roles.stream().map(Resolved::nodeFiles).toList(), parameters, tls);
        }

        /** Returns the user and the password of sentinels whose files do not have the master. */
        public List<String> sentinelLogin() {
            AclImport.Login login = logins == null ? null : logins.sentinels();
            return login != null
                    ? List.of(login.user(), login.password())
                    : List.of(config.decodedText(ConfigKey.MASTERUSER), config.decodedText(ConfigKey.MASTERAUTH));
        }

        /** Returns the configuration of the sentinels, in which {@code own} takes precedence over the files. */
        public ServerConfig sentinelConfig(ConfigDraft own, boolean hasReplicas, boolean hasPeers) {
            try {
                ServerConfig sentinel = sentinelFiles.isEmpty()
                        ? own.resolve(config.profile())
                        : mergeSentinelFiles(own, hasReplicas, hasPeers);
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

        private ServerConfig mergeSentinelFiles(ConfigDraft own, boolean hasReplicas, boolean hasPeers) {
            ConfigImport merger = new ConfigImport(sentinelFiles, null, own, config.profile(), TlsMode.INHERITED);
            ServerConfig sentinel = merger.merge(new FileLogins(FileLogins.Supplied.NONE, null));
            tlsLinks().checkSentinels(merger.files(), own, hasReplicas, hasPeers);
            ParameterCheck.check(sentinelFiles, config.profile(), own, tls);
            if (hasPeers) {
                String remedy = "sentinelConfig(\"requirepass\", ..) or sentinelConfig(\"protected-mode\", \"no\")";
                protectedMode().check(merger.files(), sentinel, own, remedy);
            }
            return sentinel;
        }

        private ProtectedMode protectedMode() {
            List<Directive> all = new ArrayList<>();
            roles.forEach(role -> all.addAll(role.nodeFiles().directives()));
            sentinelFiles.forEach(file -> all.addAll(file.directives()));
            return ProtectedMode.of(all);
        }

        private ServerFiles nodeFiles() {
            return Objects.requireNonNull(nodeFiles);
        }

        /**
         * Returns the {@code sentinel} directives of the files.
         *
         * @param explicit the options that the builder sets
         * @param validator throws {@link IllegalArgumentException} for an invalid option and value
         */
        public SentinelImport sentinelDirectives(Set<String> explicit, BiConsumer<String, String> validator) {
            List<Directive> directives = new ArrayList<>();
            for (ConfigFile file : sentinelFiles) {
                file.directives().stream()
                        .filter(directive -> directive.name().equals("sentinel"))
                        .forEach(directives::add);
            }
            try {
                if (!sentinelFiles.isEmpty()) {
                    SentinelLineCheck.check(sentinelFiles, config.profile(), explicit);
                }
                return new SentinelImport(
                        directives,
                        explicit::contains,
                        logins == null ? PasswordOption.NONE : logins.password(),
                        validator,
                        new SentinelRenames(
                                nodeFiles != null && nodeFiles.isLoaded(),
                                parameters
                                        .resolveWithoutModules(config.profile())
                                        .commandRenames(),
                                config));
            } catch (FatalConfigException e) {
                throw new IllegalArgumentException(e.summary(), e);
            }
        }
    }
}
