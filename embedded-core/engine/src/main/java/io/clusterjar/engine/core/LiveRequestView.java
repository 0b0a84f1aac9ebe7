package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.intercept.RequestView;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A view of a request that is being processed. Patterns match the complete request; truncated copies are made only on
 * demand.
 */
final class LiveRequestView implements RequestView {
    /** Limits for the copies in the journal. */
    private static final int MAX_ARGS = 128;

    private static final int MAX_ARG_BYTES = 1024;
    private static final byte[] REDACTED = Bytes.latin1(Redaction.REDACTED);
    private static final int[] SECOND = {1};
    private static final int[] NONE = {};

    private final String node;
    private final Connection client;
    private final @Nullable Command command;
    private final Args args;
    private int @Nullable [] keyIndexes;
    private @Nullable BitSet secrets;

    LiveRequestView(String node, Connection client, @Nullable Command command, Args args) {
        this.node = node;
        this.client = client;
        this.command = command;
        this.args = args;
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public String command() {
        return command == null ? args.text(0).toLowerCase(Locale.ROOT) : command.name();
    }

    @Override
    public boolean isReadOnly() {
        return command != null && command.has(CommandFlag.READONLY);
    }

    @Override
    public boolean isWrite() {
        return command != null && command.has(CommandFlag.WRITE);
    }

    // ---- keys

    private int[] keyIndexes() {
        int[] found = keyIndexes;
        if (found == null) {
            found = command == null ? args.count() > 1 ? SECOND : NONE : find(command);
            keyIndexes = found;
        }
        return found;
    }

    private int[] find(Command known) {
        if (!known.hasKeys()) {
            return NONE;
        }
        KeyFinder finder = new KeyFinder();
        int[] found = new int[finder.findEffective(known.spec(), args)];
        Arrays.setAll(found, finder::argIndex);
        return found;
    }

    @Override
    public boolean hasKey(byte[] pattern) {
        for (int index : keyIndexes()) {
            if (matches(pattern, index, false)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<byte[]> keys() {
        return Arrays.stream(keyIndexes()).limit(MAX_ARGS).mapToObj(this::copy).toList();
    }

    /** Returns the slot of the first key, or -1. */
    int slot() {
        int[] found = keyIndexes();
        return found.length == 0 ? -1 : Slots.slotOf(args.buffer(), args.offset(found[0]), args.length(found[0]));
    }

    // ---- arguments

    private BitSet secrets() {
        BitSet found = secrets;
        if (found == null) {
            found = command == null ? new BitSet() : command.secretArgs(args);
            secrets = found;
        }
        return found;
    }

    @Override
    public boolean hidesArguments() {
        return command == null;
    }

    @Override
    public boolean hasArg(byte[] pattern) {
        for (int i = 1; i < args.count(); i++) {
            if (secrets().get(i) ? Glob.matches(pattern, REDACTED, true) : matches(pattern, i, true)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<byte[]> args() {
        return IntStream.range(0, Math.min(MAX_ARGS, args.count()))
                .mapToObj(index -> secrets().get(index) ? REDACTED : copy(index))
                .toList();
    }

    private boolean matches(byte[] pattern, int index, boolean ignoreCase) {
        return Glob.matches(
                pattern, 0, pattern.length, args.buffer(), args.offset(index), args.length(index), ignoreCase);
    }

    private byte[] copy(int index) {
        int offset = args.offset(index);
        return Arrays.copyOfRange(args.buffer(), offset, offset + Math.min(MAX_ARG_BYTES, args.length(index)));
    }

    // ---- client

    @Override
    public String clientName() {
        return client.session().name();
    }

    @Override
    public String endpoint() {
        return client.stream() == null ? "" : client.stream().peerEndpoint();
    }
}
