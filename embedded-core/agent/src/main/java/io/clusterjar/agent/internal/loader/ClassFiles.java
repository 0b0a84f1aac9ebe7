package io.clusterjar.agent.internal.loader;

import static io.clusterjar.agent.internal.rewrite.Names.startsWithAny;

import io.clusterjar.agent.internal.cache.ClassCache;
import io.clusterjar.agent.internal.rewrite.ClassFile;
import io.clusterjar.agent.internal.rewrite.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * The original class files of a test's class path, by internal name. They are resources of the test's class loader, so
 * it does not matter how the launcher passed the class path. Each name is looked up once. Thread-safe.
 */
final class ClassFiles {
    /** Packages whose objects pass between the test framework and the application. */
    private static final List<String> SHARED =
            List.of("org/junit/", "org/opentest4j/", "org/apiguardian/", "org/jacoco/agent/", "com/intellij/rt/");

    private static final String PRODUCT = "io/clusterjar/";
    private static final String SAMPLES = PRODUCT + "samples/";

    /** Product packages that link to the application's libraries. */
    private static final List<String> RELOADED_PRODUCT =
            List.of(PRODUCT + "assertj/", PRODUCT + "spring/", PRODUCT + "agent/internal/spring/");

    /** Missing names are remembered up to this total. Each start of a library probes for its optional dependencies. */
    private static final int MAX_NAMES = 200_000;

    private static final long ODD_MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    /** A jar or directory. The location is empty for classes in memory and in the JDK. */
    record Root(
            String location,
            CodeSource codeSource,
            @Nullable Manifest manifest) {}

    /** A class file. */
    static final class Entry {
        final URL url;
        final Origin origin;
        final Root root;

        /** The length and CRC-32, or 0 in the JDK. */
        private final long content;

        /** Kept if a compiler can replace the file, so that the bytes always match the checksum. */
        private final byte @Nullable [] kept;

        /** Rewriting reads most classes several times. */
        private volatile @Nullable SoftReference<byte[]> last;

        private Entry(URL url, Origin origin, Root root, long content, byte @Nullable [] kept) {
            this.url = url;
            this.origin = origin;
            this.root = root;
            this.content = content;
            this.kept = kept;
        }

        private byte[] bytes() throws IOException {
            SoftReference<byte[]> recent = last;
            byte[] bytes = recent == null ? kept : recent.get();
            if (bytes == null) {
                bytes = readAll(url);
                last = new SoftReference<>(bytes);
            }
            return bytes;
        }
    }

    private final ClassLoader source;
    private final List<String> applicationPrefixes;
    private final Root nowhere = new Root("", new CodeSource(null, (CodeSigner[]) null), null);
    private final Map<String, Root> roots = new ConcurrentHashMap<>();
    private final Map<String, Optional<Entry>> entries = new ConcurrentHashMap<>();

    ClassFiles(ClassLoader source, List<String> applicationPackages) {
        this.source = source;
        this.applicationPrefixes =
                applicationPackages.stream().map(ClassFiles::prefixOf).toList();
    }

    private static String prefixOf(String packageName) {
        if (!packageName.matches("\\p{javaJavaIdentifierPart}+(\\.\\p{javaJavaIdentifierPart}+)*")) {
            throw new IllegalArgumentException(
                    "package=" + packageName + " must be a name such as com.acme, which includes its subpackages");
        }
        return packageName.replace('.', '/') + "/";
    }

    @Nullable
    Entry find(String name) {
        Optional<Entry> entry = entries.get(name);
        if (entry == null) {
            URL url = source.getResource(name + ".class");
            try {
                entry = url == null ? Optional.empty() : Optional.of(open(name, url));
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read " + url, e);
            }
            if (entry.isPresent() || entries.size() < MAX_NAMES) {
                entry = Objects.requireNonNullElse(entries.putIfAbsent(name, entry), entry);
            }
        }
        return entry.orElse(null);
    }

    @Nullable
    ClassFile read(String name) {
        Entry entry = find(name);
        if (entry == null) {
            return null;
        }
        try {
            return new ClassFile(entry.bytes(), entry.origin);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + entry.url, e);
        }
    }

    /** Returns a hash of the contents and origins of these classes, in which a missing class counts too. */
    long fingerprint(List<String> names) {
        long hash = 0;
        for (String name : names) {
            Entry entry = find(name);
            hash = (hash + (entry == null ? -1 : entry.content)) * ODD_MULTIPLIER;
            hash = (hash + (entry == null ? -1 : entry.origin.ordinal())) * ODD_MULTIPLIER;
        }
        return hash;
    }

    private Entry open(String name, URL url) throws IOException {
        Origin origin = origin(name, url);
        if (origin == Origin.JDK) {
            return new Entry(url, origin, nowhere, 0, null);
        }
        if (url.openConnection() instanceof JarURLConnection connection) {
            // The jar's directory has the checksum, so a class in the cache is never inflated.
            connection.setUseCaches(true); // otherwise the jar would stay open once for each class
            JarEntry file = connection.getJarEntry();
            Root root = root(connection.getJarFileURL().toString(), connection.getJarFile());
            return new Entry(url, origin, root, ClassCache.Entry.content(file.getSize(), file.getCrc()), null);
        }
        byte[] bytes = readAll(url);
        boolean inMemory = !url.getPath().startsWith("/"); // as with "java App.java"
        Root root = inMemory ? nowhere : root(directory(name, url.toString()), null);
        return new Entry(url, origin, root, ClassCache.Entry.content(bytes), bytes);
    }

    private static byte[] readAll(URL url) throws IOException {
        try (InputStream in = url.openStream()) {
            return in.readAllBytes();
        }
    }

    private Root root(String location, @Nullable JarFile jar) throws IOException {
        Root root = roots.get(location);
        if (root == null) {
            URL url = URI.create(location.replace(" ", "%20")).toURL();
            root = new Root(location, new CodeSource(url, (CodeSigner[]) null), jar == null ? null : jar.getManifest());
            roots.put(location, root);
        }
        return root;
    }

    /** Removes path segments rather than characters, because the URL encodes the name. */
    private static String directory(String name, String url) {
        int end = url.lastIndexOf('/');
        for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
            end = url.lastIndexOf('/', end - 1);
        }
        return url.substring(0, end + 1);
    }

    private Origin origin(String name, URL url) {
        if (url.getProtocol().equals("jrt")) {
            return Origin.JDK;
        }
        if (isShared(name, url)) {
            return Origin.SHARED;
        }
        if (startsWithAny(name, RELOADED_PRODUCT)) {
            return Origin.LIBRARY;
        }
        boolean inDirectory =
                url.getProtocol().equals("file") || url.getProtocol().startsWith("sourcelauncher");
        return inDirectory || name.startsWith(SAMPLES) || startsWithAny(name, applicationPrefixes)
                ? Origin.APPLICATION
                : Origin.LIBRARY;
    }

    private static boolean isShared(String name, URL url) {
        if (startsWithAny(name, SHARED)) {
            return true;
        }
        // The project's own samples and tests are in the product's packages.
        return name.startsWith(PRODUCT)
                && !startsWithAny(name, RELOADED_PRODUCT)
                && !name.startsWith(SAMPLES)
                && !url.getPath().contains("/test-classes/" + PRODUCT);
    }
}
