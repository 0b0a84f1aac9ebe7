package io.clusterjar.simulation;

import io.clusterjar.RedisDeployment;
import io.clusterjar.Timeline;
import io.clusterjar.engine.util.TextHash;
import io.clusterjar.frameworks.DefaultRecording;
import io.clusterjar.internal.TimelineReports;
import io.clusterjar.internal.report.ReportText;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the timelines of failing seeds, named after the calling class, its method and the seed. */
final class TimelineFiles {
    private static final int MAX_MARK_CHARS = 300;

    private final SimulationSettings settings;
    private final CallSite callSite;

    /** The class and method that ran a simulation. */
    record CallSite(String type, String method) {
        /** Replaces characters that Windows forbids in file names. Constructors and Kotlin functions have them. */
        public CallSite {
            method = method.replaceAll("[<>:\"/\\\\|?*]", "_");
        }

        /** The method that called into {@link Simulation}. */
        public static CallSite ofCaller() {
            return StackWalker.getInstance()
                    .walk(frames -> frames.filter(frame -> !frame.getClassName().equals(Simulation.class.getName())
                                    && !frame.getClassName().equals(CallSite.class.getName()))
                            .findFirst()
                            .map(frame -> new CallSite(frame.getClassName(), withoutLambda(frame.getMethodName())))
                            .orElseGet(() -> new CallSite(Simulation.class.getName(), "run")));
        }

        /** The body of a lambda is named {@code lambda$method$0}. */
        private static String withoutLambda(String name) {
            String[] parts = name.split("\\$");
            return parts.length == 3 && parts[0].equals("lambda") ? parts[1] : name;
        }
    }

    TimelineFiles(SimulationSettings settings, CallSite callSite) {
        this.settings = settings;
        this.callSite = callSite;
    }

    /**
     * Repeats a failing run and writes its timeline.
     *
     * @param errors collects any exceptions
     * @return lines for the failure message; empty if timeline files are disabled
     */
    String write(SeedResult failure, List<Throwable> errors) {
        if (!TimelineReports.isEnabled()) {
            return "";
        }
        try {
            StringBuilder out = new StringBuilder();
            Path page = timelineOf(settings, failure, out)
                    .writeTo(TimelineReports.baseOf(callSite.type(), fileName(failure)));
            TimelineReports.filesOf(page)
                    .forEach(file -> out.append("timeline: ").append(file).append('\n'));
            return out.toString();
        } catch (UncheckedIOException e) {
            errors.add(e);
            return "timeline: could not be written: " + e.getMessage() + "\n";
        } catch (RuntimeException | Error e) {
            errors.add(e);
            return "timeline: the run could not be repeated: " + e + "\n";
        }
    }

    /** Returns a name that depends only on the run's inputs, so that a repeated test overwrites its files. */
    private String fileName(SeedResult failure) {
        ReplayLine line = ReplayLine.parse(failure.replayLine());
        String inputs =
                line.spec() + " " + line.seed() + " " + line.duration() + " " + line.size() + " " + line.planHash();
        String hash = TextHash.hex(TextHash.of(inputs)).substring(0, 8);
        return callSite.method() + "-seed-" + failure.seed() + "-" + hash;
    }

    /**
     * Repeats a run and returns its timeline, with any violation marked at the end.
     *
     * @param remarks receives a line if the repeated run differs from the original
     */
    static Timeline timelineOf(SimulationSettings settings, SeedResult original, StringBuilder remarks) {
        SeedRun run = SeedRun.start(settings, original.seed(), original.plan(), null);
        try (RedisDeployment deployment = run.deployment()) {
            if (DefaultRecording.isEnabled(null)) {
                DefaultRecording.enable(deployment);
            }
            SeedResult repeated = run.play(settings.workload);
            Timeline timeline = deployment.timeline();
            repeated.violation()
                    .ifPresent(
                            violation -> timeline.violation(ReportText.truncate(violation.toString(), MAX_MARK_CHARS)));
            if (repeated.traceHash() != original.traceHash()) {
                String remark = "the seed " + (repeated.passed() ? "passed" : "behaved differently")
                        + " when repeated: the test is nondeterministic; check for the system clock, unseeded"
                        + " randomness or state left by an earlier run";
                timeline.note(remark);
                remarks.append(remark).append('\n');
            }
            return timeline;
        }
    }
}
