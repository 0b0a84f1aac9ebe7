package io.clusterjar.frameworks;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.launch.ImportedSettings;

/** Whether an application's clients can expect the server certificate to name the deployment's host. */
public final class HostNameCheck {
    private HostNameCheck() {}

    /** Returns false if a configuration file or {@code tls(certificate, key, ca)} names the server certificate. */
    public static boolean appliesTo(RedisDeployment deployment) {
        return !ImportedSettings.hasCertificate(Handles.deployment(deployment).launcher());
    }
}
