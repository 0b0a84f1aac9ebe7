package io.clusterjar;

import org.junit.jupiter.api.Tag;

/**
 * The same with the collector that users have: G1 gives memory in regions, of which the last may be gone while there is
 * room in others.
 */
@Tag("slow")
class CrowdedHeapOfRegionsTest extends CrowdedHeapTest {
    @Override
    String collector() {
        return "-XX:+UseG1GC";
    }
}
