package io.clusterjar.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noCodeUnits;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.clusterjar.RedisDeployment;
import io.clusterjar.check.ClusterListener;
import io.clusterjar.check.Scene;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.deployment.DeploymentTopology;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the layer rules of ARCHITECTURE.md. */
class LayerArchitectureTest {

    private static final String ROOT = "io.clusterjar";

    private static final JavaClasses CLASSES = PublishedModules.classesOf(PublishedModules.CORE);

    private static final String ENGINE = ROOT + ".engine";
    private static final String INTERNAL = ROOT + ".internal";

    private static final DescribedPredicate<JavaClass> EXPORTED =
            resideInAnyPackage(PublishedModules.apiPackages().toArray(String[]::new));

    /** The types in exported packages that are not public, each with the reason why it cannot move. */
    private static final Map<String, String> HIDDEN_TYPES =
            Map.of("DefaultMessageFault", "Implements a sealed interface");

    /** For the lua module, this means that it knows nothing of Redis. */
    @Test
    void shouldDependOnlyOnLowerModules() {
        List<String> modules = PublishedModules.CORE;
        for (int lower = 0; lower < modules.size(); lower++) {
            for (String higher : modules.subList(lower + 1, modules.size())) {
                noClasses()
                        .that(PublishedModules.inModule(modules.get(lower)))
                        .should()
                        .dependOnClassesThat(PublishedModules.inModule(higher))
                        .check(CLASSES);
            }
        }
    }

    /** Internal code shares the values of the exported packages, so those packages are checked on their own. */
    @Test
    void shouldHaveNoCyclesBetweenExportedSubpackages() {
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(CLASSES.that(EXPORTED));
    }

    /** The {@code check} and {@code simulation} packages also hold the implementations that name handles. */
    @Test
    void shouldHaveOnlyPublicTypesInExportedPackages() {
        assertThat(CLASSES.that(resideInAPackage(ROOT)).stream()
                        .filter(type ->
                                type.isTopLevelClass() && !type.getModifiers().contains(JavaModifier.PUBLIC))
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !name.equals("package-info")))
                .as("package-private types; move them below %s", INTERNAL)
                .containsExactlyInAnyOrderElementsOf(HIDDEN_TYPES.keySet());
    }

    /** The handles are thin and call down. {@link HandleTypes} defines which API types internal code may share. */
    @Test
    void shouldNotDependOnHandlesInInternalPackages() {
        Set<JavaClass> handles = HandleTypes.in(CLASSES);
        assertThat(handles)
                .extracting(JavaClass::getSimpleName)
                .contains("RedisDeployment", "Await", "Endpoint", "Scene", "Handles")
                .doesNotContain("Fault", "SlotRange");
        noClasses()
                .that(resideInAPackage(INTERNAL + ".."))
                .should()
                .dependOnClassesThat(DescribedPredicate.describe("are handles", handles::contains))
                .check(CLASSES);
    }

    /** Behaviour that depends on the topology belongs in {@code DeploymentTopology}. */
    @Test
    void shouldNotTestForTheKindOfDeployment() {
        assertThat(CLASSES.stream()
                        .filter(type -> !type.isEquivalentTo(Scene.class)) // its typed accessors are checked casts
                        .flatMap(type -> type.getInstanceofChecks().stream())
                        .filter(check -> check.getRawType().isAssignableTo(RedisDeployment.class)
                                || check.getRawType().isAssignableTo(DeploymentTopology.class)))
                .isEmpty();
    }

    @Test
    void shouldKeepPortsIndependentOfTheServer() {
        noClasses()
                .that()
                .resideInAPackage(ENGINE + ".port..")
                .should()
                .dependOnClassesThat(resideInAPackage(ROOT + "..")
                        .and(not(resideInAnyPackage(ENGINE + ".port..", ENGINE + ".util.."))))
                .check(CLASSES);
    }

    /** These state machines take events and return actions. They get only addresses and randomness from the ports. */
    @ParameterizedTest
    @ValueSource(strings = {"cluster.gossip", "cluster.election", "sentinel.monitor"})
    void shouldDoNoIoInProtocolStateMachines(String name) {
        noClasses()
                .that()
                .resideInAPackage(ENGINE + "." + name + "..")
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage(ENGINE + ".port..", ENGINE + ".core..", ENGINE + ".connection..")
                                .and(not(belongToAnyOf(Address.class, RandomSource.class))))
                .check(CLASSES);
    }

    /** The exception is {@link ClusterListener}, so that deployment events are declared only once. */
    @ParameterizedTest
    @ValueSource(strings = {"client", "launch", "process", "timeline"})
    void shouldNotUseTheApiInLowerInternalPackages(String name) {
        noClasses()
                .that()
                .resideInAPackage(INTERNAL + "." + name + "..")
                .should()
                .dependOnClassesThat(EXPORTED.and(not(belongToAnyOf(ClusterListener.class))))
                .check(CLASSES);
    }

    /**
     * The safepoint is the API layer's only lock. Holding another lock while waiting for a safepoint could deadlock.
     */
    @Test
    void shouldUseNoLocksInTheApiLayer() {
        DescribedPredicate<JavaClass> lockFree =
                PublishedModules.API_LAYER.or(resideInAnyPackage(INTERNAL + ".fault..", INTERNAL + ".reshard.."));
        noClasses()
                .that(lockFree)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("java.util.concurrent.locks..")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(java.util.concurrent.Semaphore.class, java.util.concurrent.CountDownLatch.class)
                .check(CLASSES);
        noCodeUnits()
                .that()
                .areDeclaredInClassesThat(lockFree)
                .should()
                .haveModifier(JavaModifier.SYNCHRONIZED)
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
        noClasses()
                .should()
                .callMethod(System.class, "getLogger", String.class)
                .check(PublishedModules.classesOf(PublishedModules.DATA));
    }

    /** A comparison that stops at the first difference leaks the length of the matching prefix through its timing. */
    @Test
    void shouldComparePasswordsInConstantTime() {
        noClasses()
                .should()
                .accessTargetWhere(calls(Arrays.class, "equals", "mismatch", "compare")
                        .and(DescribedPredicate.describe(
                                "in a password check",
                                access -> access.getOrigin()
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

    /** The edge attaches through {@code AofFormat}, {@code ReplicationGuard} and {@code CoreOptions}. */
    @ParameterizedTest
    @ValueSource(strings = {"persistence.aof", "replication", "core"})
    void shouldKeepTheEdgeSettingsOutOfTheRedisCode(String name) {
        noClasses()
                .that()
                .resideInAPackage(ENGINE + "." + name + "..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(EdgeSettings.class)
                .check(CLASSES);
    }
}
