package io.clusterjar.internal.settings;

import io.clusterjar.NodeEngine;
import io.clusterjar.RedisModule;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigNames;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.config.LaterDirective;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.config.VersionSearch;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.QuotedText;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parameters given to a builder, whose version may not be known yet. A setting that no version accepts is rejected
 * immediately. A setting that only some versions accept is rejected when the version is known. Not thread-safe.
 */
public final class ConfigDraft {
    /** A parameter that users of other embedded servers set so that those start on Windows. */
    static final String MAXHEAP = "maxheap";

    static final String MAXHEAP_REASON = "only the Windows port of Redis has this parameter";

    /** Names and unquoted values in order of definition. */
    private final List<Map.Entry<String, String>> settings = new ArrayList<>();
    /** The settings that Redis 7.2 accepts. Created on first use, because a new JVM must parse the defaults. */
    private @Nullable ServerConfig baseline;

    private boolean baselineComplete = true;
    private boolean skipsModules;
    /** Null unless a setting concerns modules, so that other deployments load none of their classes. */
    private @Nullable ModuleDraft modules;

    private @Nullable InjectedBug bug;
    /** Their values are checked when the engine is known. */
    private final List<LaterDirective> laterDirectives = new ArrayList<>(0);

    private boolean implementsBusProtection;
    /** The value of {@code password(..)}, or null. */
    private @Nullable String password;
    /** The number of settings that precede it. */
    private int settingsBeforePassword;

    private EngineOptions engine = EngineOptions.DEFAULT.withEngine(NodeEngine.EMBEDDED);

    /** Adds a parameter in {@code redis.conf} syntax. */
    public void add(String name, String value) {
        if (name.equalsIgnoreCase("loadmodule")
                && ConfigValues.unquote(name, value).isEmpty()) {
            skipsModules = true;
        } else if (name.equalsIgnoreCase(MAXHEAP)) {
            LazyLogger.of(ConfigDraft.class)
                    .log(Level.INFO, name + "=" + value + " is ignored: " + MAXHEAP_REASON + ". Remove it");
        } else {
            addLiteral(name, ConfigValues.unquote(name, value));
        }
    }

    /** Adds a parameter whose value is not quoted. */
    public void addLiteral(String name, String value) {
        if (name.equalsIgnoreCase("loadmodule")) {
            modules().add(name, value);
            return;
        }
        try {
            baseline().set(name, value);
        } catch (IllegalArgumentException e) {
            LaterDirective later = LaterDirective.of(name, value).orElse(null);
            if (later != null) {
                laterDirectives.removeIf(earlier -> earlier.name().equalsIgnoreCase(name));
                laterDirectives.add(later);
                return;
            }
            if (ModuleDraft.handles(name)) {
                modules().add(name, value);
                return;
            }
            if (isDirective(name)) {
                throw e;
            }
            if (!isAcceptedByAnyVersion(name, value)) {
                throw mostSpecificError(name, value, e);
            }
            baselineComplete = false;
        }
        settings.add(Map.entry(name, value));
    }

    /** Sets {@code requirepass}, and offers the value to the logins between servers. */
    public void addPassword(String value) {
        settingsBeforePassword = settings.size();
        addLiteral(ConfigKey.REQUIREPASS.configName(), value);
        password = value;
    }

    public void addModule(RedisModule module) {
        modules().add(module);
    }

    boolean selectsModules() {
        return modules != null && modules.selectsAny();
    }

    /** Returns the settings that concern modules. */
    ModuleDraft modules() {
        if (modules == null) {
            modules = new ModuleDraft();
        }
        return modules;
    }

    private ServerConfig baseline() {
        if (baseline == null) {
            baseline = new ServerConfig();
        }
        return baseline;
    }

    /** Returns true for a directive that is the same in all versions and is validated against the earlier ones. */
    private static boolean isDirective(String name) {
        return name.equalsIgnoreCase("user") || name.equalsIgnoreCase("rename-command");
    }

    /** Prefers the error of a version that has the parameter, because it describes the value. */
    private static IllegalArgumentException mostSpecificError(
            String name, String value, IllegalArgumentException fallback) {
        for (ServerProfile profile : ServerProfile.values()) {
            ServerConfig config = new ServerConfig(profile);
            IllegalArgumentException error = config.find(name) == null ? null : tryApply(config, name, value);
            if (error != null) {
                return error;
            }
        }
        return fallback;
    }

    /** Returns true if a setting names this parameter or its alias. */
    public boolean sets(ConfigKey key) {
        return sets(key, 0);
    }

    private boolean sets(ConfigKey key, int firstIndex) {
        for (Map.Entry<String, String> setting : settings.subList(firstIndex, settings.size())) {
            String name = setting.getKey().toLowerCase(Locale.ROOT);
            if (ConfigNames.find(name) == key || ConfigNames.find(name.replace("primary", "master")) == key) {
                return true;
            }
        }
        return false;
    }

    /** Returns true after {@link #addPassword}. */
    boolean hasPassword() {
        return password != null;
    }

    /** Returns true if an empty {@code loadmodule} overrides those of configuration files. */
    boolean skipsModules() {
        return skipsModules;
    }

    /** Applies all settings, which {@link #resolve} has validated, on top of those of configuration files. */
    void applyTo(ServerConfig config) {
        settings.forEach(setting -> config.set(setting.getKey(), setting.getValue()));
        modules().applyParameters(config);
        applyLaterDirectives(config);
        if (bug != null) {
            config.inject(bug);
        }
    }

    public void inject(InjectedBug injected) {
        bug = injected;
    }

    /**
     * Returns a new configuration with the profile's defaults and all settings.
     *
     * @throws IllegalArgumentException if the profile lacks a parameter or value
     */
    public ServerConfig resolve(ServerProfile profile) {
        ServerConfig config = resolveWithoutModules(profile);
        if (password != null && !sets(ConfigKey.MASTERAUTH, settingsBeforePassword)) {
            config.set(ConfigKey.MASTERAUTH.configName(), password);
        }
        if (modules != null) {
            modules.request(config);
            modules.applyParameters(config);
        }
        applyLaterDirectives(config);
        return config;
    }

    /** Sets the engine, whose real server may have parameters that no emulated version has. */
    public void engine(EngineOptions options) {
        engine = options;
    }

    /** Returns true if the servers already run, and keep their own values of the parameters that are not set. */
    boolean isForExternalServers() {
        return engine.resolve() == NodeEngine.EXTERNAL;
    }

    /** Returns true if a setting names this parameter of a later release. */
    boolean setsLater(String name) {
        return laterDirectives.stream().anyMatch(later -> later.name().equalsIgnoreCase(name));
    }

    /** Accepts {@link LaterDirective#BUS_PROTECTION}, which the caller then implements. */
    public void implementBusProtection() {
        implementsBusProtection = true;
    }

    /**
     * Returns the line with which a setting takes effect, or null if the nodes lack its parameter.
     *
     * @param line the setting as the user has written it
     */
    @Nullable
    String passed(LaterDirective directive, String line) {
        if (!implementsBusProtection || !directive.name().equalsIgnoreCase(LaterDirective.BUS_PROTECTION)) {
            return RedisServerSpecs.startsServerOf(directive.release(), engine) ? line : null;
        }
        if (!directive.value().matches("(?i)yes|no")) {
            throw new IllegalArgumentException(directive.name() + "=" + directive.value() + " must be yes or no");
        }
        return LaterDirective.BUS_PROTECTION + " " + directive.value().toLowerCase(Locale.ROOT);
    }

    private void applyLaterDirectives(ServerConfig config) {
        for (LaterDirective later : laterDirectives) {
            String line = later.name() + " " + QuotedText.ifNeeded(Bytes.toByteString(later.value()));
            String passed = passed(later, line);
            config.imported(
                    passed != null
                            ? config.imported().withPassed(passed)
                            : config.imported().withOverridden(List.of(line + " (" + later.reasonToSkip() + ")")));
        }
    }

    ServerConfig resolveWithoutModules(ServerProfile profile) {
        ServerConfig config =
                profile == baseline().profile() && baselineComplete ? baseline().copy() : replay(profile);
        if (bug != null) {
            config.inject(bug);
        }
        return config;
    }

    private ServerConfig replay(ServerProfile profile) {
        ServerConfig config = new ServerConfig(profile);
        for (Map.Entry<String, String> setting : settings) {
            String name = setting.getKey();
            IllegalArgumentException error = tryApply(config, name, setting.getValue());
            if (error != null) {
                String problem = config.find(name) == null
                        ? name + " is not a parameter of " + profile.id()
                        : error.getMessage() + " in " + profile.id();
                List<String> ids = VersionSearch.accepting(settings);
                throw new IllegalArgumentException(
                        problem
                                + (ids.isEmpty()
                                        ? ", and no version accepts all of the parameters"
                                        : ". Remove it, or set the version to one of " + ids),
                        error);
            }
        }
        return config;
    }

    private static boolean isAcceptedByAnyVersion(String name, String value) {
        for (ServerProfile profile : ServerProfile.values()) {
            if (tryApply(new ServerConfig(profile), name, value) == null) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable IllegalArgumentException tryApply(ServerConfig config, String name, String value) {
        try {
            config.set(name, value);
            return null;
        } catch (IllegalArgumentException e) {
            return e;
        }
    }
}
