/**
 * Tests that compile and pass with every supported Spring Boot version. {@code OtherBootVersionsTest} also builds them
 * as a separate project, so they use no other test package except {@code io.clusterjar.testing}, and no API newer than
 * Spring Boot 3.5's.
 */
package io.clusterjar.anyboot;
