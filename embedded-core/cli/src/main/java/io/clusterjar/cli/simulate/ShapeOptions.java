package io.clusterjar.cli.simulate;

import io.clusterjar.DeploymentSpec;
import io.clusterjar.cli.deployment.CommonOptions;
import io.clusterjar.cli.support.Text;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.DeploymentMode;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options that describe the simulated deployment. */
final class ShapeOptions extends CommonOptions {
    /** A boolean, because {@code --sentinel=false} is valid. */
    @Option(
            names = "--sentinel",
            paramLabel = "NAMES",
            arity = "0..1",
            preprocessor = MasterNames.class,
            order = 13,
            description = "Use Sentinel, with one master per comma-separated name (default: those of a sentinel.conf in"
                    + " --config-file, or else mymaster).")
    private boolean sentinel;

    private List<String> names = List.of();

    /** Takes the names after {@code --sentinel} and leaves picocli a boolean. */
    static final class MasterNames implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> args, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (!args.isEmpty() && !args.peek().matches("(?i)true|false|-.*")) {
                of(command).names = List.of(args.pop().split(",", -1));
                args.push("true");
            }
            return false;
        }
    }

    /** Returns the options of the simulate command, whose mixin is named after its field. */
    static ShapeOptions of(CommandSpec command) {
        return (ShapeOptions) command.mixins().getOrDefault("shape", command).userObject();
    }

    @Override
    protected DeploymentMode selectedMode() {
        return sentinel ? DeploymentMode.SENTINEL : DeploymentMode.CLUSTER;
    }

    @Override
    public List<String> getSentinel() {
        return names;
    }

    DeploymentSpec spec(boolean recordRequests) {
        requireSentinelFor("--sentinels");
        DeploymentDescription description = description();
        try {
            return description.builder().recordRequests(recordRequests).spec();
        } catch (IllegalArgumentException e) {
            throw description.withLabels(e);
        }
    }

    /** Returns a phrase such as {@code redis-7.2 cluster, 3 masters with 1 replica each}. */
    static String describe(DeploymentSpec spec) {
        return spec.version().id() + (spec.isCluster() ? " cluster, " : ", ") + Text.count(spec.masters(), "master")
                + " with " + Text.count(spec.replicas(), "replica")
                + (spec.isCluster() || spec.masters() > 1 ? " each" : "")
                + (spec.sentinels() > 0 ? " and " + Text.count(spec.sentinels(), "sentinel") : "");
    }
}
