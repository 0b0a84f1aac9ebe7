package io.clusterjar.agent.internal.run;

import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.access.Handles;
import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.RedisAddresses;
import io.clusterjar.agent.internal.loader.ApplicationLoader;
import io.clusterjar.agent.internal.loader.ApplicationLogs;
import io.clusterjar.agent.internal.loader.LoaderPool;
import io.clusterjar.agent.internal.net.Host;
import io.clusterjar.agent.internal.net.Hosts;
import io.clusterjar.agent.internal.process.CallDelays;
import io.clusterjar.agent.internal.process.JobDelays;
import io.clusterjar.agent.internal.process.Scheduler;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SimulatedThread;
import io.clusterjar.simulation.plan.FaultStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The instances and the test's process in one run. Used only by the thread that has control. */
final class ApplicationRun implements Instances {
    /** The name of the test's process and network endpoint. */
    private static final String TEST = "test";

    /** The limit of waits that only the end of the run bounds. */
    private static final Duration UNBOUNDED = Duration.ofDays(3650);

    private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(10);
    /** A prime, so that the polls do not keep coinciding with a periodic write that replicas have yet to receive. */
    private static final Duration RECOVERY_POLL = Duration.ofMillis(101);

    private final ApplicationSpec spec;
    private final Run run;
    private final Scheduler scheduler;
    private final ApplicationLoader loader;
    private final RedisAddresses addresses;
    private final RandomGenerator balancer;
    private final SimProcess test;
    private final List<SimulatedInstance> instances = new ArrayList<>();

    ApplicationRun(ApplicationSpec spec, Run run) {
        this.spec = spec;
        this.run = run;
        this.scheduler = Scheduler.of(run);
        LoaderPool.Lease lease = spec.loaders().lease(run);
        scheduler.onClose(() -> {
            if (scheduler.isClean()) {
                lease.close();
            } else {
                lease.discard();
            }
        });
        this.loader = lease.loader();
        this.addresses = Addresses.of(run.deployment());
        this.balancer = run.random("Instances.any");
        this.test = startProcess(TEST);
    }

    void start() {
        if (!instances.isEmpty()) {
            throw new IllegalStateException("A run can have only one ApplicationWorkload");
        }
        ApplicationLogs.printHeading(run.seed());
        spec.all().forEach(this::addInstances);
        JobDelays.install(test, AppWorkload.instancesOf(run));
        CallDelays.delayReplication(scheduler);
        var _ = Hosts.of(run).add(TEST, Host.Kind.PLAIN, test::isAlive);
        // Keeps a run that ends with its threads alive while instances are down before their first start.
        run.thread("start-up", () -> {
            await(() -> instances.stream().allMatch(it -> it.supervisor().hasStarted()));
            Driver driver = spec.driver();
            if (driver != null) {
                Task launcher = startAwaited(
                        test, driver.threadName(), () -> driver.body().run(loader, this));
                await(launcher::isDone);
            }
        });
        instances.forEach(instance -> instance.supervisor().start());
    }

    private void addInstances(ServiceSpec service) {
        Hosts hosts = Hosts.of(run);
        List<Host> members = new ArrayList<>();
        for (String name : service.instanceNames()) {
            SimulatedInstance instance = new SimulatedInstance(this, service, name);
            instances.add(instance);
            members.add(hosts.add(name, service.hostKind(), instance::isRunning));
        }
        hosts.addService(service.name(), members);
    }

    /**
     * Starts a thread of a process that the run waits for. {@link Run#thread} starts one in the process of its caller.
     *
     * @return that caller
     */
    Task startAwaited(SimProcess process, String name, SimulatedThread.Body body) {
        return process.start("launcher", () -> run.thread(name, body));
    }

    /** Kills all processes for good. */
    void stop() {
        instances.forEach(instance -> instance.supervisor().stop());
        test.kill();
    }

    SimProcess startProcess(String name) {
        SimProcess process = scheduler.startProcess(name);
        process.setContextClassLoader(loader);
        return process;
    }

    /** Blocks the calling thread until a condition holds. */
    void await(BooleanSupplier condition) {
        run.await(condition, UNBOUNDED);
    }

    ApplicationLoader loader() {
        return loader;
    }

    RedisAddresses addresses() {
        return addresses;
    }

    SimProcess testProcess() {
        return test;
    }

    @Override
    public Run run() {
        return run;
    }

    @Override
    public List<Instance> all() {
        return List.copyOf(instances.subList(0, spec.main().count()));
    }

    @Override
    public Instance get(String name) {
        return instances.stream()
                .filter(instance -> instance.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "name=" + name + " is not an instance; the instances are " + spec.instanceNames()));
    }

    @Override
    public Instance any() {
        List<Instance> running = all().stream().filter(Instance::isRunning).toList();
        List<Instance> candidates = running.isEmpty() ? all() : running;
        return candidates.get(balancer.nextInt(candidates.size()));
    }

    @Override
    public void awaitRecovery() {
        long faultsEndMs =
                run.plan().steps().stream().mapToLong(this::endMs).max().orElse(0);
        if (faultsEndMs > run.nowMs()) {
            run.await(run::isOver, Duration.ofMillis(faultsEndMs - run.nowMs()));
        }
        long deadlineMs = run.nowMs() + RECOVERY_LIMIT.toMillis();
        for (String problem = findProblem(); problem != null; problem = findProblem()) {
            if (run.nowMs() >= deadlineMs) {
                throw new AssertionError(
                        "Timed out after " + Durations.format(RECOVERY_LIMIT) + " waiting for recovery: " + problem);
            }
            run.sleep(RECOVERY_POLL);
        }
    }

    /** Returns the first millisecond in which a step has certainly ended. */
    private long endMs(FaultStep step) {
        return step.at().plus(step.lasting()).toMillis() + 1;
    }

    private @Nullable String findProblem() {
        RedisDeployment deployment = run.deployment();
        for (ServerNode node : deployment.servers()) {
            if (!node.isRunning()) {
                return node + " is not running";
            }
        }
        Deployment internal = Handles.deployment(deployment);
        if (!internal.query(internal.topology()::isSettled)) { // as in Redis, a master can lose a replica for good
            return "the deployment has not converged";
        }
        return instances.stream()
                .filter(instance -> !instance.isRunning() && !instance.isHeldByTest())
                .map(instance -> instance.name() + " is not running")
                .findFirst()
                .orElse(null);
    }
}
