package io.clusterjar.testing;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A program that some tests need and that a machine may not have. Servers are listed in {@link RealServer}.
 *
 * <p>A test whose program is missing is skipped with the reason "NAME is not installed", which the summary at the end
 * of the build counts. With {@code CLUSTERJAR_TEST_SERVERS=required} in the environment the test fails instead.
 */
public enum OptionalProgram {
    LUA("lua5.1", "lua-5.1"),
    LUAC("luac5.1", "luac-5.1"),
    NUTCRACKER("nutcracker"),
    POSTGRES("postgres"),
    /** Has a version in its name, because MariaDB also installs a {@code mysqld}. */
    MYSQL("mysqld-8.4"),
    SETPRIV("setpriv"),
    BASH("bash"),
    MKFIFO("mkfifo"),
    IP("ip"),
    NFT("nft"),
    MOUNT("mount"),
    MKFS_EXT4("mkfs.ext4"),
    UNSHARE("unshare"),
    NSENTER("nsenter"),
    OPENSSL("openssl"),
    NODE("node", "node.exe"),
    NPM(File.separatorChar == '\\' ? "npm.cmd" : "npm"),
    BROWSER("chromium", "chromium-browser", "google-chrome", "chrome");

    private final List<String> names;

    OptionalProgram(String... names) {
        this.names = List.of(names);
    }

    /** Returns the executable, or aborts the calling test. Call it on the test's own thread. */
    public Path require() {
        Optional<Path> found = names.stream()
                .flatMap(name -> Stream.concat(installed(name).stream(), onPath(name).stream()))
                .findFirst();
        return require(names.get(0), found);
    }

    static Path require(String title, Optional<Path> executable) {
        String reason = title + " is not installed";
        if (executable.isEmpty() && Precondition.REQUIRED) {
            throw new AssertionError(reason + ", but CLUSTERJAR_TEST_SERVERS=required. Run .ci/install-programs.");
        }
        Assumptions.assumeTrue(executable.isPresent(), reason);
        return executable.orElseThrow();
    }

    /** Looks in the directory that {@code .ci/real-servers} fills. */
    static Optional<Path> installed(String name) {
        String directory = System.getenv("CLUSTERJAR_REAL_SERVERS");
        // The script uses HOME, which differs from user.home in a container job.
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        Path root = directory == null ? Path.of(home, ".cache", "clusterjar", "real-servers") : Path.of(directory);
        return Optional.of(root.resolve("bin").resolve(name)).filter(Files::isExecutable);
    }

    /** Uses {@link File} because {@link Path#of} throws for the quoted entries of some Windows paths. */
    static Optional<Path> onPath(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> new File(directory, name))
                .filter(file -> file.isFile() && file.canExecute())
                .map(File::toPath)
                .findFirst();
    }
}
