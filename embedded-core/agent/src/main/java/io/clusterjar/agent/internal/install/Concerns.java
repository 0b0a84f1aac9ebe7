package io.clusterjar.agent.internal.install;

import io.clusterjar.agent.internal.dns.CacheProperties;
import io.clusterjar.agent.internal.entropy.EntropyRules;
import io.clusterjar.agent.internal.jdbc.JdbcHooks;
import io.clusterjar.agent.internal.loader.ApplicationLogs;
import io.clusterjar.agent.internal.loader.Finalizers;
import io.clusterjar.agent.internal.loader.GeneratedClasses;
import io.clusterjar.agent.internal.loader.Outside;
import io.clusterjar.agent.internal.loader.ProcessExit;
import io.clusterjar.agent.internal.loader.RegionalDefaults;
import io.clusterjar.agent.internal.loader.SpringCaches;
import io.clusterjar.agent.internal.loader.SystemProperties;
import io.clusterjar.agent.internal.loader.SystemServices;
import io.clusterjar.agent.internal.net.NetworkRules;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.agent.internal.statics.StaticsVisitor;
import io.clusterjar.agent.internal.thread.ThreadRules;
import io.clusterjar.agent.internal.time.TimeHooks;

/** The list of everything that registers rules. Class visitors run in this order. */
final class Concerns {
    private Concerns() {}

    static Rules rules() {
        Rules rules = new Rules();

        // Time, while static initializers still have their name
        TimeHooks.register(rules);

        // Static fields
        StaticsVisitor.register(rules);
        GeneratedClasses.register(rules);

        // Threads and monitors
        ThreadRules.register(rules);

        // Randomness and identity hashes
        EntropyRules.register(rules);

        // Network
        NetworkRules.register(rules);
        CacheProperties.register(rules);

        // Databases
        JdbcHooks.register(rules);

        // System properties, exit and static initializers
        SystemProperties.register(rules);
        RegionalDefaults.register(rules);
        ProcessExit.register(rules);
        Finalizers.register(rules);
        Outside.register(rules);

        // Services
        SystemServices.register(rules);

        // The same redirects through reflection
        ReflectiveCalls.register(rules);

        // Quiet and fast starts
        ApplicationLogs.register(rules);
        SpringCaches.register(rules);

        return rules;
    }
}
