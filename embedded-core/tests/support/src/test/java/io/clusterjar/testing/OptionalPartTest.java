package io.clusterjar.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OptionalPartTest {
    private static final int JDK = Runtime.version().feature();

    static void refuse() {
        throw new IllegalStateException("The part refuses this JDK");
    }

    static void crash() {
        throw new IllegalStateException("A bug");
    }

    static void work() {}

    private static OptionalPart part(int newestTestedJdk, String check) {
        return new OptionalPart(newestTestedJdk, OptionalPartTest.class.getName(), check, "The part refuses");
    }

    @Test
    void shouldSkipWhenThePartRefusesANewerJdk() {
        assertThat(part(JDK - 1, "refuse").skipReason()).hasValue("Untested JDK: The part refuses this JDK");
    }

    @Test
    void shouldNotSkipWhenThePartRefusesATestedJdk() {
        assertThat(part(JDK, "refuse").skipReason()).isEmpty();
        assertThat(part(JDK, "refuse").skipReason(new IllegalStateException("The part refuses this JDK")))
                .isEmpty();
    }

    @Test
    void shouldNotSkipOnANewerJdkWhenThePartWorksOrFailsForAnotherReason() {
        assertThat(part(JDK - 1, "work").skipReason()).isEmpty();
        assertThat(part(JDK - 1, "crash").skipReason()).isEmpty();
    }
}
