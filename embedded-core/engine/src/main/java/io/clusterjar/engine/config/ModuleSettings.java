package io.clusterjar.engine.config;

import io.clusterjar.engine.profile.ConfigFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import io.clusterjar.engine.util.Spelling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The modules that a {@link ServerConfig} requests, and the values of their parameters. Values that are set before the
 * modules are {@linkplain #resolve resolved} are checked at that point.
 */
public final class ModuleSettings {
    /** The path of each requested module, by ID. It is empty unless {@code loadmodule} requested the module. */
    private final Map<String, String> paths = new LinkedHashMap<>();
    /** The values that were set, by lower-case name. Once resolved, it holds no default values. */
    private final Map<String, String> values = new TreeMap<>();

    /** The arguments of {@code loadmodule}, by ID. */
    private final Map<String, List<String>> words = new TreeMap<>();
    /** The entries of {@link #words} that have been applied, which needs a resolved module. */
    private final Map<String, ModuleArguments> arguments = new TreeMap<>();
    /** The paths of the skipped modules. */
    private final Set<String> companions = new LinkedHashSet<>();

    private List<ModuleDescriptor> resolved = List.of();

    ModuleSettings() {}

    ModuleSettings(ModuleSettings other) {
        paths.putAll(other.paths);
        values.putAll(other.values);
        words.putAll(other.words);
        arguments.putAll(other.arguments);
        companions.addAll(other.companions);
        resolved = other.resolved;
    }

    // ---- selection

    /** Requests the module with this ID. A repeated request has no effect. */
    public void request(String id) {
        paths.putIfAbsent(id.toLowerCase(Locale.ROOT), "");
    }

    /**
     * Applies a {@code loadmodule} directive. The file name selects the module; the file itself is never opened.
     * A configuration that loads all four files is that of Redis 8, so it also gets the built-in vector sets. Redis
     * Stack's other modules are {@linkplain #skipped() skipped}. A parameter that is set by name overrides an argument.
     *
     * @throws IllegalArgumentException if the module is unknown, or it is resolved and an argument is invalid
     */
    public void load(String path, List<String> given) {
        if (KnownModule.isCompanion(path)) {
            companions.add(path);
            return;
        }
        KnownModule module = KnownModule.ofFile(path);
        if (module == null) {
            throw new IllegalArgumentException(
                    "loadmodule " + path + " is not supported: native modules cannot be loaded");
        }
        paths.put(module.id(), path);
        if (!given.isEmpty() && !given.equals(words.put(module.id(), List.copyOf(given)))) {
            arguments.remove(module.id());
            resolved.forEach(descriptor -> applyArguments(descriptor, this));
        }
        if (Stream.of(KnownModule.values())
                .filter(KnownModule::hasFile)
                .noneMatch(known -> paths.getOrDefault(known.id(), "").isEmpty())) {
            request(KnownModule.VECTOR_SET.id());
        }
    }

    /** Returns the IDs of the requested modules, in the order of the requests. */
    public List<String> ids() {
        return List.copyOf(paths.keySet());
    }

    public boolean isRequested(String id) {
        return paths.containsKey(id);
    }

    /** Returns the path that {@code MODULE LIST} shows. */
    public String path(ModuleDescriptor module) {
        return paths.getOrDefault(module.id(), "");
    }

    public boolean isResolved() {
        return resolved.size() == paths.size();
    }

    /** Returns the modules that {@link #resolve} received. */
    public List<ModuleDescriptor> resolved() {
        return resolved;
    }

    /**
     * Supplies the implementations of {@link #ids()}, and checks the values that were set.
     *
     * @throws IllegalArgumentException if a parameter is unknown or has an invalid value
     */
    public void resolve(List<? extends ModuleDescriptor> modules) {
        ModuleSettings checked = new ModuleSettings();
        checked.resolved = List.copyOf(modules);
        checked.resolved.forEach(module -> applyArguments(module, checked));
        values.forEach(checked::set);
        resolved = checked.resolved;
        restore(checked);
    }

    private void applyArguments(ModuleDescriptor module, ModuleSettings target) {
        List<String> given = words.get(module.id());
        KnownModule known = KnownModule.ofId(module.id());
        if (given != null && known != null && !arguments.containsKey(module.id())) {
            ModuleArguments parsed = new ModuleArguments(known, path(module), given, module.parameters());
            parsed.values().forEach(target::store);
            arguments.put(module.id(), parsed);
        }
    }

    /** Returns the arguments that {@code MODULE LIST} shows. */
    public List<String> arguments(ModuleDescriptor module) {
        ModuleArguments parsed = arguments.get(module.id());
        return parsed == null ? List.of() : parsed.applied();
    }

    /** Returns a description and the reason for each module and each module argument that is not applied. */
    public Map<String, String> skipped() {
        Map<String, String> reasons = new LinkedHashMap<>();
        companions.forEach(path -> reasons.put("loadmodule " + path, "clusterjar has no such module"));
        arguments.values().forEach(parsed -> reasons.putAll(parsed.skipped()));
        return reasons;
    }

    // ---- parameters

    /** Returns {@link #skipped()}, and the reason for each parameter that was changed but has no effect. */
    Map<String, String> ignored() {
        Map<String, String> reasons = skipped();
        for (ModuleParameter parameter : parameters()) {
            String reason = parameter.ignoreReason();
            if (reason != null && !isDefault(parameter)) {
                reasons.put(parameter.name(), reason);
            }
        }
        return reasons;
    }

    public boolean isDefault(ModuleParameter parameter) {
        return text(parameter).equals(parameter.defaultValue());
    }

    /** Returns true if an argument of {@code loadmodule} sets the parameter at each start. */
    boolean isSetByArgument(ModuleParameter parameter) {
        return arguments.values().stream().anyMatch(parsed -> parsed.values().containsKey(parameter));
    }

    public String text(ModuleParameter parameter) {
        return values.getOrDefault(parameter.name(), parameter.defaultValue());
    }

    public long number(ModuleParameter parameter) {
        return Long.parseLong(text(parameter));
    }

    public boolean flag(ModuleParameter parameter) {
        return text(parameter).equals("yes");
    }

    /** Returns the parameters of the resolved modules. */
    public List<ModuleParameter> parameters() {
        List<ModuleParameter> all = new ArrayList<>();
        resolved.forEach(module -> all.addAll(module.parameters()));
        return all;
    }

    public @Nullable ModuleParameter find(String name) {
        for (ModuleParameter parameter : parameters()) {
            if (parameter.name().equalsIgnoreCase(name)) {
                return parameter;
            }
        }
        return null;
    }

    /** Returns true if the name belongs to a requested module, or may turn out to. */
    boolean accepts(String name) {
        KnownModule owner = KnownModule.ofParameter(name);
        if (owner != null) {
            return isRequested(owner.id());
        }
        int dot = name.indexOf('.');
        return find(name) != null
                || (dot > 0 && isRequested(name.substring(0, dot).toLowerCase(Locale.ROOT)));
    }

    /**
     * Sets a parameter, even an immutable one.
     *
     * @throws IllegalArgumentException if the modules are resolved, and the name or the value is invalid
     */
    public void set(String name, String value) {
        String lower = name.toLowerCase(Locale.ROOT);
        ModuleParameter parameter = find(lower);
        if (parameter != null) {
            try {
                store(parameter, parameter.normalize(value));
            } catch (InvalidConfigException e) {
                throw new IllegalArgumentException(lower + "=" + value + ": " + e.reason());
            }
        } else if (resolved.size() < paths.size()) {
            values.put(lower, value);
        } else {
            String nearest = Spelling.nearest(
                    lower, parameters().stream().map(ModuleParameter::name).toList());
            throw new IllegalArgumentException(
                    "Unknown parameter " + name + (nearest == null ? "" : "; did you mean " + nearest + "?"));
        }
    }

    void store(ModuleParameter parameter, String normalValue) {
        if (normalValue.equals(parameter.defaultValue())) {
            values.remove(parameter.name());
        } else {
            values.put(parameter.name(), normalValue);
        }
    }

    /** Passes the parameters that match a pattern of {@code CONFIG GET} to the consumer, each once. */
    void get(List<String> patterns, ServerProfile profile, BiConsumer<String, String> consumer) {
        for (ModuleParameter parameter : parameters()) {
            byte[] name = Bytes.latin1(parameter.name());
            Predicate<String> matches = isListed(parameter, profile)
                    ? pattern -> Glob.matches(Bytes.latin1(pattern), name, true)
                    : parameter.name()::equalsIgnoreCase;
            if (patterns.stream().anyMatch(matches)) {
                consumer.accept(parameter.name(), text(parameter));
            }
        }
    }

    /** Returns true if a listing of all parameters includes this one. */
    public boolean isListed(ModuleParameter parameter, ServerProfile profile) {
        return !parameter.isRecent() || profile.has(ConfigFeature.RECENT_MODULE_PARAMETERS) || !isDefault(parameter);
    }

    /** Takes the parameter values of {@code other}, or the defaults if it is null. The modules stay loaded. */
    void restore(@Nullable ModuleSettings other) {
        Map<String, String> wanted = other == null ? Map.of() : new TreeMap<>(other.values);
        values.clear();
        wanted.forEach(this::set);
    }

    boolean hasSameValues(ModuleSettings other) {
        return ids().equals(other.ids()) && paths.equals(other.paths) && values.equals(other.values);
    }
}
