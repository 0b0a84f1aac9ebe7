package io.clusterjar.frameworks;

import io.clusterjar.DeploymentBuilder;
import java.util.List;

/**
 * The annotation attributes that name the user's files, each by a path or a {@code classpath:} location.
 *
 * @param aclFile empty for none
 * @param initialData empty for none
 * @param tlsFiles empty, or the certificate, its key and the CA certificate
 */
public record DeclaredFiles(List<String> configFiles, String aclFile, String initialData, List<String> tlsFiles) {
    public static final DeclaredFiles NONE = new DeclaredFiles(List.of(), "", "", List.of());

    /** Validates the number of {@code tlsFiles}. */
    public DeclaredFiles {
        if (!tlsFiles.isEmpty() && tlsFiles.size() != 3) {
            throw new IllegalArgumentException(
                    "tlsFiles=" + tlsFiles + " must name three files: the certificate, its key and the CA certificate");
        }
    }

    /** Sets the builder options of the same names. */
    public void applyTo(DeploymentBuilder<?> builder) {
        configFiles.forEach(builder::configFile);
        if (!aclFile.isEmpty()) {
            builder.aclFile(aclFile);
        }
        if (!initialData.isEmpty()) {
            builder.initialData(initialData);
        }
        if (!tlsFiles.isEmpty()) {
            builder.tls(tlsFiles.get(0), tlsFiles.get(1), tlsFiles.get(2));
        }
    }
}
