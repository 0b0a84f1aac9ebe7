package io.clusterjar.samples;

import io.clusterjar.Timeline;
import io.clusterjar.cli.support.Context;
import java.nio.file.Path;

/** The demo commands of the samples jar. Each runs {@code clusterjar demo} and returns its exit status. */
record ToolDemos(Context context) {
    /** Runs a demo without writing a timeline. */
    int run(String demo) {
        return io.clusterjar.cli.Main.run(context, "demo", demo, "--no-timeline");
    }

    /** Runs the split brain with and without {@code min-replicas-to-write}. */
    int splitBrain() {
        int status = timeline(Timeline.reportDirectory().resolve("split-brain").toString());
        context.out().println();
        return Math.max(status, run("split-brain-min-replicas"));
    }

    /** Runs the split brain, and writes {@code base.html} and {@code base.jsonl}. An extension in the base is ignored. */
    int timeline(String base) {
        Path page = Path.of(base.replaceFirst("\\.(html|jsonl)$", "") + ".html");
        return io.clusterjar.cli.Main.run(context, "demo", "split-brain", "--output=" + page, "--jsonl");
    }
}
