package io.clusterjar.internal.launch;

import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.internal.launch.RequestClassifier.Effect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The connection state of an in-process client: user, database, protocol and name. A new connection replays the
 * commands that set it. A transaction cannot be replayed. Confined to one thread.
 */
final class ConnectionSetup {
    private static final byte[][] NO_EFFECT = {};

    /** The last command for each setting, in execution order. */
    private final Map<String, byte[][]> commands = new LinkedHashMap<>();
    /** The commands queued for {@code EXEC}, with {@link #NO_EFFECT} for those that change no connection state. */
    private final List<byte[][]> queued = new ArrayList<>();

    private boolean inTransaction;

    boolean isInTransaction() {
        return inTransaction;
    }

    void discardTransaction() {
        inTransaction = false;
        queued.clear();
    }

    /** Returns the commands that a new connection must replay, in order. */
    Collection<byte[][]> requests() {
        return commands.values();
    }

    /** Records the reply to a command that has an effect or is part of a transaction. */
    void onReply(Effect effect, byte[][] args, RespValue reply) {
        boolean changesState = effect == Effect.CHANGES_STATE || effect == Effect.SETS_METADATA;
        if (reply instanceof RespValue.Status status && status.text().equals("QUEUED")) {
            queued.add(changesState ? copy(args) : NO_EFFECT);
        } else if (changesState) {
            recordCommand(args, reply);
        } else if (effect == Effect.PINS) {
            inTransaction |= !(reply instanceof RespValue.ErrorReply);
        } else if (effect == Effect.UNPINS) {
            if (reply instanceof RespValue.Array done) {
                for (int i = 0; i < Math.min(queued.size(), done.elements().size()); i++) {
                    recordCommand(queued.get(i), done.elements().get(i));
                }
            }
            discardTransaction();
            if (RequestClassifier.lower(args[0]).equals("reset")) {
                commands.clear();
            }
        }
    }

    private void recordCommand(byte[][] args, RespValue reply) {
        if (args.length == 0 || reply instanceof RespValue.ErrorReply) {
            return;
        }
        String name = RequestClassifier.lower(args[0]);
        switch (name) {
            case "auth", "select" -> put(name, args);
            case "readonly", "readwrite" -> put("readonly", args);
            case "client" -> put(allButLast(args), args);
            case "hello" -> recordHello(args);
            default -> {} // ASKING applies only to the next request
        }
    }

    /** Returns a setting's key, such as {@code client setname} or {@code client setinfo lib-name}. */
    private static String allButLast(byte[][] args) {
        return Arrays.stream(args, 0, args.length - 1)
                .map(RequestClassifier::lower)
                .collect(Collectors.joining(" "));
    }

    /** Records each option of {@code HELLO} separately, because a later one may omit some. */
    private void recordHello(byte[][] args) {
        if (args.length < 2) {
            return;
        }
        for (int i = 2; i + 1 < args.length; i += 2) {
            if (!RequestClassifier.lower(args[i]).equals("auth")) {
                // Replay with HELLO, because the user may lack permission for CLIENT SETNAME.
                put("client setname", args[0], args[1], args[i], args[i + 1]);
            } else if (i + 2 < args.length) {
                put("auth", args[i], args[i + 1], args[i + 2]);
                i++;
            }
        }
        put("hello", args[0], args[1]);
    }

    private void put(String key, byte[]... args) {
        commands.remove(key);
        commands.put(key, copy(args));
    }

    private static byte[][] copy(byte[][] args) {
        return Arrays.stream(args).map(byte[]::clone).toArray(byte[][]::new);
    }
}
