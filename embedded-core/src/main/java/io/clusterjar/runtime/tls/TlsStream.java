package io.clusterjar.runtime.tls;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import java.io.ByteArrayOutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A stream over another one, whose bytes nobody can read who carries them. It hears the one beneath, and its own handler
 * hears it: whoever uses it sees no difference. Used on the node's loop.
 *
 * <p>While the keys of a handshake are worked out elsewhere, the engine belongs to who does that: what comes and what is
 * written meanwhile waits, and so does the end of the stream.
 */
final class TlsStream extends StreamOver implements StreamHandler {
    private static final Logger LOG = LazyLogger.of(TlsStream.class);
    /** What one record holds. */
    private static final int RECORD_CONTENT_BYTES = 16 * 1024;
    /** The protocol that has other messages than content after its handshake. */
    private static final String NEWEST = "TLSv1.3";

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SSLEngine engine;
    private final TlsBuffers buffers;
    private final Aside aside;
    private @Nullable StreamHandler handler;

    /** What has come and is not a whole record yet, ready to be added to; null when there is nothing. */
    private @Nullable ByteBuffer rest;
    /** What was written before it could be encrypted; null when there is nothing. */
    private @Nullable ByteArrayOutputStream early;

    private boolean open = true;
    private boolean established;
    /** Whether the engine works elsewhere. */
    private boolean busy;
    /** Whether the handler takes what comes. */
    private boolean wanted = true;
    /** How the stream beneath has ended meanwhile. */
    private @Nullable CloseCause ended;

    TlsStream(SSLEngine engine, TlsBuffers buffers, Aside aside) {
        this.engine = engine;
        this.buffers = buffers;
        this.aside = aside;
    }

    void handledBy(StreamHandler wanted) {
        handler = wanted;
    }

    private StreamHandler handler() {
        return Objects.requireNonNull(handler);
    }

    // ---- what comes

    @Override
    public void onOpen(Stream stream) {
        try {
            engine.beginHandshake();
            advance(NOTHING);
        } catch (SSLException e) {
            fail(e);
        }
    }

    /** What this needs of memory cannot be had: it is this stream that ends, not the node. */
    @Override
    public void onData(Stream stream, byte[] bytes, int offset, int length) {
        try {
            if (busy || rest != null) {
                keep(ByteBuffer.wrap(bytes, offset, length));
                goOn();
            } else {
                ByteBuffer in = buffers.reading(bytes, offset, length);
                advance(in);
                keep(in);
            }
        } catch (OutOfMemoryError e) {
            giveUp(e);
        }
    }

    private void keep(ByteBuffer in) {
        if (!open || !in.hasRemaining()) {
            return;
        }
        ByteBuffer before = rest;
        if (before == null || before.remaining() < in.remaining()) {
            int kept = before == null ? 0 : before.position();
            ByteBuffer larger = ByteBuffer.allocate(Math.max(RECORD_CONTENT_BYTES / 16, (kept + in.remaining()) * 2));
            if (before != null) {
                larger.put(before.flip());
            }
            before = larger;
            rest = larger;
        }
        before.put(in);
    }

    /** Reads what was kept, unless the engine works elsewhere. */
    private void goOn() {
        if (busy || !open) {
            return;
        }
        ByteBuffer kept = rest;
        if (kept == null) {
            advance(NOTHING);
            return;
        }
        kept.flip();
        advance(kept);
        rest = kept.hasRemaining() && open ? kept.compact() : null;
    }

    /** Does what the engine wants next, until it wants what has not come. */
    private void advance(ByteBuffer in) {
        try {
            HandshakeStatus wanted = engine.getHandshakeStatus();
            while (open && wanted != null) {
                wanted = switch (wanted) {
                    case NEED_TASK -> workAside();
                    case NEED_WRAP -> encrypt(NOTHING);
                    case NEED_UNWRAP_AGAIN -> decrypt(in);
                    default -> in.hasRemaining() ? decrypt(in) : null;
                };
            }
        } catch (SSLException e) {
            fail(e);
        }
    }

    private @Nullable HandshakeStatus workAside() {
        busy = true;
        beneath().receive(false); // so that the end comes after what is before it, and after the replies to that
        aside.run(
                () -> {
                    for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                        task.run();
                    }
                },
                this::backFromAside);
        return null;
    }

    private void backFromAside(@Nullable Throwable thrown) {
        busy = false;
        try {
            if (thrown == null) {
                goOn();
                sendEarly();
            } else {
                giveUp(thrown);
            }
            if (!busy && open) {
                beneath().receive(wanted);
            }
            if (!busy && ended != null) {
                onClose(beneath(), ended);
            }
        } catch (OutOfMemoryError e) {
            giveUp(e);
        }
    }

    /** The engine has stopped in the midst of something. */
    private void giveUp(Throwable cause) {
        if (open) {
            open = false;
            rest = null;
            early = null;
            beneath().reset();
            Warnings.log(LOG, Level.WARNING, "", beneath(), ": closed the TLS connection after an error", cause);
            handler().onClose(this, CloseCause.RESET);
        }
    }

    /** What the engine does with a buffer: it encrypts or decrypts it. */
    private interface Work {
        SSLEngineResult of(SSLEngine engine, ByteBuffer from, ByteBuffer to) throws SSLException;
    }

    /** What has failed elsewhere the engine throws here, be it checked or not: it is the stream that ends, not the node. */
    private SSLEngineResult work(Work work, ByteBuffer from, ByteBuffer to) throws SSLException {
        try {
            return work.of(engine, from, to);
        } catch (RuntimeException e) {
            throw new SSLException("The TLS engine failed", e);
        }
    }

    /** Decrypts a record; what the engine wants next, or null when the record is not whole yet. */
    private @Nullable HandshakeStatus decrypt(ByteBuffer in) throws SSLException {
        ByteBuffer plain = buffers.plain();
        SSLEngineResult result = work(SSLEngine::unwrap, in, plain);
        while (result.getStatus() == Status.BUFFER_OVERFLOW) {
            plain = buffers.largerPlain();
            result = work(SSLEngine::unwrap, in, plain);
        }
        if (result.getStatus() == Status.BUFFER_UNDERFLOW) {
            return null;
        }
        if (result.getHandshakeStatus() == HandshakeStatus.FINISHED) {
            establish();
        }
        if (plain.position() > 0 && open) {
            handler().onData(this, plain.array(), 0, plain.position());
        }
        if (result.getStatus() == Status.CLOSED) {
            aside.run(() -> {}, nothing -> endInOrder()); // the replies to what came before leave with this turn
            return null;
        }
        HandshakeStatus next = engine.getHandshakeStatus();
        if (established
                && next != HandshakeStatus.NOT_HANDSHAKING
                && !engine.getSession().getProtocol().equals(NEWEST)) {
            throw new SSLException("TLS renegotiation is not supported");
        }
        return next;
    }

    private void establish() {
        if (established) {
            return;
        }
        established = true;
        if (engine.getUseClientMode()) {
            handler().onOpen(this);
        }
        sendEarly();
    }

    private void endInOrder() {
        if (open) {
            close();
            handler().onClose(this, CloseCause.END_OF_STREAM);
        }
    }

    /** What the other side says is not to be believed, or it does not believe this one. */
    private void fail(SSLException cause) {
        if (open) {
            end(cause);
            handler().onClose(this, CloseCause.RESET);
        }
    }

    private void end(SSLException cause) {
        LOG.log(Level.DEBUG, beneath() + ": TLS with " + remote() + " failed", cause);
        sayGoodbye();
        open = false;
        rest = null;
        beneath().close();
    }

    @Override
    public void onClose(Stream stream, CloseCause cause) {
        if (busy) {
            ended = cause;
        } else if (open) {
            open = false;
            rest = null;
            handler().onClose(this, cause);
        }
    }

    @Override
    public void onDrained(Stream stream) {
        if (open && early == null) {
            handler().onDrained(this);
        }
    }

    // ---- what goes

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (!open) {
            return;
        }
        if (!established || busy || early != null) {
            if (early == null) {
                early = new ByteArrayOutputStream(length);
            }
            early.write(bytes, offset, length);
            return;
        }
        try {
            int end = offset + length;
            for (int at = offset; at < end && open; at += RECORD_CONTENT_BYTES) {
                ByteBuffer content = buffers.content();
                content.put(bytes, at, Math.min(end - at, RECORD_CONTENT_BYTES)).flip();
                while (content.hasRemaining() && open) {
                    int before = content.remaining(); // which stays when the engine announces new keys first
                    if (encrypt(content) != HandshakeStatus.NEED_WRAP
                            && content.remaining() == before
                            && buffers.saidNothing()) {
                        throw new SSLException("The TLS engine cannot write in its current state");
                    }
                }
            }
        } catch (SSLException e) {
            end(e);
            aside.run(() -> {}, nothing -> handler().onClose(this, CloseCause.RESET)); // not while it is writing
        }
    }

    private void sendEarly() {
        ByteArrayOutputStream waiting = early;
        if (waiting != null && established && !busy && open) {
            early = null;
            write(waiting.toByteArray(), 0, waiting.size());
        }
    }

    /** Encrypts a record, or says what the engine has to say; what it wants next, null when it has ended. */
    private @Nullable HandshakeStatus encrypt(ByteBuffer content) throws SSLException {
        ByteBuffer encrypted = buffers.encrypted();
        SSLEngineResult result = work(SSLEngine::wrap, content, encrypted);
        while (result.getStatus() == Status.BUFFER_OVERFLOW) {
            encrypted = buffers.largerEncrypted();
            result = work(SSLEngine::wrap, content, encrypted);
        }
        beneath().write(encrypted.array(), 0, encrypted.position());
        if (result.getHandshakeStatus() == HandshakeStatus.FINISHED) {
            establish();
        }
        if (result.getStatus() == Status.CLOSED) {
            content.position(content.limit()); // nobody is to read it any more
            return null;
        }
        return engine.getHandshakeStatus();
    }

    @Override
    public long queuedBytes() {
        return beneath().queuedBytes() + (early == null ? 0 : early.size());
    }

    // ---- its end

    /** Tells the other side that nothing follows, or what was wrong with what it said. */
    private void sayGoodbye() {
        engine.closeOutbound();
        try {
            while (!engine.isOutboundDone() && encrypt(NOTHING) == HandshakeStatus.NEED_WRAP) {
                continue;
            }
        } catch (SSLException | OutOfMemoryError e) {
            LOG.log(Level.DEBUG, beneath() + ": TLS with " + remote() + " did not shut down cleanly", e);
        }
    }

    @Override
    public void close() {
        if (open) {
            if (established && !busy) {
                sayGoodbye();
            }
            open = false;
            rest = null;
            beneath().close();
        }
    }

    /** Says goodbye, too, where that can leave at once: some clients take an end without it for an error. */
    @Override
    public void closeNow() {
        if (queuedBytes() == 0) {
            close();
        }
        open = false;
        beneath().closeNow();
    }

    @Override
    public void reset() {
        open = false;
        beneath().reset();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void receive(boolean isWanted) {
        wanted = isWanted;
        beneath().receive(wanted && !busy);
    }
}
