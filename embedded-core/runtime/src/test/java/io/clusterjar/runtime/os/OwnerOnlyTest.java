package io.clusterjar.runtime.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnerOnlyTest {
    private static final UserPrincipal OWNER = () -> "Administrators";
    private static final UserPrincipal USER = () -> "ada";

    @Test
    void shouldLeaveAUsableFileAndNeverReplaceOne(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(OwnerOnly.createFile(directory.resolve("token")), "secret");

        assertThatThrownBy(() -> OwnerOnly.createFile(file)).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(file).hasContent("secret");
    }

    @Test
    void shouldReplaceInheritedEntriesWhenTheFileHasAnAccessList() throws IOException {
        assertThat(allowed(Optional.of(USER))).containsExactly(OWNER, USER);
        assertThat(allowed(Optional.of(OWNER))).containsExactly(OWNER);
        assertThat(allowed(Optional.empty())).containsExactly(OWNER);
    }

    @Test
    void shouldPassTheAccessListOfADirectoryOnToItsContent() throws IOException {
        AclFileAttributeView view = new WorldReadableFile();

        OwnerOnly.restrict(view, Optional.empty(), true);

        assertThat(view.getAcl().get(0).flags())
                .containsExactlyInAnyOrder(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
    }

    @Test
    void shouldCreateDirectoriesAndFilesWhenTheFileSystemHasNoPermissions(@TempDir Path directory) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("volume.zip"), Map.of("create", "true"))) {
            FileAccess.OWNER_ONLY.createDirectories(zip.getPath("/data/node-1"));
            FileAccess.OWNER_ONLY.createFile(zip.getPath("/data/node-1/backup.rdb"));

            assertThat(zip.getPath("/data/node-1/backup.rdb")).isRegularFile();
        }
    }

    private static List<UserPrincipal> allowed(Optional<UserPrincipal> user) throws IOException {
        AclFileAttributeView view = new WorldReadableFile();
        OwnerOnly.restrict(view, user, false);
        assertThat(view.getAcl()).allSatisfy(entry -> {
            assertThat(entry.type()).isEqualTo(AclEntryType.ALLOW);
            assertThat(entry.permissions()).contains(AclEntryPermission.READ_DATA, AclEntryPermission.DELETE);
        });
        return view.getAcl().stream().map(AclEntry::principal).toList();
    }

    private static final class WorldReadableFile implements AclFileAttributeView {
        private List<AclEntry> acl = List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(() -> "Everyone")
                .setPermissions(AclEntryPermission.READ_DATA)
                .build());

        @Override
        public String name() {
            return "acl";
        }

        @Override
        public List<AclEntry> getAcl() {
            return acl;
        }

        @Override
        public void setAcl(List<AclEntry> acl) {
            this.acl = acl;
        }

        @Override
        public UserPrincipal getOwner() {
            return OWNER;
        }

        @Override
        public void setOwner(UserPrincipal owner) {
            throw new UnsupportedOperationException("The owner must not change");
        }
    }
}
