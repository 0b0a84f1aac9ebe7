package io.clusterjar.engine.intercept;

import io.clusterjar.engine.command.Redaction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Formats journalled requests for messages and timelines, without secrets. */
public final class JournalText {
    private static final String UNKNOWN_COMMAND = "ERR unknown command";

    private JournalText() {}

    /** Returns the command and its arguments. A renamed command has its original name, as the new one is a secret. */
    public static String request(JournalRecord entry) {
        String[] names = entry.command().split("\\|", -1);
        List<byte[]> args = entry.args();
        String sent = new String(args.get(0), StandardCharsets.ISO_8859_1);
        StringJoiner text = new StringJoiner(" ");
        text.add(sent.equalsIgnoreCase(names[0]) ? decode(args.get(0)) : names[0].toUpperCase(Locale.ROOT));
        for (int i = 1; i < args.size(); i++) {
            text.add(entry.hidesArguments() && i >= names.length ? Redaction.REDACTED : decode(args.get(i)));
        }
        return text.toString();
    }

    /** Returns the reply. Status replies and errors other than {@code ERR} never quote a secret. */
    public static String reply(JournalRecord entry) {
        byte[] reply = entry.reply();
        String text = ReplyFormatter.format(reply);
        if (entry.secrecy() == Secrecy.NONE || reply.length == 0 || reply[0] == '+') {
            return text;
        }
        if (reply[0] != '-') {
            return Redaction.REDACTED;
        }
        if (text.startsWith(UNKNOWN_COMMAND)) {
            return UNKNOWN_COMMAND;
        }
        return text.startsWith("ERR ") ? "ERR " + Redaction.REDACTED : text;
    }

    private static String decode(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
