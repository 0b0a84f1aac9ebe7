package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.frameworks.DeploymentDescription;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.annotation.MergedAnnotation;

/** Every attribute and every property has an effect. */
class EverySettingTest {
    @ParameterizedTest
    @ValueSource(classes = {EmbeddedRedisCluster.class, EmbeddedRedisStandalone.class, EmbeddedRedisSentinel.class})
    void shouldUseAnotherContextUnlessAnAttributeOnlyConfiguresTheCleanup(Class<? extends Annotation> type) {
        DeploymentAnnotation defaults = read(type, Map.of());
        for (Method attribute : type.getDeclaredMethods()) {
            String name = attribute.getName();
            Map<String, Object> values = Map.of(name, otherValue(name, attribute.getReturnType()));
            DeploymentAnnotation changed = read(type, values);

            assertThat(cacheKey(read(type, values))).as(name).isEqualTo(cacheKey(changed));
            if (name.equals("betweenTests") || name.equals("failOnFaultsLeft")) {
                assertThat(cacheKey(changed)).as(name).isEqualTo(cacheKey(defaults));
                assertThat(changed.cleanup()).as(name).isNotEqualTo(defaults.cleanup());
            } else {
                assertThat(cacheKey(changed)).as(name).isNotEqualTo(cacheKey(defaults));
            }
        }
    }

    private static DeploymentAnnotation read(Class<? extends Annotation> type, Map<String, Object> values) {
        return DeploymentAnnotation.read(MergedAnnotation.of(type, values).synthesize());
    }

    /** Spring wraps a single value in an array where the attribute needs one. */
    private static Object otherValue(String name, Class<?> declared) {
        Class<?> type = declared.isArray() ? declared.getComponentType() : declared;
        if (type.isEnum()) {
            return type.getEnumConstants()[type.getEnumConstants().length - 1];
        }
        return switch (name) {
            case "config", "sentinelConfig" -> "hz=20";
            case "tlsFiles" -> new String[] {"pom.xml", "pom.xml", "pom.xml"}; // They must exist, but are not parsed.
            case "ports" -> new int[] {7000};
            case "quorum" -> 1;
            default ->
                Map.of(int.class, 5, boolean.class, true, String.class, "30d", Class.class, Object.class)
                        .get(type);
        };
    }

    @Test
    void shouldBindEveryProperty() {
        DeploymentDescription defaults = bind(Map.of());
        for (RecordComponent property : ClusterjarProperties.class.getRecordComponents()) {
            String name = property.getName();
            if (!name.equals("enabled")) {
                String key = name.equals("config") ? "config.hz" : name;
                DeploymentDescription description = bind(Map.of(
                        "clusterjar." + key,
                        Map.of("version", "valkey-9.1", "modules", "json").getOrDefault(name, "5")));

                assertThat(description.get(name)).as(name).isNotNull().isNotEqualTo(defaults.get(name));
            }
        }
    }

    @Test
    void shouldLeaveOptionsUnsetWhenTheirPropertiesAreEmpty() {
        assertThat(bind(Map.of(
                        "clusterjar.version",
                        "",
                        "clusterjar.acl-file",
                        "",
                        "clusterjar.initial-data",
                        "",
                        "clusterjar.config-file",
                        "")))
                .isEqualTo(bind(Map.of()));
    }

    @Test
    void shouldPreferThePasswordToOneInTheParameters() {
        assertThat(bind(Map.of("clusterjar.password", "a", "clusterjar.config.requirepass", "b"))
                        .builder()
                        .spec())
                .isEqualTo(bind(Map.of("clusterjar.password", "a")).builder().spec());
    }

    @Test
    void shouldNameThePropertyWhenItIsInvalid() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> bind(Map.of("clusterjar.masters", "0")).validate())
                .withMessage("clusterjar.masters=0 is not within 1 to 1000");
    }

    private static DeploymentContextCustomizer cacheKey(DeploymentAnnotation annotation) {
        return new DeploymentContextCustomizer(annotation.declared(), annotation.defaults());
    }

    private static DeploymentDescription bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("clusterjar", ClusterjarProperties.class)
                .description();
    }
}
