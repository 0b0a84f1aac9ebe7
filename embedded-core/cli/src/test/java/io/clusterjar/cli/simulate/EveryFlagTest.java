package io.clusterjar.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.deployment.CommonOptions;
import io.clusterjar.cli.deployment.DeploymentOptions;
import io.clusterjar.frameworks.DeploymentDescription;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Every deployment flag of {@code up} and {@code simulate} changes the description. */
class EveryFlagTest {
    /** These act on the running deployment. */
    private static final List<String> AFTER_THE_START = List.of("--predixy", "--restart");

    @TempDir
    Path file;

    @Test
    void shouldBindEveryFlagOfUp() {
        assertBound(DeploymentOptions::new);
    }

    @Test
    void shouldBindEveryFlagOfSimulate() {
        assertBound(ShapeOptions::new);
    }

    private void assertBound(Supplier<CommonOptions> options) {
        for (OptionSpec option : new CommandLine(options.get()).getCommandSpec().options()) {
            String flag = option.longestName();
            List<String> args = new ArrayList<>(prerequisitesOf(flag));
            DeploymentDescription without = parse(options.get(), args);
            args.add(option.typeInfo().isBoolean() ? flag : flag + "=" + valueOf(option));

            assertThat(parse(options.get(), args).equals(without)).as(flag).isEqualTo(AFTER_THE_START.contains(flag));
        }
    }

    private static List<String> prerequisitesOf(String flag) {
        return switch (flag) {
            case "--sentinels", "--sentinel-port", "--sentinel-config" -> List.of("--sentinel");
            case "--managed-failover" -> List.of("--standalone", "--replicas=1");
            case "--old-connections" -> List.of("--standalone", "--replicas=1", "--managed-failover=1s");
            default -> List.of();
        };
    }

    private String valueOf(OptionSpec option) {
        Class<?> type = option.auxiliaryTypes()[0];
        return switch (option.longestName()) {
            case "--config", "--sentinel-config" -> "hz=20";
            case "--old-connections" -> "close-on-write";
            case "--modules" -> "json";
            case "--server-version" -> "valkey-9.1";
            default -> type == Path.class ? file.toString() : type == Duration.class ? "30d" : "5";
        };
    }

    private static DeploymentDescription parse(CommonOptions options, List<String> args) {
        return CommandLine.populateCommand(options, args.toArray(String[]::new)).description();
    }
}
