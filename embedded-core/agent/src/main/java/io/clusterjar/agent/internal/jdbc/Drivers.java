package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.agent.internal.loader.ApplicationLoader;
import io.clusterjar.agent.internal.process.Scheduler;
import io.clusterjar.agent.internal.process.Task;
import java.sql.Driver;
import java.sql.DriverManager;
import java.util.ServiceLoader;
import java.util.function.Predicate;

/**
 * Registers the drivers of an application's class loader for one process. {@link DriverManager} looks for drivers only
 * once per JVM, so the result of a seed would otherwise depend on which test came first.
 */
final class Drivers {
    private final Scheduler scheduler;
    private final ClassLoader loader;
    private boolean loadedCommon;

    private Drivers(Task first) {
        this.scheduler = first.process().scheduler();
        // A web server gives its threads a child of the application's loader.
        ClassLoader candidate = first.thread().getContextClassLoader();
        while (candidate != null && !(candidate instanceof ApplicationLoader)) {
            candidate = candidate.getParent();
        }
        this.loader = candidate == null ? ClassLoader.getSystemClassLoader() : candidate;
    }

    static Drivers of(Task task) {
        return task.process().attachment(Drivers.class, _ -> new Drivers(task));
    }

    ClassLoader loader() {
        return loader;
    }

    /** Registers all drivers but those of other databases, because a registered driver retains its class loader. */
    void loadCommon() {
        if (loadedCommon || !(loader instanceof ApplicationLoader)) {
            return;
        }
        loadedCommon = true;
        loadForOrdinaryTests();
        load(driver -> !OtherDatabase.isDriver(driver.getName()));
        if (H2.isPresent(loader)) {
            H2 h2 = new H2(loader);
            h2.register();
            scheduler.onClose(h2::deregister);
        }
    }

    /** Registers the driver of another database, so that a pool finds it before the refusal. */
    void load(OtherDatabase database) {
        load(driver -> database.hasDriver(driver.getName()));
    }

    private void load(Predicate<Class<?>> filter) {
        ServiceLoader.load(Driver.class, loader).stream()
                .filter(provider -> filter.test(provider.type()))
                .forEach(provider -> {
                    var _ = provider.get(); // its static initializer registers it
                });
    }

    /** Lets the JVM's only search use the test's class loader. */
    private void loadForOrdinaryTests() {
        Thread thread = Thread.currentThread();
        ClassLoader context = thread.getContextClassLoader();
        Task task = Task.leave();
        try {
            thread.setContextClassLoader(loader.getParent());
            var _ = DriverManager.getDrivers();
        } finally {
            thread.setContextClassLoader(context);
            Task.reenter(task);
        }
    }
}
