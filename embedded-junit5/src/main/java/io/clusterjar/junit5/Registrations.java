package io.clusterjar.junit5;

import io.clusterjar.junit5.Declarations.Declared;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Tracks the programmatically registered extensions of each context. */
final class Registrations {
    private static final String KEY = "registered";

    private Registrations() {}

    record Registration(RegisteredExtension<?> extension, Declared declared) {}

    /** Registers an extension for a context, unless it is already active there. */
    static void add(RegisteredExtension<?> extension, ExtensionContext context) {
        if (of(extension, context).isEmpty()) {
            Declared declared = new Declared(extension.request(context), context);
            Deployments.computed(context, Deployments.key(KEY, context), Registered.class, Registered::new)
                    .all()
                    .add(new Registration(extension, declared));
        }
    }

    static Optional<Declared> of(RegisteredExtension<?> extension, ExtensionContext context) {
        return in(context).stream()
                .filter(found -> found.extension() == extension)
                .map(Registration::declared)
                .findFirst();
    }

    /** Returns the active extensions, nearest first. */
    static List<Registration> in(ExtensionContext context) {
        List<Registration> all = new ArrayList<>(at(context));
        context.getParent().ifPresent(parent -> all.addAll(in(parent)));
        return all;
    }

    /**
     * Returns the extensions that resolve parameters: those of the nearest declaring context, or none if an annotation
     * declares a deployment there.
     */
    static List<Registration> counting(ExtensionContext context) {
        if (context.getElement().flatMap(Declarations::on).isPresent()) {
            return List.of();
        }
        List<Registration> here = at(context);
        return here.isEmpty() ? context.getParent().map(Registrations::counting).orElse(List.of()) : here;
    }

    private static List<Registration> at(ExtensionContext context) {
        return Deployments.found(context, Deployments.key(KEY, context), Registered.class)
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
