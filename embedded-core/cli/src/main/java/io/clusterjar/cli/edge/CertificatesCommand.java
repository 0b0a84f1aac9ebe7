package io.clusterjar.cli.edge;

import io.clusterjar.cli.support.Context;
import picocli.CommandLine.Model.CommandSpec;

/** The command {@code edge certificates}. */
final class CertificatesCommand {
    private CertificatesCommand() {}

    static void addTo(CommandSpec edge, Context context) {}
}
