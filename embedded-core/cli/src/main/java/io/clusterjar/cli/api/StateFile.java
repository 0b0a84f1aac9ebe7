package io.clusterjar.cli.api;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Processes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The file through which other commands find a deployment that {@code up} started.
 *
 * @param name the deployment's name
 * @param path the location of the file
 * @param url the address of the control API
 * @param token the token of the control API
 * @param pid the process that runs the deployment
 * @param startedAtMs the start of that process since the epoch, or 0 if it is unknown
 */
public record StateFile(String name, Path path, URI url, String token, long pid, long startedAtMs) {
    private static final int PROBE_TIMEOUT_MS = 2_000;

    /** Two processes can compute slightly different start times for the same process. */
    private static final long START_TOLERANCE_MS = 2_000;

    /** Checks the components. */
    public StateFile {
        requireNonNull(name, "name");
        requireNonNull(path, "path");
        requireNonNull(url, "url");
        requireNonNull(token, "token");
    }

    static long startOf(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    /** Returns false if the process is gone or its ID has been reused. A process that does not respond is live. */
    boolean isLive() {
        Optional<ProcessHandle> process = ProcessHandle.of(pid).filter(Processes::isRunning);
        if (process.isEmpty()) {
            return false;
        }
        long actualMs = startOf(process.get());
        boolean differs = startedAtMs != 0 && actualMs != 0 && Math.abs(actualMs - startedAtMs) > START_TOLERANCE_MS;
        // On Linux, a step of the system clock also shifts the start time, so an open port keeps the file.
        return !differs || isResponding();
    }

    /** Returns whether the port of the control API accepts a connection. */
    boolean isResponding() {
        InetSocketAddress address = ApiUrls.address(url).orElseThrow();
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.connect(new InetSocketAddress(address.getHostString(), address.getPort()), PROBE_TIMEOUT_MS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Asks the deployment's {@code up} to stop. Unlike a signal, a marker file gives a clean stop on Windows too. */
    public void requestStop() {
        try {
            Files.createFile(stopMarker());
        } catch (FileAlreadyExistsException alreadyRequested) {
            return;
        } catch (IOException e) {
            throw new CommandException("cannot write " + stopMarker() + ": " + e, e);
        }
    }

    /** Returns whether {@link #requestStop} was called, in any process. */
    public boolean isStopRequested() {
        return Files.exists(stopMarker());
    }

    /** Returns false once {@code up} has released its ports and deleted the file. */
    public boolean exists() {
        return Files.exists(path);
    }

    /** Deletes the file and a stop request. */
    public void delete() {
        try {
            Files.deleteIfExists(stopMarker());
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new CommandException("cannot delete " + path + ": " + e, e);
        }
    }

    /** The process ID keeps a request that arrives too late from stopping a successor of the same name. */
    private Path stopMarker() {
        return path.resolveSibling(name + "." + pid + ".stop");
    }

    @Override
    public String toString() {
        return name + " (" + url + ", pid " + pid + ")";
    }
}
