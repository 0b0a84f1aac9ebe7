package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.process.JdkThreads;
import io.clusterjar.agent.internal.rewrite.Hook;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.util.List;

/** The table of thread hooks. */
public final class ThreadRules {
    private static final String THREAD = "java/lang/Thread.";
    private static final String OBJECT = "java/lang/Object.";
    private static final String CONCURRENT = "java/util/concurrent/";
    private static final String LOCK_SUPPORT = CONCURRENT + "locks/LockSupport.";
    private static final String POOL = CONCURRENT + "ForkJoinPool";
    private static final String FUTURE = CONCURRENT + "CompletableFuture";
    private static final String TIME_UNIT = CONCURRENT + "TimeUnit";
    private static final String PIPED = "java/io/Piped*";
    private static final String HANDLER = "Ljava/lang/Thread$UncaughtExceptionHandler;";

    private ThreadRules() {}

    public static void register(Rules rules) {
        JdkThreads.link();
        lifecycle(rules);
        waits(rules);
        identity(rules);
        parking(rules);
        monitors(rules);
        pools(rules);
        unwinding(rules);
        SwallowedErrors.register(rules);
        JobHooks.register(rules);
    }

    private static void lifecycle(Rules rules) {
        Class<?> hooks = ThreadHooks.class;
        rules.skipIf(THREAD + "start()V", hooks, "start");
        rules.skipIf(THREAD + "start(Ljdk/internal/vm/ThreadContainer;)V", hooks, "start");
        rules.redirect(THREAD + "isVirtual()Z", hooks, "isVirtual")
                .alsoInJdk("java/net/Socket", "java/net/ServerSocket");
        rules.onEntry(THREAD + "setDaemon(Z)V", hooks, "checkDaemon");
        rules.skipIf(THREAD + "setPriority(I)V", hooks, "ignoresPriority");
        rules.onEntry(THREAD + "exit()V", hooks, "exit");
        rules.skipIf(THREAD + "interrupt()V", hooks, "interrupt");
        rules.replaceIf(THREAD + "isInterrupted()Z", hooks, "isInterruptPending", "isInterruptPending");
        rules.replaceIf(THREAD + "getState()Ljava/lang/Thread$State;", hooks, "isTask", "getState");
        rules.redirect(THREAD + "isAlive()Z", hooks, "isAlive").alsoInJdk("java/util/stream/Gatherers", PIPED);
        rules.skipIf(THREAD + "dispatchUncaughtException(Ljava/lang/Throwable;)V", hooks, "handleUncaught");
        rules.redirect(THREAD + "setDefaultUncaughtExceptionHandler(" + HANDLER + ")V", hooks, "setDefaultHandler");
        rules.redirect(THREAD + "getDefaultUncaughtExceptionHandler()" + HANDLER, hooks, "getDefaultHandler");
        rules.replaceIf(
                "java/lang/ThreadBuilders.newVirtualThread(Ljava/util/concurrent/Executor;Ljava/lang/String;"
                        + "ILjava/lang/Runnable;)Ljava/lang/Thread;",
                hooks,
                "isSimulated",
                "newVirtualThread");
    }

    private static void waits(Rules rules) {
        Class<?> hooks = WaitHooks.class;
        rules.redirect(THREAD + "sleep(J)V", hooks, "sleep");
        rules.redirect(THREAD + "sleep(JI)V", hooks, "sleep").alsoInJdk(TIME_UNIT);
        rules.redirect(THREAD + "sleep(Ljava/time/Duration;)V", hooks, "sleep");
        // The other overloads call the first one.
        rules.skipIf(THREAD + "join(J)V", hooks, "join");
        rules.redirect(THREAD + "join(JI)V", hooks, "joinPrecisely").alsoInJdk(TIME_UNIT);
        rules.replaceIf(THREAD + "join(Ljava/time/Duration;)Z", hooks, "isSimulated", "join");
        for (String parameters : List.of("()", "(J)")) {
            rules.replaceIf(
                    "java/lang/ref/ReferenceQueue.remove" + parameters + "Ljava/lang/ref/Reference;",
                    hooks,
                    "isSimulated",
                    "awaitReference");
        }
        rules.redirect(THREAD + "yield()V", hooks, "letOthersRun");
        rules.redirect(THREAD + "onSpinWait()V", hooks, "letOthersRun");
    }

    private static void identity(Rules rules) {
        Class<?> hooks = IdentityHooks.class;
        rules.redirect(THREAD + "getId()J", hooks, "threadId");
        rules.redirect(THREAD + "threadId()J", hooks, "threadId");
        rules.replaceIf(THREAD + "toString()Ljava/lang/String;", hooks, "isSimulated", "describe");
        rules.replaceIf(POOL + ".getAndAddPoolIds(I)I", hooks, "isSimulated", "nextForkJoinNumber");
        rules.replaceIf("java/lang/Thread$ThreadNumbering.next()I", hooks, "isSimulated", "nextThreadNumber");
        rules.replaceIf("java/util/Timer.serialNumber()I", hooks, "isSimulated", "nextTimerNumber");
        rules.redirect(CONCURRENT + "atomic/AtomicInteger.getAndIncrement()I", hooks, "nextFactoryNumber")
                .onlyInJdk(CONCURRENT + "Executors$DefaultThreadFactory");
    }

    private static void parking(Rules rules) {
        Class<?> hooks = ParkHooks.class;
        rules.skipIf(LOCK_SUPPORT + "park()V", hooks, "park");
        rules.skipIf(LOCK_SUPPORT + "park(Ljava/lang/Object;)V", hooks, "park");
        rules.skipIf(LOCK_SUPPORT + "parkNanos(J)V", hooks, "parkNanos");
        rules.skipIf(LOCK_SUPPORT + "parkNanos(Ljava/lang/Object;J)V", hooks, "parkNanos");
        rules.skipIf(LOCK_SUPPORT + "parkUntil(J)V", hooks, "parkUntil");
        rules.skipIf(LOCK_SUPPORT + "parkUntil(Ljava/lang/Object;J)V", hooks, "parkUntil");
        rules.skipIf(LOCK_SUPPORT + "unpark(Ljava/lang/Thread;)V", hooks, "unpark");
        rules.redirect("jdk/internal/misc/Unsafe.park(ZJ)V", hooks, "unsafePark")
                .onlyInJdk(POOL, CONCURRENT + "DelayScheduler");
        rules.redirect("jdk/internal/misc/Unsafe.unpark(Ljava/lang/Object;)V", hooks, "unsafeUnpark")
                .onlyInJdk(POOL, CONCURRENT + "DelayScheduler");
    }

    private static void monitors(Rules rules) {
        Class<?> hooks = MonitorHooks.class;
        rules.redirect(OBJECT + "wait()V", hooks, "await").alsoInJdk("java/util/TimerThread");
        rules.redirect(OBJECT + "wait(J)V", hooks, "await").alsoInJdk("java/util/TimerThread", PIPED);
        rules.redirect(OBJECT + "wait(JI)V", hooks, "await").alsoInJdk(TIME_UNIT);
        rules.redirect(OBJECT + "notify()V", hooks, "signal");
        rules.redirect(OBJECT + "notify()V", hooks, "signalTimer").onlyInJdk("java/util/Timer");
        rules.redirect(OBJECT + "notifyAll()V", hooks, "signalAll").alsoInJdk(PIPED);
        rules.redirect(THREAD + "holdsLock(Ljava/lang/Object;)Z", hooks, "holdsLock");
        Hook substitute = rules.hook(hooks, "substitute");
        Hook beforeEnter = rules.hook(hooks, "beforeEnter");
        rules.visitApplication((next, context) -> new MonitorVisitor(next, context, beforeEnter, substitute));
        // Callbacks block inside these monitors. Class loaders use the map too, so the hook must be linked first.
        MonitorHooks.beforeEnter(null);
        rules.visitJdk(
                (next, context) -> new MonitorVisitor(next, context, beforeEnter, substitute),
                CONCURRENT + "ConcurrentHashMap",
                "!" + CONCURRENT + "ConcurrentHashMap$*",
                "jdk/internal/lang/stable/StableValueImpl");
    }

    private static void pools(Rules rules) {
        Class<?> hooks = PoolHooks.class;
        String task = "L" + CONCURRENT + "ForkJoinTask;";
        String unit = "L" + TIME_UNIT + ";";
        String executor = "L" + CONCURRENT + "Executor;";
        String scheduled = "L" + CONCURRENT + "DelayScheduler$ScheduledForkJoinTask;";
        rules.replaceIf(POOL + ".externalSubmit(" + task + ")" + task, hooks, "isCommonPool", "submit");
        rules.replaceIf(POOL + ".poolSubmit(Z" + task + ")" + task, hooks, "isCommonPool", "submit");
        rules.replaceIf(
                POOL + ".scheduleDelayedTask(" + scheduled + ")" + scheduled, hooks, "isCommonPool", "schedule");
        rules.replaceIf(POOL + ".awaitQuiescence(J" + unit + ")Z", hooks, "isCommonPool", "awaitQuiescence");
        rules.replaceIf(POOL + ".isQuiescent()Z", hooks, "isCommonPool", "isQuiescent");
        rules.replaceIf(CONCURRENT + "ForkJoinTask.fork()" + task, hooks, "usesCommonPool", "fork");
        rules.replaceIf("java/util/stream/AbstractTask.getLeafTarget()I", hooks, "usesCommonPool", "leafTarget");
        rules.replaceIf(FUTURE + ".orTimeout(J" + unit + ")L" + FUTURE + ";", hooks, "isSimulated", "orTimeout");
        rules.replaceIf(
                FUTURE + ".completeOnTimeout(Ljava/lang/Object;J" + unit + ")L" + FUTURE + ";",
                hooks,
                "isSimulated",
                "completeOnTimeout");
        rules.redirect(FUTURE + ".delayedExecutor(J" + unit + ")" + executor, hooks, "delayedExecutor");
        rules.redirect(FUTURE + ".delayedExecutor(J" + unit + executor + ")" + executor, hooks, "delayedExecutor");
        rules.redirect(POOL + ".getCommonPoolParallelism()I", hooks, "processors");
        rules.redirect("java/lang/Runtime.availableProcessors()I", hooks, "processors");
        rules.redirect("java/lang/Runtime.availableProcessors()I", hooks, "processorsInJdk")
                .onlyInJdk(CONCURRENT + "Executors", POOL);
    }

    private static void unwinding(Rules rules) {
        Hook onCatch = rules.hook(ThreadHooks.class, "onCatch");
        Hook onLoop = rules.hook(ThreadHooks.class, "onLoop");
        rules.visitApplication((next, context) -> new UnwindVisitor(next, context, onCatch, onLoop));
        // These classes would pass the error to callbacks of the application.
        rules.visitJdk(
                (next, context) -> new UnwindVisitor(next, context, onCatch, null),
                FUTURE,
                "jdk/internal/net/http/HttpClientImpl$SelectorManager",
                CONCURRENT + "FutureTask",
                CONCURRENT + "ThreadPoolExecutor");
    }
}
