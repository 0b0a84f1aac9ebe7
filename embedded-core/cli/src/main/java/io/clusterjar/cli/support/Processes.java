package io.clusterjar.cli.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The state of processes that are not children of this JVM. */
public final class Processes {
    /** The state is that of the first thread, which can exit before the others. */
    private static final List<String> ZOMBIE_STATUS = List.of("State:\tZ (zombie)", "Threads:\t1");

    private Processes() {}

    /**
     * Returns false if the process has exited. In a container without an init process, an orphan remains a zombie,
     * which {@link ProcessHandle#isAlive} reports as alive.
     */
    public static boolean isRunning(ProcessHandle process) {
        Path status = Path.of("/proc/" + process.pid() + "/status");
        try {
            return process.isAlive() && !Files.readAllLines(status, ISO_8859_1).containsAll(ZOMBIE_STATUS);
        } catch (IOException goneOrNotLinux) {
            return process.isAlive();
        }
    }
}
