package io.clusterjar.engine.core;

import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.intercept.Secrecy;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Finds the journalled requests whose secrets are not covered by their command's {@link Redaction}. */
final class JournalSecrets {
    private JournalSecrets() {}

    /** Classifies a request by the first bytes of its reply. An unknown command may be a misspelt or renamed one. */
    @SuppressWarnings("ReferenceEquality") // Redaction.NONE is a singleton
    static Secrecy of(@Nullable Command command, byte[] reply) {
        if (command == null || command.definition().redaction() != Redaction.NONE && !isAccepted(reply)) {
            return Secrecy.ARGUMENTS_AND_REPLY;
        }
        return switch (command.name()) {
            case "acl|list", "acl|getuser", "acl|genpass" -> Secrecy.REPLY;
            case "config|get" -> namesSecret(reply) ? Secrecy.REPLY : Secrecy.NONE;
            default -> Secrecy.NONE;
        };
    }

    /** Returns true if the syntax was valid, so that the secrets were at the expected positions. */
    private static boolean isAccepted(byte[] reply) {
        return reply.length > 0 && reply[0] != '-' && !text(reply).startsWith("+QUEUED");
    }

    /** A parameter's name precedes its value, so a truncated reply is sufficient. */
    private static boolean namesSecret(byte[] reply) {
        return text(reply).lines().anyMatch(ServerConfig::isSensitive);
    }

    private static String text(byte[] reply) {
        return new String(reply, StandardCharsets.ISO_8859_1);
    }
}
