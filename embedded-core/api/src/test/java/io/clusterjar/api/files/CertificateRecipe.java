package io.clusterjar.api.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OptionalProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A certificate of a {@link FileSet}.
 *
 * @param lines {@code by ISSUER} unless it is self-signed, {@code subject NAME} unless that is the file's name,
 *     {@code days N}, {@code digest NAME}, {@code with NAME} to append another certificate, and OpenSSL's extensions
 */
record CertificateRecipe(String file, List<String> lines) {
    /** Returns the certificate and its key. {@code known} has the files of its issuer. */
    Map<String, String> issue(Map<String, String> known, Path parent) throws IOException {
        Path directory = Files.createTempDirectory(parent, "issued");
        String name = file.replace(".crt", "");
        Files.write(
                directory.resolve("extensions"),
                lines.stream().filter(it -> it.contains("=")).toList());
        openssl(
                directory,
                "req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -out request -keyout key" + " -subj /CN="
                        + option("subject").orElse(name));
        Optional<String> issuer = option("by");
        if (issuer.isPresent()) {
            Files.writeString(
                    directory.resolve("issuer"), known.get(issuer.get() + ".crt") + known.get(issuer.get() + ".key"));
        }
        openssl(
                directory,
                "x509 -req -in request -out certificate -extfile extensions -days "
                        + option("days").orElse("30")
                        + " -" + option("digest").orElse("sha256")
                        + (issuer.isPresent() ? " -CA issuer -set_serial 7" : " -signkey key"));
        String appended = option("with").map(other -> known.get(other + ".crt")).orElse("");
        return Map.of(
                file,
                Files.readString(directory.resolve("certificate")) + appended,
                name + ".key",
                Files.readString(directory.resolve("key")));
    }

    private Optional<String> option(String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .findFirst();
    }

    private static void openssl(Path directory, String arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(OptionalProgram.OPENSSL.require().toString()));
        command.addAll(List.of(arguments.split(" ", -1)));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
    }
}
