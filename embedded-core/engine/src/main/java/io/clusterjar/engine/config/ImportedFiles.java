package io.clusterjar.engine.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an embedded node takes from the user's configuration and ACL files, other than parameters.
 *
 * @param acl the content of the {@code aclfile} as a byte string, or null to look the file up by name
 * @param username the ACL user of the deployment's clients; empty for the default user
 * @param password the decoded password of that user, or null for {@code requirepass}
 * @param overridden a description of each directive that was not applied
 */
public record ImportedFiles(
        @Nullable String acl, String username, @Nullable String password, List<String> overridden) {
    static final ImportedFiles NONE = new ImportedFiles(null, "", null, List.of());

    public ImportedFiles {
        overridden = List.copyOf(overridden);
    }

    /** Returns a copy that lists further overridden directives. */
    public ImportedFiles withOverridden(List<String> more) {
        List<String> all = new ArrayList<>(overridden);
        all.addAll(more);
        return new ImportedFiles(acl, username, password, all);
    }

    boolean hasSameEffect(ImportedFiles other) {
        return Objects.equals(acl, other.acl)
                && username.equals(other.username)
                && Objects.equals(password, other.password);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "ImportedFiles[username=" + username + "]";
    }
}
