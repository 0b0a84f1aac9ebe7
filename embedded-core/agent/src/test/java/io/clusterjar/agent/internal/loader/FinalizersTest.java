package io.clusterjar.agent.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.internal.cache.CacheDirectory;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class FinalizersTest {
    public static final class Resource implements BooleanSupplier {
        private boolean finalized;

        @Override
        @SuppressWarnings({"deprecation", "removal", "Finalize"})
        protected void finalize() {
            finalized = true;
        }

        @Override
        public boolean getAsBoolean() {
            finalize();
            return finalized;
        }
    }

    @Test
    void shouldEmptyTheFinalizerOfAReloadedClass() throws ReflectiveOperationException {
        Rules rules = new Rules();
        Finalizers.register(rules);
        ApplicationLoader loader = new LoaderPool(getClass().getClassLoader(), rules, List.of(), CacheDirectory.none())
                .lease()
                .loader();

        Object reloaded = loader.reload(Resource.class).getConstructor().newInstance();

        assertThat(new Resource().getAsBoolean()).isTrue();
        assertThat(((BooleanSupplier) reloaded).getAsBoolean()).isFalse();
    }
}
