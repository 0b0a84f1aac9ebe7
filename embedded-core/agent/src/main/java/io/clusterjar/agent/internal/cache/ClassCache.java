package io.clusterjar.agent.internal.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The rewritten classes of earlier JVMs, in one file for each jar or directory. Thread-safe.
 *
 * <pre>
 * | length | name | length | class file | length | inputs | fingerprint: 8 bytes | ...
 * </pre>
 */
public final class ClassCache {
    /** Cannot occur in the name of a class. */
    private static final String SEPARATOR = ";";

    /**
     * A rewritten class. Its code also depends on other classes, for example on the static fields that it uses.
     *
     * @param inputs the names of the classes that the rewriter has consulted, including the class itself
     * @param fingerprint a hash of their original contents
     */
    @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
    public record Entry(byte[] bytes, byte[] inputs, long fingerprint) {
        public static Entry of(byte[] bytes, List<String> inputs, long fingerprint) {
            return new Entry(bytes, String.join(SEPARATOR, inputs).getBytes(UTF_8), fingerprint);
        }

        /** Returns a value that identifies the content of a class file, from the facts that a jar stores. */
        public static long content(long lengthBytes, long crc32) {
            return (lengthBytes << Integer.SIZE) | crc32;
        }

        /** Returns a value that identifies the content of a class file. */
        public static long content(byte[] classFile) {
            CRC32 crc = new CRC32();
            crc.update(classFile);
            return content(classFile.length, crc.getValue());
        }

        public List<String> inputNames() {
            return List.of(new String(inputs, UTF_8).split(SEPARATOR, -1));
        }
    }

    private final CacheDirectory directory;
    private final Map<String, Section> sections = new ConcurrentHashMap<>();

    public ClassCache(CacheDirectory directory) {
        this.directory = directory;
    }

    /** Returns the classes of the jar or directory with this URL. */
    public Section sectionOf(String location) {
        return sections.computeIfAbsent(location, Section::new);
    }

    /** Writes the files that have new entries. */
    public void save() {
        sections.values().forEach(Section::save);
    }

    /** The classes of one jar or directory. */
    public final class Section {
        private final String file;
        private @Nullable Map<String, Entry> entries;
        private boolean changed;

        private Section(String location) {
            file = Integer.toHexString(location.hashCode()) + ".classes";
        }

        public synchronized @Nullable Entry get(String name) {
            return entries().get(name);
        }

        public synchronized void put(String name, Entry entry) {
            entries().put(name, entry);
            changed = true;
        }

        private Map<String, Entry> entries() {
            if (entries == null) {
                entries = new HashMap<>();
                for (ByteBuffer in = directory.read(file); in.hasRemaining(); ) {
                    entries.put(new String(next(in), UTF_8), new Entry(next(in), next(in), in.getLong()));
                }
            }
            return entries;
        }

        private static byte[] next(ByteBuffer in) {
            byte[] bytes = new byte[in.getInt()];
            in.get(bytes);
            return bytes;
        }

        private synchronized void save() {
            if (!changed) {
                return;
            }
            changed = false;
            int sizeBytes = 0;
            for (Map.Entry<String, Entry> named : entries().entrySet()) {
                Entry entry = named.getValue();
                sizeBytes += named.getKey().getBytes(UTF_8).length + entry.bytes().length + entry.inputs().length;
            }
            ByteBuffer out = ByteBuffer.allocate(sizeBytes + entries().size() * (3 * Integer.BYTES + Long.BYTES));
            entries().forEach((name, entry) -> {
                for (byte[] bytes : List.of(name.getBytes(UTF_8), entry.bytes(), entry.inputs())) {
                    out.putInt(bytes.length).put(bytes);
                }
                out.putLong(entry.fingerprint());
            });
            directory.write(file, out.flip());
        }
    }
}
