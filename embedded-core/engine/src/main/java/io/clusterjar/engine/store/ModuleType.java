package io.clusterjar.engine.store;

/**
 * A module's type of value or of auxiliary data. Instances are stateless, so all nodes share one constant per type.
 *
 * <p>An RDB identifies the type by a 64-bit ID: nine characters of six bits each, then ten bits of encoding version.
 */
public abstract class ModuleType {
    /**
     * Starts the name of each auxiliary type in a format that Redis lacks. A file with such data is refused without
     * the module, whereas the auxiliary data of native modules is skipped.
     */
    public static final String OWN_PREFIX = "cj-";

    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    private static final int NAME_CHARS = 9;
    private static final int CHAR_BITS = 6;
    private static final int VERSION_BITS = 10;
    private static final int MAX_ENCODING_VERSION = (1 << VERSION_BITS) - 1;

    private final String name;
    private final long id;

    /**
     * Creates a type.
     *
     * @param name the reply of {@code TYPE}: nine ASCII letters, digits, hyphens or underscores
     * @param encodingVersion the version that {@link ModuleValue#save} writes, from 0 to 1023
     */
    protected ModuleType(String name, int encodingVersion) {
        if (encodingVersion < 0 || encodingVersion > MAX_ENCODING_VERSION) {
            throw new IllegalArgumentException(
                    "encodingVersion=" + encodingVersion + " must be from 0 to " + MAX_ENCODING_VERSION);
        }
        this.name = name;
        id = encode(name) << VERSION_BITS | encodingVersion;
    }

    private static long encode(String name) {
        boolean valid = name.length() == NAME_CHARS;
        long bits = 0;
        for (int i = 0; valid && i < NAME_CHARS; i++) {
            int digit = ALPHABET.indexOf(name.charAt(i));
            valid = digit >= 0;
            bits = bits << CHAR_BITS | digit;
        }
        if (!valid) {
            throw new IllegalArgumentException("name=" + name + " must have 9 characters of A-Z, a-z, 0-9, - and _");
        }
        return bits;
    }

    /** Returns the type name in an ID. */
    public static String nameOf(long id) {
        StringBuilder name = new StringBuilder();
        for (int i = 1; i <= NAME_CHARS; i++) {
            name.append(ALPHABET.charAt((int) (id >>> (Long.SIZE - CHAR_BITS * i)) & (ALPHABET.length() - 1)));
        }
        return name.toString();
    }

    /** Returns the encoding version in an ID. */
    public static int encodingVersionOf(long id) {
        return (int) id & MAX_ENCODING_VERSION;
    }

    public final String name() {
        return name;
    }

    /** Returns the ID of the encoding that {@link ModuleValue#save} writes. */
    public final long id() {
        return id;
    }

    /**
     * Reads the fields that {@link ModuleValue#save} wrote. The input is untrusted: throw {@link ModuleInput#corrupt}
     * for invalid content and for an unknown encoding version.
     */
    public abstract ModuleValue load(ModuleInput in, int encodingVersion);

    /** Returns false if {@code COPY} refuses values of this type. */
    public boolean isCopyable() {
        return true;
    }

    /** Returns true if values need {@link ModuleValue#onRenamed} and {@link ModuleValue#onRemoved}. */
    public boolean refersToKeys() {
        return false;
    }

    /** Returns true if this is only the {@link ModuleValue#savedType} of values that have another type. */
    public boolean isEncodingOnly() {
        return false;
    }

    /** Returns true for auxiliary data, which belongs to the {@link Keyspace} and is never the value of a key. */
    public boolean isAuxiliary() {
        return false;
    }

    @Override
    public final String toString() {
        return name;
    }
}
