package io.clusterjar.proxy.predixy;

import io.clusterjar.base.Bytes;
import io.clusterjar.proxy.predixy.ProxyCommand.Access;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Who may do what through the proxy: a password opens a {@link Right}, and who has none has that without a password. */
final class Authority {
    /**
     * What a client may do. The password and the prefixes have one char per byte.
     *
     * @param password opens it; empty for those who give none
     * @param access the most that his commands may do
     * @param readable beginnings of the keys that he may read; none for all keys
     * @param writable beginnings of the keys that he may change; none for all keys
     */
    record Right(String password, Access access, List<String> readable, List<String> writable) {
        static final Right ALL = new Right("", Access.ADMIN, List.of(), List.of());

        /** Whether he may run {@code command} on the key that decides about its server. */
        boolean allows(ProxyCommand command, byte[] buffer, int offset, int length) {
            if (command.access().compareTo(access) > 0) {
                return false;
            }
            List<String> prefixes = command.access() == Access.READ ? readable : writable;
            if (prefixes.isEmpty() || command.access() == Access.ADMIN) {
                return true;
            }
            for (String prefix : prefixes) {
                byte[] bytes = Bytes.latin1(prefix);
                if (bytes.length <= length
                        && Arrays.equals(bytes, 0, bytes.length, buffer, offset, offset + bytes.length)) {
                    return true;
                }
            }
            return false;
        }
    }

    private final List<Right> rights = new ArrayList<>();

    /** What {@code Authority { .. }} says; without it everybody may do everything. */
    static Authority of(@Nullable ConfNode node) {
        Authority authority = new Authority();
        if (node != null) {
            for (ConfNode line : node.scope()) {
                if (!line.is("Auth")) {
                    throw line.refusal("is unknown; Authority accepts only Auth");
                }
                Right right = right(line);
                authority.rights.removeIf(other -> other.password.equals(right.password));
                authority.rights.add(right);
            }
        }
        return authority;
    }

    private static Right right(ConfNode node) {
        Access access = Access.READ;
        List<String> both = List.of();
        @Nullable List<String> readable = null;
        @Nullable List<String> writable = null;
        for (ConfNode line : node.scope()) {
            if (line.is("Mode")) {
                access = switch (line.value().toLowerCase(Locale.ROOT)) {
                    case "read" -> Access.READ;
                    case "write" -> Access.WRITE;
                    case "admin" -> Access.ADMIN;
                    default -> throw line.refusal("must be read, write or admin");
                };
            } else if (line.is("KeyPrefix")) {
                both = List.of(line.rawValue().split("\\s+"));
            } else if (line.is("ReadKeyPrefix")) {
                readable = List.of(line.rawValue().split("\\s+"));
            } else if (line.is("WriteKeyPrefix")) {
                writable = List.of(line.rawValue().split("\\s+"));
            } else {
                throw line.refusal("is unknown");
            }
        }
        return new Right(
                node.rawValue(), access, readable == null ? both : readable, writable == null ? both : writable);
    }

    /** Whether there are passwords at all. */
    boolean hasPasswords() {
        return !rights.isEmpty();
    }

    /** What those may do who have given no password; null when they have to. */
    @Nullable
    Right withoutPassword() {
        return rights.isEmpty() ? Right.ALL : byPassword(new byte[0]);
    }

    /** What a password opens; null for a wrong one. */
    @Nullable
    Right byPassword(byte[] given) {
        Right found = null;
        for (Right right : rights) {
            if (MessageDigest.isEqual(given, Bytes.latin1(right.password))) {
                found = right;
            }
        }
        return found;
    }
}
