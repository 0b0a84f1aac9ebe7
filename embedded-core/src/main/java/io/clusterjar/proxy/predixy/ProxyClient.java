package io.clusterjar.proxy.predixy;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Fifo;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.ProtocolError;
import io.clusterjar.protocol.RequestParser;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.proxy.predixy.Authority.Right;
import io.clusterjar.proxy.predixy.ProxyCommand.Deed;
import io.clusterjar.proxy.predixy.ProxyCommand.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A predixy client connection. Parses requests and writes the replies in request order. Requests that arrive during a
 * blocking command or the end of a transaction are deferred.
 */
final class ProxyClient implements StreamHandler {
    /** The commands that are accepted in the inline protocol. */
    private static final List<Deed> TYPED = List.of(Deed.PING, Deed.AUTH, Deed.SELECT, Deed.QUIT);

    final Desk desk;
    final Session session;

    private final Stream stream;
    private final RequestParser requests;
    private final Fifo<Turn> turns = new Fifo<>();
    /** Requests that have not been dispatched yet. */
    private final Fifo<Turn> waiting = new Fifo<>();

    private boolean leaving;
    private boolean gone;
    private long activeNs;

    /** Null until the client has authenticated, if a password is required. */
    @Nullable
    Right right;

    ProxyClient(Desk desk, Stream stream) {
        this.desk = desk;
        this.stream = stream;
        session = new Session(this);
        requests = new RequestParser(desk.pool.ports.memory());
        right = desk.config.authority.withoutPassword();
        activeNs = desk.nowNs();
    }

    boolean isGone() {
        return gone;
    }

    /** Returns true if no request is pending and there has been no traffic since {@code ns}. */
    boolean isIdleSince(long ns) {
        return turns.isEmpty() && activeNs <= ns;
    }


    @Override
    public void onData(Stream from, byte[] bytes, int offset, int length) {
        if (gone || leaving) {
            return;
        }
        activeNs = desk.nowNs();
        desk.pool.stats.receivedFromClients += length;
        requests.feed(bytes, offset, length);
        try {
            for (Args args = requests.next(); args != null; args = requests.next()) {
                take(args);
                if (leaving || gone) {
                    return;
                }
            }
            requests.keepRest();
            if (requests.isStarved()) {
                end();
            }
        } catch (ProtocolError e) {
            end();
        }
    }

    private void take(Args args) {
        ProxyCommand command = desk.config.commands.find(args);
        if (command == null || requests.wasTyped() && !TYPED.contains(command.deed())) {
            refuse("unknown command '" + args.text(0) + "'");
        } else if (args.count() < command.least()
                || args.count() > command.most()
                || command.keys() == Keys.PAIRS && args.count() % 2 == 0) {
            refuse("wrong number of arguments for '" + command.name() + "' command");
        } else if (command.keys() == Keys.CHANNELS && args.count() > 2) {
            for (int word = 1; word < args.count(); word++) {
                Turn turn = new Turn(null);
                turn.asks = List.of(part(turn, 0, command, args, word, 1));
                deliver(turn);
            }
        } else {
            int step = command.keys() == Keys.ALL ? 1 : command.keys() == Keys.PAIRS ? 2 : 0;
            boolean isSplit = step > 0 && args.count() > 1 + step && desk.pool.splits() && !session.isInTransaction();
            deliver(isSplit ? split(command, args, step) : whole(command, args));
        }
    }

    /**
     * Rejects a request. In a transaction, an empty command is sent instead so that {@code EXEC} fails. The original is
     * not sent, because the server might execute it.
     */
    private void refuse(String error) {
        Turn turn = new Turn(null);
        byte[] reply = Bytes.latin1("-ERR " + error.replace('\r', ' ').replace('\n', ' ') + "\r\n");
        if (session.isInTransaction()) {
            turn.refusal = reply;
            turn.asks = List.of(new Ask(this, ProxyCommand.NONE, RespWriter.request(""), 0, 0, turn, 0));
            deliver(turn);
        } else {
            turn.delivered = true;
            turns.add(turn);
            answer(turn, reply);
        }
    }

    private Turn whole(ProxyCommand command, Args args) {
        Turn turn = new Turn(null);
        int word = command.keyWord() < args.count() ? command.keyWord() : 0;
        if (requests.wasTyped()) {
            turn.asks = List.of(part(turn, 0, command, args, word, args.count() - 1));
            return turn;
        }
        int start = requests.requestOffset();
        byte[] request = Arrays.copyOfRange(args.buffer(), start, start + requests.requestBytes());
        int keyOffset = word == 0 ? 0 : args.offset(word) - start;
        int keyLength = word == 0 ? 0 : args.length(word);
        turn.asks = List.of(new Ask(this, command, request, keyOffset, keyLength, turn, 0));
        return turn;
    }

    private Turn split(ProxyCommand command, Args args, int step) {
        int parts = (args.count() - 1) / step;
        Turn turn = new Turn(new Merge(command.deed(), parts));
        turn.asks = new ArrayList<>(parts);
        for (int i = 0; i < parts; i++) {
            turn.asks.add(part(turn, i, command, args, 1 + i * step, step));
        }
        return turn;
    }

    /** Builds a request from {@code count} arguments, the first of which is the key. */
    private Ask part(Turn turn, int index, ProxyCommand command, Args args, int first, int count) {
        RespWriter out = new RespWriter();
        out.array(1L + count);
        out.bulk(command.name());
        int keyEnd = 0;
        for (int word = first; word < first + count; word++) {
            out.bulk(args.buffer(), args.offset(word), args.length(word));
            keyEnd = keyEnd == 0 ? out.length() - 2 : keyEnd;
        }
        int keyLength = count == 0 ? 0 : args.length(first);
        return new Ask(this, command, out.toBytes(), keyEnd - keyLength, keyLength, turn, index);
    }

    private void deliver(Turn turn) {
        turns.add(turn);
        if (session.waits()) {
            waiting.add(turn);
        } else {
            deliverNow(turn);
        }
    }

    private void deliverNow(Turn turn) {
        turn.delivered = true;
        for (Ask ask : turn.asks) {
            desk.deliver(ask);
        }
    }

    void goOn() {
        while (!waiting.isEmpty() && !session.waits() && !leaving && !gone) {
            deliverNow(waiting.remove());
        }
    }


    /** Handles the reply to a request or to one of its parts. */
    void answer(Ask ask, byte[] buffer, int offset, int length) {
        Merge merge = ask.turn.merge;
        byte[] refusal = ask.turn.refusal;
        if (gone) {
            return;
        }
        if (refusal != null) {
            answer(ask.turn, refusal);
        } else if (merge != null) {
            if (merge.take(ask.part, buffer, offset, length)) {
                answer(ask.turn, merge.reply());
            }
        } else if (turns.peek() == ask.turn) {
            turns.remove();
            write(buffer, offset, length);
            flush();
        } else {
            ask.turn.reply = Arrays.copyOfRange(buffer, offset, offset + length);
        }
    }

    private void answer(Turn turn, byte[] reply) {
        turn.reply = reply;
        flush();
    }

    private void flush() {
        for (Turn first = turns.peek(); first != null && first.reply != null; first = turns.peek()) {
            byte[] reply = first.reply;
            write(reply, 0, reply.length);
            turns.remove();
        }
        Turn next = turns.peek();
        if (leaving && (next == null || !next.delivered)) {
            leave();
        }
    }

    private void write(byte[] buffer, int offset, int length) {
        activeNs = desk.nowNs();
        desk.pool.stats.sentToClients += length;
        stream.write(buffer, offset, length);
    }

    /** Writes a Pub/Sub message after the pending replies. */
    void push(byte[] buffer, int offset, int length) {
        Turn next = turns.peek();
        if (next == null || !next.delivered) {
            write(buffer, offset, length);
            return;
        }
        Turn turn = new Turn(null);
        turn.delivered = true;
        turns.add(turn);
        answer(turn, Arrays.copyOfRange(buffer, offset, offset + length));
    }


    /** Closes the connection after the pending replies. Deferred requests are dropped. */
    void leaveAfterReplies() {
        if (!leaving) {
            leaving = true;
            flush();
        }
    }

    private void leave() {
        if (!gone) {
            gone = true;
            stream.close();
            session.end();
            desk.left(this);
        }
    }

    /** Closes the connection immediately and drops the pending replies. */
    void end() {
        if (!gone) {
            gone = true;
            stream.closeNow();
            session.end();
            desk.left(this);
        }
    }

    @Override
    public void onClose(Stream closed, CloseCause cause) {
        if (!gone) {
            gone = true;
            session.end();
            desk.left(this);
        }
    }
}
