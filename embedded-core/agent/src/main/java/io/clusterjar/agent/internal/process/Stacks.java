package io.clusterjar.agent.internal.process;

import io.clusterjar.runtime.simthread.SimThread;
import java.util.Objects;

/** Formats stacks for failure messages. */
public final class Stacks {
    private static final int MAX_FRAMES = 60;

    private Stacks() {}

    /** Returns one line per frame, each after a line break. Omits the frames of hooks and of the scheduler. */
    public static String of(Thread thread) {
        StackTraceElement[] frames = thread.getStackTrace();
        int top = 0;
        while (top < frames.length && !isApplication(frames[top])) {
            top++;
        }
        top = top == frames.length ? 0 : top;
        while (top > 0 && !isAgent(frames[top - 1])) {
            top--;
        }
        StringBuilder out = new StringBuilder();
        int count = 0;
        for (int i = top; i < frames.length && count < MAX_FRAMES; i++) {
            if (!isAgent(frames[i])) {
                out.append("\n    at ").append(SimThread.text(frames[i]));
                count++;
            }
        }
        return out.toString();
    }

    /** Returns the topmost frame outside the JDK and the agent. */
    static String location(Thread thread) {
        for (StackTraceElement frame : thread.getStackTrace()) {
            if (isApplication(frame)
                    && !frame.getClassName().startsWith("io.clusterjar.runtime.")
                    && !frame.getClassName().startsWith("io.clusterjar.simulation.")) {
                return SimThread.text(frame);
            }
        }
        return "its entry point";
    }

    private static boolean isApplication(StackTraceElement frame) {
        String type = frame.getClassName();
        return !type.startsWith("java.") && !type.startsWith("jdk.") && !type.startsWith("sun.") && !isAgent(frame);
    }

    /** Returns true for a frame of the agent, or of the JVM's adapters for lambdas and method handles. */
    private static boolean isAgent(StackTraceElement frame) {
        String type = frame.getClassName();
        ClassLoader loader = Stacks.class.getClassLoader();
        return type.equals("java.lang.ClusterjarBridge")
                || type.contains("/")
                || (type.startsWith("io.clusterjar.agent.internal.")
                        && Objects.equals(frame.getClassLoaderName(), loader.getName()));
    }

    /** Returns a sentence about a thread, followed by its stack. Any thread may call this method. */
    public static String describe(Task task, String predicate) {
        return "Thread " + task.label() + " of " + task.process().name() + " " + predicate + of(task.thread());
    }
}
