package io.clusterjar.engine.config;

import io.clusterjar.engine.port.net.TlsSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an embedded node takes from the user's configuration and ACL files, other than parameters.
 *
 * @param acl the content of the {@code aclfile} as a byte string, or null to look the file up by name
 * @param username the ACL user of the deployment's clients; empty for the default user
 * @param password the decoded password of that user, or null for {@code requirepass}
 * @param overridden a description of each directive that was not applied
 * @param origins the locations for error messages
 * @param hasCertificate true if a configuration file or {@code tls(certificate, key, ca)} names the server certificate
 * @param masterTls the certificates for the link to the master, or null for those of the {@code tls-*} parameters
 * @param passed the directives of a later release that take effect, as byte strings
 * @param operator the user and password, as byte strings, with which the masters of a test cluster move keys and
 *     search; empty for {@code masteruser} and {@code masterauth}
 */
public record ImportedFiles(
        @Nullable String acl,
        String username,
        @Nullable String password,
        List<String> overridden,
        Origins origins,
        boolean hasCertificate,
        TlsSettings.@Nullable Outgoing masterTls,
        List<String> passed,
        List<String> operator) {
    static final ImportedFiles NONE = new ImportedFiles(null, "", null, List.of());

    /**
     * The locations of the lines that a node validates only when it starts. The directives of files precede those of
     * the builder, which have no location.
     *
     * @param aclFile the full name of the ACL file, or empty
     * @param users {@code file:line} for the first {@link ServerConfig#users()}
     * @param renames {@code file:line} for the first {@link ServerConfig#commandRenames()}
     * @param configFiles the names of the top-level configuration files, or empty
     * @param lines the location and masked text of a test's directives and ACL lines, by subject: {@code masterauth},
     *     {@code user app}, {@code rename-command config} or {@code sentinel auth-pass mymaster}
     */
    public record Origins(
            String aclFile, List<String> users, List<String> renames, String configFiles, Map<String, String> lines) {
        public Origins {
            users = List.copyOf(users);
            renames = List.copyOf(renames);
            lines = Map.copyOf(lines);
        }
    }

    public ImportedFiles {
        overridden = List.copyOf(overridden);
        passed = List.copyOf(passed);
        operator = List.copyOf(operator);
    }

    /** Creates an instance without locations and without a certificate. */
    public ImportedFiles(@Nullable String acl, String username, @Nullable String password, List<String> overridden) {
        this(
                acl,
                username,
                password,
                overridden,
                new Origins("", List.of(), List.of(), "", Map.of()),
                false,
                null,
                List.of(),
                List.of());
    }

    /** Returns a copy that lists further overridden directives. */
    public ImportedFiles withOverridden(List<String> more) {
        List<String> all = new ArrayList<>(overridden);
        all.addAll(more);
        return new ImportedFiles(acl, username, password, all, origins, hasCertificate, masterTls, passed, operator);
    }

    /** Returns a copy with another ACL file and other credentials. */
    public ImportedFiles withUsers(@Nullable String newAcl, String newUsername, @Nullable String newPassword) {
        return new ImportedFiles(
                newAcl, newUsername, newPassword, overridden, origins, hasCertificate, masterTls, passed, operator);
    }

    public ImportedFiles withOrigins(Origins newOrigins) {
        return new ImportedFiles(
                acl, username, password, overridden, newOrigins, hasCertificate, masterTls, passed, operator);
    }

    public ImportedFiles withCertificate() {
        return new ImportedFiles(acl, username, password, overridden, origins, true, masterTls, passed, operator);
    }

    public ImportedFiles withMasterTls(TlsSettings.Outgoing files) {
        return new ImportedFiles(acl, username, password, overridden, origins, hasCertificate, files, passed, operator);
    }

    /** Returns a copy with one more directive for a real server. */
    public ImportedFiles withPassed(String line) {
        List<String> all = new ArrayList<>(passed);
        all.add(line);
        return new ImportedFiles(
                acl, username, password, overridden, origins, hasCertificate, masterTls, all, operator);
    }

    public ImportedFiles withOperator(List<String> login) {
        return new ImportedFiles(
                acl, username, password, overridden, origins, hasCertificate, masterTls, passed, login);
    }

    boolean hasSameEffect(ImportedFiles other) {
        return Objects.equals(acl, other.acl)
                && hasCertificate == other.hasCertificate
                && Objects.equals(masterTls, other.masterTls)
                && passed.equals(other.passed)
                && operator.equals(other.operator)
                && username.equals(other.username)
                && Objects.equals(password, other.password);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "ImportedFiles[username=" + username + "]";
    }
}
