package io.clusterjar.cli.up;

import io.clusterjar.cli.support.UsageException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules by which an operating system finds a program and passes arguments to it unchanged. */
record Launch(Map<String, String> environment, boolean windows) {
    private static final String DEFAULT_EXTENSIONS = ".COM;.EXE;.BAT;.CMD";
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w.:/\\\\@+-]+");

    /** What cmd.exe interprets even between quotes. */
    private static final Pattern UNQUOTABLE = Pattern.compile("[\"%\r\n]");

    static Launch of(Map<String, String> environment) {
        return new Launch(environment, File.separatorChar == '\\');
    }

    /**
     * Returns a builder for a program and its arguments, with this environment.
     *
     * @throws UsageException if the program does not exist, or cannot receive an argument
     */
    ProcessBuilder builder(List<String> words) {
        String program = find(words.get(0)).toString();
        List<String> arguments = words.subList(1, words.size());
        List<String> command = new ArrayList<>();
        if (windows && program.toLowerCase(Locale.ROOT).matches(".*\\.(cmd|bat)")) {
            command.add(variable("ComSpec").orElse("cmd.exe"));
            command.addAll(List.of("/d", "/v:off", "/s", "/c", batchLine(program, arguments)));
        } else {
            command.add(program);
            arguments.forEach(argument -> command.add(windows ? quote(argument) : argument));
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        // A variable that is not put again keeps its bytes, even if the locale cannot decode them.
        Map<String, String> inherited = builder.environment();
        inherited.keySet().removeIf(name -> !environment.containsKey(name));
        Map<String, String> decoded = Map.copyOf(inherited);
        environment.forEach((name, value) -> {
            if (!value.equals(decoded.get(name))) {
                inherited.put(name, value);
            }
        });
        return builder;
    }

    private Path find(String program) {
        boolean hasDirectory = program.contains("/") || (windows && program.contains("\\"));
        List<String> directories = new ArrayList<>();
        if (hasDirectory || windows) {
            directories.add("");
        }
        if (!hasDirectory) {
            variable("PATH")
                    .ifPresent(path -> directories.addAll(
                            List.of(windows ? path.replace("\"", "").split(";") : path.split(":", -1))));
        }
        return directories.stream()
                .flatMap(directory -> fileNames(program).flatMap(name -> executable(directory, name).stream()))
                .findFirst()
                .orElseThrow(() -> new UsageException("cannot run '" + program + "': "
                        + (hasDirectory ? "it is not an executable file" : "no such program is on the PATH")));
    }

    /** Windows cannot run a file without an extension, such as the shell script {@code mvn} beside {@code mvn.cmd}. */
    private Stream<String> fileNames(String program) {
        if (!windows) {
            return Stream.of(program);
        }
        String extensions = variable("PATHEXT").orElse(DEFAULT_EXTENSIONS).toLowerCase(Locale.ROOT);
        String lowerCase = program.toLowerCase(Locale.ROOT);
        return Stream.of(extensions.split(";"))
                .filter(extension -> !extension.isEmpty())
                .map(extension -> lowerCase.endsWith(extension) ? program : program + extension);
    }

    private Optional<Path> executable(String directory, String name) {
        try {
            return Optional.of(Path.of(directory).resolve(name).toAbsolutePath())
                    .filter(file -> Files.isRegularFile(file) && (windows || Files.isExecutable(file)));
        } catch (InvalidPathException malformedEntry) {
            return Optional.empty();
        }
    }

    private Optional<String> variable(String name) {
        return environment.entrySet().stream()
                .filter(entry -> windows
                        ? entry.getKey().equalsIgnoreCase(name)
                        : entry.getKey().equals(name))
                .map(Map.Entry::getValue)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private static String batchLine(String program, List<String> arguments) {
        return Stream.concat(Stream.of(program), arguments.stream())
                .map(word -> {
                    if (UNQUOTABLE.matcher(word).find()) {
                        throw new UsageException("cannot pass '" + word + "' to the batch file " + program
                                + ": cmd.exe interprets %, \" and line breaks; use an environment variable");
                    }
                    return quote(word);
                })
                .collect(Collectors.joining(" ", "\"", "\""));
    }

    /** Quotes for the C runtime of Windows. ProcessBuilder passes a quoted word on, and escapes nothing itself. */
    private static String quote(String word) {
        if (PLAIN_WORD.matcher(word).matches()) {
            return word;
        }
        return '"' + word.replaceAll("(\\\\*)\"", "$1$1\\\\\"").replaceFirst("(\\\\+)\\z", "$1$1") + '"';
    }
}
