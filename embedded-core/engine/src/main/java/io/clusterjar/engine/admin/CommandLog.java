package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.CallListener;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.protocol.Args;

/** The logs of large requests and large replies, and {@code COMMANDLOG}, which also reads the slow log. */
final class CommandLog implements CommandGroup, CallListener {
    private final ServerConfig config;
    private final SlowLog slow;
    private final SlowLog requests;
    private final SlowLog replies;

    CommandLog(NodeEnvironment env, SlowLog slow) {
        config = env.config();
        this.slow = slow;
        requests = new SlowLog(env, ConfigKey.COMMANDLOG_LARGE_REQUEST_MAX_LEN);
        replies = new SlowLog(env, ConfigKey.COMMANDLOG_LARGE_REPLY_MAX_LEN);
    }

    @Override
    public CommandDefinition[] definitions() {
        return CommandLogCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((CommandLogCommand) definition) {
            case COMMANDLOG, COMMANDLOG_HELP -> Help.reply(call, "COMMANDLOG");
            case COMMANDLOG_GET -> SlowLogCommands.write(call, SlowLogCommands.count(call), log(call.args(), 3));
            case COMMANDLOG_LEN -> call.reply().integer(log(call.args(), 2).size());
            case COMMANDLOG_RESET -> SlowLogCommands.reset(call, log(call.args(), 2));
        };
    }

    private SlowLog log(Args args, int index) {
        if (args.is(index, "slow")) {
            return slow;
        } else if (args.is(index, "large-request")) {
            return requests;
        } else if (args.is(index, "large-reply")) {
            return replies;
        }
        throw new CommandError("ERR type should be one of the following: slow, large-request, large-reply");
    }

    @Override
    public void onCompleted(Connection client, Command command, Args args, long spentNs) {
        if (client.lastCommand() == command) { // not nested in a transaction or script
            record(client, command, args, client.replyBytes());
        }
    }

    @Override
    public void onUnblocked(Connection client, Command command, Args args, long spentNs) {
        record(client, command, args, 0);
    }

    private void record(Connection client, Command command, Args args, long replyBytes) {
        if (command.has(CommandFlag.SKIP_SLOWLOG)) {
            return;
        }
        long requestBytes = args.encodedBytes();
        if (reaches(requestBytes, ConfigKey.COMMANDLOG_REQUEST_LARGER_THAN)) {
            requests.add(client, command, args, requestBytes);
        }
        if (reaches(replyBytes, ConfigKey.COMMANDLOG_REPLY_LARGER_THAN)) {
            replies.add(client, command, args, replyBytes);
        }
    }

    private boolean reaches(long bytes, ConfigKey threshold) {
        return config.number(threshold) >= 0 && bytes >= config.number(threshold);
    }

    void reset() {
        requests.reset();
        replies.reset();
    }
}
