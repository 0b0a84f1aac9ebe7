package io.clusterjar.spring;

import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.DeploymentMode;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/**
 * The {@code clusterjar.*} properties for an embedded Redis outside tests.
 *
 * @param enabled whether to start Redis
 * @param version the server version, such as {@code valkey-9.1}, or null for the default
 * @param modules the modules of every node, such as {@code json} and {@code search}, or {@code all}
 * @param masters the number of cluster masters, or null for standalone
 * @param replicas the number of replicas per master
 * @param port the first of consecutive ports, or null for free ports
 * @param directory the data directory, or null for no persistence
 * @param config Redis configuration parameters for every node
 * @param password the password of every node, which overrides one in {@code config}, or null
 * @param configFile the configuration files, as paths or {@code classpath:} locations
 * @param aclFile the ACL file of every node, or null
 * @param initialData the data to start with, or null
 */
@ConfigurationProperties("clusterjar")
record ClusterjarProperties(
        @DefaultValue("false") boolean enabled,
        @Nullable String version,
        @DefaultValue List<String> modules,
        @Nullable Integer masters,
        @DefaultValue("0") int replicas,
        @Nullable Integer port,
        @Nullable Path directory,
        @DefaultValue Map<String, String> config,
        @Nullable String password,
        @DefaultValue List<String> configFile,
        @Nullable String aclFile,
        @Nullable String initialData) {
    ClusterjarProperties {
        version = StringUtils.hasText(version) ? version : null;
        aclFile = StringUtils.hasLength(aclFile) ? aclFile : null;
        initialData = StringUtils.hasLength(initialData) ? initialData : null;
        config = new LinkedHashMap<>(config);
        config.replaceAll((_, value) -> redisValue(value));
    }

    /** YAML parses an unquoted yes as true, which Redis' boolean parameters reject. */
    static String redisValue(String value) {
        return value.equals("true") ? "yes" : value.equals("false") ? "no" : value;
    }

    /** Binds each property to the deployment option of the same name, in the order of declaration. */
    DeploymentDescription description() {
        DeploymentDescription description =
                DeploymentDescription.of(masters == null ? DeploymentMode.STANDALONE : DeploymentMode.CLUSTER);
        DirectFieldAccessor values = new DirectFieldAccessor(this);
        for (RecordComponent property : getClass().getRecordComponents()) {
            String name = property.getName();
            if (!name.equals("enabled")) {
                String label = "clusterjar." + DataObjectPropertyName.toDashedForm(name);
                description = description.with(name, label, values.getPropertyValue(name));
            }
        }
        return description;
    }
}
