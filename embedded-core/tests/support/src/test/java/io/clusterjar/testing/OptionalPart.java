package io.clusterjar.testing;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/**
 * An artifact that depends on the JDK's internals. If it refuses a JDK that is newer than the tested ones, its tests
 * are skipped. On any other JDK they run, so a refusal fails the build.
 *
 * @param checkClass the class with the part's own check, on which this module cannot depend
 * @param checkMethod a static method without parameters that throws the refusal
 * @param refusalStart the start of the refusal's message
 */
public record OptionalPart(int newestTestedJdk, String checkClass, String checkMethod, String refusalStart) {
    public static final OptionalPart AGENT = new OptionalPart(
            27,
            "io.clusterjar.agent.internal.install.Installation",
            "install",
            "clusterjar-agent cannot simulate applications on");
    public static final OptionalPart CHRONICLE = new OptionalPart(
            25, "io.clusterjar.chronicle.internal.JvmFlags", "checkJdk", "Chronicle storage does not work on");

    /** Skips the calling test if the part refuses an untested JDK. For tests that use the part in another JVM. */
    public void assumeAvailable() {
        skipReason().ifPresent(Assumptions::abort);
    }

    /** Runs the part's check on an untested JDK. Returns empty if it passes, or the part is not on the class path. */
    Optional<String> skipReason() {
        if (isTestedJdk() || getClass().getResource("/" + checkClass.replace('.', '/') + ".class") == null) {
            return Optional.empty();
        }
        try {
            Method check = Class.forName(checkClass).getDeclaredMethod(checkMethod);
            check.setAccessible(true);
            check.invoke(null);
            return Optional.empty();
        } catch (InvocationTargetException e) {
            return skipReason(e); // The tests that use the part report any other failure.
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot call " + checkClass + "." + checkMethod, e);
        }
    }

    /** Returns the reason in the form that {@code TestSummary} reads, if a refusal of an untested JDK is the cause. */
    Optional<String> skipReason(Throwable failure) {
        for (Throwable cause = failure; cause != null && !isTestedJdk(); cause = cause.getCause()) {
            if (String.valueOf(cause.getMessage()).startsWith(refusalStart)) {
                return Optional.of("Untested JDK: " + cause.getMessage());
            }
        }
        return Optional.empty();
    }

    private boolean isTestedJdk() {
        return Runtime.version().feature() <= newestTestedJdk;
    }
}
