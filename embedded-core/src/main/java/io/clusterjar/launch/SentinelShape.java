package io.clusterjar.launch;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.launch.DeploymentRecord.Part;
import io.clusterjar.net.Address;
import io.clusterjar.node.ClientDoors;
import io.clusterjar.sentinel.SentinelServer;
import io.clusterjar.sentinel.brain.InstanceAddress;
import io.clusterjar.sentinel.brain.MonitoredMaster;
import io.clusterjar.sentinel.brain.SentinelBrain;
import java.util.ArrayList;
import java.util.List;

/**
 * The topology of masters with replicas, and of the sentinels that monitor them all. The nodes are ordered as follows:
 * masters, each master's replicas in turn, sentinels.
 *
 * @param names the master names
 * @param replicas the number of replicas per master
 * @param quorum the number of sentinels that must agree that a master is down
 * @param options extra lines for each sentinel.conf
 */
public record SentinelShape(List<String> names, int replicas, int quorum, List<String> options) implements Formation {
    private static final String KIND = "sentinels of ";

    public SentinelShape {
        names = List.copyOf(names);
        options = List.copyOf(options);
    }

    /** Returns the number of data nodes. */
    public int nodes() {
        return names.size() * (1 + replicas);
    }

    /** Returns the index of the group that the node at {@code index} belongs to. */
    public int groupOf(int index) {
        return index < names.size() ? index : (index - names.size()) / replicas;
    }

    private List<Integer> group(int number) {
        List<Integer> members = new ArrayList<>();
        for (int i = 0; i < nodes(); i++) {
            if (groupOf(i) == number) {
                members.add(i);
            }
        }
        return members;
    }

    @Override
    public String title() {
        return KIND + String.join(", ", names) + " with " + replicas + (replicas == 1 ? " replica" : " replicas")
                + " each";
    }

    @Override
    public boolean mustRememberRoles() {
        return true;
    }

    /** Returns true, because sentinels identify masters by address. */
    @Override
    public boolean mustRememberAddresses() {
        return true;
    }

    /** Returns true, because sentinels send {@code CONFIG REWRITE} to the nodes that they reconfigure. */
    @Override
    public boolean rewritesRoles() {
        return true;
    }

    @Override
    public void form(List<Member> members) {
        List<Member> masters = members.subList(0, names.size());
        for (int i = 0; i < nodes(); i++) {
            members.get(i)
                    .follow(i < names.size() ? null : masters.get(groupOf(i)).address());
        }
        watch(members, masters, List.of());
    }

    /**
     * Configures the sentinels as if discovery had completed. One that later loses its file gets only the
     * {@code monitor} lines for these masters.
     */
    private void watch(List<Member> members, List<Member> masters, List<String> epochs) {
        List<Member> sentinels = members.subList(nodes(), members.size());
        List<String> plain = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            plain.add(monitor(i, masters));
        }
        for (Member member : sentinels) {
            SentinelServer sentinel = member.sentinel();
            List<String> lines = known(members, masters, sentinel);
            lines.addAll(epochs);
            sentinel.adopt(lines, options);
            member.tellNew(resident -> {
                if (resident instanceof SentinelServer reborn && !reborn.remembers()) {
                    reborn.adopt(plain, options);
                }
            });
        }
    }

    private String monitor(int group, List<Member> masters) {
        return "monitor " + names.get(group) + " " + monitored(masters.get(group)) + " " + quorum;
    }

    /** Returns the master's announced host name if sentinels report host names, as they would after a failover. */
    private String monitored(Member master) {
        String announced = master.firstParameter(ConfigKey.REPLICA_ANNOUNCE_IP.configName());
        boolean usesName = option("resolve-hostnames").equalsIgnoreCase("yes")
                && option("announce-hostnames").equalsIgnoreCase("yes")
                && !announced.isEmpty()
                && !InstanceAddress.isLiteral(announced);
        String byName = announced + " " + master.address().port();
        return usesName && discovered(master, announced).equals(byName) ? byName : place(master.address());
    }

    private static String place(Address address) {
        return address.host() + " " + address.port();
    }

    /** Returns the address under which sentinels would discover a server that announces the given host. */
    private String discovered(Member server, String announced) {
        boolean resolves = InstanceAddress.isLiteral(announced)
                || option("resolve-hostnames").equalsIgnoreCase("yes");
        Address address = server.address();
        String host = ClientDoors.hostForPeers(server.place().config(), address, resolves ? announced : "");
        return place(new Address(host, address.port()));
    }

    /** Returns the value of a global Sentinel option, or an empty string. */
    private String option(String name) {
        String prefix = name + " \"";
        return options.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length(), line.length() - 1))
                .findFirst()
                .orElse("");
    }

    private List<String> known(List<Member> members, List<Member> masters, SentinelServer to) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            lines.add(monitor(i, masters));
            for (int node : group(i)) {
                if (members.get(node) != masters.get(i)) {
                    Member replica = members.get(node);
                    String announced = replica.firstParameter(ConfigKey.REPLICA_ANNOUNCE_IP.configName());
                    lines.add("known-replica " + names.get(i) + " " + discovered(replica, announced));
                }
            }
            for (Member member : members.subList(nodes(), members.size())) {
                SentinelServer other = member.sentinel();
                if (other != to) {
                    lines.add("known-sentinel " + names.get(i) + " " + discovered(member, option("announce-ip")) + " "
                            + other.brain().id());
                }
            }
        }
        return lines;
    }

    @Override
    public void requireFits(DeploymentRecord before) {
        if (!before.isEmpty() && !before.title().equals(title())) {
            throw before.refusal(title());
        }
    }

    /**
     * Restores the masters that the sentinels last agreed on. The sentinels keep their IDs and epochs, and get the new
     * addresses.
     */
    @Override
    public boolean formAgain(List<Member> members, DeploymentRecord before) {
        if (before.isEmpty()) {
            form(members);
            return true;
        }
        List<Member> masters = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            int named = named(i, members, before.parts());
            Member leader = members.get(named < 0 ? leader(group(i), before.parts()) : named);
            masters.add(leader);
            for (int node : group(i)) {
                Member member = members.get(node);
                member.follow(member == leader ? null : leader.address());
            }
        }
        watch(members, masters, newestEpochs(members));
        return true;
    }

    /** Returns configuration lines with the highest epochs, because a sentinel may have missed the last failover. */
    private List<String> newestEpochs(List<Member> members) {
        List<SentinelBrain> brains = members.subList(nodes(), members.size()).stream()
                .map(member -> member.sentinel().brain())
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add("current-epoch "
                + brains.stream().mapToLong(SentinelBrain::currentEpoch).max().orElse(0));
        for (String name : names) {
            long epoch = 0;
            for (SentinelBrain brain : brains) {
                MonitoredMaster master = brain.master(name);
                epoch = Math.max(epoch, master == null ? 0 : master.configEpoch());
            }
            lines.add("config-epoch " + name + " " + epoch);
        }
        return lines;
    }

    /**
     * Returns the index of the group's master in the sentinels' newest configuration, or -1. Another node may also have
     * been a master, if it was partitioned or not yet demoted.
     */
    private int named(int number, List<Member> members, List<Part> parts) {
        MonitoredMaster newest = null;
        for (Member member : members.subList(nodes(), members.size())) {
            MonitoredMaster known = member.sentinel().brain().master(names.get(number));
            if (known != null && (newest == null || known.configEpoch() > newest.configEpoch())) {
                newest = known;
            }
        }
        if (newest != null) {
            InstanceAddress address = newest.currentAddress();
            String place = new Address(address.ip(), address.port()).toString();
            for (int node : group(number)) {
                if (node < parts.size() && parts.get(node).address().equals(place)) {
                    return node;
                }
            }
        }
        return -1;
    }

    /** Returns the group's first master that was running, or else the first that was down. */
    private static int leader(List<Integer> group, List<Part> parts) {
        int down = group.get(0);
        boolean found = false;
        for (int node : group) {
            Part part = node < parts.size() ? parts.get(node) : new Part(null, true);
            if (part.master() == null && !part.down()) {
                return node;
            }
            if (part.master() == null && !found) {
                down = node;
                found = true;
            }
        }
        return down;
    }
}
