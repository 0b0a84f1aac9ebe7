package io.clusterjar.agent.internal.thread;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.access.simulation.RunEvidence;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Hook;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.internal.report.ReportText;
import io.clusterjar.internal.simulation.app.AppCall;
import io.clusterjar.internal.simulation.app.AppCalls;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SanityCheck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Hooks for {@link SanityCheck#JOBS}, in the periodic tasks of the JDK's executors and in Spring's scheduled tasks. A
 * job that throws must also return at some time, and do so after each kind of call that had fetched data before the
 * exception. Its idle runs, which fetch nothing, thus do not excuse it.
 */
public final class JobHooks {
    private static final String SPRING = "org/springframework/scheduling/support/";
    private static final int MAX_CALLS = 1_000;
    private static final int MAX_KEPT = 100;

    /** One run of a job. */
    private static final class Job implements Consumer<AppCall> {
        final Task task;
        final List<AppCall> calls = new ArrayList<>();
        String name;

        Job(Task task, String name) {
            this.task = task;
            this.name = name;
        }

        /** Keeps every call of the instance, because a client library assigns its thread only with the reply. */
        @Override
        public void accept(AppCall call) {
            if (calls.size() < MAX_CALLS && call.client().equals(task.process().name())) {
                calls.add(call);
            }
        }

        List<AppCall> ownCalls() {
            return calls.stream()
                    .filter(call -> call.thread().equals(task.label()))
                    .toList();
        }

        /** Returns the job itself, and the job with each kind of work. */
        List<String> subjects() {
            Stream<String> work = ownCalls().stream().map(AppCall::fetchVerb).filter(Objects::nonNull);
            return Stream.concat(Stream.of(""), work)
                    .map(verb -> name + " " + verb)
                    .toList();
        }
    }

    /** The jobs that are running in one process. */
    private static final class Running implements SimProcess.Resource {
        final List<Job> jobs = new ArrayList<>();

        @Override
        public void onKill() {
            jobs.forEach(job -> callsOf(job.task).removeObserver(job));
        }
    }

    private record Thrown(Throwable failure, List<String> subjects) {}

    /** The last exceptions of a run's jobs. */
    private static final class Stopped {
        final Deque<Thrown> recent = new ArrayDeque<>();

        static Stopped of(Run run) {
            return run.shared(Stopped.class, Stopped::new);
        }

        void add(Throwable failure, List<String> subjects) {
            if (recent.size() == MAX_KEPT) {
                recent.remove();
            }
            recent.add(new Thrown(failure, subjects));
        }
    }

    private JobHooks() {}

    static void register(Rules rules) {
        Class<?> hooks = JobHooks.class;
        rules.onEntry("java/util/concurrent/FutureTask.runAndReset()Z", hooks, "onPeriodicStart");
        rules.onReturn("java/util/concurrent/FutureTask.runAndReset()Z", hooks, "onReturned");
        rules.onEntry(SPRING + "DelegatingErrorHandlingRunnable.run()V", hooks, "onSpringStart");
        rules.onReturn(SPRING + "DelegatingErrorHandlingRunnable.run()V", hooks, "onReturned");
        rules.onEntry(SPRING + "ScheduledMethodRunnable.run()V", hooks, "onScheduledMethod");
        Hook onThrown = rules.hook(hooks, "onThrown");
        rules.visitLibrary((next, context) -> context.name().equals(SPRING + "DelegatingErrorHandlingRunnable")
                ? new HandlerVisitor(next, onThrown)
                : next);
    }

    private static AppCalls callsOf(Task task) {
        return AppWorkload.instancesOf(task.process().scheduler().run()).calls();
    }

    private static List<Job> jobsOf(Task task) {
        return task.process().attachment(Running.class, _ -> new Running()).jobs;
    }

    public static void onPeriodicStart(Object future) {
        if (Task.current() != null) {
            Object body = JdkTasks.bodyOf(future);
            begin(body == null ? "" : body.getClass().getName());
        }
    }

    public static void onSpringStart() {
        if (Task.current() != null) {
            begin("of Spring's scheduler");
        }
    }

    public static void onScheduledMethod(Object method) {
        Task task = Task.leave();
        try {
            for (Job job : task == null ? List.<Job>of() : jobsOf(task)) {
                job.name = job.task.equals(task) ? method.toString() : job.name;
            }
        } finally {
            Task.reenter(task);
        }
    }

    /** Replaces a job that only wraps this one. */
    private static void begin(String name) {
        Task task = Objects.requireNonNull(Task.leave());
        try {
            var _ = take(task);
            int lambda = name.indexOf("$$Lambda");
            Job job = new Job(task, lambda < 0 ? name : "in " + name.substring(0, lambda));
            jobsOf(task).add(job);
            callsOf(task).addObserver(job);
        } finally {
            Task.reenter(task);
        }
    }

    private static @Nullable Job take(Task task) {
        for (Job job : jobsOf(task)) {
            if (job.task.equals(task)) {
                jobsOf(task).remove(job);
                callsOf(task).removeObserver(job);
                return job;
            }
        }
        return null;
    }

    public static void onReturned() {
        Task task = Task.leave();
        try {
            Job job = task == null ? null : take(task);
            if (job != null) {
                RunEvidence evidence =
                        RunEvidence.of(job.task.process().scheduler().run());
                job.subjects().forEach(subject -> evidence.confirm(SanityCheck.JOBS, subject));
            }
        } finally {
            Task.reenter(task);
        }
    }

    public static void onThrown(Throwable failure) {
        Task task = Task.leave();
        try {
            Job job = task == null ? null : take(task);
            if (job == null) {
                return;
            }
            SwallowedErrors.onLogged(job, failure);
            Run run = job.task.process().scheduler().run();
            if (failure instanceof Exception
                    && !job.task.isKilled()
                    && !isCancellation(failure)
                    && !mayBeCausedByFault(job)) {
                StackTraceElement[] frames = failure.getStackTrace();
                String message = ReportText.escape("The scheduled job " + job.name + " threw whenever it had work, also"
                        + " without a fault: " + failure + (frames.length == 0 ? "" : " at " + frames[0]));
                Stopped.of(run).add(failure, job.subjects());
                for (String subject : job.subjects()) {
                    RunEvidence.of(run).expect(SanityCheck.JOBS, subject, message + ". Correct the job or its set-up.");
                }
            }
        } finally {
            Task.reenter(task);
        }
    }

    private static boolean isCancellation(Throwable failure) {
        return Thread.currentThread().isInterrupted()
                || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_KEPT)
                        .anyMatch(cause ->
                                cause instanceof InterruptedException || cause instanceof CancellationException);
    }

    /** Excuses a job whose exception the application has retrieved from its future. */
    static void onRetrieved(Run run, Throwable failure) {
        for (Thrown each : Stopped.of(run).recent) {
            if (each.failure().equals(failure)) {
                each.subjects().forEach(subject -> RunEvidence.of(run).confirm(SanityCheck.JOBS, subject));
            }
        }
    }

    /** A client can fail long after a fault has ended, but not if all of its calls succeed. */
    private static boolean mayBeCausedByFault(Job job) {
        List<AppCall> calls = job.ownCalls();
        return callsOf(job.task).isAnyFaultInEffect()
                || (callsOf(job.task).hasHadFault()
                        && (calls.isEmpty() || !calls.stream().allMatch(AppCall::hasSucceeded)));
    }

    /** Passes the argument of each call of Spring's {@code ErrorHandler} to a hook. */
    private static final class HandlerVisitor extends ClassVisitor {
        private final Hook hook;

        HandlerVisitor(ClassVisitor next, Hook hook) {
            super(Opcodes.ASM9, next);
            this.hook = hook;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            return new MethodVisitor(api, super.visitMethod(access, name, descriptor, generic, thrown)) {
                @Override
                public void visitMethodInsn(int opcode, String owner, String method, String type, boolean isInterface) {
                    if (method.equals("handleError")) {
                        super.visitInsn(Opcodes.DUP);
                        hook.emit(mv, false);
                    }
                    super.visitMethodInsn(opcode, owner, method, type, isInterface);
                }
            };
        }
    }
}
