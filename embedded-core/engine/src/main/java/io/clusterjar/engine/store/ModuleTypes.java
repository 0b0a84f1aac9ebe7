package io.clusterjar.engine.store;

import io.clusterjar.engine.config.ModuleDescriptor;
import io.clusterjar.engine.config.ServerConfig;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The types of the modules that a node has loaded. Immutable. */
public final class ModuleTypes {
    public static final ModuleTypes NONE = new ModuleTypes(List.of());

    private final List<ModuleType> types;

    /** The part of a module that the store knows. */
    public interface Provider extends ModuleDescriptor {
        /** Returns the types of the module's values and of its auxiliary data, as the same objects on each call. */
        default List<ModuleType> types() {
            return List.of();
        }
    }

    /** Returns the types of the modules that the configuration has resolved. */
    public static ModuleTypes of(ServerConfig config) {
        if (!config.hasModules()) {
            return NONE;
        }
        List<ModuleType> types = new ArrayList<>();
        for (ModuleDescriptor module : config.modules().resolved()) {
            if (module instanceof Provider provider) {
                types.addAll(provider.types());
            }
        }
        return new ModuleTypes(types);
    }

    public ModuleTypes(List<ModuleType> types) {
        this.types = List.copyOf(types);
    }

    /** Returns the type of this name, or null. */
    public @Nullable ModuleType find(String name) {
        for (ModuleType type : types) {
            if (type.name().equals(name)) {
                return type;
            }
        }
        return null;
    }

    /** Returns true if a key can have a type of this name, in any case. */
    public boolean hasKeyType(String name) {
        return types.stream()
                .anyMatch(type -> !type.isAuxiliary()
                        && !type.isEncodingOnly()
                        && type.name().equalsIgnoreCase(name));
    }

    public List<ModuleType> all() {
        return types;
    }
}
