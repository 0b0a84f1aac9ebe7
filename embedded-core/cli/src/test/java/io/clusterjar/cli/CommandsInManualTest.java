package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.support.Context;
import io.clusterjar.testing.Manual;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that the tool has each command and option that the manual shows. */
class CommandsInManualTest {
    /** The options of other programs, and the directives of the server, that the manual shows on their own. */
    private static final Set<String> FOREIGN = Set.of(
            "--enable-final-field-mutation",
            "--enable-preview",
            "--loadmodule",
            "--replicaof",
            "--sun-misc-unsafe-memory-access",
            "--write");

    /** The arguments of the tool, after its name at the start of a line or after its jar. */
    private static final String ARGUMENTS = "(?m)(?:^ *clusterjar|clusterjar\\.jar) ((?:[a-z]|--).*)";

    private static final CommandLine TOOL = new CommandLine(new RootCommand());

    @BeforeAll
    static void addCommands() {
        Context context = new Context(System.out, System.err, Map.of(), false, new CountDownLatch(1));
        Commands.names().forEach(name -> TOOL.addSubcommand(name, new CommandLine(Commands.create(name, context))));
    }

    @Test
    void shouldShowOnlyCommandLinesWhoseCommandAndOptionsExist() {
        Manual manual = Manual.read();
        String code = String.join(
                "\n", manual.codeBlocks().text(), manual.inlineCode().text());

        assertThat(new Manual(code.replace("\\\n", " ")).find(ARGUMENTS))
                .allSatisfy(CommandsInManualTest::assertExists);
    }

    @Test
    void shouldShowOnlyOptionsThatSomeCommandHas() {
        assertThat(Manual.read().inlineCode().find("(?m)^(--[a-z-]*[a-z])(?:[ =]|$)"))
                .as("options in the manual that the tool lacks; add an option of another program to FOREIGN")
                .filteredOn(option -> !FOREIGN.contains(option) && !hasOption(TOOL, option))
                .isEmpty();
    }

    private static void assertExists(String arguments) {
        CommandLine command = TOOL;
        List<String> words = new ArrayList<>(List.of(arguments.split(" +")));
        while (!command.getSubcommands().isEmpty()
                && !words.isEmpty()
                && words.get(0).matches("[a-z][a-z-]*")) {
            assertThat(command.getSubcommands().keySet()).contains(words.get(0));
            command = command.getSubcommands().get(words.remove(0));
        }
        if (!command.getCommandName().equals(ServerCommand.NAME)) { // Every directive is an option of the server.
            assertThat(words.stream()
                            .takeWhile(word -> !word.equals("--") && !word.equals("|"))
                            .filter(word -> word.matches("--?[a-z].*"))
                            .map(word -> word.replaceFirst("=.*", "")))
                    .isSubsetOf(command.getCommandSpec().optionsMap().keySet());
        }
    }

    private static boolean hasOption(CommandLine command, String option) {
        return command.getCommandSpec().optionsMap().containsKey(option)
                || command.getSubcommands().values().stream().anyMatch(child -> hasOption(child, option));
    }
}
