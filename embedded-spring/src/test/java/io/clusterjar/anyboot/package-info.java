/**
 * Tests that compile and pass with every supported Spring Boot version. {@code OtherBootVersionsTest} also builds them
 * as a separate project, so they use only {@code FreePorts} and {@code Tier} from other test packages, and no API
 * newer than Spring Boot 3.5's.
 */
package io.clusterjar.anyboot;
