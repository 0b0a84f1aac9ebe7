package io.clusterjar.agent.internal.process;

import io.clusterjar.runtime.simthread.SimThread;

/** Formats stacks for failure messages. */
public final class Stacks {
    private static final int MAX_FRAMES = 60;

    private Stacks() {}

    /** Returns one line per frame, each after a line break. Omits the frames of the scheduler and of the stack dump. */
    public static String of(Thread thread) {
        StackTraceElement[] frames = thread.getStackTrace();
        int first = 0;
        for (int i = 0; i < frames.length; i++) {
            String type = frames[i].getClassName();
            if (type.startsWith("io.clusterjar.agent.internal.")) {
                first = i + 1;
            } else if (!type.startsWith("java.") && !type.startsWith("jdk.")) {
                break;
            }
        }
        StringBuilder out = new StringBuilder();
        for (int i = first; i < Math.min(frames.length, first + MAX_FRAMES); i++) {
            out.append("\n    at ").append(SimThread.text(frames[i]));
        }
        return out.toString();
    }
}
