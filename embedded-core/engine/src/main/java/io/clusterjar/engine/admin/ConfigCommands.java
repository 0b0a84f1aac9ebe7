package io.clusterjar.engine.admin;

import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigRewriter;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.DatasetLoader;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.profile.ConfigFeature;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The handlers of the {@code CONFIG} subcommands. */
final class ConfigCommands {
    private ConfigCommands() {}

    static CallOutcome get(Call call) {
        Map<String, String> values =
                call.config().profile().has(ConfigFeature.SORTED_CONFIG_GET) ? new TreeMap<>() : new LinkedHashMap<>();
        call.config().get(call.args().texts(2), values::put);
        Reply reply = call.reply();
        reply.map(values.size());
        values.forEach((name, value) -> {
            reply.bulk(name);
            reply.bulk(value.isEmpty() || !isHidden(call.config(), name) ? value : "(redacted)");
        });
        return reply.done();
    }

    /** An edge machine shows no password, because each of them can be its login to a central server. */
    private static boolean isHidden(ServerConfig config, String name) {
        return config.edge().protectsData()
                && ServerConfig.isSensitive(name)
                && config.find(name) != ConfigKey.MASTERUSER;
    }

    static CallOutcome set(NodeRole role, Call call) {
        if (call.args().count() % 2 != 0) {
            throw CommandError.syntax();
        }
        List<String> namesAndValues = call.args().texts(2);
        if (role.isLoading() && call.config().isDeniedWhileLoading(namesAndValues)) {
            throw new CommandError(DatasetLoader.LOADING_ERROR);
        }
        boolean allowProtected = EngineCall.of(call).isAllowedBy(ConfigKey.ENABLE_PROTECTED_CONFIGS);
        String error = call.config().setAll(namesAndValues, allowProtected);
        if (error != null) {
            throw new CommandError(error);
        }
        return call.reply().ok();
    }

    static CallOutcome resetStats(NodeEnvironment env, CommandTable commands, EngineCall call) {
        env.stats().reset();
        commands.resetStats();
        return call.reply().ok();
    }

    static CallOutcome rewrite(AccessControl access, EngineCall call, ServerHost host) {
        String path = call.config().filePath();
        if (call.config().edge().protectsData()) {
            throw new CommandError("ERR An edge machine refuses CONFIG REWRITE, because it never writes its"
                    + " configuration. Change its options or its configuration file, and restart the machine");
        } else if (path == null) {
            throw new CommandError("ERR The server is running without a config file");
        }
        return rewrite(access, call, host, path, false);
    }

    /** Rewrites the file like {@link #rewrite}, including parameters that have their default value. */
    static CallOutcome rewriteAll(AccessControl access, EngineCall call, ServerHost host) {
        String path = call.config().filePath();
        if (path == null) {
            throw new CommandError("ERR CONFIG-REWRITE-FORCE-ALL failed: Bad address");
        }
        return rewrite(access, call, host, path, true);
    }

    private static CallOutcome rewrite(
            AccessControl access, EngineCall call, ServerHost host, String path, boolean all) {
        String failure = all ? "ERR CONFIG-REWRITE-FORCE-ALL failed: " : "ERR Rewriting config file: ";
        try {
            ConfigSource file = ConfigSource.decode(path, Objects.requireNonNullElse(host.readFile(path), Bytes.EMPTY));
            List<String> users = users(access, call);
            String rewritten = all
                    ? ConfigRewriter.rewriteAll(call.config(), file.text(), users)
                    : ConfigRewriter.rewrite(call.config(), file.text(), users);
            host.writeFile(path, Bytes.latin1(rewritten));
        } catch (UncheckedIOException e) {
            throw new CommandError(failure + Disk.reason(e));
        } catch (IllegalArgumentException e) {
            throw new CommandError(failure + e.getMessage());
        }
        return call.reply().ok();
    }

    /** Returns the {@code user} directives, or none if an ACL file is configured. */
    private static List<String> users(AccessControl access, EngineCall call) {
        return call.config().text(ConfigKey.ACLFILE).isEmpty()
                ? access.users().all().stream().map(User::toString).toList()
                : List.of();
    }
}
