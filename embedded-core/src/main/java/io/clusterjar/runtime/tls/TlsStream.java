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
 * A stream that encrypts an underlying stream, and is also that stream's handler. Confined to the node's loop.
 *
 * <p>While the handshake's delegated tasks run, a background thread owns the engine. Input, output and the end of the
 * stream are deferred until they finish.
 */
final class TlsStream extends StreamOver implements StreamHandler {
    private static final Logger LOG = LazyLogger.of(TlsStream.class);
    /** The maximum plaintext of one record. */
    private static final int RECORD_CONTENT_BYTES = 16 * 1024;
    /** The only protocol with legitimate post-handshake messages. In older ones they mean renegotiation. */
    private static final String NEWEST = "TLSv1.3";

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SSLEngine engine;
    private final TlsBuffers buffers;
    private final Aside aside;
    private @Nullable StreamHandler handler;

    /** Received bytes not yet decrypted, in write mode, or null. */
    private @Nullable ByteBuffer rest;
    /** Data written before it could be encrypted, or null. */
    private @Nullable ByteArrayOutputStream early;

    private boolean open = true;
    private boolean established;
    /** True while a background thread owns the engine. */
    private boolean busy;
    private boolean wanted = true;
    /** The cause, if the underlying stream ended while the engine was busy. */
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

    // ---- input

    @Override
    public void onOpen(Stream stream) {
        try {
            engine.beginHandshake();
            advance(NOTHING);
        } catch (SSLException e) {
            fail(e);
        }
    }

    /** Decrypts received data. An {@code OutOfMemoryError} closes only this stream. */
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

    /** Processes the buffered input, unless the engine is busy. */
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

    /** Drives the engine until it needs more input. */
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
        beneath().receive(false); // so that end of stream is seen only after earlier requests have been answered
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

    /** Resets the stream after an error that left the engine in an unknown state. */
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

    private interface Work {
        SSLEngineResult of(SSLEngine engine, ByteBuffer from, ByteBuffer to) throws SSLException;
    }

    /**
     * Runs an engine operation. The engine rethrows unchecked failures of delegated tasks here; they are wrapped so
     * that they end only the stream.
     */
    private SSLEngineResult work(Work work, ByteBuffer from, ByteBuffer to) throws SSLException {
        try {
            return work.of(engine, from, to);
        } catch (RuntimeException e) {
            throw new SSLException("The TLS engine failed", e);
        }
    }

    /**
     * Decrypts one record. Returns the next handshake status, or null if the record is incomplete or closes the stream.
     */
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
            // deferred, so that replies to earlier requests are sent first
            aside.run(() -> {}, nothing -> endInOrder());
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

    /** Closes the stream after a handshake or protocol error. */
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

    // ---- output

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
                    int before = content.remaining(); // unchanged if the engine sends a key update first
                    if (encrypt(content) != HandshakeStatus.NEED_WRAP
                            && content.remaining() == before
                            && buffers.saidNothing()) {
                        throw new SSLException("The TLS engine cannot write in its current state");
                    }
                }
            }
        } catch (SSLException e) {
            end(e);
            // never call the handler from inside write
            aside.run(() -> {}, nothing -> handler().onClose(this, CloseCause.RESET));
        }
    }

    private void sendEarly() {
        ByteArrayOutputStream waiting = early;
        if (waiting != null && established && !busy && open) {
            early = null;
            write(waiting.toByteArray(), 0, waiting.size());
        }
    }

    /**
     * Encrypts one record of data or handshake. Returns the next handshake status, or null if the engine has closed.
     */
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
            content.position(content.limit()); // discard the rest
            return null;
        }
        return engine.getHandshakeStatus();
    }

    @Override
    public long queuedBytes() {
        return beneath().queuedBytes() + (early == null ? 0 : early.size());
    }

    // ---- closing

    /** Sends {@code close_notify} or the pending alert. */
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

    /** Also sends {@code close_notify} if nothing is queued, because some clients treat its absence as an error. */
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
