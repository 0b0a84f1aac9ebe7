package io.clusterjar.engine.site;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.LaterDirective;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.site.request.RequestRight;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the commands that the {@link AdminTable} lists. It checks a command when it executes, so also in a
 * transaction or a script. It prevents mistakes, and is no substitute for ACL rules. Confined to the node's thread.
 */
public final class AdminGuard {
    /** Exempts a connection from the refusals of commands, because a driver plans them from the state of all copies. */
    public static final List<String> DRIVE = List.of("REPLCONF", MachineRequests.OPTION, "DRIVE");

    private static final int FIRST_MIGRATE_OPTION = 6;

    private final Engine engine;
    private final ClusterAgent cluster;
    private final Set<Connection> drivers = new HashSet<>();

    private AdminGuard(Engine engine, ClusterAgent cluster) {
        this.engine = engine;
        this.cluster = cluster;
    }

    public static void install(Engine engine, ClusterAgent cluster, Replication replication) {
        AdminGuard guard = new AdminGuard(engine, cluster);
        for (AdminTable.Refusal refusal : AdminTable.REFUSALS) {
            for (String name : refusal.commands()) {
                Command command = engine.commands().findOriginal(name);
                if (command != null) { // otherwise this version lacks it
                    command.setPrecondition(call -> guard.check(call, name, refusal));
                }
            }
        }
        guardParameters(engine, "An edge site", AdminTable.REQUIREMENTS);
        replication.addMachineRequests(guard::admitDriver);
    }

    /** Makes {@code CONFIG SET} refuse what the requirements exclude. {@code subject} begins the error message. */
    static void guardParameters(Engine engine, String subject, List<AdminTable.Requirement> requirements) {
        Objects.requireNonNull(engine.commands().findOriginal("config|set"))
                .setPrecondition(call -> checkParameters(call, subject, requirements));
    }

    private @Nullable CallOutcome admitDriver(EngineCall call) {
        Args args = call.args();
        if (args.count() != DRIVE.size() || !args.is(1, MachineRequests.OPTION) || !args.is(2, "drive")) {
            return null;
        }
        RequestRight.DRIVER.require(engine, call);
        Connection connection = call.connection();
        if (drivers.add(connection)) {
            connection.onClosed(() -> drivers.remove(connection));
        }
        return call.reply().ok();
    }

    private void check(EngineCall call, String name, AdminTable.Refusal refusal) {
        if (!call.mustObey() && !drivers.contains(call.connection()) && isInScope(call.args(), refusal.scope())) {
            throw new CommandError(
                    "ERR An edge site refuses this " + name.replace('|', ' ').toUpperCase(Locale.ROOT)
                            + ", because it could lose confirmed writes. " + refusal.advice());
        }
    }

    private boolean isInScope(Args args, AdminTable.Scope scope) {
        KnownNode myself = cluster.state().myself();
        boolean isCopy = myself.isReplica() || !myself.slots().isEmpty();
        return switch (scope) {
            case ALL -> true;
            case ON_A_COPY -> isCopy;
            case TO_ANOTHER_SHARD -> {
                KnownNode master = cluster.state().lookup(args.text(2));
                yield isCopy && (master == null || !master.isInShardOf(myself));
            }
            case OF_A_LIVE_MASTER -> {
                KnownNode node = cluster.state().lookup(args.text(2));
                yield node != null
                        && !node.slots().isEmpty()
                        && !node.hasFlag(NodeFlag.PFAIL | NodeFlag.FAIL | NodeFlag.NOADDR);
            }
            case WITH_IMPORT -> args.is(2, "import");
            case WITH_FAILOVER -> args.count() > 3 && args.is(3, "failover");
            case WITHOUT_COPY -> !hasCopyOption(args);
            case UNLISTED_DEBUG ->
                !AdminTable.HARMLESS_DEBUG.contains(args.text(1).toLowerCase(Locale.ROOT));
        };
    }

    private static boolean hasCopyOption(Args migrate) {
        int index = FIRST_MIGRATE_OPTION;
        while (index < migrate.count() && !migrate.is(index, "keys")) {
            if (migrate.is(index, "copy")) {
                return true;
            }
            index += migrate.is(index, "auth2") ? 3 : migrate.is(index, "auth") ? 2 : 1;
        }
        return false;
    }

    private static boolean protectsBus(ServerConfig config) {
        return config.edge().siteCopies() > 0
                && config.flag(ConfigKey.TLS_CLUSTER)
                && !LaterDirective.allowsOpenBus(config);
    }

    private static void checkParameters(EngineCall call, String subject, List<AdminTable.Requirement> requirements) {
        Args args = call.args();
        for (int index = 2; index + 1 < args.count(); index += 2) {
            ConfigKey key = call.config().find(args.text(index));
            if (key == ConfigKey.TLS_AUTH_CLIENTS && args.is(index + 1, "no") && protectsBus(call.config())) {
                throw new CommandError(
                        "ERR " + subject + " refuses this CONFIG SET, because the cluster bus would"
                                + " accept any peer. Use tls-auth-clients optional, which requires certificates on the bus only");
            }
            for (AdminTable.Requirement required : requirements) {
                if (required.key() == key && required.refused() && !args.is(index + 1, required.value())) {
                    throw new CommandError("ERR " + subject + " refuses this CONFIG SET. Keep "
                            + required.key().configName() + " at " + required.value() + ", because otherwise "
                            + required.risk());
                }
            }
        }
    }
}
