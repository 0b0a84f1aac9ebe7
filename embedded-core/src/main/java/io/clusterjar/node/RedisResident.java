package io.clusterjar.node;

import io.clusterjar.command.CommandSpec;
import io.clusterjar.net.Address;
import io.clusterjar.protocol.Args;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A Redis node as its deployment sees it, whether it is one of ours or a process beside this JVM. */
public interface RedisResident extends Resident {
    /** How it sees itself and its cluster. */
    NodeFacts facts();

    /** The id of the history of its data: the same for nodes whose data are the same at the same offset. */
    String historyId();

    /** Whether clients come in there, be it by TLS or without. */
    boolean listensAt(Address place);

    /** Whether it holds itself for the owner of {@code slot}. */
    boolean owns(int slot);

    /** Whom it holds for the owner of {@code slot}. */
    Optional<Address> ownerOf(int slot);

    /** Whether it imports or exports a slot. */
    boolean hasOpenSlots();

    /** Equal for nodes that agree about the owner of every slot. */
    long slotMapDigest();

    /** Whether it names every living replica of its cluster to its clients. */
    boolean listsReplicas();

    /** Tells the nodes of its cluster how far it is, at once, if it can be made to. */
    void announce();

    /** Becomes a replica of {@code master}, as REPLICAOF does. */
    void replicateFrom(Address master);

    /**
     * Runs a command as for a client that may everything, but cannot wait; the reply as RESP2 bytes. What clients are
     * promised by such a reply may not be kept yet: {@link #promise}.
     */
    byte[] execute(Args words);

    /**
     * Runs a command like {@link #execute}, but under its original name, whatever {@code rename-command} configures.
     */
    default byte[] administer(Args words) {
        return execute(words);
    }

    /** For a server process: returns the error with which it would reject the deployment's replicas, or null. */
    default @Nullable String replicaRejection() {
        return null;
    }

    /** Runs {@code visit} when a client would have his turn: at once, but where a script keeps others waiting. */
    default void inTurn(Runnable visit) {
        visit.run();
    }

    /**
     * Tells, between turns, whether all lasts that has changed so far, if clients are promised that.
     *
     * @param now whether it is to last before this returns, though other nodes of the loop wait meanwhile
     * @return null when nothing is left to wait for
     */
    default @Nullable BooleanSupplier promise(boolean now) {
        return null;
    }

    /**
     * The commands that it knows, subcommands after their containers. They may have to be looked up first, which nobody
     * should stand still for: the supplier is for any thread.
     */
    Supplier<List<CommandSpec>> commands();
}
