package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.rewrite.ClassFile;
import io.clusterjar.agent.internal.rewrite.Hierarchy;
import io.clusterjar.agent.internal.rewrite.Origin;
import io.clusterjar.agent.internal.rewrite.Rewriter;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * The rewritten classes of a test's class path, shared by the loaders of a pool. Class files are read as resources of
 * the test's class loader, so it does not matter how the launcher passed the class path. Thread-safe.
 */
final class ClassPath {
    /** Packages whose objects pass between the test framework and the application. */
    private static final List<String> SHARED =
            List.of("org/junit/", "org/opentest4j/", "org/apiguardian/", "org/jacoco/agent/", "com/intellij/rt/");

    private static final String PRODUCT = "io/clusterjar/";
    private static final String SAMPLES = PRODUCT + "samples/";

    /** Product packages that link to the application's libraries. */
    private static final List<String> RELOADED_PRODUCT =
            List.of(PRODUCT + "assertj/", PRODUCT + "spring/", PRODUCT + "agent/internal/spring/");

    private static final int MAX_DELEGATED_NAMES = 50_000;

    /** A jar or directory. */
    record Root(CodeSource codeSource, @Nullable Manifest manifest) {}

    /** A rewritten class. */
    record Definition(byte[] bytes, Root root) {}

    private final ClassLoader source;
    private final List<String> applicationPrefixes;
    private final Hierarchy hierarchy;
    private final Rewriter rewriter;
    private final Map<String, Root> roots = new ConcurrentHashMap<>();
    private final Map<String, Definition> definitions = new ConcurrentHashMap<>();
    /** Names that were not found or are shared. Each start of a library probes for its optional dependencies. */
    private final Set<String> delegated = ConcurrentHashMap.newKeySet();

    ClassPath(ClassLoader source, Rules rules, List<String> applicationPackages) {
        this.applicationPrefixes =
                applicationPackages.stream().map(ClassPath::prefixOf).toList();
        this.source = source;
        this.hierarchy = new Hierarchy(this::read);
        this.rewriter = new Rewriter(rules, hierarchy);
    }

    ClassLoader source() {
        return source;
    }

    Hierarchy hierarchy() {
        return hierarchy;
    }

    /** Returns true if {@link #find} has returned the class with this internal name. */
    boolean hasFound(String name) {
        return definitions.containsKey(name);
    }

    /** Returns the rewritten class with this internal name, or null if the test's class loader must load it. */
    @Nullable
    Definition find(String name) {
        Definition definition = definitions.get(name);
        if (definition != null || name.startsWith("java/") || delegated.contains(name)) {
            return definition;
        }
        URL url = source.getResource(name + ".class");
        if (url == null || isShared(name, url)) {
            if (delegated.size() < MAX_DELEGATED_NAMES) {
                delegated.add(name);
            }
            return null;
        }
        try {
            definition = new Definition(rewriter.rewrite(read(name, url)), root(name, url));
        } catch (IOException | RuntimeException e) {
            throw new LinkageError("clusterjar-agent cannot rewrite " + url + ": " + e, e);
        }
        definitions.put(name, definition);
        return definition;
    }

    private static String prefixOf(String packageName) {
        if (!packageName.matches("\\p{javaJavaIdentifierPart}+(\\.\\p{javaJavaIdentifierPart}+)*")) {
            throw new IllegalArgumentException(
                    "package=" + packageName + " must be a name such as com.acme, which includes its subpackages");
        }
        return packageName.replace('.', '/') + "/";
    }

    private static boolean isShared(String name, URL url) {
        if (url.getProtocol().equals("jrt") || startsWithAny(name, SHARED)) {
            return true;
        }
        // The project's own samples and tests are in the product's packages.
        return name.startsWith(PRODUCT)
                && !startsWithAny(name, RELOADED_PRODUCT)
                && !name.startsWith(SAMPLES)
                && !url.getPath().contains("/test-classes/" + PRODUCT);
    }

    private static boolean startsWithAny(String name, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable ClassFile read(String name) {
        URL url = source.getResource(name + ".class");
        return url == null ? null : read(name, url);
    }

    private ClassFile read(String name, URL url) {
        try (InputStream in = url.openStream()) {
            return new ClassFile(in.readAllBytes(), origin(name, url));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + url, e);
        }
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

    private Root root(String name, URL url) throws IOException {
        URLConnection connection = url.openConnection();
        if (!(connection instanceof JarURLConnection) && url.getPath().indexOf('/') != 0) {
            return new Root(new CodeSource(null, (CodeSigner[]) null), null); // in memory, as with "java App.java"
        }
        String location = connection instanceof JarURLConnection jar
                ? jar.getJarFileURL().toString()
                : directory(name, url.toString());
        Root root = roots.get(location);
        if (root == null) {
            Manifest manifest = connection instanceof JarURLConnection jar ? jar.getManifest() : null;
            root = new Root(new CodeSource(toUrl(location), (CodeSigner[]) null), manifest);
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

    private static URL toUrl(String location) throws IOException {
        return URI.create(location.replace(" ", "%20")).toURL();
    }
}
