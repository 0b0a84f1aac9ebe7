package io.clusterjar.engine.site.rules;

import static io.clusterjar.engine.site.rules.Values.ids;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.site.rules.Answer.Follow;
import io.clusterjar.engine.site.rules.CopyStatus.State;
import io.clusterjar.engine.site.rules.ModelEvent.Accepted;
import io.clusterjar.engine.site.rules.ModelEvent.Announce;
import io.clusterjar.engine.site.rules.ModelEvent.Append;
import io.clusterjar.engine.site.rules.ModelEvent.Change;
import io.clusterjar.engine.site.rules.ModelEvent.Connect;
import io.clusterjar.engine.site.rules.ModelEvent.Continue;
import io.clusterjar.engine.site.rules.ModelEvent.FullResync;
import io.clusterjar.engine.site.rules.ModelEvent.Local;
import io.clusterjar.engine.site.rules.ModelEvent.Lose;
import io.clusterjar.engine.site.rules.ModelEvent.Message;
import io.clusterjar.engine.site.rules.ModelEvent.Open;
import io.clusterjar.engine.site.rules.ModelEvent.Psync;
import io.clusterjar.engine.site.rules.ModelEvent.Resync;
import io.clusterjar.engine.site.rules.ModelEvent.Snapshot;
import io.clusterjar.engine.site.rules.ModelEvent.Stand;
import io.clusterjar.engine.site.rules.ModelEvent.Write;
import io.clusterjar.engine.site.rules.ModelHistory.Fact;
import io.clusterjar.engine.site.rules.ModelHistory.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The production rules of one copy, driven as {@code SiteGuard} drives them, over a model of the disk and the stream.
 * An offset counts writes. The backlog holds only writes, and a replica acknowledges after each message and fsync.
 */
final class ModelNode implements Copy.Storage, MasterRules.Feed {
    private static final int NOBODY = -1;

    private enum Link {
        OPEN,
        ADMITTED,
        ACCEPTED,
        STREAMING
    }

    // The outputs of the last event. Transient fields are no part of the fingerprint.
    final transient List<Message> sent = new ArrayList<>();
    final transient List<Fact> facts = new ArrayList<>();

    private final transient Predicate<InjectedBug> bugs;
    private final int index;
    private final Map<Integer, Link> links = new TreeMap<>();
    private List<String> lost = List.of();

    private String storedData = "";
    private CopyPosition storedPosition;
    private Ballot storedPromise = Ballot.NONE;

    private Copy copy;
    private MasterRules master;
    private ReplicaRules replica;
    private String data;
    private int upstream;
    private Resync resync;
    private boolean streaming;

    ModelNode(int index, Predicate<InjectedBug> bugs) {
        this.index = index;
        this.bugs = bugs;
        restart();
    }

    static String idOf(int index) {
        return Character.toString('a' + index);
    }

    boolean hasPosition() {
        return copy.position() != null;
    }

    boolean offersTerm() {
        return !master.ballot().equals(Ballot.NONE);
    }

    boolean isActive() {
        return master.isActive();
    }

    /** Returns one bit for each peer to which this node has an open connection. */
    int peers() {
        int peers = upstream == NOBODY ? 0 : 1 << upstream;
        for (int peer : links.keySet()) {
            peers |= 1 << peer;
        }
        return peers;
    }

    /** Handles an event. Returns false if it is not possible in this state, which is then undefined. */
    boolean handle(ModelEvent event) {
        sent.clear();
        facts.clear();
        if (lost.contains(idOf(index)) || !dispatch(event)) {
            return false;
        }
        master.tryToBegin();
        master.advance();
        if (streaming) {
            Ballot term = replica.ackedTerm();
            send(upstream, new Ack(term, offset(), fsyncedOffset()));
        }
        return true;
    }

    /** Adds what the rules would answer to clients now to the facts. */
    void observe() {
        for (int offset = 1; offset <= data.length(); offset++) {
            if (master.isConfirmed(offset) || master.isCommitted(offset)) {
                facts.add(new Fact(Kind.CONFIRMED, master.ballot(), data.substring(0, offset)));
            }
            if (master.isAcknowledged(offset)) {
                facts.add(new Fact(Kind.ACKNOWLEDGED, master.ballot(), data.substring(0, offset)));
            }
        }
    }

    private boolean dispatch(ModelEvent event) {
        switch (event) {
            case Message message -> {
                if (message.from() == upstream) {
                    onMasterMessage(message.body());
                } else {
                    onReplicaMessage(message.from(), message.body());
                }
            }
            case Stand stand -> {
                linkTo(NOBODY, Resync.PARTIAL);
                master.propose(idOf(index), stand.epoch());
                return offersTerm();
            }
            case Write write -> {
                Append append = new Append(Character.forDigit(write.number(), 10));
                apply(append);
                broadcast(append);
                facts.add(new Fact(Kind.WRITTEN, master.ballot(), data));
            }
            case Change change -> {
                List<String> members = ids(change.members());
                return !copy.term().members().equals(members) && master.changeMembers(master.ballot(), members);
            }
            case Connect connect -> {
                master.reset();
                links.remove(connect.master());
                linkTo(connect.master(), connect.resync());
                replica.onConnecting();
            }
            case Open open -> {
                master.onClosed(open.replica());
                links.put(open.replica(), Link.OPEN);
                send(open.replica(), master.status(isActive() ? State.ACTIVE : State.WAITING, false, 0));
            }
            case Lose lose -> onLost(lose.node());
            case Local.CRASH -> restart();
            case Local.FSYNC -> {
                return fsync();
            }
        }
        return true;
    }

    private void restart() {
        copy = new Copy(this);
        copy.load(storedPosition, storedPromise);
        master = new MasterRules(copy, this, 3, bugs);
        master.setLost(lost);
        replica = new ReplicaRules(copy, bugs);
        data = storedData;
        links.clear();
        linkTo(NOBODY, Resync.PARTIAL);
    }

    /** A node without its disk never returns under its ID. The joining copy is its replacement. */
    private void onLost(int node) {
        lost = List.of(idOf(node));
        master.setLost(lost);
        if (node == index) {
            storedData = "";
            storedPosition = null;
            storedPromise = Ballot.NONE;
            restart();
        }
    }

    private void linkTo(int node, Resync wanted) {
        upstream = node;
        resync = wanted;
        streaming = false;
    }

    private void onMasterMessage(Record body) {
        switch (body) {
            case CopyStatus offer -> {
                if (replica.onOffer(offer, idOf(index), !data.isEmpty()) instanceof Follow follow) {
                    send(upstream, follow);
                }
            }
            case Accepted accepted -> {
                replica.onAccepted(accepted.position());
                send(upstream, new Psync(resync == Resync.PARTIAL && !hasPosition() ? Resync.FULL : resync, data));
                resync = Resync.PARTIAL;
            }
            case FullResync full -> {
                if (replica.acceptsSnapshot(full.offset())) {
                    data = "";
                    replica.onDataDiscarded();
                } else {
                    linkTo(NOBODY, Resync.PARTIAL);
                }
            }
            case Snapshot snapshot -> {
                data = snapshot.data();
                replica.onSnapshotLoaded();
                streaming = replica.onConnected();
            }
            case Continue _ -> streaming = replica.onConnected();
            case Announce announce -> replica.onTerm(announce.position());
            default -> apply((Append) body);
        }
    }

    private void onReplicaMessage(int peer, Record body) {
        if (body instanceof Follow follow) {
            if (master.onFollow(peer, follow) != null) {
                links.remove(peer);
            } else {
                links.put(peer, Link.ADMITTED);
                acceptReplicas();
            }
        } else if (body instanceof Psync psync) {
            synchronise(peer, psync);
        } else {
            master.onAck(peer, (Ack) body);
        }
    }

    private void acceptReplicas() {
        for (Map.Entry<Integer, Link> link : links.entrySet()) {
            if (isActive() && link.getValue() == Link.ADMITTED) {
                link.setValue(Link.ACCEPTED);
                send(link.getKey(), new Accepted(copy.position()));
            }
        }
    }

    private void synchronise(int peer, Psync psync) {
        int start;
        if (psync.resync() == Resync.PARTIAL && data.startsWith(psync.data())) {
            start = psync.data().length();
            send(peer, new Continue());
        } else {
            start = Math.max(0, data.length() - (psync.resync() == Resync.SHARED ? 1 : 0));
            send(peer, new FullResync(start));
            send(peer, new Snapshot(data.substring(0, start)));
        }
        data.substring(start).chars().forEach(write -> send(peer, new Append((char) write)));
        links.put(peer, Link.STREAMING);
    }

    private void apply(Append append) {
        data += append.write();
        copy.onWrite(offset());
    }

    private void send(int peer, Record body) {
        sent.add(new Message(index, peer, body));
    }

    private void broadcast(Record body) {
        links.forEach((peer, link) -> {
            if (link == Link.STREAMING) {
                send(peer, body);
            }
        });
    }

    /** Returns true if the disk has changed. */
    private boolean fsync() {
        boolean changed = !storedData.equals(data) || !Objects.equals(storedPosition, copy.position());
        storedData = data;
        storedPosition = copy.position();
        return changed;
    }

    @Override
    public void storePromise(Ballot ballot) {
        storedPromise = ballot;
    }

    @Override
    public boolean sync() {
        if (isActive()) { // a change of the members begins a term without a call of onBegun
            facts.add(new Fact(Kind.BEGUN, copy.term().ballot(), data));
        }
        fsync();
        return true;
    }

    @Override
    public long offset() {
        return data.length();
    }

    @Override
    public long fsyncedOffset() {
        return data.startsWith(storedData) ? storedData.length() : 0;
    }

    @Override
    public void sendTerm(CopyPosition position) {
        broadcast(new Announce(position));
    }

    @Override
    public void sendFsync() {
        throw new AssertionError("The explorer fsyncs at any time, and requests none");
    }

    @Override
    public void onBegun(Term term) {
        facts.add(new Fact(Kind.BEGUN, term.ballot(), data));
        acceptReplicas();
    }

    @Override
    public void onEnded(boolean served) {
        links.values().removeIf(link -> link != Link.OPEN);
    }
}
