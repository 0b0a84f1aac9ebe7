package io.clusterjar.engine.connection;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.protocol.Args;
import java.util.BitSet;

/** Handler IDs of the connection commands. */
enum ConnectionCommand implements CommandDefinition {
    PING(CommandTrait.PING),
    ECHO,
    SELECT,
    QUIT(CommandTrait.QUIT),
    RESET(CommandTrait.RESET),
    HELLO,
    AUTH;

    private final CommandTrait trait;

    ConnectionCommand() {
        this(CommandTrait.NONE);
    }

    ConnectionCommand(CommandTrait trait) {
        this.trait = trait;
    }

    @Override
    public CommandTrait trait() {
        return trait;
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
