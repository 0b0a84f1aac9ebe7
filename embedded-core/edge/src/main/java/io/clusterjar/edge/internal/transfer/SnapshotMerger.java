package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.fixture.DefinitionCommands;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.persistence.rdb.RdbVisitor;
import io.clusterjar.engine.persistence.rdb.RdbWriter;
import io.clusterjar.engine.persistence.rdb.UnreadEntry;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.LibraryHeader;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.QuotedText;
import io.clusterjar.internal.data.RdbFiles;
import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileAccess;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the snapshots of all masters as one RDB, in the newest of their formats. It holds one chunk of each master at a
 * time, and decodes only the values whose format must change. Used by one thread.
 */
final class SnapshotMerger {
    /** A backlog of dirty pages would delay the fsync of an AOF on the same disk. */
    private static final long SYNC_BYTES = 16 << 20;
    /** The part of the heap that one decoded value may take. A machine's data should take at most half. */
    private static final int HEAP_DIVISOR = 4;

    private final Requests requests;
    private final Masters masters;
    private final FileOutputStream out;
    private final RdbSink sink;
    private final @Nullable DefinitionCommands portable;
    private final ServerConfig config;
    private final RdbWriter writer;
    private final Set<String> libraries = new HashSet<>();
    private final Map<String, ModuleValue> definitions = new TreeMap<>();
    private int selected = -1;
    private long unsyncedBytes;

    private SnapshotMerger(Requests requests, Masters masters, FileOutputStream out, Path file, boolean portable) {
        this.requests = requests;
        this.masters = masters;
        this.out = out;
        this.portable = portable ? new DefinitionCommands() : null;
        config = Collections.max(
                        masters.all(),
                        Comparator.comparingInt((Master master) -> master.description()
                                        .profile()
                                        .rdbDialect()
                                        .version())
                                .thenComparingInt(
                                        master -> master.description().modules().size()))
                .config();
        long nowMs = System.currentTimeMillis();
        sink = RdbFiles.backupSinkOf(out, file, masters.volumeSizes(), masters::freeBytesOfNodes);
        writer = new RdbWriter(this::write, config.profile().rdbDialect(), config, Memory.UNLIMITED, nowMs);
        writer.begin(RdbInfo.of(config.profile().version(), nowMs, 0).auxiliary());
    }

    /**
     * Downloads the snapshots that the masters have started, verifies the result, and replaces a file atomically.
     *
     * @param onDownloaded runs before the verification
     * @return the number of keys
     * @throws UncheckedIOException if the file cannot be written
     */
    static long write(Requests requests, Masters masters, Path file, boolean portable, Runnable onDownloaded) {
        long[] keys = new long[1];
        try {
            RdbFiles.replace(file, FileAccess.OWNER_ONLY, (out, temporary) -> {
                SnapshotMerger merger = new SnapshotMerger(requests, masters, out, temporary, portable);
                merger.merge();
                onDownloaded.run();
                out.getFD().sync();
                keys[0] = RdbFiles.verify(temporary, merger.config, requests::keepAlive);
                if (merger.portable != null) {
                    RdbFiles.writeCommands(file, FileAccess.OWNER_ONLY, merger.portable);
                }
            });
            return keys[0];
        } catch (IOException e) {
            throw new UncheckedIOException(ConfigFiles.reason(e), e);
        } catch (CorruptRdbException e) {
            throw TransferException.permanent("a snapshot failed verification: " + e.getMessage());
        }
    }

    /** The definitions of all masters must precede the first key, so each snapshot is first read up to its keys. */
    private void merge() {
        List<Shard> shards = new ArrayList<>();
        for (int index = 0; index < masters.all().size(); index++) {
            Shard shard = new Shard(index);
            shard.advance();
            shards.add(shard);
        }
        definitions.values().forEach(portable == null ? writer::moduleAuxiliary : portable::add);
        for (Shard shard : shards) {
            for (; shard.next != null; shard.advance()) {
                shard.write(shard.next);
            }
        }
        writer.end();
    }

    private void write(byte[] bytes, int offset, int length) {
        try {
            sink.write(bytes, offset, length);
            unsyncedBytes += length;
            if (unsyncedBytes >= SYNC_BYTES) {
                unsyncedBytes = 0;
                out.getFD().sync();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(ConfigFiles.reason(e), e);
        }
    }

    /** Reads the snapshot of one master. */
    private final class Shard implements RdbVisitor, Memory {
        private final int index;
        private final RdbCompatibility compatibility;
        private final RdbReader reader;
        private @Nullable UnreadEntry next;
        /** The key that is being decoded. */
        private byte @Nullable [] decoded;

        private long decodedBytes;

        Shard(int index) {
            this.index = index;
            Master master = masters.all().get(index);
            ServerConfig own = master.config();
            compatibility = RdbCompatibility.of(own);
            reader = new RdbReader(new SnapshotStream(requests, master.address()), this, EncodingLimits.of(own), this);
            reader.intercept(this::onEntry);
        }

        private boolean onEntry(UnreadEntry entry) {
            if (masters.ownerOf(entry.key()) == index) {
                next = entry;
            } else {
                entry.skip();
            }
            return true;
        }

        void write(UnreadEntry entry) {
            if (entry.database() != selected) {
                selected = entry.database();
                writer.select(selected);
            }
            if (entry.isValidIn(config.profile().rdbDialect()) && (portable == null || !entry.hasOwnFormat())) {
                writer.copy(entry);
                return;
            }
            decoded = entry.key();
            decodedBytes = 0;
            Value value = Objects.requireNonNull(entry.decode(EncodingLimits.of(config)));
            decoded = null;
            writer.entry(
                    entry.key(),
                    portable == null ? value : portable.detach(selected, entry.key(), value),
                    entry.expireAtMs());
        }

        @Override
        public boolean canAllocate(long bytes) {
            decodedBytes += bytes;
            if (decoded != null && decodedBytes > Runtime.getRuntime().maxMemory() / HEAP_DIVISOR) {
                throw TransferException.permanent("converting the key " + QuotedText.of(decoded)
                        + " needs more than a quarter of the heap. Run `clusterjar edge backup` with a larger -Xmx");
            }
            return true;
        }

        @Override
        public boolean canStore(long bytes) {
            return canAllocate(bytes);
        }

        /** Reads the next key of the master's slots, or to the end. */
        void advance() {
            next = null;
            for (boolean ended = false; next == null && !ended; ) {
                ended = reader.read(1);
            }
        }

        @Override
        public RdbCompatibility compatibility() {
            return compatibility;
        }

        @Override
        public void function(byte[] source) {
            if (libraries.add(LibraryHeader.of(source).name())) {
                writer.function(source);
            }
        }

        @Override
        public void moduleAuxiliary(ModuleValue value) {
            definitions.merge(value.typeName(), value, ModuleValue::merge);
        }

        @Override
        public void entry(int database, byte[] key, Value value, long expireAtMs, int idleSeconds, int frequency) {
            throw new IllegalStateException("key=" + QuotedText.of(key) + " was not intercepted");
        }
    }
}
