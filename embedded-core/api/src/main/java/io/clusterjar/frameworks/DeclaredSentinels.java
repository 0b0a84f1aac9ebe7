package io.clusterjar.frameworks;

import io.clusterjar.EmbeddedSentinelBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The annotation attributes of a Sentinel deployment.
 *
 * @param masters the master names
 * @param replicas the number per master
 * @param quorum 0 for a majority of the sentinels
 * @param downAfter null to use the configured value
 * @param config the options of every sentinel, with lower-case names
 * @param port the first sentinel's port; 0 selects free ports
 */
public record DeclaredSentinels(
        List<String> masters,
        int replicas,
        int sentinels,
        int quorum,
        @Nullable Duration downAfter,
        Map<String, String> config,
        int port) {
    /**
     * Parses annotation attributes. {@code downAfter} is empty or in the format of
     * {@link AnnotationAttributes#duration}.
     */
    public static DeclaredSentinels of(
            String[] masters, int replicas, int sentinels, int quorum, String downAfter, String[] config, int port) {
        return new DeclaredSentinels(
                List.of(masters),
                replicas,
                sentinels,
                quorum,
                downAfter.isBlank() ? null : AnnotationAttributes.duration("downAfter", downAfter),
                AnnotationAttributes.parameters("sentinelConfig", config),
                port);
    }

    void applyTo(EmbeddedSentinelBuilder builder) {
        if (!masters.equals(List.of("mymaster"))) { // the default must not override a configuration file
            builder.masters(masters.toArray(new String[0]));
        }
        builder.replicas(replicas).sentinels(sentinels);
        if (quorum != 0) {
            builder.quorum(quorum);
        }
        config.forEach(builder::sentinelConfig);
        if (downAfter != null) {
            builder.downAfter(downAfter);
        }
        if (port != 0) {
            builder.sentinelPort(port);
        }
    }
}
