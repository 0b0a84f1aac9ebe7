package io.clusterjar.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.runtime.RealTimeRuntime;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The main classes of {@link Repository#CORE_MODULES}, without test fixtures. */
public final class CoreClasses {
    /** The jars or class directories of the modules. */
    public static final List<Path> LOCATIONS = Stream.of(
                    LuaTable.class, Engine.class, RealTimeRuntime.class, EmbeddedCluster.class)
            .map(OtherJvm::locationOf)
            .distinct()
            .toList();

    private CoreClasses() {}

    /** Returns the classes of the exported packages. They are imported on first use. */
    public static JavaClasses exported() {
        return Imported.CLASSES;
    }

    private static final class Imported {
        static final JavaClasses CLASSES = importExported();

        private static JavaClasses importExported() {
            String home = OtherJvm.locationOf(EmbeddedCluster.class).toUri().getRawPath();
            String packages = String.join("|", PublicTypes.PACKAGES).replace('.', '/');
            Pattern file = Pattern.compile(".*" + Pattern.quote(home) + "!?/?(" + packages + ")/[^/]+");
            JavaClasses classes = new ClassFileImporter()
                    .withImportOption(location ->
                            file.matcher(location.asURI().toString()).matches())
                    .importPackages("io.clusterjar");
            assertThat(classes).extracting(JavaClass::getPackageName).containsAll(PublicTypes.PACKAGES);
            return classes;
        }
    }
}
