package io.clusterjar.agent.database;

import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.OptionalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A PostgreSQL or MySQL process on a loopback port, with its data in a temporary directory. */
final class RealDatabase implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 100;
    private static final int PORT_ATTEMPTS = 3;
    private static final int POLL_MS = 50;
    private static final int NOBODY = 65_534;
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private final List<String> launcher = new ArrayList<>();
    private final Path directory;
    private Process process;

    RealDatabase() throws IOException {
        // Root's own temporary directory may be closed to the user that runs PostgreSQL.
        directory = Files.createTempDirectory(Path.of(IS_ROOT ? "/tmp" : System.getProperty("java.io.tmpdir")), "sql");
    }

    /** Returns the JDBC URL. */
    String startPostgres() throws IOException, InterruptedException {
        Path postgres = OptionalProgram.POSTGRES.require().toRealPath();
        if (IS_ROOT) { // PostgreSQL does not run as root
            launcher.addAll(List.of(
                    OptionalProgram.SETPRIV.require().toString(),
                    "--reuid=" + NOBODY,
                    "--regid=" + NOBODY,
                    "--clear-groups"));
            Files.setAttribute(directory, "unix:uid", NOBODY);
        }
        initialize(postgres.resolveSibling("initdb"), "-D DIR/data -U test -A trust --no-sync --no-locale");
        return serve(
                postgres,
                "-D DIR/data -F -h 127.0.0.1 -p PORT --unix_socket_directories=",
                "jdbc:postgresql://127.0.0.1:PORT/postgres?user=test&sslmode=disable&socketTimeout=60");
    }

    /** Returns the JDBC URL. */
    String startMySql() throws IOException, InterruptedException {
        Path mysqld = OptionalProgram.MYSQL.require();
        String options = "--no-defaults --datadir=DIR/data --tmpdir=DIR --skip-log-bin --performance-schema=OFF"
                + " --innodb-redo-log-capacity=8M --innodb-doublewrite=OFF --innodb-flush-method=nosync"
                + " --innodb-use-native-aio=OFF --auto-generate-certs=OFF --secure-file-priv=NULL"
                + (IS_ROOT ? " --user=root" : "");
        initialize(mysqld, options + " --initialize-insecure");
        return serve(
                mysqld,
                options + " --bind-address=127.0.0.1 --port=PORT --socket= --mysqlx=OFF",
                "jdbc:mysql://127.0.0.1:PORT/test?user=root&createDatabaseIfNotExist=true&socketTimeout=60000");
    }

    private void initialize(Path program, String options) throws IOException, InterruptedException {
        launch(program, options);
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new IOException(program + " failed:\n" + Files.readString(directory.resolve("log")));
        }
    }

    private String serve(Path program, String options, String urlPattern) throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        SQLException refused = null;
        for (int attempt = 0; attempt < PORT_ATTEMPTS && !process.isAlive(); attempt++) {
            String port = Integer.toString(FreePorts.next());
            String url = urlPattern.replace("PORT", port);
            launch(program, options.replace("PORT", port));
            while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) && System.nanoTime() - deadlineNs < 0) {
                try {
                    // Until this line appears, the port may belong to another process.
                    if (Files.readString(directory.resolve("log"))
                            .matches("(?s).*ready (for|to accept) connections.*")) {
                        DriverManager.getConnection(url).close();
                        return url;
                    }
                } catch (SQLException e) {
                    refused = e;
                }
            }
        }
        throw new IOException(program + " does not start:\n" + Files.readString(directory.resolve("log")), refused);
    }

    private void launch(Path program, String options) throws IOException {
        List<String> command = new ArrayList<>(launcher);
        command.add(program.toString());
        Stream.of(options.split(" ")).forEach(option -> command.add(option.replace("DIR", directory.toString())));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        builder.environment().put("LC_ALL", "C");
        process = builder.start();
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.destroy();
            process.onExit()
                    .completeOnTimeout(process, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
            process.destroyForcibly().onExit().join();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
