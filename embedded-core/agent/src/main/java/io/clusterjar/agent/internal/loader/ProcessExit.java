package io.clusterjar.agent.internal.loader;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.internal.simulation.app.AppInstance;
import java.util.ArrayList;
import java.util.List;

/**
 * The shutdown hooks of one process. {@code System.exit} runs them and ends only that process, which is then restarted
 * like any instance that has exited. A kill does not run them.
 */
public final class ProcessExit {
    private final List<Thread> hooks = new ArrayList<>();
    private boolean exiting;

    private ProcessExit() {}

    /** Registers the rules. The JDK's own shutdown hooks remain those of the JVM. */
    public static void register(Rules rules) {
        rules.onEntry("java/lang/Runtime.exit(I)V", ProcessExit.class, "exit");
        rules.onEntry("java/lang/Runtime.halt(I)V", ProcessExit.class, "halt");
        rules.redirect("java/lang/Runtime.addShutdownHook(Ljava/lang/Thread;)V", ProcessExit.class, "addHook");
        rules.redirect("java/lang/Runtime.removeShutdownHook(Ljava/lang/Thread;)Z", ProcessExit.class, "removeHook");
    }

    /** Drops the hook of a library's static initializer, which belongs to no process and would retain the loader. */
    public static void addHook(Runtime runtime, Thread hook) {
        Task task = Task.current();
        if (task != null) {
            List<Thread> hooks = of(task).modifiableHooks();
            if (hook.isAlive() || hooks.contains(hook)) {
                throw new IllegalArgumentException("Hook already running or registered");
            }
            hooks.add(hook);
        }
    }

    public static boolean removeHook(Runtime runtime, Thread hook) {
        Task task = Task.current();
        return task != null && of(task).modifiableHooks().remove(hook);
    }

    /** Returns only on a thread that is not simulated. */
    public static void exit(Runtime runtime, int status) {
        Task task = Task.running();
        if (task != null) {
            AppInstance instance = instance(task, status);
            of(task).runHooks(task);
            end(task, instance, status);
        }
    }

    /** Returns only on a thread that is not simulated. */
    public static void halt(Runtime runtime, int status) {
        Task task = Task.running();
        if (task != null) {
            end(task, instance(task, status), status);
        }
    }

    private static ProcessExit of(Task task) {
        return task.process().attachment(ProcessExit.class, _ -> new ProcessExit());
    }

    private static AppInstance instance(Task task, int status) {
        task.throwIfKilled();
        SimProcess process = task.process();
        if (!task.isOutside()) {
            for (AppInstance instance :
                    AppWorkload.instancesOf(process.scheduler().run()).all()) {
                if (instance.name().equals(process.name())) {
                    return instance;
                }
            }
        }
        throw task.fail("tried to exit the JVM with status " + status + ". Only an application instance can exit");
    }

    private static void end(Task task, AppInstance instance, int status) {
        Task.leave();
        try {
            instance.exited("Exited with status " + status);
            task.process().kill();
        } finally {
            Task.reenter(task);
        }
        task.throwIfKilled();
    }

    private List<Thread> modifiableHooks() {
        if (exiting) {
            throw new IllegalStateException("Shutdown in progress");
        }
        return hooks;
    }

    private void runHooks(Task task) {
        // As in a JVM, a second call blocks until the first has ended the process.
        while (exiting) {
            Thread.interrupted();
            task.sleep(Task.NEVER);
        }
        exiting = true;
        hooks.forEach(Thread::start);
        for (Thread hook : hooks) {
            Task running = Task.of(hook);
            while (running != null && !running.isDone()) {
                Thread.interrupted();
                task.awaitEnd(running, Task.NEVER);
            }
        }
    }
}
