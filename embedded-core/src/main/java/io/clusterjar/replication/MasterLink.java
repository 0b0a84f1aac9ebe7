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
 * A replica's connection to its master, from the handshake through the RDB transfer to the command stream.
 *
 * <p>An instance covers one connection attempt; {@link Owner} creates a new one after a failure. The handshake follows
 * Redis' {@code syncWithMaster}.
 */
final class MasterLink implements StreamHandler {
    /** The maximum length of a handshake reply. */
    static final int MAX_LINE_BYTES = 1024;

    /** The prefix of the failure reason when the master rejects {@code AUTH}. */
    static final String AUTH_FAILED = "Unable to AUTH to MASTER: ";

    enum State {
        CONNECTING("connecting"),
        /** Exchanging PING, AUTH, REPLCONF and PSYNC. */
        HANDSHAKE("handshake"),
        /** Receiving or loading the RDB. */
        TRANSFER("sync"),
        CONNECTED("connected"),
        CLOSED("connect");

        private final String label;

        State(String label) {
            this.label = label;
        }

        /** Returns the name used in {@code ROLE}. */
        String label() {
            return label;
        }
    }

    /** The node's side of the link: supplies its replication state and receives link events. */
    interface Owner {
        ServerConfig config();

        /** Returns true if {@code PSYNC} should include {@code FAILOVER}. */
        default boolean handsOver() {
            return false;
        }

        /** Returns the replication ID for {@code PSYNC}, or {@code ?}. */
        String historyId();

        /** Returns the offset for {@code PSYNC}, or -1. */
        long nextOffset();

        /** Called on {@code +CONTINUE}. {@code newId} is null if the reply has no replication ID. */
        void onContinue(@Nullable String newId);

        /** Called when the link is in sync, after a partial or full resync. */
        default void onConnected() {}

        /** Called when a full resync starts. The old data remains until the RDB has arrived. */
        void onFullSynchronisation();

        Spool spool();

        /**
         * Loads and closes a received RDB.
         *
         * @param id the replication ID, or null if the master does not support {@code PSYNC}
         * @param whenLoaded receives the result, possibly before this method returns
         */
        void onSnapshot(Source rdb, @Nullable String id, long offset, Loaded whenLoaded);

        /** Finishes loading synchronously, because too much of the stream has been buffered. */
        void finishLoading();

        /** Applies bytes of the replication stream. */
        void onCommands(byte[] bytes, int offset, int length);

        /** Returns true if received commands are waiting for a script to end. Closing the link would discard them. */
        boolean holdsCommands();

        /** The link is lost. {@code why} is a log line, or empty if there is nothing to add. */
        void onLost(String why);

        /** Waits briefly for free memory after an {@link OutOfMemoryError}. */
        default void awaitMemory() {}

        NodeLog log();

        long nowMs();
    }

    @FunctionalInterface
    interface Loaded {
        void onLoaded(boolean successfully);
    }

    private static final int MARK_BYTES = 40;
    /** The maximum amount of the stream that is buffered while the RDB loads. The rest waits at the master. */
    private static final int MAX_HELD_BYTES = 1 << 20;

    private static final byte[] SIGN = {'\n'};

    private final Owner owner;
    private final Address master;
    private final Stream stream;
    /** Handles requests and replies until {@code PSYNC} is answered. */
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
    /** The length of the RDB being loaded. */
    private long loadedBytes;
    /** Stream bytes received while the RDB loads. */
    private final RespWriter held = new RespWriter();
    /** The reason for a disconnection that is deferred until the RDB and pending commands are applied. */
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

    long receivedBytes() {
        return incoming == null ? loadedBytes : incoming.receivedBytes();
    }

    /** Returns the length of the RDB, or 0 if it is not known yet. */
    long snapshotBytes() {
        return incoming == null ? loadedBytes : incoming.lengthBytes();
    }

    /** Returns false for a master that supports only {@code SYNC}, and so no {@code REPLCONF ACK}. */
    boolean wantsAcks() {
        return !plainSync;
    }

    /** Returns true once {@code PSYNC} has been sent. */
    boolean hasAsked() {
        return hasAsked;
    }

    /** Returns true if this link has ever been in sync. */
    boolean wasConnected() {
        return wasConnected;
    }

    boolean isLoading() {
        return loading;
    }

    /** Sends a newline, which keeps the master from timing out. */
    void sendSign() {
        stream.write(SIGN, 0, SIGN.length);
    }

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

    /** Closes the link without notifying the owner. */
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

    /** Closes the link and reports it to the owner as lost. */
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
            lostMeanwhile = why; // apply what has arrived first, so that the next link can resync partially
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

    /** Consumes bytes that precede the command stream and returns their number. */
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

    /** Drops the link if no command has been applied yet, because a new attempt is then safe. */
    private void starved(OutOfMemoryError error) {
        if (state == State.CONNECTED) {
            throw error; // a command may have left a value partly modified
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

    /** Consumes bytes up to the end of a line and returns their number. */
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
            if (!text.isEmpty()) { // an empty line is a keepalive
                onSnapshotHead(text);
            }
            return at + 1 - from;
        }
        return end - from;
    }

    // ---- handshake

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
        // Errors are ignored: an old master may not know these options.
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
            drop(""); // the owner has logged the reason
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

    /** Completes a deferred disconnection once all received commands have been applied. */
    void endIfLost() {
        String why = lostMeanwhile;
        if (why != null && !owner.holdsCommands()) {
            drop(why);
        }
    }

    /** Handshake callbacks. {@code onEnd} is empty because the link receives the stream's close event directly. */
    private final class Talk implements RespLink.Owner {
        @Override
        public void onEnd(CloseCause cause) {}

        @Override
        public void onNonsense(ProtocolError error) {
            drop("protocol error from master " + master + ": " + error.getMessage());
        }
    }
}
