package io.clusterjar.check;

import io.clusterjar.internal.deployment.DeploymentTopology;
import io.clusterjar.internal.deployment.Server;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Sentinel invariants. */
final class SentinelInvariants {
    private SentinelInvariants() {}

    /** One epoch of one monitored master. */
    record Term(String master, long epoch) {}

    /** One sentinel's vote in a term. */
    private record Ballot(String sentinel, String master, long epoch) {}

    static final class OneVote implements Invariant.Watch, ClusterListener {
        static final String NAME = "one-leader-vote-per-epoch";

        private final Map<Ballot, String> votes = new LinkedHashMap<>();

        OneVote(Scene scene) {
            scene.listen(this);
        }

        @Override
        public void onLeaderVote(String node, String master, String leaderId, long epoch) {
            String previous = votes.put(new Ballot(node, master, epoch), leaderId);
            if (previous != null && !previous.equals(leaderId)) {
                throw new InvariantViolation(
                        NAME,
                        node + " voted twice in epoch " + epoch + " of " + master + ": for " + previous + " and for "
                                + leaderId);
            }
        }
    }

    /** Tracks the terms of forced failovers, which have no election. */
    abstract static class ForcedFailoverWatch implements Invariant.Watch, ClusterListener {
        private final Set<Term> forced = new LinkedHashSet<>();

        @Override
        public void onLeader(String node, String master, long epoch, boolean isForced) {
            if (isForced) {
                forced.add(new Term(master, epoch));
            }
        }

        boolean wasForced(Term term) {
            return forced.contains(term);
        }
    }

    static final class OneLeader extends ForcedFailoverWatch {
        static final String NAME = "one-leader-per-epoch";

        private final Map<Term, String> leaders = new LinkedHashMap<>();

        OneLeader(Scene scene) {
            scene.listen(this);
        }

        @Override
        public void onLeader(String node, String master, long epoch, boolean isForced) {
            super.onLeader(node, master, epoch, isForced);
            Term term = new Term(master, epoch);
            String previous = leaders.put(term, node);
            if (previous != null && !previous.equals(node) && !wasForced(term)) {
                throw new InvariantViolation(
                        NAME, "epoch " + epoch + " of " + master + " has two leaders: " + previous + " and " + node);
            }
        }
    }

    static final class OnePromotion extends ForcedFailoverWatch {
        static final String NAME = "one-promotion-per-epoch";

        private final Map<Term, String> promoted = new LinkedHashMap<>();

        OnePromotion(Scene scene) {
            scene.listen(this);
        }

        @Override
        public void onPromoted(String node, String master, String address, long epoch) {
            Term term = new Term(master, epoch);
            String previous = promoted.put(term, address);
            if (previous != null && !previous.equals(address) && !wasForced(term)) {
                throw new InvariantViolation(
                        NAME,
                        "epoch " + epoch + " of " + master + " promoted two replicas: " + previous + " and " + address);
            }
        }
    }

    static final class NoneSuperseded implements Invariant.Watch, ClusterListener {
        static final String NAME = "no-failover-is-overtaken";

        /** A replica that a sentinel promoted, with the epoch. */
        private record Promotion(String sentinel, String address, long epoch) {
            boolean isBy(String leader, String promoted) {
                return sentinel.equals(leader) && address.equals(promoted);
            }
        }

        private final Map<Term, Promotion> promotions = new LinkedHashMap<>();

        NoneSuperseded(Scene scene) {
            scene.listen(this);
        }

        @Override
        public void onPromoted(String node, String master, String address, long epoch) {
            promotions.put(new Term(master, epoch), new Promotion(node, address, epoch));
        }

        @Override
        public void onMasterSwitched(String node, String master, String address, long epoch) {
            Promotion newer = promotions.get(new Term(master, epoch));
            if (newer == null || newer.address().equals(address)) {
                return;
            }
            promotions.forEach((term, older) -> {
                if (term.master().equals(master) && older.epoch() < epoch && older.isBy(node, address)) {
                    throw new InvariantViolation(
                            NAME,
                            node + " completed its failover of epoch " + older.epoch() + " and announced " + address
                                    + " as " + master + " with epoch " + epoch + ", which had promoted "
                                    + newer.address());
                }
            });
        }
    }

    static final class MonotonicConfigEpochs implements Invariant.Watch, ClusterListener {
        static final String NAME = "configurations-never-step-back";

        private record MonitoredKey(String sentinel, String master) {}

        private final Map<MonitoredKey, Long> epochs = new LinkedHashMap<>();
        private final Set<String> unsaved = new LinkedHashSet<>();

        MonotonicConfigEpochs(Scene scene) {
            scene.listen(this);
        }

        /** As in Redis, a sentinel that could not save its configuration may restart with an older one. */
        @Override
        public void onEvent(String node, String event) {
            if (event.equals("config-not-saved")) {
                unsaved.add(node);
            } else if (event.equals("started") && unsaved.remove(node)) {
                epochs.keySet().removeIf(key -> key.sentinel.equals(node));
            }
        }

        @Override
        public void onMasterSwitched(String node, String master, String address, long epoch) {
            Long previous = epochs.put(new MonitoredKey(node, master), epoch);
            if (previous != null && previous >= epoch) {
                throw new InvariantViolation(
                        NAME,
                        node + " switched " + master + " to " + address + " with epoch " + epoch
                                + ", but already had epoch " + previous);
            }
        }
    }

    static final class Agreement implements Invariant.Watch {
        static final String NAME = "sentinels-agree-at-the-end";

        private final Scene scene;

        Agreement(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void atEnd() {
            DeploymentTopology topology = LiveNode.deploymentOf(scene).topology();
            topology.masterNames().forEach(name -> check(topology, name));
        }

        private static void check(DeploymentTopology topology, String name) {
            Server master = topology.masterNamed(name);
            for (Server sentinel : topology.sentinels()) {
                Server reported = sentinel.sentinel().masterNamed(name).orElse(null);
                if (reported != master) {
                    throw new InvariantViolation(
                            NAME,
                            sentinel.name() + " reports " + (reported == null ? "no node" : reported) + " as master of "
                                    + name + ", but other sentinels report " + master);
                }
            }
            if (!master.isMaster()) {
                throw new InvariantViolation(NAME, master + " is reported as master of " + name + ", but is a replica");
            }
        }
    }
}
