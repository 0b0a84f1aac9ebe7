package io.clusterjar.cli.api;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.CommandException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file through which other commands find a deployment that {@code up} started.
 *
 * @param name the deployment's name
 * @param path the location of the file
 * @param url the address of the control API
 * @param token the token of the control API
 * @param pid the process that runs the deployment
 */
public record StateFile(String name, Path path, URI url, String token, long pid) {
    private static final int PROBE_TIMEOUT_MS = 2_000;

    /** Checks the components. */
    public StateFile {
        requireNonNull(name, "name");
        requireNonNull(path, "path");
        requireNonNull(url, "url");
        requireNonNull(token, "token");
    }

    /** Returns false if the process is gone. A process ID can be reused, so the port must be open as well. */
    boolean isLive() {
        if (ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty()) {
            return false;
        }
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.connect(new InetSocketAddress(url.getHost(), url.getPort()), PROBE_TIMEOUT_MS);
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
