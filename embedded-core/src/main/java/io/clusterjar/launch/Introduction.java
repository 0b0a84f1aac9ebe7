package io.clusterjar.launch;

import io.clusterjar.launch.Requests.Effect;
import io.clusterjar.protocol.RespValue;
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
final class Introduction {
    private static final byte[][] NOTHING = {};

    /** The last command for each setting, in execution order. */
    private final Map<String, byte[][]> told = new LinkedHashMap<>();
    /** The commands queued for {@code EXEC}, with {@link #NOTHING} for those that change no connection state. */
    private final List<byte[][]> queued = new ArrayList<>();

    private boolean inTransaction;

    boolean isInTransaction() {
        return inTransaction;
    }

    void forgetTransaction() {
        inTransaction = false;
        queued.clear();
    }

    /** Returns the commands that a new connection must replay, in order. */
    Collection<byte[][]> requests() {
        return told.values();
    }

    /** Records the reply to a command that has an effect or is part of a transaction. */
    void answered(Effect effect, byte[][] words, RespValue reply) {
        boolean tells = effect == Effect.CHANGES || effect == Effect.MARKS;
        if (reply instanceof RespValue.Status status && status.text().equals("QUEUED")) {
            queued.add(tells ? copy(words) : NOTHING);
        } else if (tells) {
            learn(words, reply);
        } else if (effect == Effect.BINDS) {
            inTransaction |= !(reply instanceof RespValue.ErrorReply);
        } else if (effect == Effect.RELEASES) {
            if (reply instanceof RespValue.Array done) {
                for (int i = 0; i < Math.min(queued.size(), done.elements().size()); i++) {
                    learn(queued.get(i), done.elements().get(i));
                }
            }
            forgetTransaction();
            if (Requests.lower(words[0]).equals("reset")) {
                told.clear();
            }
        }
    }

    private void learn(byte[][] words, RespValue reply) {
        if (words.length == 0 || reply instanceof RespValue.ErrorReply) {
            return;
        }
        String name = Requests.lower(words[0]);
        switch (name) {
            case "auth", "select" -> tell(name, words);
            case "readonly", "readwrite" -> tell("readonly", words);
            case "client" -> tell(allButLast(words), words);
            case "hello" -> greet(words);
            default -> {} // ASKING applies only to the next request
        }
    }

    /** Returns a setting's key, such as {@code client setname} or {@code client setinfo lib-name}. */
    private static String allButLast(byte[][] words) {
        return Arrays.stream(words, 0, words.length - 1).map(Requests::lower).collect(Collectors.joining(" "));
    }

    /** Records each option of {@code HELLO} separately, because a later one may omit some. */
    private void greet(byte[][] words) {
        if (words.length < 2) {
            return;
        }
        for (int i = 2; i + 1 < words.length; i += 2) {
            if (!Requests.lower(words[i]).equals("auth")) {
                // Replay with HELLO, because the user may lack permission for CLIENT SETNAME.
                tell("client setname", words[0], words[1], words[i], words[i + 1]);
            } else if (i + 2 < words.length) {
                tell("auth", words[i], words[i + 1], words[i + 2]);
                i++;
            }
        }
        tell("hello", words[0], words[1]);
    }

    private void tell(String about, byte[]... words) {
        told.remove(about);
        told.put(about, copy(words));
    }

    private static byte[][] copy(byte[][] words) {
        return Arrays.stream(words).map(byte[]::clone).toArray(byte[][]::new);
    }
}
