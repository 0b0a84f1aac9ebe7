package io.clusterjar.launch.process;

import io.clusterjar.launch.Place;
import java.nio.file.Path;

/** The real servers of one deployment that it starts itself. */
public final class Processes extends Servers {
    private final Path binary;
    private final ControlUser controlUser = new ControlUser();
    private int nodes;
    /** Another number whenever somebody was told something: then all may stand otherwise. */
    private long traffic;

    /**
     * Processes of one program.
     *
     * @param binary a {@code redis-server} from 7.0 on, or a {@code valkey-server}
     */
    public Processes(Path binary) {
        this.binary = binary;
    }

    /** The same place, where a process will live. */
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
