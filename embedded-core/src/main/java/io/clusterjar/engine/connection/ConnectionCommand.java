package io.clusterjar.engine.connection;

import static io.clusterjar.command.CommandFlag.ALLOW_BUSY;
import static io.clusterjar.command.CommandFlag.FAST;
import static io.clusterjar.command.CommandFlag.LOADING;
import static io.clusterjar.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.command.CommandFlag.NO_AUTH;
import static io.clusterjar.command.CommandFlag.SENTINEL;
import static io.clusterjar.command.CommandFlag.STALE;

import io.clusterjar.command.AclCategory;
import io.clusterjar.command.CommandRow;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.command.CommandTrait;
import io.clusterjar.command.KeySpec;
import io.clusterjar.command.Secrets;
import io.clusterjar.protocol.Args;
import java.util.BitSet;

/** The definitions of the connection commands. */
enum ConnectionCommand implements CommandRow {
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
    public Secrets secrets() {
        return switch (this) {
            case AUTH -> ConnectionCommand::markPassword;
            case HELLO -> ConnectionCommand::markOptions;
            default -> Secrets.NONE;
        };
    }

    private static void markPassword(Args args, BitSet words) {
        if (args.count() <= 3) { // Redis reports a syntax error before it redacts anything
            words.set(1, args.count());
        }
    }

    private static void markOptions(Args args, BitSet words) {
        for (int word = 2; word < args.count(); word++) {
            if (args.is(word, "auth") && word + 2 < args.count()) {
                words.set(word + 1, word + 3);
                word += 2;
            } else if (args.is(word, "setname") && word + 1 < args.count()) {
                word++;
            } else {
                return;
            }
        }
    }
}
