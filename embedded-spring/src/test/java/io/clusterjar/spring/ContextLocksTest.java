package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLocksProvider.Lock;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.test.context.ContextConfiguration;

/** The resource locks that decide which classes JUnit may run concurrently. */
class ContextLocksTest {
    /** Finds the lock through the annotation, as JUnit does. */
    private static Lock lockOf(Class<?> testClass) {
        assertThat(AnnotationSupport.findRepeatableAnnotations(testClass, ResourceLock.class))
                .flatExtracting(lock -> Set.of(lock.providers()))
                .containsExactly(ContextLocks.class);
        Set<Lock> locks = new ContextLocks().provideForClass(testClass);
        assertThat(locks).hasSize(1);
        return locks.iterator().next();
    }

    @Test
    void shouldLockExclusivelyWhenAClassResetsASharedDeployment() {
        Lock keeps = lockOf(Keeps.class);
        Lock resets = lockOf(Resets.class);

        assertThat(resets.getKey()).isEqualTo(keeps.getKey());
        assertThat(keeps.getAccessMode()).isEqualTo(ResourceAccessMode.READ);
        assertThat(resets.getAccessMode()).isEqualTo(ResourceAccessMode.READ_WRITE);
        assertThat(lockOf(Inherits.class)).isEqualTo(resets);
        assertThat(lockOf(Heals.class)).isEqualTo(resets);
    }

    @Test
    void shouldUseDifferentLocksWhenDeploymentsDiffer() {
        assertThat(lockOf(Other.class).getKey())
                .isNotEqualTo(lockOf(Resets.class).getKey());
    }

    @Test
    void shouldProvideNoLockWhenTheAnnotationIsInvalid() {
        assertThat(new ContextLocks().provideForClass(Wrong.class)).isEmpty();
    }

    @ContextConfiguration
    @EmbeddedRedisCluster(config = "hz=20")
    static class Keeps {}

    @ContextConfiguration
    @EmbeddedRedisCluster(config = "hz=20", betweenTests = BetweenTests.RESET)
    static class Resets {}

    static class Inherits extends Resets {}

    @ContextConfiguration
    @EmbeddedRedisCluster(config = "hz=20", failOnFaultsLeft = true)
    static class Heals {}

    @ContextConfiguration
    @EmbeddedRedisCluster(config = "hz=30", betweenTests = BetweenTests.RESET)
    static class Other {}

    @ContextConfiguration
    @EmbeddedRedisCluster(masters = 0)
    static class Wrong {}
}
