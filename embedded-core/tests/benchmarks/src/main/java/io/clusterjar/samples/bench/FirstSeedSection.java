package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures the first seed of a simulated application in a new JVM, with an empty and with a filled class cache. */
final class FirstSeedSection {
    static final String AGENT = "embedded-core/agent";
    private static final int MAX_ROUNDS = 3;
    private static final String QUICK_JIT = "-XX:TieredStopAtLevel=1";

    private final ChildJvms jvms;
    private final int rounds;

    /** The class directory of the current build, beside which the agent keeps its cache. */
    private @Nullable Path classes;

    FirstSeedSection(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.rounds = Math.min(MAX_ROUNDS, sizes.rounds());
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("First seed");
        report.method("""
                A new JVM runs one seed of a [simulated application](#simulated-applications). The failing seed includes
                its confirming run. The edit changes the application's class. Median of %d turns, or one turn of the billing sample.
                """.formatted(rounds));
        Build own = jvms.builds().getFirst();
        List<Path> libraries;
        try (Stream<Path> jars = Files.list(own.checkout().resolve("samples/target/lib"))) {
            libraries = BillingScenario.withoutClusterjar(jars.sorted().toList());
        }
        report.table(List.of(
                jvms.withBaseline("Application", "Clean build", "After an edit", "Also with `" + QUICK_JIT + "`"),
                row("Spring Boot with Lettuce, passing", libraries, false),
                row("The billing sample, failing", BillingScenario.classPath(own), true)));
    }

    private List<String> row(String title, List<Path> libraries, boolean billing)
            throws IOException, InterruptedException {
        Build own = jvms.builds().getFirst();
        Build baseline = jvms.baseline();
        Turns.Program clean = () -> {
            classes = Files.createDirectory(jvms.newDirectory().resolve("classes"));
            return run(own, libraries, billing);
        };
        Turns.Program edited = () -> {
            edit(billing ? BillingScenario.APPLICATION : Applications.WithSpringBoot.class.getName(), libraries);
            return run(own, libraries, billing);
        };
        return ChildJvms.concat(
                List.of(title),
                Turns.cells(
                        billing ? 1 : rounds,
                        List.of(clean, edited, () -> run(own, libraries, billing, QUICK_JIT)),
                        baseline == null ? null : () -> run(baseline, libraries, billing)));
    }

    private double run(Build build, List<Path> libraries, boolean billing, String... flags)
            throws IOException, InterruptedException {
        List<Path> classPath = new ArrayList<>(List.of(Objects.requireNonNull(classes)));
        classPath.addAll(build.classPath("embedded-spring"));
        classPath.addAll(libraries);
        return jvms.runWithFlags(
                        classPath,
                        ChildJvms.concat(List.of("-javaagent:" + build.jar(AGENT)), List.of(flags)),
                        FirstSeedScenario.class,
                        billing)
                .wallMs();
    }

    /** Writes a class with another source file name into the directory that comes first on the class path. */
    private void edit(String className, List<Path> libraries) throws IOException {
        String resource = className.replace('.', '/') + ".class";
        URL[] first = {libraries.getFirst().toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(first);
                InputStream in = Objects.requireNonNull(loader.getResourceAsStream(resource))) {
            ClassTransform rename = (builder, element) -> builder.with(
                    element instanceof SourceFileAttribute ? SourceFileAttribute.of("Edited.java") : element);
            Path file = Objects.requireNonNull(classes).resolve(resource);
            Files.createDirectories(file.getParent());
            Files.write(file, ClassFile.of().transformClass(ClassFile.of().parse(in.readAllBytes()), rename));
        }
    }
}
