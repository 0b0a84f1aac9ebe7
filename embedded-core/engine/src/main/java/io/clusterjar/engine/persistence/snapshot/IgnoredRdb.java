package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.rdb.RdbVisitor;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.Value;
import java.io.UncheckedIOException;

/**
 * The warning for a node that starts empty beside an RDB file with keys. As in Redis, an enabled AOF takes precedence
 * over that file even if the AOF does not exist yet. So does an off-heap checkpoint.
 */
final class IgnoredRdb {
    private IgnoredRdb() {}

    /** Logs the warning unless the RDB file is missing or has no keys. */
    static void warn(NodeEnvironment env, Disk disk) {
        ServerConfig config = env.config();
        String name = config.text(ConfigKey.DBFILENAME);
        try (ByteSource file = disk.open(name)) {
            if (file == null || !mayHaveKeys(file, env)) {
                return;
            }
        } catch (UncheckedIOException e) {
            env.log().fault("Cannot examine the unused RDB file: " + e.getMessage());
            return;
        }
        boolean aof = config.flag(ConfigKey.APPENDONLY);
        env.log()
                .warning("Starting without keys: " + disk.path() + "/" + name + " is not loaded, because "
                        + (aof ? "the append only file" : "the Chronicle store")
                        + " takes precedence. To restore it, stop the node and move all other files out of that directory"
                        + (aof ? ", then rename it to " + config.text(ConfigKey.APPENDFILENAME) : "")
                        + ". If it is obsolete, delete it");
    }

    /** Reads up to the first database. */
    private static boolean mayHaveKeys(ByteSource file, NodeEnvironment env) {
        FirstDatabase first = new FirstDatabase(RdbCompatibility.of(env.config()));
        RdbReader reader = new RdbReader(file, first, EncodingLimits.DEFAULT, env.memory());
        try {
            boolean ended = false;
            while (!ended && !first.found) {
                ended = reader.read(1);
            }
            return first.found;
        } catch (CorruptRdbException _) {
            return true; // such as the file of a later version; an attempt to restore it reports the cause
        }
    }

    private static final class FirstDatabase implements RdbVisitor {
        private final RdbCompatibility compatibility;
        private boolean found;

        FirstDatabase(RdbCompatibility compatibility) {
            this.compatibility = compatibility;
        }

        @Override
        public RdbCompatibility compatibility() {
            return compatibility;
        }

        @Override
        public void database(int index, long keys, long expires) {
            found = true;
        }

        @Override
        public void entry(int database, byte[] key, Value value, long expireAtMs, int idleSeconds, int frequency) {
            found = true;
        }
    }
}
