package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.config.KnownModule;

/** Explains why the data of a module cannot be loaded. */
public final class ModuleAdvice {
    private ModuleAdvice() {}

    /** Returns the error for data of a type that no loaded module has. */
    public static CorruptRdbException missingType(String typeName, long offset) {
        KnownModule module = KnownModule.ofRdbType(typeName);
        String data = (typeName.equals("cj-search") ? "index definitions" : "data") + " of the module type " + typeName;
        if (module == null) {
            return new CorruptRdbException("native modules are not supported: " + data, offset);
        }
        return new CorruptRdbException("the " + module.title() + " module is not loaded: " + data, offset)
                .withAdvice(module.advice());
    }
}
