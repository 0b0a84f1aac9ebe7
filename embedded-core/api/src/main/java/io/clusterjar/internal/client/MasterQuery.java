package io.clusterjar.internal.client;

import java.util.List;
import java.util.Optional;

/** A command that asks a server for a master, and the interpretation of its reply. It does no I/O. */
public sealed interface MasterQuery {
    List<String> command();

    /** Returns the master that a reply of {@code server} names, if there is one and the directory accepts it. */
    <N> Optional<N> masterIn(Reply reply, N server, NodeDirectory<N> directory);

    /** Asks a cluster node for the owner of a slot. */
    record OfSlot(int slot) implements MasterQuery {
        @Override
        public List<String> command() {
            return List.of("CLUSTER", "SLOTS");
        }

        @Override
        public <N> Optional<N> masterIn(Reply reply, N server, NodeDirectory<N> directory) {
            return reply.elements().stream()
                    .filter(range -> number(range.at(0)) <= slot && slot <= number(range.at(1)))
                    .findFirst()
                    .flatMap(range -> nodeAt(range.at(2), 0, server, directory));
        }
    }

    /** Asks a sentinel for the master with a name. */
    record Named(String name) implements MasterQuery {
        @Override
        public List<String> command() {
            return List.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name);
        }

        @Override
        public <N> Optional<N> masterIn(Reply reply, N server, NodeDirectory<N> directory) {
            return nodeAt(reply, 0, server, directory);
        }
    }

    /** Asks a standalone node for its master, which can be the node itself. */
    record ByRole() implements MasterQuery {
        @Override
        public List<String> command() {
            return List.of("ROLE");
        }

        @Override
        public <N> Optional<N> masterIn(Reply reply, N server, NodeDirectory<N> directory) {
            return reply.at(0).text().equals("master") ? Optional.of(server) : nodeAt(reply, 1, server, directory);
        }
    }

    /** Looks up the host at {@code index} of an array, and the port that follows it. */
    private static <N> Optional<N> nodeAt(Reply array, int index, N server, NodeDirectory<N> directory) {
        int port = number(array.at(index + 1));
        return Optional.ofNullable(
                port < 0 ? null : directory.nodeAt(array.at(index).text(), port, server));
    }

    /** Returns a slot or port, or -1 if the reply is neither. */
    private static int number(Reply reply) {
        int number = reply.text().matches("[0-9]{1,5}") ? Integer.parseInt(reply.text()) : -1;
        return number > 0xffff ? -1 : number;
    }
}
