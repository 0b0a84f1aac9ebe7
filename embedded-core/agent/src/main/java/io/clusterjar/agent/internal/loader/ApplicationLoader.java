package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.boot.SetupCheck;
import io.clusterjar.agent.internal.cache.ClassCache;
import io.clusterjar.agent.internal.entropy.OrderHooks;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Hierarchy;
import java.net.URL;
import java.security.SecureClassLoader;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Loads the application and its libraries again, rewritten. The JDK, clusterjar, JUnit and all resources come from the
 * test's class loader. Thread-safe.
 */
public final class ApplicationLoader extends SecureClassLoader {
    static {
        registerAsParallelCapable();
    }

    /** A loader with more generated classes is not used again, because some libraries add classes in every run. */
    static final int MAX_GENERATED_CLASSES = 5_000;

    private final ClassPath classPath;
    /** The checksums of the classes that libraries have generated, by internal name. */
    private final Map<String, Long> generated = new ConcurrentHashMap<>();

    private final Map<String, String> properties = new ConcurrentHashMap<>(LibrarySettings.PROPERTIES);
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    ApplicationLoader(ClassPath classPath) {
        super(classPath.source());
        this.classPath = classPath;
    }

    /** Returns this loader's version of a class of the test's class path, without initializing it. */
    public Class<?> reload(Class<?> type) {
        SetupCheck.requireUnnamedModule(type);
        try {
            return type.isPrimitive() ? type : Class.forName(type.getName(), false, this);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("class=" + type.getName() + " must be on the test's class path", e);
        }
    }

    /** Returns true if a class of this loader belongs to a library, and not to the application. */
    public boolean isLibrary(Class<?> type) {
        return classPath.isLibrary(type.getName().replace('.', '/'));
    }

    /** Logs a warning, unless this loader has logged it for an earlier run. */
    public void warnOnce(String message) {
        Task task = Task.leave();
        try {
            if (warnings.add(message)) {
                System.getLogger("io.clusterjar.agent").log(System.Logger.Level.WARNING, message);
            }
        } finally {
            Task.reenter(task);
        }
    }

    /** Returns the system properties that differ from the JVM's in every process of this loader. */
    Map<String, String> properties() {
        return properties;
    }

    Hierarchy hierarchy() {
        return classPath.hierarchy();
    }

    /** Returns true if a class that is being defined comes from the class path. Takes a binary or internal name. */
    boolean isOnClassPath(String name) {
        return classPath.hasFound(name.replace('.', '/'));
    }

    /** Returns the class that was generated with this internal name and content, or null if this is the first. */
    @Nullable
    Class<?> findOrRecord(String name, byte[] classFile) {
        long checksum = ClassCache.Entry.content(classFile);
        Class<?> first = findLoadedClass(name.replace('/', '.'));
        if (first == null) {
            generated.put(name, checksum);
            return null;
        }
        return Long.valueOf(checksum).equals(generated.get(name)) ? first : null;
    }

    boolean isFull() {
        return generated.size() > MAX_GENERATED_CLASSES;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            ClassPath.Definition definition = classPath.find(name.replace('.', '/'));
            return definition == null ? getParent().loadClass(name) : define(name, definition);
        }
    }

    /** Serves {@code Class.forName(Module, ..)} and the annotations of packages, which bypass {@link #loadClass}. */
    @Override
    protected @Nullable Class<?> findClass(@Nullable String moduleName, String name) {
        Task task = Task.leave();
        try {
            ClassPath.Definition definition = classPath.find(name.replace('.', '/'));
            return definition == null ? null : define(name, definition);
        } finally {
            Task.reenter(task);
        }
    }

    /** Serves {@link Module#getResourceAsStream}, which does not search the parent. Kotlin's reflection uses it. */
    @Override
    protected @Nullable URL findResource(@Nullable String moduleName, String name) {
        return getParent().getResource(name);
    }

    private Class<?> define(String name, ClassPath.Definition definition) {
        Manifest manifest = definition.root().manifest();
        int dot = name.lastIndexOf('.');
        if (manifest != null && dot > 0) {
            definePackageOnce(name.substring(0, dot), manifest);
        }
        byte[] bytes = definition.bytes();
        Class<?> type =
                defineClass(name, bytes, 0, bytes.length, definition.root().codeSource());
        OrderHooks.beforeHash(type); // before the JDK links a call site that names the class
        return type;
    }

    private synchronized void definePackageOnce(String name, Manifest manifest) {
        if (getDefinedPackage(name) == null) {
            definePackage(
                    name,
                    attribute(manifest, name, Attributes.Name.SPECIFICATION_TITLE),
                    attribute(manifest, name, Attributes.Name.SPECIFICATION_VERSION),
                    attribute(manifest, name, Attributes.Name.SPECIFICATION_VENDOR),
                    attribute(manifest, name, Attributes.Name.IMPLEMENTATION_TITLE),
                    attribute(manifest, name, Attributes.Name.IMPLEMENTATION_VERSION),
                    attribute(manifest, name, Attributes.Name.IMPLEMENTATION_VENDOR),
                    null);
        }
    }

    private static @Nullable String attribute(Manifest manifest, String packageName, Attributes.Name key) {
        Attributes section = manifest.getAttributes(packageName.replace('.', '/') + "/");
        String value = section == null ? null : section.getValue(key);
        return value != null ? value : manifest.getMainAttributes().getValue(key);
    }
}
