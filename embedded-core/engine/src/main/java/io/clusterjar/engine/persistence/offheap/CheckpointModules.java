package io.clusterjar.engine.persistence.offheap;

import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.ModuleAdvice;
import io.clusterjar.engine.persistence.rdb.RdbModuleData;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.util.Bytes;
import java.util.Map;

/**
 * Records the data of modules in the auxiliary fields of a checkpoint. Each module type in use has the field
 * {@code module-type:NAME}. It holds the auxiliary data as in an RDB, or is empty for a type of off-heap values. Those
 * are decoded only when a command uses them, so a node without the module must refuse the store at start-up.
 */
final class CheckpointModules {
    private static final String PREFIX = "module-type:";

    private CheckpointModules() {}

    static void record(Map<String, String> fields, Keyspace keys, BlobValueStore values) {
        if (values.size() > 0) {
            for (String name : values.storedModuleTypes()) {
                fields.put(PREFIX + name, "");
            }
        }
        for (ModuleValue value : keys.auxiliary()) {
            fields.put(PREFIX + value.typeName(), Bytes.text(RdbModuleData.encodeAuxiliary(value)));
        }
    }

    /** Throws {@link CorruptRdbException} if a checkpoint has data of another type than these. */
    static void check(Map<String, String> fields, ModuleTypes types, String path) {
        for (String field : fields.keySet()) {
            if (field.startsWith(PREFIX) && types.find(field.substring(PREFIX.length())) == null) {
                throw ModuleAdvice.missingType(field.substring(PREFIX.length()), 0)
                        .withFile(path);
            }
        }
    }

    static void restore(Map<String, String> fields, ModuleTypes types, Keyspace keys, BlobValueStore values) {
        for (Map.Entry<String, String> field : fields.entrySet()) {
            if (!field.getKey().startsWith(PREFIX)) {
                continue;
            }
            if (field.getValue().isEmpty()) {
                values.storedModuleTypes().add(field.getKey().substring(PREFIX.length()));
            } else {
                keys.setAuxiliary(RdbModuleData.decodeAuxiliary(Bytes.latin1(field.getValue()), types));
            }
        }
    }
}
