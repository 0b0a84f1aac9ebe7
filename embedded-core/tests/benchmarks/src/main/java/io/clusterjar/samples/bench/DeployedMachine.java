package io.clusterjar.samples.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An edge machine that is installed as in the manual: the tool with its start script and its AOT cache. */
final class DeployedMachine implements EdgeStore {
    private final Path script;
    private final Path directory;
    private @Nullable Process process;
    private int port;

    DeployedMachine(ChildJvms jvms, Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Build build = jvms.builds().getFirst();
        Path home = jvms.newDirectory();
        script = Files.copy(build.checkout().resolve("samples/edge-deployment/clusterjar"), home.resolve("clusterjar"));
        Files.copy(build.tool(), home.resolve("clusterjar.jar"));
        Files.createSymbolicLink(home.resolve("runtime"), Path.of(System.getProperty("java.home")));
        jvms.run(List.of("sh", script.toString(), "edge", "warm-up"), "edge warm-up");
    }

    @Override
    public int restart() throws IOException, InterruptedException {
        close();
        port = RedisProcesses.freePort();
        process = new ProcessBuilder(
                        "sh",
                        script.toString(),
                        "edge",
                        "--directory=" + directory,
                        "--port=" + port,
                        "--config=auto-aof-rewrite-percentage=0")
                .redirectErrorStream(true)
                .redirectOutput(script.resolveSibling("log").toFile())
                .start();
        RedisProcesses.awaitReply(port, "+PONG", "PING");
        return port;
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public Process process() {
        return Objects.requireNonNull(process);
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
