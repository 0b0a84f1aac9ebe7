package io.clusterjar.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noCodeUnits;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.clusterjar.engine.util.LazyLogger;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that packages have no cycles, and that no code outside the runtime uses a real clock, thread, random source,
 * socket or file. A node that did could not be replayed from a seed. {@link PackageDependenciesTest} checks the allowed
 * package dependencies.
 */
@Tag("once")
class ArchitectureTest {

    private static final String ROOT = "io.clusterjar";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/test/io/clusterjar/"))
            .importPackages(ROOT);

    /** All classes except the runtime and the API layer, which test threads call. */
    private static final DescribedPredicate<JavaClass> PURE = resideInAPackage(ROOT + "..")
            .and(not(resideInAnyPackage(ROOT, ROOT + ".integration..", ROOT + ".launch..", ROOT + ".runtime..")));

    @Test
    void shouldHaveNoPackageCycles() {
        slices().matching(ROOT + ".(**)")
                .should()
                .beFreeOfCycles()
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    @Test
    void shouldStartNoThreadWhenOutsideTheRuntime() {
        noClasses()
                .that(PURE)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        Thread.class,
                        java.util.Timer.class,
                        java.util.concurrent.Executor.class,
                        java.util.concurrent.Executors.class,
                        java.util.concurrent.locks.LockSupport.class)
                .orShould()
                .callMethod(Object.class, "wait")
                .orShould()
                .callMethod(Object.class, "wait", long.class)
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    /**
     * The safepoint is the API layer's only lock. Holding another lock while waiting for a safepoint could deadlock.
     */
    @Test
    void shouldUseNoLocksInTheApiLayer() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT, ROOT + ".launch..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.util.concurrent.locks..")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(java.util.concurrent.Semaphore.class, java.util.concurrent.CountDownLatch.class)
                .check(CLASSES);
        noCodeUnits()
                .that()
                .areDeclaredInClassesThat()
                .resideInAnyPackage(ROOT, ROOT + ".launch..")
                .should()
                .haveModifier(JavaModifier.SYNCHRONIZED)
                .check(CLASSES);
    }

    @Test
    void shouldReadNoRealClockWhenOutsideTheRuntime() {
        noClasses()
                .that(PURE)
                .should()
                .accessTargetWhere(calls(System.class, "currentTimeMillis", "nanoTime"))
                .orShould()
                .accessTargetWhere(calls(java.time.Instant.class, "now"))
                .orShould()
                .accessTargetWhere(calls(java.time.LocalDateTime.class, "now"))
                .orShould()
                .accessTargetWhere(calls(java.time.ZonedDateTime.class, "now"))
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(java.time.Clock.class)
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    @Test
    void shouldUseNoRandomnessWhenOutsideTheRuntime() {
        noClasses()
                .that(PURE)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        java.util.Random.class,
                        java.util.SplittableRandom.class,
                        java.util.concurrent.ThreadLocalRandom.class,
                        java.security.SecureRandom.class)
                .orShould()
                .accessTargetWhere(calls(Math.class, "random"))
                .orShould()
                .accessTargetWhere(calls(java.util.UUID.class, "randomUUID"))
                .orShould()
                .accessTargetWhere(calls(java.util.Collections.class, "shuffle"))
                .orShould()
                .accessTargetWhere(calls(System.class, "identityHashCode"))
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    /** These functions can differ in the last bit between processors, but a seed must give the same run everywhere. */
    @Test
    void shouldUseNoPlatformDependentMathInSimulations() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".simulation..")
                .should()
                .accessTargetWhere(calls(Math.class, "exp", "log", "pow", "sin", "cos", "tan"))
                .check(CLASSES);
    }

    @Test
    void shouldOpenNoSocketOrFileWhenOutsideTheRuntime() {
        noClasses()
                .that(PURE.and(not(resideInAPackage(ROOT + ".net.tcp.."))))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.nio.channels..", "java.nio.file..")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(
                        java.net.Socket.class,
                        java.net.ServerSocket.class,
                        java.net.DatagramSocket.class,
                        java.io.File.class,
                        java.io.RandomAccessFile.class,
                        java.io.FileInputStream.class,
                        java.io.FileOutputStream.class)
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    /** Logging initialisation is a large part of a cold start. */
    @Test
    void shouldSetUpNoLoggingWhenAClassIsLoaded() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(LazyLogger.class.getName())
                .should()
                .callMethod(System.class, "getLogger", String.class)
                .check(CLASSES);
    }

    @Test
    void shouldHaveOnlyFinalStaticFields() {
        fields().that().areStatic().should().beFinal().allowEmptyShould(true).check(CLASSES);
    }

    /** A comparison that stops at the first difference leaks the length of the matching prefix through its timing. */
    @Test
    void shouldComparePasswordsInConstantTime() {
        noClasses()
                .should()
                .accessTargetWhere(calls(Arrays.class, "equals", "mismatch", "compare")
                        .and(DescribedPredicate.describe("where passwords are judged", access -> access.getOrigin()
                                .getName()
                                .matches("(?i).*(password|secret|authenticate).*"))))
                .check(CLASSES);
    }

    private static DescribedPredicate<JavaAccess<?>> calls(Class<?> type, String... methods) {
        DescribedPredicate<JavaAccess<?>> any = DescribedPredicate.<JavaAccess<?>>alwaysFalse();
        for (String method : methods) {
            any = any.or(JavaAccess.Predicates.target(owner(name(type.getName())))
                    .and(JavaAccess.Predicates.target(name(method)))
                    .forSubtype());
        }
        return any.as("call " + type.getSimpleName() + "." + String.join("/", methods));
    }
}
