package io.clusterjar.cli;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.api.ApiException;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.DurationConverter;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.cli.up.UpCommand;
import java.io.Console;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of {@code clusterjar.jar}. */
public final class Main {
    private static final int HELP_WIDTH = 100;
    private static final int HELP_OPTIONS_WIDTH = 28;
    private static final Pattern ENUM_ERROR =
            Pattern.compile("expected one of .*?\\[([^\\[]*)] \\(case-insensitive\\) but was ('.*')$");

    /** What Java puts into an argument for a byte that the locale's encoding lacks. A key would silently change. */
    private static final char UNDECODABLE = '\ufffd';

    private Main() {}

    /** Runs a command and exits with 0 on success, 1 on failure, or 2 if the command line is invalid. */
    public static void main(String[] args) {
        Context context = new Context(System.out, System.err, System.getenv(), isTerminal(), new CountDownLatch(1));
        System.exit(run(context, args));
    }

    /** Runs a command and returns its exit code. */
    public static int run(Context context, String... args) {
        requireNonNull(context, "context");
        requireNonNull(args, "args");
        try {
            String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
            if (!encoding.equals("UTF-8") && String.join("", args).indexOf(UNDECODABLE) >= 0) {
                context.err()
                        .println("clusterjar: Java cannot decode an argument in this locale (" + encoding
                                + "); select a UTF-8 locale, such as LC_ALL=C.UTF-8");
                return ExitCode.USAGE;
            }
            return commandLine(context, args).execute(ServerCommand.protectArguments(args));
        } finally {
            context.out().flush();
            context.err().flush();
        }
    }

    private static CommandLine commandLine(Context context, String[] args) {
        CommandLine root = new CommandLine(new RootCommand());
        for (String name : neededCommands(args)) {
            CommandLine command = new CommandLine(Commands.create(name, context));
            command.getCommandSpec().usageMessage().sortOptions(false).abbreviateSynopsis(true);
            root.addSubcommand(name, command);
        }
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> RootCommand.commandList());
        // These settings apply to the subcommands that have been added so far.
        root.setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpWidth(HELP_WIDTH)
                .setUsageHelpLongOptionsMaxWidth(HELP_OPTIONS_WIDTH)
                .registerConverter(Duration.class, new DurationConverter())
                .setOut(new PrintWriter(context.out(), true, Charset.defaultCharset()))
                .setErr(new PrintWriter(context.err(), true, Charset.defaultCharset()))
                .setParameterExceptionHandler((e, _) -> reportUsage(e, context))
                .setExecutionExceptionHandler((e, _, _) -> reportFailure(e, context));
        if (!context.terminal()) {
            root.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        }
        return root;
    }

    /** Returns the commands that these arguments can use. Each one delays the start. */
    private static List<String> neededCommands(String[] args) {
        List<String> all = Commands.names();
        String first = args.length == 0 ? "" : args[0];
        if (first.equals("completion")) {
            return all;
        }
        if (first.equals("help") && args.length > 1 && !args[1].equals(first) && all.contains(args[1])) {
            return List.of(first, args[1]);
        }
        return List.of(all.contains(first) ? first : "help"); // the synopsis names COMMAND only if there is one
    }

    private static int reportUsage(ParameterException e, Context context) {
        CommandLine command = e.getCommandLine();
        String message = withoutJavaTerms(String.valueOf(e.getMessage()));
        List<String> suggestions = List.of();
        if (e instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            // The value of a misspelt or misplaced --password must not reach a service's log.
            String word = unmatched.getUnmatched().get(0).replaceFirst("(?s)^(--[\\w-]*pas[\\w-]*)=.*", "$1");
            boolean isCommand = command.getParent() == null && !unmatched.isUnknownOption();
            message = isCommand
                    ? "unknown command '" + word + "'"
                    : (unmatched.isUnknownOption() ? "unknown option '" : "unexpected argument '") + word + "'";
            if (word.endsWith(".conf") && command.getCommandSpec().findOption("--config-file") != null) {
                message += "; to apply a configuration file, use --config-file " + word;
            } else if (command.getCommand() instanceof UpCommand && !unmatched.isUnknownOption()) {
                message += "; to run a command, put it after --";
            }
            suggestions = Suggestions.closest(
                    word,
                    isCommand
                            ? Commands.names()
                            : command.getCommandSpec().optionsMap().keySet());
        }
        context.err().println("clusterjar: " + Text.line(message.replaceAll("#token=[^\\s']+", "#...")));
        if (!suggestions.isEmpty()) {
            context.err().println("Did you mean " + String.join(" or ", suggestions) + "?");
        }
        context.err().println("Run '" + command.getCommandSpec().qualifiedName() + " --help' for usage.");
        return ExitCode.USAGE;
    }

    /** Rewords picocli's conversion errors, which name Java types and parameter indexes. */
    private static String withoutJavaTerms(String message) {
        return ENUM_ERROR
                .matcher(message)
                .replaceFirst(
                        error -> Matcher.quoteReplacement(error.group(2) + " is not one of " + choices(error.group(1))))
                .replaceFirst("^Invalid value for positional parameter at index \\S+ \\((.*?)\\)", "invalid $1")
                .replaceFirst("^Invalid value for option '(.*?)'( \\(\\S+\\))?", "invalid $1")
                .replaceFirst("('[-+]?[0-9]+') is not (an int|a long)$", "$1 is out of range")
                .replaceFirst("is not (an int|a long)$", "is not a whole number")
                .replaceFirst("is not a double$", "is not a number")
                .replaceFirst("is not a boolean$", "is neither true nor false");
    }

    /** Returns enum constants as they are typed. picocli lists some in two spellings. */
    private static String choices(String constants) {
        return Stream.of(constants.toLowerCase(Locale.ROOT).replace('_', '-').split(", "))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static int reportFailure(Exception e, Context context) throws Exception {
        if (!(e instanceof CommandException || e instanceof UsageException)) {
            throw e; // a bug in this tool, for which picocli prints the stack trace
        }
        context.err().println("clusterjar: " + Text.lines(String.valueOf(e.getMessage())));
        boolean badInput = e instanceof ApiException api && api.status() == HttpURLConnection.HTTP_BAD_REQUEST;
        return badInput || e instanceof UsageException ? ExitCode.USAGE : ExitCode.SOFTWARE;
    }

    @SuppressWarnings("SystemConsoleNull") // JDK 25 has no console when the streams are redirected
    private static boolean isTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
