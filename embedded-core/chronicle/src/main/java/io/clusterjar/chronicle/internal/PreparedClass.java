package io.clusterjar.chronicle.internal;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.zip.CRC32C;
import javax.tools.ToolProvider;
import net.openhft.chronicle.values.ValueModel;

/**
 * A build-time copy of the class that Chronicle Map generates and compiles at start-up, which would otherwise dominate
 * the start time. It matches one version of a Chronicle interface. With any other version, Chronicle compiles the class
 * itself.
 */
final class PreparedClass {
    private static final String PACKAGE = "net.openhft.chronicle.hash";
    private static final String INTERFACE = "VanillaGlobalMutableState";
    private static final String CLASS = INTERFACE + "$$Native";

    private PreparedClass() {}

    /**
     * Defines the class in Chronicle's package without initialising the library. Returns true if the class is now
     * available.
     */
    static boolean define() {
        ClassLoader loader = PreparedClass.class.getClassLoader();
        try {
            Class<?> state = Class.forName(PACKAGE + "." + INTERFACE, false, loader);
            try (InputStream prepared = PreparedClass.class.getResourceAsStream(resourceName(state))) {
                if (prepared == null) {
                    return false;
                }
                if (!isDefined(state.getClassLoader())) {
                    MethodHandles.privateLookupIn(state, MethodHandles.lookup()).defineClass(prepared.readAllBytes());
                }
                return true;
            }
        } catch (LinkageError _) {
            return isDefined(loader); // another node or the application defined it first
        } catch (ReflectiveOperationException | IOException _) {
            return false; // Chronicle will compile it
        }
    }

    private static boolean isDefined(ClassLoader loader) {
        try {
            Class.forName(PACKAGE + "." + CLASS, false, loader);
            return true;
        } catch (ClassNotFoundException _) {
            return false;
        }
    }

    /** Returns the resource name of the class, which contains a checksum of the interface that it was built for. */
    private static String resourceName(Class<?> state) throws IOException {
        CRC32C crc = new CRC32C();
        try (InputStream bytes = state.getResourceAsStream(INTERFACE + ".class")) {
            if (bytes != null) {
                crc.update(bytes.readAllBytes());
            }
        }
        return INTERFACE + "-" + Long.toHexString(crc.getValue()) + ".bin";
    }

    /**
     * Generates and compiles the class. Called by the build.
     *
     * @param args the class output directory of this module, and the Java release to compile for
     */
    public static void main(String[] args) throws ReflectiveOperationException, IOException {
        Class<?> state = Class.forName(PACKAGE + "." + INTERFACE);
        Method generator = Class.forName("net.openhft.chronicle.values.Generators")
                .getDeclaredMethod("generateNativeClass", ValueModel.class, String.class);
        generator.setAccessible(true);
        String source = (String) generator.invoke(null, ValueModel.acquire(state), CLASS);

        Path classes = Path.of(args[0]);
        Path directory = Files.createDirectories(classes.resolveSibling("prepared-class"));
        Path file = Files.writeString(directory.resolve(CLASS + ".java"), source);
        String classPath = System.getProperty("java.class.path");
        int failures = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "--release", args[1], "-nowarn", "-g:none", "-cp", classPath, file.toString());
        if (failures != 0) {
            throw new IllegalStateException(file + " does not compile");
        }
        Path prepared = classes.resolve(PreparedClass.class.getPackageName().replace('.', '/'))
                .resolve(resourceName(state));
        Files.copy(directory.resolve(CLASS + ".class"), prepared, StandardCopyOption.REPLACE_EXISTING);
    }
}
