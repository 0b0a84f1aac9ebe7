package io.clusterjar;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A builder's engine options. Unset options are read from system properties at the start.
 *
 * @param engine the engine, or null if unset
 * @param addresses the addresses of external servers, or empty if unset
 * @param data the permitted changes to external servers, or null if unset
 */
record EngineChoice(
        @Nullable NodeEngine engine,
        List<String> addresses,
        @Nullable ExternalData data) {
    static final EngineChoice NONE = new EngineChoice(null, List.of(), null);

    EngineChoice of(NodeEngine wanted) {
        return new EngineChoice(wanted, addresses, data);
    }

    /** Returns the configured engine, or else the current value of the system property. */
    NodeEngine now() {
        return engine != null ? engine : Setting.word(NodeEngine.PROPERTY, NodeEngine.EMBEDDED);
    }
}
