package io.clusterjar.internal.reshard;

import io.clusterjar.ClusterjarException;
import io.clusterjar.RedisErrorException;
import io.clusterjar.engine.config.NodeLogin;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.deployment.Server;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The steps that migrate one slot, as in {@code redis-cli --cluster reshard}: {@link #open}, {@link #migrateCommand}
 * until no {@link #keys} remain, {@link #assign} and {@link #announce}. Recovery uses {@link #reimport} and
 * {@link #stabilise}.
 *
 * <p>The nodes hold all state, so a driver can resume at any step. The driver decides when a step runs, and its
 * {@link Sender} decides whether a rejected command throws. A step returns false at its first rejected command.
 */
public final class SlotMigration {
    /**
     * The timeout that redis-cli uses, in cluster time. Data from a {@code MIGRATE} that timed out can still arrive and
     * overwrite the data of a later one.
     */
    private static final long MIGRATE_TIMEOUT_MS = 60_000;

    /** Sends an administrative command, and returns true if the node accepted it. */
    public interface Sender {
        boolean send(Server node, String... args);
    }

    private final int slot;
    private final Sender sender;

    /** Creates steps that throw {@link ClusterjarException} if a node rejects a command. */
    public SlotMigration(int slot) {
        this(slot, SlotMigration::setSlotOrThrow);
    }

    SlotMigration(int slot, Sender sender) {
        this.slot = slot;
        this.sender = sender;
    }

    /** Marks the slot as importing on the target, then as migrating on the source. */
    boolean open(Server source, Server target) {
        return setSlot(target, "IMPORTING", source) && markMigrating(source, target);
    }

    /** Like {@link #open}, but first corrects a target that does not see the source as the owner. */
    boolean alignAndOpen(Server source, Server target) {
        return (knowsOwner(target, source) || setOwner(target, source)) && open(source, target);
    }

    boolean markMigrating(Server source, Server target) {
        return setSlot(source, "MIGRATING", target);
    }

    /** Returns the {@code MIGRATE} command that moves keys to the target, including the credentials. */
    public static byte[][] migrateCommand(Server target, List<byte[]> keys) {
        return migrateCommands(target, List.of(keys)).getFirst();
    }

    /** Returns a {@link #migrateCommand} for each batch of keys. */
    static List<byte[][]> migrateCommands(Server target, List<List<byte[]>> batches) {
        byte[][] prefix = migratePrefix(target);
        List<byte[][]> commands = new ArrayList<>(batches.size());
        for (List<byte[]> keys : batches) {
            byte[][] command = Arrays.copyOf(prefix, prefix.length + keys.size());
            for (int i = 0; i < keys.size(); i++) {
                command[prefix.length + i] = keys.get(i);
            }
            commands.add(command);
        }
        return commands;
    }

    private static byte[][] migratePrefix(Server target) {
        List<byte[]> args = new ArrayList<>();
        add(
                args,
                "MIGRATE",
                target.clientAddress().host(),
                Integer.toString(target.clientAddress().port()),
                "",
                "0");
        add(args, Long.toString(MIGRATE_TIMEOUT_MS), "REPLACE");
        List<String> auth =
                NodeLogin.ofOperator(target.managedNode().definition().config());
        if (!auth.isEmpty()) {
            add(args, auth.size() == 2 ? "AUTH" : "AUTH2");
            auth.subList(1, auth.size()).forEach(word -> args.add(Bytes.latin1(word)));
        }
        add(args, "KEYS");
        return args.toArray(byte[][]::new);
    }

    private static void add(List<byte[]> args, String... texts) {
        for (String text : texts) {
            args.add(Bytes.utf8(text));
        }
    }

    /** Assigns the slot on its new owner, which announces it on the cluster bus. */
    boolean assign(Server owner) {
        return setOwner(owner, owner);
    }

    /** Assigns the slot on each running node of {@code masters} other than its new owner, in order. */
    void announce(Server owner, List<Server> masters) {
        for (Server master : masters) {
            try {
                if (master != owner && master.isRunning()) {
                    setOwner(master, owner);
                }
            } catch (ClusterjarException e) {
                // A master that lost its last slot may already be a replica. It learns the owner from its master.
                if (master.isMaster()) {
                    throw e;
                }
            }
        }
    }

    /** Like {@link #announce}, but omits the masters that already know the owner. Call it at a safepoint. */
    void announceWhereUnknown(Server owner, List<Server> masters) {
        for (Server master : masters) {
            if (master != owner && !knowsOwner(master, owner)) {
                announce(owner, List.of(master));
            }
        }
    }

    boolean knowsOwner(Server node, Server owner) {
        return owner.managedNode().isAt(node.managedNode().ownerOf(slot).orElse(null));
    }

    /** Sets the owner in one node's slot map. An importing node needs this, because it ignores gossip about the slot. */
    boolean setOwner(Server node, Server owner) {
        return setSlot(node, "NODE", owner);
    }

    /** Makes a node import the slot from its current owner, so that the node can receive or release keys. */
    boolean reimport(Server node, Server owner) {
        return setOwner(node, owner) && setSlot(node, "IMPORTING", owner);
    }

    /** Clears the importing or migrating state. An owner must do so before it accepts returned keys. */
    boolean stabilise(Server node) {
        return sender.send(node, "CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE");
    }

    private boolean setSlot(Server node, String state, Server peer) {
        return sender.send(node, "CLUSTER", "SETSLOT", Integer.toString(slot), state, idOf(peer));
    }

    /** Returns {@link Server#id} without computing the node's whole status. */
    private static String idOf(Server node) {
        return node.deployment()
                .query(() ->
                        node.isRunning() ? node.managedNode().redisNode().view().id() : node.id());
    }

    private static boolean setSlotOrThrow(Server node, String... args) {
        try {
            var _ = node.administer(args);
            return true;
        } catch (RedisErrorException e) {
            throw new ClusterjarException(
                    node.name() + " rejected SETSLOT " + args[2] + " " + args[3] + ": " + e.getMessage(), e);
        }
    }

    // ---- queries; call them at a safepoint

    /** Returns true if a running master owns the slot, and the slot contains keys and is not being migrated. */
    public boolean canStartAt(Server master) {
        return isOwner(master) && keyCount(master) > 0 && !isOpen(master);
    }

    boolean isOwner(Server node) {
        return node.managedNode().owns(slot);
    }

    /** Returns true if the slot is importing or migrating on the node. */
    boolean isOpen(Server node) {
        return node.inspector().openSlots().get(slot);
    }

    boolean isMigrating(Server source, Server target) {
        return source.inspector().isMigrating(slot, idOf(target));
    }

    int keyCount(Server node) {
        return node.inspector().countKeysInSlot(slot);
    }

    /** Returns what {@code CLUSTER GETKEYSINSLOT} would. */
    List<byte[]> keys(Server node, int maxKeys) {
        return node.inspector().keysInSlot(slot, maxKeys);
    }
}
