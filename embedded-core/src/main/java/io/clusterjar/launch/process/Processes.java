package io.clusterjar.launch.process;

import io.clusterjar.launch.Place;
import java.nio.file.Path;

/** The {@code redis-server} processes that one deployment starts. */
public final class Processes extends Servers {
    private final Path binary;
    private final ControlUser controlUser = new ControlUser();
    private int nodes;
    /** Incremented on all traffic, to invalidate cached server states. */
    private long traffic;

    /** Uses {@code binary}, which must be {@code redis-server} 7.0 or later, or {@code valkey-server}. */
    public Processes(Path binary) {
        this.binary = binary;
    }

    /** Returns a copy of the definition that is backed by a process. */
    public Place place(Place planned) {
        int number = ++nodes;
        return planned.of(
                Place.Kind.PROCESS,
                (ports, config, address, trace, life) -> new ProcessNode(this, number, ports, config, address, life));
    }

    void passed() {
        traffic++;
    }

    long traffic() {
        return traffic;
    }

    ControlUser controlUser() {
        return controlUser;
    }

    Path binary() {
        return binary;
    }
}
