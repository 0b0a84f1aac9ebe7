package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures calls of the command-line tool, without flags and with the class data archive of the manual. */
final class ToolSection {
    private static final List<String> COMMANDS = List.of("status", "exec node-1 PING", "--help");
    private static final int RUNS_PER_ROUND = 2;

    private final ChildJvms jvms;
    private final int runs;

    ToolSection(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.runs = RUNS_PER_ROUND * sizes.rounds();
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Command line");
        report.method("""
                One call, also with an [archive](../guides/tests/command-line.md#call-the-tool-from-scripts). The
                deployment is a 3+3 cluster, and the archive is created with `status`. Median of %d turns.
                """.formatted(runs));
        Build own = jvms.builds().getFirst();
        Build baseline = jvms.baseline();
        Path directory = jvms.newDirectory();
        String archive = "-XX:SharedArchiveFile=" + directory.resolve("clusterjar.jsa");
        List<String> flags = List.of(archive, "-XX:TieredStopAtLevel=1", "-XX:+VerifySharedSpaces");
        List<List<String>> rows =
                new ArrayList<>(List.of(jvms.withBaseline("Command", "No flags", "With the archive")));
        Process deployment = jvms.start(command(own, List.of(), "up --port 0 --json"));
        try {
            if (deployment.inputReader(StandardCharsets.UTF_8).readLine() == null) {
                throw new IllegalStateException("clusterjar up has failed");
            }
            createArchive(own, directory.resolve("clusterjar.classes"), archive);
            for (String command : COMMANDS) {
                List<String> cells = Turns.cells(
                        runs,
                        List.of(() -> run(own, List.of(), command), () -> run(own, flags, command)),
                        baseline == null ? null : () -> run(baseline, List.of(), command));
                rows.add(ChildJvms.concat(List.of("`" + command + "`"), cells));
            }
        } finally {
            deployment.destroyForcibly().onExit().join();
        }
        report.table(rows);
    }

    private void createArchive(Build build, Path classes, String archive) throws IOException, InterruptedException {
        run(build, List.of("-XX:DumpLoadedClassList=" + classes), "status");
        jvms.run(
                List.of(
                        ChildJvms.JAVA,
                        "-Xshare:dump",
                        "-XX:+AOTClassLinking",
                        "-XX:SharedClassListFile=" + classes,
                        archive,
                        "-cp",
                        build.tool().toString()),
                "-Xshare:dump");
    }

    private double run(Build build, List<String> flags, String arguments) throws IOException, InterruptedException {
        return jvms.run(command(build, flags, arguments), arguments).wallMs();
    }

    private static List<String> command(Build build, List<String> flags, String arguments) {
        List<String> command = new ArrayList<>(List.of(ChildJvms.JAVA));
        command.addAll(flags);
        command.addAll(List.of("-jar", build.tool().toString()));
        command.addAll(List.of(arguments.split(" ", -1)));
        return command;
    }
}
