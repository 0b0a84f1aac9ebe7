package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.notification.KeyEvents;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.MasterRules;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The one stream that a master exports or imports. Its token is valid only in the current term, and its chunks are
 * numbered, so an import that reaches its end has every key. Confined to the node's thread.
 */
final class SlotStreams implements KeyListener {
    private static final String ENDED = SlotRequest.REPEAT + " The stream has been interrupted";

    private final Engine engine;
    private final MasterRules master;
    private final SlotOwner owner;
    private final KeyEvents.ListenerHandle flushes;

    private @Nullable SlotExporter exporter;
    private @Nullable SlotImporter importer;
    private Runnable onImported = () -> {};
    private long streams;
    private Ballot term = Ballot.NONE;
    private long index;

    SlotStreams(Engine engine, MasterRules master, SlotOwner owner) {
        this.engine = engine;
        this.master = master;
        this.owner = owner;
        flushes = engine.dataset().keyEvents().add(this);
        flushes.setEnabled(false);
    }

    /** Replaces the stream, and returns the token. */
    String open(SlotExporter source) {
        String token = open();
        exporter = source;
        return token;
    }

    /** Replaces the stream, and returns the token. {@code onEnd} runs after the last chunk. */
    String open(SlotImporter target, Runnable onEnd) {
        String token = open();
        importer = target;
        onImported = onEnd;
        return token;
    }

    private String open() {
        close();
        flushes.setEnabled(true);
        term = master.ballot();
        index = 0;
        streams++;
        return token();
    }

    private String token() {
        return streams + "@" + term;
    }

    void close() {
        if (exporter != null) {
            exporter.close();
        }
        exporter = null;
        importer = null;
        flushes.setEnabled(false);
    }

    /** Frees the buffers of a stream whose term has ended. */
    void onTick() {
        if (!isOpen()) {
            close();
        }
    }

    private boolean isOpen() {
        return (exporter != null || importer != null) && master.isActive() && term.equals(master.ballot());
    }

    private void advance(String token, long expectedIndex) {
        if (!isOpen() || !token.equals(token()) || expectedIndex != index) {
            throw new CommandError(ENDED);
        }
        index++;
    }

    CallOutcome read(EngineCall call, String token, long chunkIndex) {
        advance(token, chunkIndex);
        SlotExporter source = exporter;
        boolean more = false;
        try {
            if (source == null) {
                throw new CommandError(ENDED);
            }
            byte[] chunk = source.read();
            more = chunk.length > 0;
            return call.reply().bulk(chunk);
        } catch (UncheckedIOException _) {
            throw CommandError.outOfMemory();
        } finally {
            if (!more) {
                close();
            }
        }
    }

    /** Applies a chunk after the current command, so that each key is a write of its own. */
    CallOutcome write(EngineCall call, String token, long chunkIndex, byte[] chunk) {
        Rejection full = engine.nestedCalls()
                .check(
                        CommandCheck.Stage.MEMORY,
                        call.caller().nested(new RespWriter()),
                        Objects.requireNonNull(engine.commands().findOriginal("restore")),
                        Args.of(Bytes.latin1("RESTORE"), Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY));
        if (full != null && chunk.length > 0) {
            throw new CommandError(full.text());
        } else if (!call.mayBlock()) {
            throw new CommandError("ERR This request needs a connection");
        }
        Connection client = call.connection();
        ImportPace.schedule(engine, () -> {
            String error = apply(token, chunkIndex, chunk);
            engine.blockedClients().resume(client, reply -> {
                var _ = error == null ? reply.ok() : reply.error(error);
            });
        });
        return call.park(0, null);
    }

    /** Returns the error, or null. */
    private @Nullable String apply(String token, long chunkIndex, byte[] chunk) {
        try {
            advance(token, chunkIndex);
        } catch (CommandError stale) {
            return stale.text();
        }
        SlotImporter target = importer;
        try {
            if (target == null || !owner.mayWrite() || (chunk.length == 0 && !target.isBetweenCommands())) {
                throw new CommandError(ENDED);
            }
            target.write(chunk);
            if (chunk.length == 0) {
                close();
                onImported.run();
            }
            return null;
        } catch (CommandError e) {
            close();
            return e.text();
        } catch (OutOfMemoryError e) {
            close();
            if (!engine.inProcessCalls().tryRecover(e)) {
                throw e;
            }
            return CommandError.outOfMemory().text();
        }
    }

    @Override
    public void onChanged(Database db, byte[] key) {}

    @Override
    public void beforeReplace(Database db, @Nullable Database replacement) {
        close();
    }
}
