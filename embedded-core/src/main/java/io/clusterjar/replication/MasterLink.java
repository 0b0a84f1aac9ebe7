package io.clusterjar.replication;

import io.clusterjar.base.NodeLog;
import io.clusterjar.base.Warnings;
import io.clusterjar.client.RespLink;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Door;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.Transport;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.Source;
import io.clusterjar.persistence.Spool;
import io.clusterjar.protocol.ProtocolError;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.protocol.RespWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A replica's link to its master, from the first PING to the stream of commands.
 *
 * <p>One object is one attempt: when the link is lost, {@link Owner} makes another. The order of the handshake and what
 * is done about each reply are those of Redis' replication protocol.
 */
final class MasterLink implements StreamHandler {
    /** Longest line of the handshake. */
    static final int MAX_LINE_BYTES = 1024;

    /** Start of the reason for a link that ended because the master rejected {@code AUTH}. */
    static final String AUTH_FAILED = "Unable to AUTH to MASTER: ";

    /** What the link is about. */
    enum State {
        /** The stream is being opened. */
        CONNECTING("connecting"),
        /** PING, AUTH, REPLCONF, PSYNC: one line each. */
        HANDSHAKE("handshake"),
        /** The snapshot is on its way. */
        TRANSFER("sync"),
        /** In sync: commands come in. */
        CONNECTED("connected"),
        /** Over. */
        CLOSED("connect");

        private final String label;

        State(String label) {
            this.label = label;
        }

        /** As {@code ROLE} prints it. */
        String label() {
            return label;
        }
    }

    /** What the link needs to know of its node, and whom it tells what happened. */
    interface Owner {
        /** The node's parameters. */
        ServerConfig config();

        /** Whether the master is asked to take over the role from this node. */
        default boolean handsOver() {
            return false;
        }

        /** {@code PSYNC}'s first argument: the history to continue, or {@code ?}. */
        String historyId();

        /** {@code PSYNC}'s second argument: the next offset wanted, or -1. */
        long nextOffset();

        /** The master goes on where this node stopped. {@code newId} is null when its history has kept its name. */
        void onContinue(@Nullable String newId);

        /** The link is in sync, after a partial or a full resynchronization. */
        default void onConnected() {}

        /** A snapshot will come; until it is here, the data are those of before. */
        void onFullSynchronisation();

        /** A place for a snapshot that will come. */
        Spool spool();

        /**
         * The snapshot is here, to be loaded and closed.
         *
         * @param id null when the master is too old to have one
         * @param whenLoaded is told, at once or later, whether it could be loaded
         */
        void onSnapshot(Source rdb, @Nullable String id, long offset, Loaded whenLoaded);

        /** So much has come meanwhile that the snapshot is to be loaded to its end before this returns. */
        void finishLoading();

        /** Commands of the stream came in. */
        void onCommands(byte[] bytes, int offset, int length);

        /** Whether some of them wait for a script to end: they would be gone with the link. */
        boolean holdsCommands();

        /** The link is lost. {@code why} is a log line, or empty if there is nothing to add. */
        void onLost(String why);

        /** There was no memory in the midst of something: waits a while for some. */
        default void awaitMemory() {}

        /** The node's log. */
        NodeLog log();

        /** Wall time. */
        long nowMs();
    }

    /** Hears whether a snapshot could be loaded. */
    @FunctionalInterface
    interface Loaded {
        void onLoaded(boolean successfully);
    }

    private static final int MARK_BYTES = 40;
    /** So much of the stream waits in memory while the snapshot is loaded; more has to wait at the master. */
    private static final int MAX_HELD_BYTES = 1 << 20;

    private static final byte[] SIGN = {'\n'};

    private final Owner owner;
    private final Address master;
    private final Stream stream;
    /** Talks until PSYNC is answered. */
    private final RespLink talk;

    private final StringBuilder line = new StringBuilder();
    private State state = State.CONNECTING;
    private @Nullable String masterId;
    private long masterOffset;
    private @Nullable Incoming incoming;
    private long lastIoMs;
    private boolean hasAsked;
    private boolean wasConnected;
    private boolean plainSync;
    private boolean loading;
    /** Length of the snapshot that is being loaded. */
    private long loadedBytes;
    /** What came while the snapshot was loaded. */
    private final RespWriter held = new RespWriter();
    /** Why the master was gone while the snapshot was loaded, or commands waited. */
    private @Nullable String lostMeanwhile;

    MasterLink(Owner owner, Net net, Address master) {
        this.owner = owner;
        this.master = master;
        this.lastIoMs = owner.nowMs();
        boolean tls = owner.config().flag(ConfigKey.TLS_REPLICATION);
        Door door = new Door(master, StreamPlane.REPLICATION, tls ? Transport.TLS : Transport.TCP);
        this.talk = new RespLink(handler -> net.connect(door, this), new Talk());
        this.stream = talk.stream();
    }

    Address master() {
        return master;
    }

    Stream stream() {
        return stream;
    }

    State state() {
        return state;
    }

    long lastIoMs() {
        return lastIoMs;
    }

    /** Bytes of the snapshot that came in so far. */
    long receivedBytes() {
        return incoming == null ? loadedBytes : incoming.receivedBytes();
    }

    /** Length of the snapshot, 0 when the master did not say. */
    long snapshotBytes() {
        return incoming == null ? loadedBytes : incoming.lengthBytes();
    }

    /** Whether the master wants to hear how far this node is: one that only knows SYNC does not. */
    boolean wantsAcks() {
        return !plainSync;
    }

    /** Whether the master was asked for its stream, and so to take over where that is wanted. */
    boolean hasAsked() {
        return hasAsked;
    }

    /** Whether it has ever been in sync. */
    boolean wasConnected() {
        return wasConnected;
    }

    /** Whether the snapshot is being loaded. */
    boolean isLoading() {
        return loading;
    }

    /** Says that this node lives, while it has nothing else to say. */
    void sendSign() {
        stream.write(SIGN, 0, SIGN.length);
    }

    /** Sends a command to the master. */
    void send(String... words) {
        RespWriter out = new RespWriter();
        command(out, words);
        stream.write(out.buffer(), 0, out.length());
    }

    private static void command(RespWriter out, String... words) {
        out.array(words.length);
        for (String word : words) {
            out.bulk(word);
        }
    }

    /** Ends the link from this side; the owner hears nothing. */
    void close() {
        ended();
        stream.close();
    }

    private void ended() {
        state = State.CLOSED;
        talk.handOver();
        Incoming unfinished = incoming;
        incoming = null;
        if (unfinished != null) {
            unfinished.close();
        }
    }

    /** Gives up the link as if it had been lost. */
    void drop(String why) {
        if (state != State.CLOSED) {
            ended();
            stream.close();
            owner.onLost(why);
        }
    }

    @Override
    public void onOpen(Stream opened) {
        lastIoMs = owner.nowMs();
        state = State.HANDSHAKE;
        try {
            talk.onOpen(opened);
            ask(this::onPingReply, "PING");
        } catch (OutOfMemoryError e) {
            starved(e);
        }
    }

    @Override
    public void onClose(Stream closed, CloseCause cause) {
        String why = loading ? "" : MasterLinkLog.closed(state, cause);
        if (loading || owner.holdsCommands()) {
            lostMeanwhile = why; // with what is here already, the next link can go on where this one ended
        } else if (state != State.CLOSED) {
            ended();
            owner.onLost(why);
        }
    }

    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        lastIoMs = owner.nowMs();
        int at = offset;
        int end = offset + length;
        while (at < end && state != State.CLOSED && state != State.CONNECTED) {
            try {
                at += begin(from, bytes, at, end);
            } catch (OutOfMemoryError e) {
                starved(e);
            }
        }
        if (at < end && state == State.CONNECTED) {
            owner.onCommands(bytes, at, end - at);
        }
    }

    /** Takes bytes that come before the stream of commands; how many were used. */
    private int begin(Stream from, byte[] bytes, int at, int end) {
        if (loading) {
            hold(bytes, at, end - at);
            return end - at;
        }
        if (state == State.TRANSFER) {
            return incoming == null ? readLine(bytes, at, end) : receive(bytes, at, end);
        }
        converse(from, bytes, at, end - at);
        return end - at;
    }

    /** As long as no command has come, another attempt makes up for it. */
    private void starved(OutOfMemoryError error) {
        if (state == State.CONNECTED) {
            throw error; // a command has come, and a value may be half changed
        }
        owner.awaitMemory();
        drop("out of memory during the handshake with master " + master);
        Warnings.log(owner.log(), "Out of memory during the handshake with the master; retrying", error);
    }

    private void converse(Stream from, byte[] bytes, int offset, int length) {
        talk.onData(from, bytes, offset, length);
        if (state == State.HANDSHAKE && talk.bufferedBytes() > MAX_LINE_BYTES) {
            drop("line of more than " + MAX_LINE_BYTES + " bytes from master " + master);
        }
    }

    /** Takes bytes up to a line's end; how many were used. */
    private int readLine(byte[] bytes, int from, int end) {
        for (int at = from; at < end; at++) {
            if (bytes[at] != '\n') {
                line.append((char) (bytes[at] & 0xff));
                if (line.length() > MAX_LINE_BYTES) {
                    drop("line of more than " + MAX_LINE_BYTES + " bytes from master " + master);
                    return at + 1 - from;
                }
                continue;
            }
            if (line.length() > 0 && line.charAt(line.length() - 1) == '\r') {
                line.setLength(line.length() - 1);
            }
            String text = line.toString();
            line.setLength(0);
            if (!text.isEmpty()) { // an empty line only says that the master is alive
                onSnapshotHead(text);
            }
            return at + 1 - from;
        }
        return end - from;
    }

    // ---- the handshake

    private void ask(Consumer<RespValue> answer, String... words) {
        talk.submit(new RespLink.Request() {
            @Override
            public void write(RespWriter out) {
                command(out, words);
            }

            @Override
            public void onReply(RespValue reply, int missing) {
                if (state == State.HANDSHAKE) {
                    answer.accept(reply);
                }
            }
        });
    }

    private void onPingReply(RespValue reply) {
        boolean alive = reply instanceof RespValue.Status
                || reply instanceof RespValue.ErrorReply error
                        && (error.code().equals("NOAUTH")
                                || error.code().equals("NOPERM")
                                || error.text().startsWith("ERR operation not permitted"));
        if (!alive) {
            drop("Error reply to PING from master: '" + text(reply) + "'");
            return;
        }
        owner.log().progress("Master replied to PING, replication can continue...");
        String password = owner.config().text(ConfigKey.MASTERAUTH);
        if (!password.isEmpty()) {
            String user = owner.config().text(ConfigKey.MASTERUSER);
            String[] words = user.isEmpty() ? new String[] {"AUTH", password} : new String[] {"AUTH", user, password};
            ask(this::onAuthReply, words);
        }
        // An error to one of these comes from an old master that does not know the option.
        ask(option -> {}, "REPLCONF", "listening-port", Integer.toString(announcedPort()));
        String ip = owner.config().text(ConfigKey.REPLICA_ANNOUNCE_IP);
        if (!ip.isEmpty()) {
            ask(option -> {}, "REPLCONF", "ip-address", ip);
        }
        ask(option -> ask(this::onPsyncReply, psync()), "REPLCONF", "capa", "eof", "capa", "psync2");
    }

    private int announcedPort() {
        ServerConfig config = owner.config();
        int announced = config.integer(ConfigKey.REPLICA_ANNOUNCE_PORT);
        boolean tls = config.flag(ConfigKey.TLS_REPLICATION) && config.integer(ConfigKey.TLS_PORT) != 0;
        return announced != 0 ? announced : config.integer(tls ? ConfigKey.TLS_PORT : ConfigKey.PORT);
    }

    private String[] psync() {
        hasAsked = true;
        String next = Long.toString(owner.nextOffset());
        owner.log()
                .progress(
                        owner.nextOffset() < 0
                                ? "Partial resynchronization not possible (no cached master)"
                                : "Trying a partial resynchronization (request " + owner.historyId() + ":" + next
                                        + ").");
        return owner.handsOver()
                ? new String[] {"PSYNC", owner.historyId(), next, "FAILOVER"}
                : new String[] {"PSYNC", owner.historyId(), next};
    }

    private void onAuthReply(RespValue reply) {
        if (reply instanceof RespValue.ErrorReply) {
            drop(AUTH_FAILED + text(reply));
        }
    }

    private void onPsyncReply(RespValue reply) {
        byte[] rest = talk.handOver();
        synchronise(text(reply));
        onData(stream, rest, 0, rest.length);
    }

    /** Returns the text of a status, or of an error with its leading {@code -}. Empty for any other reply. */
    private static String text(RespValue reply) {
        return reply instanceof RespValue.Status status
                ? status.text()
                : reply instanceof RespValue.ErrorReply error ? "-" + error.text() : "";
    }

    private void synchronise(String text) {
        String[] words = text.split(" ", -1);
        String first = words[0].toUpperCase(Locale.ROOT);
        if (first.equals("FULLRESYNC") && words.length >= 3 && words[1].length() == MARK_BYTES) {
            masterId = words[1];
            try {
                masterOffset = Long.parseLong(words[2]);
            } catch (NumberFormatException e) {
                masterOffset = -1;
            }
            if (masterOffset < 0 || masterOffset > RdbInfo.MAX_OFFSET_BYTES) {
                drop("Master replied with wrong +FULLRESYNC syntax: " + text);
                return;
            }
            owner.log().progress("Full resync from master: " + masterId + ":" + masterOffset);
            state = State.TRANSFER;
            owner.onFullSynchronisation();
        } else if (first.equals("CONTINUE")) {
            state = State.CONNECTED;
            wasConnected = true;
            String newId = words.length > 1 && words[1].length() == MARK_BYTES ? words[1] : null;
            owner.onContinue(newId);
            owner.onConnected();
        } else if (text.startsWith("-NOMASTERLINK") || text.startsWith("-LOADING")) {
            owner.log().notice("Master is currently unable to PSYNC but should be in the future: " + text);
            drop("");
        } else if (owner.handsOver()) {
            drop("Unexpected reply to PSYNC from master: " + text);
        } else {
            if (text.startsWith("-ERR")) {
                owner.log().notice("Master does not support PSYNC or is in error state (reply: " + text + ")");
            } else {
                owner.log().fault("Unexpected reply to PSYNC from master: " + text);
            }
            owner.log().notice("Retrying with SYNC...");
            plainSync = true;
            state = State.TRANSFER;
            owner.onFullSynchronisation();
            byte[] old = "SYNC\r\n".getBytes(StandardCharsets.US_ASCII);
            stream.write(old, 0, old.length);
        }
    }

    private void onSnapshotHead(String text) {
        if (text.startsWith("-")) {
            drop("MASTER aborted replication with an error: " + text.substring(1));
            return;
        }
        try {
            Incoming announced = Incoming.announced(text, owner.spool());
            incoming = announced;
            owner.log()
                    .progress("MASTER <-> REPLICA sync: receiving "
                            + (announced.isMarked()
                                    ? "streamed RDB from master with EOF"
                                    : announced.lengthBytes() + " bytes from master"));
            if (announced.isComplete()) {
                complete(announced);
            }
        } catch (NumberFormatException e) {
            drop("Bad protocol from MASTER, the first byte is not '$' (we received '" + text
                    + "'), are you sure the host and port are right?");
        }
    }

    private int receive(byte[] bytes, int from, int end) {
        Incoming receiving = incoming;
        if (receiving == null) {
            return end - from;
        }
        int used;
        try {
            used = receiving.receive(bytes, from, end - from);
        } catch (UncheckedIOException e) {
            drop("Write error or short write writing to the DB dump file needed for "
                    + "MASTER <-> REPLICA synchronization: " + e.getMessage());
            return end - from;
        }
        if (receiving.isComplete()) {
            complete(receiving);
        }
        return used;
    }

    private void complete(Incoming received) {
        incoming = null;
        loading = true;
        loadedBytes = received.receivedBytes();
        boolean awaited = received.isMarked() && !plainSync;
        owner.onSnapshot(received.take(), masterId, masterOffset, successfully -> loaded(successfully, awaited));
    }

    private void hold(byte[] bytes, int offset, int length) {
        held.raw(bytes, offset, length);
        if (held.length() > MAX_HELD_BYTES) {
            owner.finishLoading();
        }
    }

    private void loaded(boolean successfully, boolean awaited) {
        if (state == State.CLOSED) {
            return;
        }
        loading = false;
        lastIoMs = owner.nowMs();
        if (!successfully) {
            drop(""); // the owner has logged why
            return;
        }
        state = State.CONNECTED;
        wasConnected = true;
        owner.onConnected();
        if (awaited) {
            send("REPLCONF", "ACK", Long.toString(masterOffset));
        }
        if (held.length() > 0) {
            owner.onCommands(held.buffer(), 0, held.length());
            held.truncate(0);
        }
        endIfLost();
    }

    /** Ends if the stream has ended, once all that came by it is done. */
    void endIfLost() {
        String why = lostMeanwhile;
        if (why != null && !owner.holdsCommands()) {
            drop(why);
        }
    }

    /** The conversation ends with the stream, which this hears of itself. */
    private final class Talk implements RespLink.Owner {
        @Override
        public void onEnd(CloseCause cause) {}

        @Override
        public void onNonsense(ProtocolError error) {
            drop("protocol error from master " + master + ": " + error.getMessage());
        }
    }
}
