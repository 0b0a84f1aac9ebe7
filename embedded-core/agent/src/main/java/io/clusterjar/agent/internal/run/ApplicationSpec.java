package io.clusterjar.agent.internal.run;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.internal.boot.SetupCheck;
import io.clusterjar.agent.internal.install.Installation;
import io.clusterjar.agent.internal.loader.LoaderPool;
import io.clusterjar.agent.internal.thread.SwallowedErrors;
import io.clusterjar.simulation.Run;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link ApplicationWorkload}. Its classes are the caller's; each run loads them again. */
public record ApplicationSpec(
        LoaderPool loaders,
        ServiceSpec main,
        List<ServiceSpec> services,
        @Nullable Driver driver) implements ApplicationWorkload, AppWorkload {
    private static final int MAX_SERVICES = 16;

    /** Returns a workload with one instance and its own class loaders. */
    public static ApplicationSpec of(Class<?> application) {
        SetupCheck.requireUnnamedModule(application);
        Launcher.check(Objects.requireNonNull(application, "application"));
        return of(application, Installation.newLoaderPool(application.getClassLoader(), ownPackages(application)));
    }

    /** Returns the package of the application, unless it is the unnamed one, and further packages. */
    public static List<String> ownPackages(Class<?> application, String... further) {
        return Stream.concat(
                        Stream.of(application.getPackageName()).filter(name -> !name.isEmpty()), Stream.of(further))
                .toList();
    }

    /** Returns a workload with one instance. */
    public static ApplicationSpec of(Class<?> application, LoaderPool loaders) {
        return new ApplicationSpec(loaders, ServiceSpec.of(application), List.of(), null);
    }

    private ApplicationSpec with(ServiceSpec changed) {
        return new ApplicationSpec(loaders, changed, services, driver);
    }

    @Override
    public ApplicationSpec instances(int count) {
        return with(main.withCount(count));
    }

    @Override
    public ApplicationSpec property(String name, String value) {
        return with(main.withProperty(name, value));
    }

    @Override
    public ApplicationSpec profiles(String... profiles) {
        return with(main.withProfiles(List.of(profiles)));
    }

    @Override
    public ApplicationSpec imports(Class<?>... configurations) {
        return with(main.withImports(List.of(configurations)));
    }

    @Override
    public ApplicationSpec webServer(boolean enabled) {
        return with(main.withWebServer(enabled));
    }

    @Override
    public ApplicationSpec packages(String... packages) {
        return with(main.withPackages(List.of(packages))).withOwnLoaders();
    }

    @Override
    public ApplicationSpec service(String name, ApplicationWorkload service) {
        if (!(Objects.requireNonNull(service, "service") instanceof ApplicationSpec other)
                || other.driver != null
                || !other.services.isEmpty()) {
            throw new IllegalArgumentException(
                    "service=" + service + " must come from ApplicationWorkload.of, and have no scenario or services");
        }
        return withService(name, other).withOwnLoaders();
    }

    /** Returns a copy with a further service, whose package this workload's loaders must already isolate. */
    public ApplicationSpec withService(String name, ApplicationSpec service) {
        ServiceSpec added = service.main.withName(name);
        if (services.stream().anyMatch(other -> other.name().equals(name))) {
            throw new IllegalArgumentException("name=\"" + name + "\" is already the name of a service");
        }
        if (services.size() == MAX_SERVICES) {
            throw new IllegalArgumentException("Cannot add service " + name + ": the limit is " + MAX_SERVICES);
        }
        return new ApplicationSpec(
                loaders,
                main,
                Stream.concat(services.stream(), Stream.of(added)).toList(),
                driver);
    }

    private ApplicationSpec withOwnLoaders() {
        List<String> own = all().stream()
                .flatMap(it -> Stream.concat(ownPackages(it.application()).stream(), it.packages().stream()))
                .distinct()
                .toList();
        LoaderPool pool = Installation.newLoaderPool(main.application().getClassLoader(), own);
        return new ApplicationSpec(pool, main, services, driver);
    }

    @Override
    public ApplicationSpec scenario(Class<? extends Scenario> scenario) {
        Constructors.check("scenario", Objects.requireNonNull(scenario, "scenario"));
        return driver(new Driver(
                "scenario",
                (loader, instances) -> ((Scenario) Constructors.create(loader.reload(scenario))).run(instances)));
    }

    /** Returns a copy that runs this test code against the instances. */
    public ApplicationSpec driver(Driver driver) {
        return new ApplicationSpec(loaders, main, services, driver);
    }

    /** Returns the main application and then the services. */
    List<ServiceSpec> all() {
        return Stream.concat(Stream.of(main), services.stream()).toList();
    }

    @Override
    public List<String> instanceNames() {
        return all().stream()
                .flatMap(service -> service.instanceNames().stream())
                .toList();
    }

    @Override
    public void start(Run run) {
        applicationIn(run).start();
    }

    @Override
    public boolean hasScenario() {
        return driver() != null;
    }

    @Override
    public void stop(Run run) {
        applicationIn(run).stop();
        SwallowedErrors.check(run);
    }

    @Override
    public void end(Run run) {
        applicationIn(run).stop();
    }

    private ApplicationRun applicationIn(Run run) {
        return run.shared(ApplicationRun.class, () -> new ApplicationRun(this, run));
    }

    @Override
    public String toString() {
        return "ApplicationWorkload[" + main.application().getName() + ", instances=" + main.count() + "]";
    }
}
