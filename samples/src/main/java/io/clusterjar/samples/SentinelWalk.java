package io.clusterjar.samples;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import java.io.PrintStream;
import java.time.Duration;

/**
 * The fail-over of Redis' own documentation: three sentinels with a quorum of two lose sight of a master, agree, elect
 * one of themselves, and make a replica master. Every event is told when it happens, in virtual time.
 */
final class SentinelWalk {
    private static final long SEED = 1;
    private static final Duration DOWN_AFTER = Duration.ofSeconds(5);

    private SentinelWalk() {}

    /** Tells it; whether the replicas and the old master follow the new one at the end. */
    static boolean tell(PrintStream out) {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .replicas(2)
                .sentinels(3)
                .quorum(2)
                .downAfter(DOWN_AFTER)
                .startStepped(SEED)) {
            Story story = new Story(out, redis.clock());
            redis.listen((sentinel, event, message) -> story.say("%s  %s %s", sentinel, event, message));
            ClusterNode old = redis.masterNamed("mymaster");
            story.say("%s is master; it crashes", old);
            old.crash();
            ClusterNode next = redis.await().fastForward().masterOf("mymaster").isNot(old);
            story.say("clients that ask a sentinel are sent to %s", next);
            old.restart();
            redis.await().fastForward().converged();
            story.say("%s is back, and follows %s", old, next);
            return redis.replicasOf(next).size() == 2;
        }
    }
}
