package io.clusterjar.junit5;

import io.clusterjar.junit5.DeploymentAnnotations.Declaration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Tracks the programmatically registered extensions of each context. */
final class Registrations {
    private static final String KEY = "registered";

    private Registrations() {}

    record Registration(RegisteredExtension<?> extension, Declaration declared) {}

    /** Registers an extension for a context, unless it is already active there. */
    static void add(RegisteredExtension<?> extension, ExtensionContext context) {
        if (of(extension, context).isEmpty()) {
            Declaration declared = new Declaration(extension.request(context), context);
            new ResourceScope(context)
                    .getOrCompute(KEY, Registered.class, Registered::new)
                    .all()
                    .add(new Registration(extension, declared));
        }
    }

    static Optional<Declaration> of(RegisteredExtension<?> extension, ExtensionContext context) {
        return active(context).stream()
                .filter(found -> found.extension() == extension)
                .map(Registration::declared)
                .findFirst();
    }

    /** Returns the active extensions, nearest first. */
    static List<Registration> active(ExtensionContext context) {
        List<Registration> all = new ArrayList<>(registeredAt(context));
        context.getParent().ifPresent(parent -> all.addAll(active(parent)));
        return all;
    }

    /**
     * Returns the extensions that resolve parameters: those of the nearest declaring context, or none if an annotation
     * declares a deployment there.
     */
    static List<Registration> resolvers(ExtensionContext context) {
        if (context.getElement().flatMap(DeploymentAnnotations::findOn).isPresent()) {
            return List.of();
        }
        List<Registration> local = registeredAt(context);
        return local.isEmpty()
                ? context.getParent().map(Registrations::resolvers).orElse(List.of())
                : local;
    }

    /**
     * Returns true if {@code extension} resolves the parameters of an annotated context. Also true if nothing is
     * declared, so that it reports the error. Of several such extensions, the first to call this method is chosen.
     */
    static boolean resolvesAnnotated(DeploymentExtension extension, ExtensionContext context) {
        return resolvers(context).isEmpty()
                && new ResourceScope(context).getOrCompute("resolver", DeploymentExtension.class, () -> extension)
                        == extension;
    }

    private static List<Registration> registeredAt(ExtensionContext context) {
        return DeploymentStore.find(context, DeploymentStore.key(KEY, context), Registered.class)
                .map(Registered::all)
                .orElse(List.of());
    }

    /** The extensions of one context, in call order. */
    private record Registered(List<Registration> all) {
        Registered() {
            this(new CopyOnWriteArrayList<>());
        }
    }
}
