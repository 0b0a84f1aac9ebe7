package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.profile.ScriptFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.InlineArgs;
import io.clusterjar.engine.protocol.RespProtocolException;
import java.util.Arrays;

/**
 * The optional first line of a script, as in {@code #!lua flags=no-writes}.
 *
 * @param flags {@link ScriptFlag} bits
 * @param lengthBytes the length without the line break, so that later lines keep their numbers
 */
record Shebang(int flags, int lengthBytes) {
    private static final Shebang NONE = new Shebang(ScriptFlag.EVAL_COMPAT_MODE, 0);
    private static final String FLAGS = "flags=";

    /** Parses the shebang. Throws {@link CommandError} for an unknown engine, option or flag. */
    static Shebang parse(ServerProfile profile, byte[] source, int offset, int length) {
        if (length < 2 || source[offset] != '#' || source[offset + 1] != '!') {
            return NONE;
        }
        int end = offset;
        while (end < offset + length && source[end] != '\n') {
            if (source[end] == 0) {
                end = offset + length;
                break;
            }
            end++;
        }
        if (end == offset + length) {
            throw new CommandError("ERR Invalid script shebang");
        }
        Args tokens = new Args();
        try {
            InlineArgs.split(source, offset, end, tokens);
        } catch (RespProtocolException _) {
            throw new CommandError("ERR Invalid engine in script shebang");
        }
        if (!tokens.text(0).equals("#!lua") && !profile.has(ScriptFeature.ENGINE_LOOKUP)) {
            throw new CommandError("ERR Unexpected engine in script shebang: " + tokens.text(0));
        }
        int flags = 0;
        for (int i = 1; i < tokens.count(); i++) {
            String option = tokens.text(i);
            if (!option.startsWith(FLAGS)) {
                throw new CommandError("ERR Unknown lua shebang option: " + option);
            }
            flags |= flags(option.substring(FLAGS.length()));
        }
        String engine = tokens.text(0).substring(2);
        if (!engine.equalsIgnoreCase("lua")) {
            throw new CommandError("ERR Could not find scripting engine '" + engine + "'");
        }
        return new Shebang(flags, end - offset);
    }

    private static int flags(String names) {
        int flags = 0;
        if (!names.isEmpty()) {
            for (String name : names.split(",", -1)) {
                int flag = ScriptFlag.of(name);
                if (flag == 0) {
                    throw new CommandError("ERR Unexpected flag in script shebang: " + name);
                }
                flags |= flag;
            }
        }
        return flags;
    }

    /** Returns the source without the shebang. */
    byte[] strip(byte[] source) {
        return lengthBytes == 0 ? source : Arrays.copyOfRange(source, lengthBytes, source.length);
    }
}
