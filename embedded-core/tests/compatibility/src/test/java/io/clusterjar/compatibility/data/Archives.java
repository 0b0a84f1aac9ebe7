package io.clusterjar.compatibility.data;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Creates and extracts the zipped data directories of the fixtures. */
final class Archives {
    private static final String TEMPORARY_PREFIX = "clusterjar-fixture";

    private Archives() {}

    /**
     * Archives the directory that a program fills. The program runs in a child JVM, so that it can end without any
     * cleanup. It gets the directory as its last argument.
     */
    static void create(Path archive, Class<?> program, String... arguments) throws IOException, InterruptedException {
        Path data = Files.createTempDirectory(TEMPORARY_PREFIX);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        command.addAll(List.of(arguments));
        command.add(data.toString());
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IllegalStateException("Writing " + archive + " failed");
        }
        replaceLinksByTargets(data);
        moveToArchive(data, archive);
    }

    private static void replaceLinksByTargets(Path data) throws IOException {
        try (Stream<Path> walk = Files.walk(data)) {
            for (Path link : walk.filter(Files::isSymbolicLink).toList()) {
                Files.move(link.toRealPath(), link, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    static void extract(Path archive, Path directory) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }

    private static void moveToArchive(Path data, Path archive) throws IOException {
        try (Stream<Path> walk = Files.walk(data);
                ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (Path file : walk.sorted(Comparator.reverseOrder()).toList()) {
                if (Files.isRegularFile(file)) {
                    byte[] bytes = Files.readAllBytes(file);
                    if (new String(bytes, StandardCharsets.ISO_8859_1).contains(TEMPORARY_PREFIX)) {
                        throw new IllegalStateException(file + " contains a path of this machine");
                    }
                    ZipEntry entry =
                            new ZipEntry(data.relativize(file).toString().replace('\\', '/'));
                    entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
                    zip.putNextEntry(entry);
                    zip.write(bytes);
                }
                Files.delete(file);
            }
        }
    }
}
