package io.clusterjar.internal.fault.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Messages;
import io.clusterjar.Network;
import io.clusterjar.NodeClock;
import io.clusterjar.NodeDisk;
import io.clusterjar.testing.GeneratedPage;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the table of kinds against the Java API, and generates the tables of the manual from it. */
class FaultTableTest {
    private static final String PAGE = "reference/fault-plans.md";

    @Test
    void shouldNameAPublicMethodWhenAKindHasOne() {
        for (FaultType type : FaultTable.all()) {
            if (!type.javaMethod().isEmpty()) {
                assertThat(receiver(type.target()).getMethods())
                        .as(type.name())
                        .extracting(Method::getName)
                        .contains(type.javaMethod());
            }
        }
    }

    @Test
    void shouldListTheParametersOfTheJavaMethodWhenAKindIsALinkFault() {
        for (FaultType type : FaultTable.all()) {
            if (type.target() == Target.LINKS && !type.javaMethod().isEmpty()) {
                assertThat(Stream.of(Network.Link.class.getMethods())
                                .filter(method -> method.getName().equals(type.javaMethod()))
                                .map(Method::getParameterCount))
                        .as(type.name())
                        .contains(type.ownParameters().size());
            }
        }
    }

    private static Class<?> receiver(Target target) {
        return switch (target) {
            case PARTITION, NETWORK -> Network.class;
            case LINKS -> Network.Link.class;
            case MESSAGES -> Messages.class;
            case NODE -> ClusterNode.class;
            case DISK -> NodeDisk.class;
            case NODE_CLOCK -> NodeClock.class;
            case CLUSTER_CLOCK -> ClusterClock.class;
            case REQUESTS, OPERATION, PLAN, MIGRATION -> EmbeddedCluster.class;
        };
    }

    @Test
    void shouldMatchTheManual() throws IOException {
        String page = Files.readString(Repository.ROOT.resolve("docs").resolve(PAGE));

        GeneratedPage.check(PAGE, replace(replace(page, "kinds", kinds()), "requests", requests()));
    }

    private static String replace(String page, String section, String table) {
        String start = "<!-- " + section + " -->\n";
        return page.substring(0, page.indexOf(start) + start.length())
                + table
                + page.substring(page.indexOf("<!-- end of " + section + " -->"));
    }

    private static String kinds() {
        return FaultTable.all().stream()
                .filter(FaultType::isInjectable)
                .map(type ->
                        "| `" + syntax(type) + "` | " + type.summary() + ranges(type) + " | " + java(type) + " |\n")
                .collect(Collectors.joining("", "| Fault | Effect | Java |\n|---|---|---|\n", ""));
    }

    private static String syntax(FaultType type) {
        StringBuilder text = new StringBuilder(type.name());
        for (Parameter parameter : type.parameters()) {
            Object defaultValue = parameter.defaultValue();
            String option = parameter.name() + "=" + (defaultValue == null ? "" : parameter.format(defaultValue));
            if (parameter.isPositional()) {
                text.append(" <").append(parameter.name()).append('>');
            } else if (type.ownParameters().contains(parameter) && type.target() != Target.REQUESTS) {
                text.append(' ').append(parameter.isRequired() ? option : "[" + option + "]");
            }
        }
        return text + (type.target() == Target.REQUESTS ? " [filters] effect" : "");
    }

    private static String ranges(FaultType type) {
        return type.ownParameters().stream()
                .filter(parameter -> parameter.type() == Parameter.Type.NUMBER
                        || parameter.name().equals("retries"))
                .map(parameter -> " `" + parameter.name() + "` is " + parameter.range() + ".")
                .collect(Collectors.joining());
    }

    private static String java(FaultType type) {
        if (type.javaMethod().isEmpty()) {
            return type.target() == Target.REQUESTS ? "`when`" : "`inject`";
        }
        return "`" + receiver(type.target()).getSimpleName() + "." + type.javaMethod() + "`";
    }

    private static String requests() {
        return FaultTable.named("request").parameters().stream()
                .filter(it -> !it.isPositional() && !it.name().equals("java"))
                .map(it -> "| `" + it.name() + "="
                        + (it.choiceNames().size() == 2 ? String.join("` or `", it.choiceNames()) : "")
                        + "` | " + (it.group().equals("match") ? "Filter" : "Effect") + " | "
                        + it.description().replace("|", "\\|") + " |\n")
                .collect(Collectors.joining("", "| Parameter | Role | Meaning |\n|---|---|---|\n", ""));
    }
}
