package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.UndeliveredBytes;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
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
final class TlsStream extends ForwardingStream implements StreamHandler {
    private static final Logger LOG = LazyLogger.of(TlsStream.class);
    /** The maximum plaintext of one record. */
    private static final int RECORD_CONTENT_BYTES = 16 * 1024;
    /** The only protocol with legitimate post-handshake messages. In older ones they mean renegotiation. */
    private static final String TLS_1_3 = "TLSv1.3";

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private final SSLEngine engine;
    private final TlsBuffers buffers;
    private final BackgroundExecutor executor;
    private @Nullable StreamHandler handler;

    /** Received bytes not yet decrypted, in write mode, or null. */
    private @Nullable ByteBuffer pendingInput;
    /** Data written before it could be encrypted, or null. */
    private @Nullable ByteArrayOutputStream pendingOutput;

    /** Counts from the start of the handshake, whose last records may be in flight when the first request arrives. */
    private @Nullable UndeliveredBytes undeliveredCiphertext;
    /** Null unless requested. */
    private @Nullable UndeliveredPlaintext undeliveredPlaintext;

    private boolean open = true;
    private boolean established;
    /** True while a background thread owns the engine. */
    private boolean busy;

    private boolean readEnabled = true;
    /** The cause, if the underlying stream ended while the engine was busy. */
    private @Nullable CloseCause deferredClose;

    TlsStream(SSLEngine engine, TlsBuffers buffers, BackgroundExecutor executor) {
        this.engine = engine;
        this.buffers = buffers;
        this.executor = executor;
    }

    void setHandler(StreamHandler newHandler) {
        handler = newHandler;
    }

    private StreamHandler handler() {
        return Objects.requireNonNull(handler);
    }

    // ---- input

    @Override
    public void onOpen(Stream stream) {
        try {
            engine.beginHandshake();
            advance(EMPTY);
        } catch (SSLException e) {
            fail(e);
        }
    }

    /** Decrypts received data. An {@code OutOfMemoryError} closes only this stream. */
    @Override
    public void onData(Stream stream, byte[] bytes, int offset, int length) {
        try {
            if (busy || pendingInput != null) {
                bufferInput(ByteBuffer.wrap(bytes, offset, length));
                processBufferedInput();
            } else {
                ByteBuffer in = buffers.wrap(bytes, offset, length);
                advance(in);
                bufferInput(in);
            }
        } catch (OutOfMemoryError e) {
            abort(e);
        }
    }

    private void bufferInput(ByteBuffer in) {
        if (!open || !in.hasRemaining()) {
            return;
        }
        ByteBuffer before = pendingInput;
        if (before == null || before.remaining() < in.remaining()) {
            int kept = before == null ? 0 : before.position();
            ByteBuffer larger = ByteBuffer.allocate(Math.max(RECORD_CONTENT_BYTES / 16, (kept + in.remaining()) * 2));
            if (before != null) {
                larger.put(before.flip());
            }
            before = larger;
            pendingInput = larger;
        }
        before.put(in);
    }

    /** Processes the buffered input, unless the engine is busy. */
    private void processBufferedInput() {
        if (busy || !open) {
            return;
        }
        ByteBuffer kept = pendingInput;
        if (kept == null) {
            advance(EMPTY);
            return;
        }
        kept.flip();
        advance(kept);
        pendingInput = kept.hasRemaining() && open ? kept.compact() : null;
    }

    /** Drives the engine until it needs more input. */
    private void advance(ByteBuffer in) {
        try {
            HandshakeStatus status = engine.getHandshakeStatus();
            while (open && status != null) {
                status = switch (status) {
                    case NEED_TASK -> runDelegatedTasks();
                    case NEED_WRAP -> encrypt(EMPTY);
                    case NEED_UNWRAP_AGAIN -> decrypt(in);
                    default -> in.hasRemaining() ? decrypt(in) : null;
                };
            }
        } catch (SSLException e) {
            fail(e);
        }
    }

    private @Nullable HandshakeStatus runDelegatedTasks() {
        busy = true;
        delegate()
                .setReadEnabled(false); // so that end of stream is seen only after earlier requests have been answered
        executor.run(
                () -> {
                    for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                        task.run();
                    }
                },
                this::onDelegatedTasksDone);
        return null;
    }

    private void onDelegatedTasksDone(@Nullable Throwable thrown) {
        busy = false;
        try {
            if (thrown == null) {
                processBufferedInput();
                sendPendingOutput();
            } else {
                abort(thrown);
            }
            if (!busy && open) {
                delegate().setReadEnabled(readEnabled);
            }
            if (!busy && deferredClose != null) {
                onClose(delegate(), deferredClose);
            }
        } catch (OutOfMemoryError e) {
            abort(e);
        }
    }

    /** Resets the stream after an error that left the engine in an unknown state. */
    private void abort(Throwable cause) {
        if (open) {
            open = false;
            pendingInput = null;
            pendingOutput = null;
            delegate().reset();
            SafeLog.log(LOG, Level.WARNING, "", delegate(), ": closed the TLS connection after an error", cause);
            handler().onClose(this, CloseCause.RESET);
        }
    }

    private interface EngineOperation {
        SSLEngineResult apply(SSLEngine engine, ByteBuffer from, ByteBuffer to) throws SSLException;
    }

    /**
     * Runs an engine operation. The engine rethrows unchecked failures of delegated tasks here; they are wrapped so
     * that they end only the stream.
     */
    private SSLEngineResult invoke(EngineOperation operation, ByteBuffer from, ByteBuffer to) throws SSLException {
        try {
            return operation.apply(engine, from, to);
        } catch (RuntimeException e) {
            throw new SSLException("The TLS engine failed", e);
        }
    }

    /**
     * Decrypts one record. Returns the next handshake status, or null if the record is incomplete or closes the stream.
     */
    private @Nullable HandshakeStatus decrypt(ByteBuffer in) throws SSLException {
        ByteBuffer plain = buffers.plain();
        SSLEngineResult result = invoke(SSLEngine::unwrap, in, plain);
        while (result.getStatus() == Status.BUFFER_OVERFLOW) {
            plain = buffers.growPlain();
            result = invoke(SSLEngine::unwrap, in, plain);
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
            executor.run(() -> {}, _ -> onCloseNotify());
            return null;
        }
        HandshakeStatus next = engine.getHandshakeStatus();
        if (established
                && next != HandshakeStatus.NOT_HANDSHAKING
                && !engine.getSession().getProtocol().equals(TLS_1_3)) {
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
        sendPendingOutput();
    }

    @Override
    public boolean deferClose(Stream stream) {
        return open && established && !busy && handler().deferClose(this);
    }

    private void onCloseNotify() {
        if (open && !deferClose(delegate())) {
            close();
            handler().onClose(this, CloseCause.END_OF_STREAM);
        }
    }

    /** Closes the stream after a handshake or protocol error. */
    private void fail(SSLException cause) {
        if (open) {
            setTlsFailure(cause);
            closeWithAlert(cause);
            handler().onClose(this, CloseCause.RESET);
        }
    }

    private void closeWithAlert(SSLException cause) {
        LOG.log(Level.DEBUG, delegate() + ": TLS with " + remote() + " failed", cause);
        closeOutbound();
        open = false;
        pendingInput = null;
        delegate().close();
    }

    @Override
    public void onClose(Stream stream, CloseCause cause) {
        if (busy) {
            deferredClose = cause;
        } else if (open) {
            open = false;
            pendingInput = null;
            handler().onClose(this, cause);
        }
    }

    @Override
    public void onDrained(Stream stream) {
        if (open && pendingOutput == null) {
            handler().onDrained(this);
        }
    }

    // ---- output

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (undeliveredPlaintext != null) {
            undeliveredPlaintext.onWrite(length);
        }
        encryptOrBuffer(bytes, offset, length);
    }

    private void encryptOrBuffer(byte[] bytes, int offset, int length) {
        if (!open) {
            return;
        }
        if (!established || busy || pendingOutput != null) {
            if (pendingOutput == null) {
                pendingOutput = new ByteArrayOutputStream(length);
            }
            pendingOutput.write(bytes, offset, length);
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
                            && buffers.isEncryptedEmpty()) {
                        throw new SSLException("The TLS engine cannot write in its current state");
                    }
                }
            }
        } catch (SSLException e) {
            closeWithAlert(e);
            // never call the handler from inside write
            executor.run(() -> {}, _ -> handler().onClose(this, CloseCause.RESET));
        }
    }

    private void sendPendingOutput() {
        ByteArrayOutputStream waiting = pendingOutput;
        if (waiting != null && established && !busy && open) {
            pendingOutput = null;
            encryptOrBuffer(waiting.toByteArray(), 0, waiting.size());
        }
    }

    /**
     * Encrypts one record of data or handshake. Returns the next handshake status, or null if the engine has closed.
     */
    private @Nullable HandshakeStatus encrypt(ByteBuffer content) throws SSLException {
        ByteBuffer encrypted = buffers.encrypted();
        SSLEngineResult result = invoke(SSLEngine::wrap, content, encrypted);
        while (result.getStatus() == Status.BUFFER_OVERFLOW) {
            encrypted = buffers.growEncrypted();
            result = invoke(SSLEngine::wrap, content, encrypted);
        }
        if (undeliveredCiphertext == null) {
            boolean servesClient = !engine.getUseClientMode() && plane() == StreamPlane.CLIENT;
            undeliveredCiphertext = servesClient ? delegate().undeliveredBytes() : UndeliveredBytes.NONE;
        }
        delegate().write(encrypted.array(), 0, encrypted.position());
        if (undeliveredPlaintext != null) {
            undeliveredPlaintext.onRecord(result.bytesConsumed(), encrypted.position());
        }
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
        return delegate().queuedBytes() + (pendingOutput == null ? 0 : pendingOutput.size());
    }

    @Override
    public UndeliveredBytes undeliveredBytes() {
        if (undeliveredCiphertext == null) {
            undeliveredCiphertext = delegate().undeliveredBytes();
        }
        undeliveredPlaintext = new UndeliveredPlaintext(undeliveredCiphertext);
        undeliveredPlaintext.onWrite(pendingOutput == null ? 0 : pendingOutput.size());
        return undeliveredPlaintext;
    }

    // ---- closing

    /** Sends {@code close_notify} or the pending alert. */
    private void closeOutbound() {
        engine.closeOutbound();
        try {
            while (!engine.isOutboundDone() && encrypt(EMPTY) == HandshakeStatus.NEED_WRAP) {
                continue;
            }
        } catch (SSLException | OutOfMemoryError e) {
            LOG.log(Level.DEBUG, delegate() + ": TLS with " + remote() + " did not shut down cleanly", e);
        }
    }

    @Override
    public void close() {
        if (open) {
            if (established && !busy) {
                closeOutbound();
            }
            open = false;
            pendingInput = null;
            delegate().close();
        }
    }

    /** Also sends {@code close_notify} if nothing is queued, because some clients treat its absence as an error. */
    @Override
    public void closeNow() {
        if (queuedBytes() == 0) {
            close();
        }
        open = false;
        delegate().closeNow();
    }

    @Override
    public void reset() {
        open = false;
        delegate().reset();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void setReadEnabled(boolean enabled) {
        readEnabled = enabled;
        delegate().setReadEnabled(readEnabled && !busy);
    }
}
