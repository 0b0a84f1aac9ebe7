package io.clusterjar.engine.connection;

import static io.clusterjar.engine.command.CommandFlag.ALLOW_BUSY;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.NO_AUTH;
import static io.clusterjar.engine.command.CommandFlag.SENTINEL;
import static io.clusterjar.engine.command.CommandFlag.STALE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.protocol.Args;
import java.util.BitSet;

/** The definitions of the connection commands. */
enum ConnectionCommand implements CommandDefinition {
    PING("ping", -1, FAST | SENTINEL, AclCategory.CONNECTION),
    ECHO("echo", 2, LOADING | STALE | FAST, AclCategory.CONNECTION),
    SELECT("select", 2, LOADING | STALE | FAST, AclCategory.CONNECTION),
    QUIT("quit", -1, NOSCRIPT | LOADING | STALE | FAST | NO_AUTH | ALLOW_BUSY, AclCategory.CONNECTION),
    RESET("reset", 1, NOSCRIPT | LOADING | STALE | FAST | NO_AUTH | ALLOW_BUSY, AclCategory.CONNECTION),
    HELLO("hello", -1, NOSCRIPT | LOADING | STALE | FAST | NO_AUTH | ALLOW_BUSY | SENTINEL, AclCategory.CONNECTION),
    AUTH("auth", -2, NOSCRIPT | LOADING | STALE | FAST | NO_AUTH | ALLOW_BUSY | SENTINEL, AclCategory.CONNECTION);

    private final CommandSpec spec;

    ConnectionCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    @Override
    public CommandTrait trait() {
        return switch (this) {
            case PING -> CommandTrait.PING;
            case QUIT -> CommandTrait.QUIT;
            case RESET -> CommandTrait.RESET;
            default -> CommandTrait.NONE;
        };
    }

    @Override
    public Redaction redaction() {
        return switch (this) {
            case AUTH -> ConnectionCommand::markPassword;
            case HELLO -> ConnectionCommand::markOptions;
            default -> Redaction.NONE;
        };
    }

    private static void markPassword(Args args, BitSet secrets) {
        if (args.count() <= 3) { // Redis reports a syntax error before it redacts anything
            secrets.set(1, args.count());
        }
    }

    private static void markOptions(Args args, BitSet secrets) {
        for (int index = 2; index < args.count(); index++) {
            if (args.is(index, "auth") && index + 2 < args.count()) {
                secrets.set(index + 1, index + 3);
                index += 2;
            } else if (args.is(index, "setname") && index + 1 < args.count()) {
                index++;
            } else {
                return;
            }
        }
    }
}
