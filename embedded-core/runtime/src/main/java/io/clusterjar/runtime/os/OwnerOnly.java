package io.clusterjar.runtime.os;

import io.clusterjar.engine.util.LazyLogger;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps directories and files from other users, with POSIX permissions or an access control list. */
public final class OwnerOnly {
    private OwnerOnly() {}

    /** Creates a directory and its parents, unless it exists. */
    public static void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            restrictIfAllowed(Files.createDirectories(directory, permissions(directory, "rwx------")));
        }
    }

    /**
     * Creates an empty file.
     *
     * @throws java.nio.file.FileAlreadyExistsException if it exists
     */
    public static Path createFile(Path file) throws IOException {
        return restrict(createWithMode(file));
    }

    /** Like {@link #createFile}, but leaves the inherited access control list. */
    static Path createWithMode(Path file) throws IOException {
        return Files.createFile(file, permissions(file, "rw-------"));
    }

    /** Creates an empty file with a random name. */
    public static Path createTempFile(Path directory, String prefix, String suffix) throws IOException {
        return restrict(Files.createTempFile(directory, prefix, suffix, permissions(directory, "rw-------")));
    }

    private static FileAttribute<?>[] permissions(Path path, String posix) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(posix))}
                : new FileAttribute<?>[0];
    }

    private static Path restrict(Path file) throws IOException {
        try {
            replaceAcl(file);
            return file;
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** A network share may let its users create files, but not change permissions. */
    static void restrictIfAllowed(Path path) {
        try {
            replaceAcl(path);
        } catch (IOException e) {
            LazyLogger.of(OwnerOnly.class).log(Level.WARNING, "Cannot keep other users from " + path + ": " + e);
        }
    }

    /** Replaces the list that a new file inherits. Outside the profile, it usually lets every user read the file. */
    private static void replaceAcl(Path path) throws IOException {
        AclFileAttributeView view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        if (view != null && Files.getFileStore(path).supportsFileAttributeView(AclFileAttributeView.class)) {
            restrict(view, currentUser(path), Files.isDirectory(path));
        }
    }

    /** In an elevated process the owner is the group Administrators, so the user needs an entry of their own. */
    static void restrict(AclFileAttributeView view, Optional<UserPrincipal> user, boolean isDirectory)
            throws IOException {
        Set<AclEntryFlag> flags =
                isDirectory ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT) : Set.of();
        view.setAcl(Stream.concat(Stream.of(view.getOwner()), user.stream())
                .distinct()
                .map(principal -> AclEntry.newBuilder()
                        .setType(AclEntryType.ALLOW)
                        .setPrincipal(principal)
                        .setPermissions(AclEntryPermission.values())
                        .setFlags(flags)
                        .build())
                .toList());
    }

    private static Optional<UserPrincipal> currentUser(Path file) throws IOException {
        try {
            return Optional.of(file.getFileSystem()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName(System.getProperty("user.name")));
        } catch (UserPrincipalNotFoundException unlistedAccount) {
            return Optional.empty();
        }
    }
}
