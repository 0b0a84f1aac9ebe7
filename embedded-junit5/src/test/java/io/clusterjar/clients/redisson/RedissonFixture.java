package io.clusterjar.clients.redisson;

import io.clusterjar.RedisDeployment;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.redisson.api.RedissonClient;

/** The deployment and client that the Redisson tests run against. */
interface RedissonFixture {
    /** Returns the client, which the tests of a class may share. */
    RedissonClient redisson();

    RedisDeployment redis();

    /** Starts a task on a new thread, which Redisson treats as a different lock owner. */
    static <T> FutureTask<T> startInOtherThread(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "somebody-else");
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    /** Runs a task on a new thread and waits for its result. */
    default <T> T callInOtherThread(Callable<T> work) {
        return redis().await().resultOf(startInOtherThread(work));
    }
}
