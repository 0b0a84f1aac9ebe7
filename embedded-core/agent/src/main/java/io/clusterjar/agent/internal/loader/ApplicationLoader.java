package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.boot.SetupCheck;
import io.clusterjar.agent.internal.entropy.OrderHooks;
import java.security.SecureClassLoader;
import java.util.Map;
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

    private final ClassPath classPath;
    private final Map<String, String> properties = new ConcurrentHashMap<>(LibrarySettings.PROPERTIES);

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

    /** Returns the system properties that differ from the JVM's in every process of this loader. */
    Map<String, String> properties() {
        return properties;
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
