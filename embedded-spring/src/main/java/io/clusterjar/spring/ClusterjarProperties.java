package io.clusterjar.spring;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code clusterjar.*} properties for an embedded Redis outside tests.
 *
 * @param enabled whether to start Redis
 * @param version the server version, such as {@code valkey-9.1}, or null for the default
 * @param masters the number of cluster masters, or null for standalone
 * @param replicas the number of replicas per master
 * @param port the first of consecutive ports, or null for free ports
 * @param directory the data directory, or null for no persistence
 * @param password the password of every node, or null
 * @param configFile the configuration files, as paths or {@code classpath:} locations
 * @param aclFile the ACL file of every node, or empty
 * @param initialData the data to start with, or empty
 * @param config Redis configuration parameters for every node
 */
@ConfigurationProperties("clusterjar")
record ClusterjarProperties(
        @DefaultValue("false") boolean enabled,
        @Nullable String version,
        @Nullable Integer masters,
        @DefaultValue("0") int replicas,
        @Nullable Integer port,
        @Nullable Path directory,
        @Nullable String password,
        @DefaultValue List<String> configFile,
        @DefaultValue("") String aclFile,
        @DefaultValue("") String initialData,
        @DefaultValue Map<String, String> config) {}
