package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Redirects;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import io.clusterjar.engine.core.Session;
import io.clusterjar.engine.core.Transaction;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that this node serves a request's keys, and otherwise returns a redirect or error. The checks follow the order
 * of Redis' {@code getNodeByQuery}.
 */
final class SlotRouter implements Redirects {
    private static final String CROSS_SLOT = "CROSSSLOT Keys in request don't hash to the same slot";
    private static final String TRY_AGAIN = "TRYAGAIN Multiple keys request during rehashing of slot";
    private static final String DOWN = "CLUSTERDOWN The cluster is down";
    private static final String DOWN_READ_ONLY = "CLUSTERDOWN The cluster is down and only accepts read commands";
    private static final String UNASSIGNED = "CLUSTERDOWN Hash slot not served";
    private static final int NO_SLOT = -1;

    private final ClusterAgent agent;
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final BlockedClients blockedClients;
    private final ServerConfig config;
    private final KeyFinder keys = new KeyFinder();
    private final boolean hasDatabases;
    private final boolean localUnsubscribe;

    // results of scanning one request's keys; valid during one check
    private int slot;
    private @Nullable KnownNode owner;
    private boolean migrating;
    private boolean importing;
    private boolean multipleKeys;
    private int firstKeyOffset;
    private int firstKeyLength;
    private byte[] firstKeyBuffer = Bytes.EMPTY;
    private int missing;
    private int existing;
    private int database;
    private boolean readOnly;
    private boolean countsKeys;

    SlotRouter(ClusterAgent agent, NodeEnvironment env, Dataset dataset, BlockedClients blockedClients) {
        this.agent = agent;
        this.env = env;
        this.dataset = dataset;
        this.blockedClients = blockedClients;
        this.config = env.config();
        hasDatabases = config.profile().has(ClusterFeature.DATABASES);
        localUnsubscribe = config.profile().has(ClusterFeature.LOCAL_SUNSUBSCRIBE);
    }

    /** Returns the slot of the request that was checked last, or a negative number if it had no keys. */
    int lastSlot() {
        return slot;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        Command command = request.command();
        boolean exec = command.trait() == CommandTrait.EXEC;
        Transaction transaction = request.session().transaction();
        slot = NO_SLOT;
        if (exec && !transaction.isActive()) {
            return null;
        }
        database = request.session().database();
        readOnly = request.session().readOnly();
        // A queued SELECT can change the database, so Valkey 9 looks for the keys of a transaction only at EXEC.
        countsKeys = !hasDatabases || exec || !transaction.isActive();
        String error = null;
        boolean shardMessages = false;
        if (exec) {
            List<Transaction.Queued> queue = transaction.queue();
            for (int i = 0; i < queue.size() && error == null; i++) {
                Command queued = queue.get(i).command();
                boolean shard = isShardMessage(queued);
                shardMessages |= shard;
                error = scanKeys(queued, queue.get(i).args(), shard);
                if (hasDatabases && queued.name().equals("select")) {
                    select(queue.get(i).args());
                }
            }
        } else {
            shardMessages = isShardMessage(command);
            error = scanKeys(command, request.args(), shardMessages);
        }
        if (firstKeyBuffer != Bytes.EMPTY) {
            firstKeyBuffer = Bytes.EMPTY; // do not retain a large buffer
        }
        if (error == null && slot != NO_SLOT) {
            error = route(request, shardMessages);
            Rejection moving = shardMessages ? null : agent.host().guard().checkSlot(request, slot, error == null);
            if (moving != null) {
                return moving;
            }
        }
        return error == null ? null : Rejection.redirect(error);
    }

    /** Follows a queued {@code SELECT}, so that later keys are looked up in the right database. */
    private void select(Args args) {
        for (int index = 0; index < dataset.databases().count(); index++) {
            if (args.is(1, Integer.toString(index))) {
                database = index;
            }
        }
    }

    /** Returns true for {@code MOVE} and {@code COPY .. DB}, which could put a key into a database already migrated. */
    private boolean changesDatabase(Command command, Args args) {
        if (command.name().equals("copy")) {
            for (int i = 3; i + 1 < args.count(); i++) {
                if (args.is(i, "db") && !args.is(i + 1, Integer.toString(database))) {
                    return true;
                }
            }
        }
        return command.name().equals("move");
    }

    private static boolean isShardMessage(Command command) {
        return command.has(CommandFlag.SHARD_CHANNELS);
    }

    private @Nullable String scanKeys(Command command, Args args, boolean shard) {
        if (!command.hasKeys() || shard && localUnsubscribe && command.name().equals("sunsubscribe")) {
            return null;
        }
        int count = keys.findEffective(command.spec(), args);
        ClusterState state = agent.state();
        for (int i = 0; i < count; i++) {
            int index = keys.argIndex(i);
            int offset = args.offset(index);
            int length = args.length(index);
            int keySlot = Slots.slotOf(args.buffer(), offset, length);
            if (slot == NO_SLOT) {
                if (!selectSlot(state, keySlot)) {
                    return UNASSIGNED;
                }
                if (importing) {
                    firstKeyBuffer = args.buffer();
                    firstKeyOffset = offset;
                    firstKeyLength = length;
                }
            } else if (keySlot != slot) {
                return CROSS_SLOT;
            } else if (importing && !multipleKeys) {
                multipleKeys = !isFirstKey(args.buffer(), offset, length);
            }
            if ((migrating || importing) && !shard) {
                if (hasDatabases && changesDatabase(command, args)) {
                    return TRY_AGAIN;
                }
                boolean cursor = hasDatabases && command.name().equals("clusterscan"); // not a missing key
                if (countsKeys && !cursor) {
                    countKey(args.buffer(), offset, length);
                }
            }
        }
        return null;
    }

    private boolean selectSlot(ClusterState state, int keySlot) {
        KnownNode slotOwner = state.owner(keySlot);
        if (slotOwner == null) {
            return false;
        }
        slot = keySlot;
        owner = slotOwner;
        KnownNode myself = state.myself(); // a Valkey replica knows of migrations, and applies them after READONLY
        migrating =
                state.migratingTo(keySlot) != null && (slotOwner == myself || readOnly && slotOwner == myself.master());
        importing = !migrating && state.importingFrom(keySlot) != null && (readOnly || myself.isMaster());
        multipleKeys = false;
        missing = 0;
        existing = 0;
        return true;
    }

    private boolean isFirstKey(byte[] buffer, int offset, int length) {
        return java.util.Arrays.equals(
                firstKeyBuffer, firstKeyOffset, firstKeyOffset + firstKeyLength, buffer, offset, offset + length);
    }

    private void countKey(byte[] buffer, int offset, int length) {
        KeyEntry entry = dataset.database(database).find(buffer, offset, length);
        if (entry == null || entry.isExpired(env.nowMs())) {
            missing++;
        } else {
            existing++;
        }
    }

    private @Nullable String route(Request request, boolean shard) {
        Connection client = request.client();
        Session session = request.session();
        Command command = request.command();
        ClusterState state = agent.state();
        KnownNode myself = state.myself();
        if (!state.ok() || !agent.isStarted()) {
            String down = clusterDownError(request, shard);
            if (down != null) {
                return down;
            }
        }
        if ((migrating || importing) && command.has(CommandFlag.MOVES_KEYS)) {
            return null;
        }
        if (migrating && missing > 0) {
            KnownNode target = state.migratingTo(slot);
            return existing > 0 || target == null ? TRY_AGAIN : redirect("ASK", target, client);
        }
        if (importing && (session.asking() || command.has(CommandFlag.ASKING))) {
            return multipleKeys && missing > 0 ? TRY_AGAIN : null;
        }
        KnownNode slotOwner = owner;
        if (slotOwner == myself || slotOwner == null) {
            return null;
        }
        boolean reads = (session.readOnly() || shard) && !request.hasAny(CommandFlag.WRITE);
        if (reads && myself.isReplica() && myself.master() == slotOwner) {
            return null;
        }
        return redirect("MOVED", slotOwner, client);
    }

    private @Nullable String clusterDownError(Request request, boolean shard) {
        if (shard) {
            return config.flag(ConfigKey.CLUSTER_ALLOW_PUBSUBSHARD_WHEN_DOWN) ? null : DOWN;
        }
        if (!config.flag(ConfigKey.CLUSTER_ALLOW_READS_WHEN_DOWN)) {
            return DOWN;
        }
        // the commands were checked when they were queued
        boolean exec = request.command().trait() == CommandTrait.EXEC;
        return !exec && request.hasAny(CommandFlag.WRITE) ? DOWN_READ_ONLY : null;
    }

    private String redirect(String kind, KnownNode node, Connection client) {
        AdvertisedAddress address = AdvertisedAddress.of(node, client, config);
        return kind + " " + slot + " " + address.preferredText() + ":" + address.port();
    }

    @Override
    public boolean serves(int slot) {
        ClusterState state = agent.state();
        KnownNode slotOwner = state.owner(slot);
        return slotOwner != null
                && (slotOwner == state.myself() || slotOwner == state.myself().master());
    }

    @Override
    public int connections() {
        return 2 * (agent.state().nodes().size() - 1);
    }

    @Override
    public @Nullable String checkBlocked(Connection client) {
        ClusterState state = agent.state();
        if (!state.ok()) {
            return DOWN;
        }
        List<byte[]> keys = blockedClients.keysOf(client);
        if (keys.isEmpty()) {
            return null;
        }
        slot = Slots.slotOf(keys.get(0));
        KnownNode slotOwner = state.owner(slot);
        KnownNode myself = state.myself();
        if (slotOwner == myself || myself.isMaster() && state.importingFrom(slot) != null) {
            return null;
        }
        if (slotOwner == null) {
            return UNASSIGNED;
        }
        Command last = client.lastCommand();
        if (client.session().readOnly()
                && last != null
                && !last.has(CommandFlag.WRITE)
                && myself.isReplica()
                && myself.master() == slotOwner) {
            return null;
        }
        return redirect("MOVED", slotOwner, client);
    }
}
