package io.clusterjar.engine;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Glob;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.KeyFinder;
import io.clusterjar.command.Secrets;
import io.clusterjar.protocol.Args;
import io.clusterjar.requests.Asked;
import io.clusterjar.slot.Slots;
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
final class MetRequest implements Asked {
    /** Limits for the copies in the journal. */
    private static final int MAX_WORDS = 128;

    private static final int MAX_WORD_BYTES = 1024;
    private static final byte[] REDACTED = Bytes.latin1(Secrets.REDACTED);
    private static final int[] SECOND = {1};
    private static final int[] NONE = {};

    private final String node;
    private final Connection client;
    private final @Nullable Command command;
    private final Args args;
    private int @Nullable [] keyWords;
    private @Nullable BitSet secrets;

    MetRequest(String node, Connection client, @Nullable Command command, Args args) {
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
    public boolean reads() {
        return command != null && command.has(CommandFlag.READONLY);
    }

    @Override
    public boolean writes() {
        return command != null && command.has(CommandFlag.WRITE);
    }

    // ---- keys

    private int[] keyWords() {
        int[] found = keyWords;
        if (found == null) {
            found = command == null ? args.count() > 1 ? SECOND : NONE : find(command);
            keyWords = found;
        }
        return found;
    }

    private int[] find(Command known) {
        if (!known.keyed()) {
            return NONE;
        }
        KeyFinder finder = new KeyFinder();
        int[] found = new int[finder.findUsed(known.spec(), args)];
        Arrays.setAll(found, finder::word);
        return found;
    }

    @Override
    public boolean hasKey(byte[] pattern) {
        for (int word : keyWords()) {
            if (matches(pattern, word, false)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<byte[]> keys() {
        return Arrays.stream(keyWords()).limit(MAX_WORDS).mapToObj(this::copy).toList();
    }

    /** Returns the slot of the first key, or -1. */
    int slot() {
        int[] found = keyWords();
        return found.length == 0 ? -1 : Slots.slotOf(args.buffer(), args.offset(found[0]), args.length(found[0]));
    }

    // ---- arguments

    private BitSet secrets() {
        BitSet found = secrets;
        if (found == null) {
            found = command == null ? new BitSet() : command.secretWords(args);
            secrets = found;
        }
        return found;
    }

    @Override
    public boolean hasWord(byte[] pattern) {
        for (int i = 1; i < args.count(); i++) {
            if (secrets().get(i) ? Glob.matches(pattern, REDACTED, true) : matches(pattern, i, true)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<byte[]> words() {
        return IntStream.range(0, Math.min(MAX_WORDS, args.count()))
                .mapToObj(word -> secrets().get(word) ? REDACTED : copy(word))
                .toList();
    }

    private boolean matches(byte[] pattern, int word, boolean ignoreCase) {
        return Glob.matches(
                pattern, 0, pattern.length, args.buffer(), args.offset(word), args.length(word), ignoreCase);
    }

    private byte[] copy(int word) {
        int offset = args.offset(word);
        return Arrays.copyOfRange(args.buffer(), offset, offset + Math.min(MAX_WORD_BYTES, args.length(word)));
    }

    // ---- client

    @Override
    public String clientName() {
        return client.session().name();
    }

    @Override
    public String place() {
        return client.stream() == null ? "" : client.stream().other();
    }
}
