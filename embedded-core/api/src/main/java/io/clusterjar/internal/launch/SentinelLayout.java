package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.node.ClientListeners;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.sentinel.SentinelServer;
import io.clusterjar.engine.sentinel.monitor.InstanceAddress;
import io.clusterjar.engine.sentinel.monitor.MonitoredMaster;
import io.clusterjar.engine.sentinel.monitor.SentinelStateMachine;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.internal.launch.DeploymentRecord.SavedRole;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The topology of masters with replicas, and of the sentinels that monitor them all. The nodes are ordered as follows:
 * masters, each master's replicas in turn, sentinels.
 *
 * @param names the master names
 * @param replicas the number of replicas per master
 * @param quorums for each master, the number of sentinels that must agree that a master is down
 * @param options extra lines for each sentinel.conf
 */
public record SentinelLayout(List<String> names, int replicas, List<Integer> quorums, List<String> options)
        implements DeploymentLayout {
    private static final String KIND = "sentinels of ";

    public SentinelLayout {
        names = List.copyOf(names);
        quorums = List.copyOf(quorums);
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
        List<Integer> managedNodes = new ArrayList<>();
        for (int i = 0; i < nodes(); i++) {
            if (groupOf(i) == number) {
                managedNodes.add(i);
            }
        }
        return managedNodes;
    }

    @Override
    public List<Integer> shards() {
        return IntStream.range(0, nodes()).mapToObj(this::groupOf).toList();
    }

    @Override
    public String description() {
        return KIND + String.join(", ", names) + " with " + replicas + (replicas == 1 ? " replica" : " replicas")
                + " each";
    }

    @Override
    public boolean persistsRoles() {
        return true;
    }

    /** Returns true, because sentinels identify masters by address. */
    @Override
    public boolean persistsAddresses() {
        return true;
    }

    /** Returns true, because sentinels send {@code CONFIG REWRITE} to the nodes that they reconfigure. */
    @Override
    public boolean rewritesRoles() {
        return true;
    }

    @Override
    public void form(List<ManagedNode> managedNodes) {
        List<ManagedNode> masters = managedNodes.subList(0, names.size());
        for (int i = 0; i < nodes(); i++) {
            managedNodes.get(i).replicateFrom(i < names.size() ? null : reported(masters.get(groupOf(i))));
        }
        configureSentinels(managedNodes, masters, List.of());
    }

    /**
     * Configures the sentinels as if discovery had completed. One that later loses its file gets only the
     * {@code monitor} lines for these masters.
     */
    private void configureSentinels(List<ManagedNode> managedNodes, List<ManagedNode> masters, List<String> epochs) {
        List<ManagedNode> sentinels = managedNodes.subList(nodes(), managedNodes.size());
        List<String> plain = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            plain.add(monitor(i, masters));
        }
        for (ManagedNode managedNode : sentinels) {
            SentinelServer sentinel = managedNode.sentinel();
            List<String> lines = configLines(managedNodes, masters, sentinel);
            lines.addAll(epochs);
            sentinel.configureMasters(lines, options);
            managedNode.startRole().setRestartAction(instance -> {
                if (instance instanceof SentinelServer restarted && !restarted.hasConfigFile()) {
                    restarted.configureMasters(plain, options);
                }
            });
        }
    }

    private String monitor(int group, List<ManagedNode> masters) {
        return "monitor " + names.get(group) + " " + monitored(masters.get(group)) + " " + quorums.get(group);
    }

    /** Returns the master's announced host name if sentinels report host names, as they would after a failover. */
    private String monitored(ManagedNode master) {
        String announced = master.initialParameter(ConfigKey.REPLICA_ANNOUNCE_IP.configName());
        boolean usesName = option("resolve-hostnames").equalsIgnoreCase("yes")
                && option("announce-hostnames").equalsIgnoreCase("yes")
                && !announced.isEmpty()
                && !IpLiterals.isScopedLiteral(announced);
        String byName = announced + " " + master.address().port();
        return usesName && discovered(master, announced).equals(byName) ? byName : hostAndPort(reported(master));
    }

    /** Returns the master's announced address, unless that has a name which the sentinels do not resolve. */
    private Address reported(ManagedNode master) {
        Address announced = master.addresses().announced();
        return resolves(announced.host()) ? announced : master.address();
    }

    private boolean resolves(String host) {
        return IpLiterals.isScopedLiteral(host) || option("resolve-hostnames").equalsIgnoreCase("yes");
    }

    private static String hostAndPort(Address address) {
        return address.host() + " " + address.port();
    }

    /** Returns the address under which sentinels would discover a server that announces the given host. */
    private String discovered(ManagedNode server, String announced) {
        Address address = server.address();
        String host = ClientListeners.hostForPeers(
                server.definition().config(), address, resolves(announced) ? announced : "");
        return hostAndPort(new Address(host, address.port()));
    }

    /** Returns the value of a global Sentinel option, or an empty string. */
    public String option(String name) {
        String prefix = name + " \"";
        return options.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length(), line.length() - 1))
                .findFirst()
                .orElse("");
    }

    private List<String> configLines(List<ManagedNode> managedNodes, List<ManagedNode> masters, SentinelServer to) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            lines.add(monitor(i, masters));
            for (int node : group(i)) {
                if (managedNodes.get(node) != masters.get(i)) {
                    ManagedNode replica = managedNodes.get(node);
                    String announced = replica.initialParameter(ConfigKey.REPLICA_ANNOUNCE_IP.configName());
                    lines.add("known-replica " + names.get(i) + " " + discovered(replica, announced));
                }
            }
            for (ManagedNode managedNode : managedNodes.subList(nodes(), managedNodes.size())) {
                SentinelServer other = managedNode.sentinel();
                if (other != to) {
                    lines.add("known-sentinel " + names.get(i) + " " + discovered(managedNode, option("announce-ip"))
                            + " " + other.stateMachine().id());
                }
            }
        }
        return lines;
    }

    @Override
    public void requireCompatible(DeploymentRecord previous) {
        if (!previous.isEmpty() && !previous.description().equals(description())) {
            throw previous.mismatch(description());
        }
    }

    /**
     * Restores the masters that the sentinels last agreed on. The sentinels keep their IDs and epochs, and get the new
     * addresses.
     */
    @Override
    public boolean restore(List<ManagedNode> managedNodes, DeploymentRecord previous) {
        if (previous.isEmpty()) {
            form(managedNodes);
            return true;
        }
        List<ManagedNode> masters = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            int configured = configuredMaster(i, managedNodes, previous.roles());
            ManagedNode groupMaster =
                    managedNodes.get(configured < 0 ? SavedRole.lastMaster(group(i), previous.roles()) : configured);
            masters.add(groupMaster);
            for (int node : group(i)) {
                ManagedNode managedNode = managedNodes.get(node);
                managedNode.replicateFrom(managedNode == groupMaster ? null : reported(groupMaster));
            }
        }
        configureSentinels(managedNodes, masters, newestEpochs(managedNodes));
        return true;
    }

    /** Returns configuration lines with the highest epochs, because a sentinel may have missed the last failover. */
    private List<String> newestEpochs(List<ManagedNode> managedNodes) {
        List<SentinelStateMachine> stateMachines = managedNodes.subList(nodes(), managedNodes.size()).stream()
                .map(managedNode -> managedNode.sentinel().stateMachine())
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add("current-epoch "
                + stateMachines.stream()
                        .mapToLong(SentinelStateMachine::currentEpoch)
                        .max()
                        .orElse(0));
        for (String name : names) {
            long epoch = 0;
            for (SentinelStateMachine stateMachine : stateMachines) {
                MonitoredMaster master = stateMachine.master(name);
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
    private int configuredMaster(int number, List<ManagedNode> managedNodes, List<SavedRole> roles) {
        MonitoredMaster newest = null;
        for (ManagedNode managedNode : managedNodes.subList(nodes(), managedNodes.size())) {
            MonitoredMaster monitoredMaster =
                    managedNode.sentinel().stateMachine().master(names.get(number));
            if (monitoredMaster != null && (newest == null || monitoredMaster.configEpoch() > newest.configEpoch())) {
                newest = monitoredMaster;
            }
        }
        if (newest != null) {
            for (int node : group(number)) {
                if (node < roles.size() && isAt(roles.get(node), newest.currentAddress())) {
                    return node;
                }
            }
        }
        return -1;
    }

    /**
     * Returns true if a sentinel's saved address is that of the role's node. A role stores the loopback address, and a
     * sentinel the announced one, which may have changed since. For an announced address, only the ports are compared.
     */
    private static boolean isAt(SavedRole role, InstanceAddress address) {
        return role.address().equals(new Address(address.ip(), address.port()).toString())
                || (!new Address(address.hostname(), address.port()).isLoopback()
                        && role.address().endsWith(":" + address.port()));
    }
}
