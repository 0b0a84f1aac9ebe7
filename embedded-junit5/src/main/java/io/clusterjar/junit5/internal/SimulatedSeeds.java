package io.clusterjar.junit5.internal;

import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.simulation.Seeds;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Reads the seed and replay settings of simulated tests. */
public final class SimulatedSeeds {
    /** The setting that overrides the seeds of all annotations. */
    public static final String SEED_PARAMETER = Seeds.PROPERTY;

    /** The setting that holds a complete replay line, {@code clusterjar-replay: v=...}. */
    public static final String REPLAY_PARAMETER = "clusterjar.replay";

    private SimulatedSeeds() {}

    /**
     * Returns a non-blank configuration parameter, system property or environment variable. Gradle forwards only the
     * environment to tests by default.
     */
    public static Optional<String> setting(ExtensionContext context, String parameter) {
        return context.getConfigurationParameter(parameter)
                .or(() -> FrameworkDefaults.setting(parameter, null))
                .filter(text -> !text.isBlank());
    }

    /** Returns the distinct seeds in {@code text}, in order. */
    public static List<Long> parse(String name, String text) {
        return Seeds.parse(name, text).all();
    }
}
