package io.clusterjar.samples.bench;

import static io.clusterjar.samples.bench.ChildJvms.concat;
import static io.clusterjar.samples.bench.ChildJvms.locate;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures the first use in a new JVM, beside jedis-mock and embedded-redis. */
final class ColdSection {
    private static final String START = "Start, `SET`";
    private static final String FAILOVER = "Start 3+3, `SET`, crash, failover, `GET`";

    private final ChildJvms jvms;
    private final Sizes sizes;

    /** One program, whose argument is a test class under JUnit, and a free port otherwise. */
    private record Program(
            String library, String scenario, List<Path> classPath, Class<?> main, boolean junit, Samples times) {}

    ColdSection(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.sizes = sizes;
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Cold JVM");
        report.method("""
                The time from launching `java` until it exits, including the shutdown of the server. Every program uses
                a plain `Jedis` connection. 3+3 is a cluster of three masters and three replicas. The programs take
                turns, and each figure is the median of %d runs. The ratio is to jedis-mock, with JUnit if the row uses
                JUnit.""".formatted(sizes.rounds()));
        List<Path> mockJars = locate(ChildJvms.JEDIS_MOCK);
        Program mock = plain(peerName(mockJars), START, mockJars, ColdScenarios.JedisMock.class);
        Program mockTest = test(peerName(mockJars), START, mockJars, ColdScenarios.JedisMockCase.class);
        List<Program> programs = programs(mock, mockTest);
        measure(programs, report);

        List<List<String>> rows = new ArrayList<>(List.of(List.of("Library", "Scenario", "Time", "Ratio")));
        for (Program program : programs) {
            double ms = program.times().median();
            double referenceMs = (program.junit() ? mockTest : mock).times().median();
            rows.add(List.of(program.library(), program.scenario(), Report.time(ms), Report.ratio(ms, referenceMs)));
        }
        report.table(rows);
    }

    private List<Program> programs(Program mock, Program mockTest) throws IOException {
        List<Path> embeddedJars = locate(ChildJvms.EMBEDDED_REDIS);
        List<Program> programs = new ArrayList<>(List.of(mock));
        programs.add(plain(peerName(embeddedJars), START, embeddedJars, ColdScenarios.EmbeddedRedisPeer.class));
        for (Build build : jvms.builds()) {
            programs.add(plain(build.name(), START, build.classPath(), ColdScenarios.Standalone.class));
        }
        for (Build build : jvms.builds()) {
            programs.add(plain(build.name(), "Start 3+3, `SET`", build.classPath(), ColdScenarios.FirstWrite.class));
        }
        for (Build build : jvms.builds()) {
            programs.add(plain(build.name(), FAILOVER, build.classPath(), ColdScenarios.Failover.class));
        }
        programs.add(mockTest);
        for (Build build : jvms.builds()) {
            programs.add(test(build.name(), FAILOVER, build.classPath(), ColdScenarios.FailoverCase.class));
        }
        return programs;
    }

    /** A program can fail for want of a native binary. It is then left out. */
    private void measure(List<Program> programs, Report report) throws IOException, InterruptedException {
        List<Program> working = new ArrayList<>(programs);
        for (int round = 0; round < sizes.rounds(); round++) {
            for (Program program : List.copyOf(working)) {
                try {
                    program.times().add(run(program).wallMs());
                } catch (IllegalStateException e) {
                    if (round > 0) {
                        throw e;
                    }
                    working.remove(program);
                    System.err.println(e.getMessage());
                    report.omission("Not measured, because it failed: %s (%s)."
                            .formatted(program.library(), program.scenario()));
                }
            }
        }
    }

    private ChildJvms.Outcome run(Program program) throws IOException, InterruptedException {
        return program.junit()
                ? jvms.run(
                        program.classPath(),
                        ColdScenarios.JUnit.class,
                        program.main().getName())
                : jvms.run(program.classPath(), program.main(), RedisProcesses.freePort());
    }

    private static Program plain(String library, String scenario, List<Path> jars, Class<?> main) throws IOException {
        return new Program(library, scenario, concat(jars, locate(ChildJvms.JEDIS)), main, false, new Samples());
    }

    private static Program test(String library, String scenario, List<Path> jars, Class<?> test) throws IOException {
        List<Path> classPath = concat(jars, locate(concat(ChildJvms.JEDIS, ChildJvms.JUNIT)));
        return new Program(library, "JUnit: " + scenario, classPath, test, true, new Samples());
    }

    /** Returns the name and version in the file name of the first jar. */
    private static String peerName(List<Path> jars) {
        return jars.get(0).getFileName().toString().replaceFirst("-(\\d.*)\\.jar$", " $1");
    }
}
