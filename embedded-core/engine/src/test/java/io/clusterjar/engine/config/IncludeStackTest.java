package io.clusterjar.engine.config;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class IncludeStackTest {
    private final IncludeStack stack = new IncludeStack();

    private static IncludeStack.File file(String name) {
        return new IncludeStack.File(ConfigSource.of(name, ""));
    }

    private void assertRefused(IncludeStack.File file, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> stack.push(file)).withMessage(message);
    }

    @Test
    void shouldNameTheCycleWhenAnOpenFileIsIncludedByAnotherPath() {
        stack.push(file("top"));
        stack.push(file("a"));
        stack.push(file("b"));

        assertRefused(new IncludeStack.File(ConfigSource.of("link", ""), "a"), "include cycle: a -> b -> link");
    }

    @Test
    void shouldRefuseAnIncludeWhenItIsNestedTooDeeply() {
        for (int depth = 0; depth <= IncludeStack.MAX_DEPTH; depth++) {
            stack.push(file("f" + depth));
        }

        assertRefused(file("last"), "including last exceeds the limit of 16 nested includes");
    }

    @Test
    void shouldRefuseAnIncludeWhenThereAreTooMany() {
        stack.push(file("top"));
        for (int i = 0; i < IncludeStack.MAX_INCLUDES; i++) {
            stack.push(file("a"));
            stack.pop();
        }

        assertRefused(file("a"), "including a exceeds the limit of 10000 includes");
    }

    @Test
    void shouldRefuseAnIncludeWhenAllFilesTogetherAreTooLarge() {
        IncludeStack.File large = new IncludeStack.File(ConfigSource.of("a", "#".repeat(ConfigSource.MAX_BYTES / 16)));
        stack.push(file("top"));
        for (int i = 0; i < 16; i++) {
            stack.push(large);
            stack.pop();
        }

        assertRefused(large, "including a exceeds the limit of 16777216 bytes for all files together");
    }
}
