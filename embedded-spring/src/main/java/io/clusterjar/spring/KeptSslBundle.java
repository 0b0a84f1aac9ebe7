package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import org.springframework.core.env.Environment;

/** The property with which the application's clients keep their own SSL bundle, so that a test can check it. */
final class KeptSslBundle {
    private static final String PROPERTY = "clusterjar.keep-ssl-bundle";
    private static final String BUNDLE_PROPERTY = ConnectionProperties.PREFIX + "ssl.bundle";

    private KeptSslBundle() {}

    static boolean isRequested(Environment environment) {
        return environment.getProperty(PROPERTY, Boolean.class, false);
    }

    static String name(Environment environment) {
        return environment.getProperty(BUNDLE_PROPERTY, "");
    }

    /** Throws if the property is set, but no bundle would be tested. */
    static void validate(Environment environment, RedisDeployment deployment) {
        if (isRequested(environment)) {
            require(deployment.usesTls(), "a deployment with TLS; set tls or tlsFiles in the annotation");
            require(!name(environment).isBlank(), "the name of a bundle in " + BUNDLE_PROPERTY);
            String enabled = ConnectionProperties.PREFIX + "ssl.enabled";
            require(
                    environment.getProperty(enabled, Boolean.class, true),
                    "a client with TLS, but found " + enabled + "=false");
        }
    }

    private static void require(boolean condition, String requirement) {
        if (!condition) {
            throw new IllegalStateException(PROPERTY + "=true requires " + requirement);
        }
    }
}
