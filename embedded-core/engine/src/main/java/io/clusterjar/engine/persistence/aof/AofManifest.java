package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.InlineArgs;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The manifest of a multi-part AOF. The base (a snapshot) is loaded first, then the incremental files in order. History
 * files have been replaced by the base and await deletion.
 *
 * <pre>
 * file appendonly.aof.2.base.rdb seq 2 type b
 * file appendonly.aof.1.incr.aof seq 1 type h
 * file appendonly.aof.2.incr.aof seq 2 type i
 * </pre>
 *
 * @param lastIncrement the highest sequence number of any incremental file, even a deleted one. Numbers are never
 *     reused, because a {@link AofPosition} may still refer to the file
 */
public record AofManifest(@Nullable Part base, List<Part> history, List<Part> increments, long lastIncrement) {
    /**
     * A file's name within the directory, and its sequence number within its type.
     *
     * @param checksums true if the file consists of batches with checksums. Redis ignores this field, and omits
     *     it from a manifest that it writes
     */
    public record Part(String name, long sequence, boolean checksums) {
        Part(String name, long sequence) {
            this(name, sequence, false);
        }

        boolean isRdb() {
            return name.endsWith(RDB_BASE);
        }
    }

    static final AofManifest EMPTY = new AofManifest(null, List.of(), List.of(), 0);

    static final String INCREMENT = ".incr.aof";

    private static final String RDB_BASE = ".base.rdb";
    /** Begins the first line on an edge node. The CRC-32C of the other lines follows, in hex. Redis skips the line. */
    private static final String CHECKSUM_LINE = "#cj1 ";

    private static final String CHECKSUMS = "cj-checksums";
    private static final int MAX_LINE_BYTES = 1024;
    private static final String BAD_FORMAT = "Invalid AOF manifest file format";

    // ---- derived manifests

    /** Returns the base and incremental files in load order. */
    public List<Part> parts() {
        List<Part> parts = new ArrayList<>(increments);
        Part first = base;
        if (first != null) {
            parts.addFirst(first);
        }
        return parts;
    }

    AofManifest withIncrement(String baseName, boolean checksums) {
        long sequence = lastIncrement + 1;
        List<Part> extended = new ArrayList<>(increments);
        extended.add(new Part(baseName + "." + sequence + INCREMENT, sequence, checksums));
        return new AofManifest(base, history, List.copyOf(extended), sequence);
    }

    public Part newestIncrement() {
        return increments.getLast();
    }

    private static long newest(List<Part> parts) {
        return parts.isEmpty() ? 0 : parts.getLast().sequence;
    }

    /**
     * Returns a manifest with a new base. The old base and older incremental files become history.
     *
     * @param newIncrements the number of trailing incremental files that the base does not contain
     */
    AofManifest withBase(String baseName, boolean asRdb, int newIncrements) {
        Part old = base;
        long sequence = (old == null ? 0 : old.sequence) + 1;
        List<Part> newHistory = new ArrayList<>(history);
        if (old != null) {
            newHistory.addFirst(old);
        }
        int kept = increments.size() - newIncrements;
        newHistory.addAll(increments.subList(0, kept));
        Part newBase = new Part(baseName + "." + sequence + (asRdb ? RDB_BASE : ".base.aof"), sequence);
        return new AofManifest(
                newBase,
                List.copyOf(newHistory),
                List.copyOf(increments.subList(kept, increments.size())),
                lastIncrement);
    }

    /** Returns a manifest whose base is a legacy single-file AOF. */
    AofManifest withLegacyBase(Part old) {
        return new AofManifest(old, history, increments, lastIncrement);
    }

    /** Returns a manifest whose {@code lastIncrement} is at least the given number. */
    AofManifest withMinLastIncrement(long increment) {
        return new AofManifest(base, history, increments, Math.max(lastIncrement, increment));
    }

    AofManifest withoutChecksums(Part increment) {
        List<Part> changed = new ArrayList<>(increments);
        changed.set(changed.indexOf(increment), new Part(increment.name, increment.sequence));
        return new AofManifest(base, history, List.copyOf(changed), lastIncrement);
    }

    AofManifest withoutHistory() {
        return new AofManifest(base, List.of(), increments, lastIncrement);
    }

    // ---- text format

    byte[] text() {
        StringBuilder text = new StringBuilder();
        Part first = base;
        if (first != null) {
            line(text, first, 'b');
        }
        history.forEach(part -> line(text, part, 'h'));
        increments.forEach(part -> line(text, part, 'i'));
        return Bytes.utf8(text.toString());
    }

    /** Returns the text after a line with its checksum. */
    byte[] textWithChecksum() {
        String lines = Bytes.text(text());
        return Bytes.latin1(checksumLine(lines) + lines);
    }

    private static String checksumLine(String lines) {
        CRC32C crc = new CRC32C();
        crc.update(Bytes.latin1(lines));
        return CHECKSUM_LINE + Long.toHexString(crc.getValue()) + "\n";
    }

    private static void verifyChecksum(String text, String file) {
        if (text.startsWith(CHECKSUM_LINE) && !text.startsWith(checksumLine(text.substring(text.indexOf('\n') + 1)))) {
            throw new CorruptAofException(
                    "The AOF manifest " + file + " does not match the checksum in its first line");
        }
    }

    private static void line(StringBuilder text, Part part, char type) {
        text.append("file ").append(quoted(part.name)).append(" seq ").append(part.sequence);
        text.append(" type ").append(type).append(part.checksums ? " " + CHECKSUMS + " 1\n" : "\n");
    }

    /** Quotes and escapes a name that contains whitespace, quotes, backslashes or non-printable bytes. */
    private static String quoted(String name) {
        StringBuilder quoted = new StringBuilder("\"");
        boolean plain = true;
        for (byte b : Bytes.utf8(name)) {
            int c = b & 0xff;
            plain &= c > ' ' && c < 127 && c != '\\' && c != '"' && c != '\'';
            if (c == '\\' || c == '"') {
                quoted.append('\\').append((char) c);
            } else if (c >= ' ' && c < 127) {
                quoted.append((char) c);
            } else {
                quoted.append(String.format(Locale.ROOT, "\\x%02x", c));
            }
        }
        return plain ? name : quoted.append('"').toString();
    }

    /**
     * Parses a manifest.
     *
     * @param file the name to use in error messages
     * @throws CorruptAofException if the content is invalid
     */
    static AofManifest parse(byte[] text, String file) {
        if (text.length == 0) {
            throw new CorruptAofException(file + ": Found an empty AOF manifest");
        }
        verifyChecksum(Bytes.text(text), file);
        Part base = null;
        List<Part> history = new ArrayList<>();
        List<Part> increments = new ArrayList<>();
        long lastIncrement = 0;
        int number = 0;
        for (int at = 0; at < text.length; ) {
            number++;
            int end = at;
            while (end < text.length && text[end] != '\n') {
                end++;
            }
            if (text[at] != '#') {
                String location = file + ", line " + number + ": '"
                        + Bytes.text(text, at, Math.min(end - at, MAX_LINE_BYTES)) + "': ";
                if (end == text.length || end - at >= MAX_LINE_BYTES) {
                    throw new CorruptAofException(location + "The AOF manifest file contains too long line");
                }
                char type = type(text, at, end, location);
                Part part = part(text, at, end, location);
                switch (type) {
                    case 'b' -> {
                        if (base != null) {
                            throw new CorruptAofException(location + "Found duplicate base file information");
                        }
                        base = part;
                    }
                    case 'h' -> {
                        history.add(part);
                        if (part.name.endsWith(INCREMENT)) {
                            lastIncrement = Math.max(lastIncrement, part.sequence);
                        }
                    }
                    case 'i' -> {
                        if (part.sequence <= newest(increments)) {
                            throw new CorruptAofException(location + "Found a non-monotonic sequence number");
                        }
                        increments.add(part);
                    }
                    default -> throw new CorruptAofException(location + "Unknown AOF file type");
                }
            }
            at = end + 1;
        }
        return new AofManifest(
                base, List.copyOf(history), List.copyOf(increments), Math.max(lastIncrement, newest(increments)));
    }

    private static Args splitLine(byte[] text, int from, int to, String location) {
        Args fields = new Args();
        try {
            InlineArgs.split(text, from, to, fields);
        } catch (RespProtocolException e) {
            throw new CorruptAofException(location + BAD_FORMAT, e);
        }
        if (fields.count() < 6 || fields.count() % 2 != 0) { // later versions may add fields
            throw new CorruptAofException(location + BAD_FORMAT);
        }
        return fields;
    }

    private static char type(byte[] text, int from, int to, String location) {
        String type = value(splitLine(text, from, to, location), "type", location);
        return type.charAt(0);
    }

    private static Part part(byte[] text, int from, int to, String location) {
        Args fields = splitLine(text, from, to, location);
        String name = value(fields, "file", location);
        if (name.indexOf('/') >= 0 || name.indexOf('\\') >= 0) {
            throw new CorruptAofException(location + "File can't be a path, just a filename");
        }
        try {
            long sequence = Long.parseLong(value(fields, "seq", location));
            if (sequence != 0) {
                return new Part(name, sequence, hasChecksums(fields, location));
            }
        } catch (NumberFormatException e) {
            throw new CorruptAofException(location + BAD_FORMAT, e);
        }
        throw new CorruptAofException(location + BAD_FORMAT);
    }

    private static boolean hasChecksums(Args fields, String location) {
        for (int i = 0; i < fields.count(); i += 2) {
            if (fields.is(i, CHECKSUMS)) {
                if (!fields.is(i + 1, "1")) {
                    throw CorruptAofException.refusal(location + "A later version of clusterjar wrote this file");
                }
                return true;
            }
        }
        return false;
    }

    private static String value(Args fields, String name, String location) {
        for (int i = 0; i < fields.count(); i += 2) {
            if (fields.is(i, name) && fields.length(i + 1) > 0) {
                return new String(fields.copy(i + 1), java.nio.charset.StandardCharsets.UTF_8);
            }
        }
        throw new CorruptAofException(location + BAD_FORMAT);
    }
}
