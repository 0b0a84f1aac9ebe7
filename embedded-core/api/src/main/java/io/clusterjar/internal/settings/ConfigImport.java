package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ImportedFiles.Origins;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.config.LaterDirective;
import io.clusterjar.engine.config.RedisConfParser;
import io.clusterjar.engine.config.RedisConfParser.Line;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.TlsConfigurer;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Merges configuration files with the builder's parameters, which take precedence, into the configuration of a node or
 * sentinel. Used once, by one thread.
 */
final class ConfigImport implements RedisConfParser.Host {
    static final String EXPLICIT = "an explicit setting overrides it";

    /** The use of the files' {@code tls-*} directives. */
    enum TlsMode {
        /** The builder requests TLS, so missing certificates are replaced with generated ones. */
        REQUESTED,
        /** The files decide whether TLS is used. */
        AS_IN_FILES,
        /** Sentinels use the settings of the nodes. */
        INHERITED
    }

    private final ConfigDraft draft;
    private final ServerConfig explicit;
    private final ServerConfig config;
    private final TlsMode tlsMode;
    private final Map<Directive, ConfigFile> directives = new LinkedHashMap<>();
    private final List<Directive> order = new ArrayList<>();
    private final List<String> overridden = new ArrayList<>();
    private final List<String> userLines = new ArrayList<>();
    private final List<String> renameLines = new ArrayList<>();
    private final Set<ConfigKey> applied = EnumSet.noneOf(ConfigKey.class);
    private final ModuleFilter modules;
    private final boolean hasExplicitAcl;
    private final String fileNames;
    /** The {@code user} and {@code rename-command} lines whose subject a later file has too. */
    private final Set<Integer> superseded = new HashSet<>();

    private @Nullable UserFile aclFile;
    private boolean production;
    /** True if an explicit password replaces the default user, and never selects another. */
    private boolean hasMachineLogins;

    private List<String> openUsers = List.of();

    /** @param aclFile the builder's ACL file, or null */
    ConfigImport(
            List<ConfigFile> files,
            @Nullable UserFile aclFile,
            ConfigDraft draft,
            ServerProfile profile,
            TlsMode tlsMode) {
        this.draft = draft;
        this.aclFile = aclFile;
        this.tlsMode = tlsMode;
        explicit = draft.resolveWithoutModules(profile);
        config = new ServerConfig(profile);
        modules = new ModuleFilter(draft, config, overridden);
        hasExplicitAcl = aclFile != null || !explicit.text(ConfigKey.ACLFILE).isEmpty();
        fileNames = files.stream().map(ConfigFile::name).collect(Collectors.joining(" and "));
        for (ConfigFile file : files) {
            int earlier = order.size();
            for (Directive directive : file.directives()) {
                supersede(directive, earlier);
                directives.put(directive, file);
                order.add(directive);
            }
        }
    }

    private void supersede(Directive later, int earlier) {
        boolean isUser = later.name().equals("user");
        for (int i = 0; i < earlier && (isUser || later.name().equals("rename-command")); i++) {
            String subject = order.get(i).argument(0);
            if (order.get(i).name().equals(later.name())
                    && (isUser ? subject.equals(later.argument(0)) : subject.equalsIgnoreCase(later.argument(0)))) {
                superseded.add(i);
            }
        }
    }

    /** Returns true if clients must use TLS: on request, or because the files open only a TLS port. */
    boolean usesTls() {
        return tlsMode == TlsMode.REQUESTED
                || (tlsMode == TlsMode.AS_IN_FILES
                        && hasTlsPort()
                        && last("port", "6379").equals("0"));
    }

    private boolean hasTlsPort() {
        return !last("tls-port", "0").equals("0");
    }

    private String last(String name, String defaultValue) {
        String value = defaultValue;
        for (Directive directive : order) {
            value = directive.name().equals(name) ? directive.argument(0) : value;
        }
        return value;
    }

    /** Returns the parameters that the files determine. Call after {@link #merge}. */
    Set<ConfigKey> applied() {
        return applied;
    }

    /**
     * Returns the merged configuration.
     *
     * @throws io.clusterjar.engine.config.FatalConfigException if a line is invalid
     */
    ServerConfig merge(FileLogins logins) {
        hasMachineLogins = logins.areOfMachines();
        readFiles();
        String required = config.text(ConfigKey.REQUIREPASS);
        String masterAuth = config.text(ConfigKey.MASTERAUTH);
        draft.applyTo(config);
        logins.apply(config, draft, required, users());
        noteReplaced(ConfigKey.REQUIREPASS, required);
        noteReplaced(ConfigKey.MASTERAUTH, masterAuth);
        return withOrigins(files().linesBySubject(aclFile));
    }

    /** Merges like {@link #merge}, but also applies the directives that describe a server's addresses and master. */
    ServerConfig mergeForProduction() {
        production = true;
        hasMachineLogins = true;
        readFiles();
        draft.applyTo(config);
        AclImport users = users();
        if (users != null) {
            users.applyInProduction(draft.sets(ConfigKey.REQUIREPASS));
            users.finish();
            openUsers = users.openUsers();
        }
        return withOrigins(Map.of());
    }

    private void readFiles() {
        RedisConfParser parser = new RedisConfParser(config, this, tlsMode == TlsMode.INHERITED);
        parser.expect(order.stream().map(Directive::line).toList());
        modules.request(tlsMode == TlsMode.INHERITED ? List.of() : order);
        boolean tls = usesTls();
        String certificateReason = tls ? certificateReason() : null;
        for (int i = 0; i < order.size(); i++) {
            Directive directive = order.get(i);
            ConfigKey key = config.find(directive.name());
            String reason = key == null ? reason(directive, parser) : reason(key, tls, certificateReason);
            if (superseded.contains(i)) {
                overridden.add(directive.overridden("a later file overrides it"));
            } else if (reason != null) {
                overridden.add(directive.overridden(reason));
            } else if (key == ConfigKey.REPLICAOF) {
                useMaster(directive);
            } else if (key != null && namesFile(key, directive) && !isMissingCaDirectory(key, directive)) {
                useFile(key, directive);
            } else {
                parser.read(modules.withoutModuleRules(directive.line()));
                addLocation(userLines, config.users().size(), directive);
                addLocation(renameLines, config.commandRenames().size(), directive);
                if (key != null) {
                    applied.add(key);
                }
            }
        }
        parser.applyLaterDirectives();
        if (tls && hasTlsPort()) {
            applied.add(ConfigKey.TLS_AUTH_CLIENTS); // Redis' default applies, as in production
        }
    }

    /** Returns null if {@code config("aclfile", ..)} names a file that each node looks up. */
    private @Nullable AclImport users() {
        return aclFile == null && !config.text(ConfigKey.ACLFILE).isEmpty()
                ? null
                : new AclImport(config, aclFile, userLines.size(), modules);
    }

    private void noteReplaced(ConfigKey key, String written) {
        Directive line = files().last(key);
        if (line != null && !written.isEmpty() && !written.equals(config.text(key))) {
            overridden.add(line.overridden(EXPLICIT));
        }
    }

    private ServerConfig withOrigins(Map<String, String> lines) {
        Origins origins =
                new Origins(Objects.toString(aclFile, ""), userLines, renameLines, production ? "" : fileNames, lines);
        config.imported(config.imported().withOverridden(overridden).withOrigins(origins));
        return config;
    }

    /** Returns the files without the builder's parameters. */
    ServerFiles files() {
        return new ServerFiles(fileNames, order, config, directives);
    }

    /** Returns the enabled users who need no password. Call after {@link #mergeForProduction}. */
    List<String> openUsers() {
        return openUsers;
    }

    /** Parses {@code replicaof} separately, because a node's configuration rejects it as a parameter. */
    private void useMaster(Directive directive) {
        ServerConfig lenient = new ServerConfig(config.profile());
        lenient.setLenient(true);
        new RedisConfParser(lenient, this, false).read(directive.line());
        config.setReplicaOf(lenient.text(ConfigKey.REPLICAOF));
    }

    /** Attributes the entries that a list has gained, up to {@code size}, to the directive. */
    private static void addLocation(List<String> locations, int size, Directive directive) {
        while (locations.size() < size) {
            locations.add(directive.line().source() + ":" + directive.line().number());
        }
    }

    private @Nullable String reason(ConfigKey key, boolean tls, @Nullable String certificateReason) {
        if (key == ConfigKey.REQUIREPASS && !hasMachineLogins) {
            return null; // the builder's password may only select a user
        }
        // The builder's output limits replace only those of the client classes that it names.
        if ((draft.sets(key) && key != ConfigKey.CLIENT_OUTPUT_BUFFER_LIMIT)
                || (key == ConfigKey.ACLFILE && hasExplicitAcl)) {
            return EXPLICIT;
        }
        if (production
                && key == ConfigKey.MASTERUSER
                && draft.sets(ConfigKey.MASTERAUTH)
                && draft.sets(ConfigKey.REQUIREPASS)) {
            return "password(..) sets the credentials for replication";
        }
        if (production) {
            return DeploymentDirectives.reasonInProduction(key);
        }
        String deployment = DeploymentDirectives.reason(key);
        if (deployment != null || !key.configName().startsWith("tls-")) {
            return deployment;
        }
        if (!tls) {
            return tlsMode == TlsMode.INHERITED
                    ? "sentinels use the TLS settings of the nodes"
                    : "nodes use TLS only with port 0, tls() or --tls";
        }
        return TlsConfigurer.CERTIFICATE_KEYS.contains(key) ? certificateReason : null;
    }

    /** Returns the reason why the files' certificates are not used, or null if they are. */
    private @Nullable String certificateReason() {
        if (draft.sets(ConfigKey.TLS_CERT_FILE)) {
            return "explicit settings select the certificates";
        }
        boolean missing = order.stream().anyMatch(directive -> {
            ConfigKey key = config.find(directive.name());
            return key != null
                    && TlsConfigurer.CERTIFICATE_KEYS.contains(key)
                    && !draft.sets(key)
                    && namesFile(key, directive)
                    && find(directive) == null;
        });
        return missing && tlsMode == TlsMode.REQUESTED
                ? "a file is missing, so the deployment generates certificates"
                : null;
    }

    /** Returns the reason why a directive other than a parameter is not applied, or null. */
    private @Nullable String reason(Directive directive, RedisConfParser parser) {
        if (parser.isSkippedBySentinel(directive.line())) {
            return "a sentinel skips the directives of modules";
        } else if (draft.setsLater(directive.name())) {
            return EXPLICIT;
        } else if (ModuleFilter.concernsModules(directive)) {
            return modules.reasonToRemove(directive);
        } else if (directive.name().equals(ConfigDraft.MAXHEAP)) {
            return ConfigDraft.MAXHEAP_REASON;
        }
        String subject = directive.argument(0);
        boolean isExplicit = switch (directive.name()) {
            case "user" ->
                hasExplicitAcl
                        || (hasMachineLogins && subject.equals("default") && draft.sets(ConfigKey.REQUIREPASS))
                        || explicit.users().stream().anyMatch(user -> user.split(" ", 2)[0].equals(subject));
            case "rename-command" ->
                explicit.commandRenames().stream()
                        .anyMatch(rename -> rename.from().equalsIgnoreCase(subject));
            default -> false;
        };
        return isExplicit ? EXPLICIT : null;
    }

    /** OpenSSL reads the directory only when it looks for a CA, so a real server starts without it. */
    private boolean isMissingCaDirectory(ConfigKey key, Directive directive) {
        return key == ConfigKey.TLS_CA_CERT_DIR && find(directive) == null;
    }

    private static boolean namesFile(ConfigKey key, Directive directive) {
        return (key == ConfigKey.ACLFILE || key.namesFile())
                && directive.line().arguments().size() == 1
                && !directive.argument(0).isEmpty();
    }

    private @Nullable UserFile find(Directive directive) {
        try {
            return Objects.requireNonNull(directives.get(directive)).find(directive);
        } catch (IllegalArgumentException e) {
            throw directive.line().error(String.valueOf(e.getMessage()));
        }
    }

    private void useFile(ConfigKey key, Directive directive) {
        UserFile file = find(directive);
        if (file == null) {
            throw directive
                    .line()
                    .error(directive.name() + " " + directive.argument(0) + ": No such file. Put it beside "
                            + directive.file() + ", or "
                            + (key == ConfigKey.ACLFILE
                                    ? "set it with aclFile(..) or --acl-file"
                                    : production
                                            ? "correct the path"
                                            : "use tls() or --tls for generated certificates"));
        }
        if (key == ConfigKey.ACLFILE) {
            aclFile = file;
        } else {
            config.set(key, CertificateCopies.parameter(file));
        }
    }

    /** Returns the ACL file in use, or null. Call after {@link #merge}. */
    @Nullable
    UserFile aclFile() {
        return aclFile;
    }

    @Override
    public void onLaterDirective(Line line, LaterDirective later) {
        String passed = draft.passed(later, line.text());
        if (passed != null) {
            config.imported(config.imported().withPassed(passed));
        } else {
            String reason = later.reasonToSkip();
            order.stream()
                    .filter(directive -> directive.line().equals(line))
                    .findFirst()
                    .ifPresent(directive -> overridden.add(directive.overridden(reason)));
        }
    }

    @Override
    public void include(String pattern, Consumer<IncludeStack.File> reader) {
        throw new AssertionError("includes are already expanded");
    }

    @Override
    public String changeDirectory(String path) {
        throw new AssertionError("dir is overridden");
    }

    @Override
    public String versionOption() {
        return "version(..)";
    }
}
