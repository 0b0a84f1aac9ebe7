package io.clusterjar.samples;

import io.clusterjar.cli.deployment.DeploymentOptions;
import io.clusterjar.cli.support.UsageException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses the arguments of {@code serve}, which are the deployment options of {@code clusterjar up}. */
final class ServeOptions {
    private ServeOptions() {}

    /**
     * Parses the arguments. The builder validates ports and Redis parameters later.
     *
     * @throws UsageException if an option is unknown, or its value is missing or invalid
     */
    static DeploymentOptions parse(List<String> arguments) {
        DeploymentOptions options = new DeploymentOptions();
        try {
            new CommandLine(options)
                    .setExpandAtFiles(false)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(arguments.toArray(String[]::new));
        } catch (UnmatchedArgumentException e) {
            throw new UsageException("serve has no option " + e.getUnmatched().get(0) + "; see --help");
        } catch (ParameterException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        options.description();
        return options;
    }

    /** Returns the help text of the options. */
    static String help() {
        CommandLine command = new CommandLine(new DeploymentOptions());
        command.getCommandSpec().usageMessage().sortOptions(false).width(120);
        return command.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .getHelp()
                .optionList();
    }
}
