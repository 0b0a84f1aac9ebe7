package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.proxy.predixy.PredixyCommand.Access;
import io.clusterjar.engine.util.Bytes;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The proxy's access control: maps passwords to {@link Permissions}s. */
final class Authority {
    /**
     * The permissions of a client. The password and prefixes have one char per byte.
     *
     * @param password empty for unauthenticated clients
     * @param access the highest permitted access level, or null to permit nothing
     * @param readable prefixes of readable keys; empty for all keys
     * @param writable prefixes of writable keys; empty for all keys
     */
    record Permissions(String password, @Nullable Access access, List<String> readable, List<String> writable) {
        static final Permissions ALL = new Permissions("", Access.ADMIN, List.of(), List.of());

        /** Returns true if {@code command} is permitted on the given routing key. */
        boolean allows(PredixyCommand command, byte[] buffer, int offset, int length) {
            if (access == null || command.access().compareTo(access) > 0) {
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

    private final List<Permissions> entries = new ArrayList<>();

    /** Parses the {@code Authority} block. Without one, everything is permitted. */
    static Authority of(@Nullable ConfNode node) {
        Authority authority = new Authority();
        if (node != null) {
            for (ConfNode line : node.requireBlock()) {
                if (!line.is("Auth")) {
                    throw line.error("is unknown; Authority accepts only Auth");
                }
                Permissions permissions = parsePermissions(line);
                authority.entries.removeIf(other -> other.password.equals(permissions.password));
                authority.entries.add(permissions);
            }
        }
        return authority;
    }

    private static Permissions parsePermissions(ConfNode node) {
        @Nullable Access access = null;
        List<String> both = new ArrayList<>();
        List<String> readable = new ArrayList<>();
        List<String> writable = new ArrayList<>();
        for (ConfNode line : node.requireBlock()) {
            if (line.is("Mode")) {
                access = switch (line.value().toLowerCase(Locale.ROOT)) {
                    case "read" -> Access.READ;
                    case "write" -> Access.WRITE;
                    case "admin" -> Access.ADMIN;
                    default -> throw line.error("must be read, write or admin");
                };
            } else if (line.is("KeyPrefix")) {
                both.addAll(List.of(line.rawValue().split("\\s+")));
            } else if (line.is("ReadKeyPrefix")) {
                readable.addAll(List.of(line.rawValue().split("\\s+")));
            } else if (line.is("WriteKeyPrefix")) {
                writable.addAll(List.of(line.rawValue().split("\\s+")));
            } else {
                throw line.error("is unknown");
            }
        }
        return new Permissions(
                node.rawValue(), access, readable.isEmpty() ? both : readable, writable.isEmpty() ? both : writable);
    }

    boolean hasPasswords() {
        return !entries.isEmpty();
    }

    /** Returns the permissions of unauthenticated clients, or null if a password is required. */
    @Nullable
    Permissions withoutPassword() {
        return entries.isEmpty() ? Permissions.ALL : byPassword(new byte[0]);
    }

    /** Returns null for a wrong password. */
    @Nullable
    Permissions byPassword(byte[] password) {
        Permissions found = null;
        for (Permissions permissions : entries) {
            if (MessageDigest.isEqual(password, Bytes.latin1(permissions.password))) {
                found = permissions;
            }
        }
        return found;
    }
}
