package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.net.Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Assigns servers to data centres by address prefix, and holds the read policy of the local data centre. */
final class DataCenters {
    private static final Preference NEVER = new Preference(0, 0);

    /**
     * The read policy for one data centre.
     *
     * @param priority reads go to the highest priority; 0 disables reads
     * @param weight the share among data centres of equal priority
     */
    record Preference(int priority, int weight) {}

    private record Center(String name, List<String> prefixes, Map<String, Preference> policy) {}

    private final Map<String, Center> centers = new LinkedHashMap<>();
    private final String local;
    /** The file and line of the block. */
    private final String location;

    private DataCenters(String location, String local) {
        this.location = location;
        this.local = local;
    }

    /** Parses the {@code DataCenter} block. Returns null if there is none. */
    static @Nullable DataCenters of(String fileName, @Nullable ConfNode node, String local) {
        if (node == null) {
            if (!local.isEmpty()) {
                throw new IllegalArgumentException(
                        fileName + ": LocalDC=" + local + " is not defined in DataCenter { .. }");
            }
            return null;
        }
        DataCenters all = new DataCenters(node.location(), local);
        for (ConfNode line : node.requireBlock()) {
            if (!line.is("DC")) {
                throw line.error("is unknown; DataCenter accepts only DC");
            }
            if (all.centers.put(line.value(), center(line)) != null) {
                throw line.error("is defined twice");
            }
        }
        if (!all.centers.containsKey(local)) {
            throw node.error("requires LocalDC to be one of " + all.centers.keySet() + ", not \"" + local + "\"");
        }
        for (Center center : all.centers.values()) {
            for (String other : center.policy.keySet()) {
                if (!all.centers.containsKey(other)) {
                    throw node.error("has a ReadPolicy of " + center.name + " for " + other + ", which is not defined");
                }
            }
        }
        return all;
    }

    private static Center center(ConfNode node) {
        Center center = new Center(node.value(), new ArrayList<>(), new LinkedHashMap<>());
        for (ConfNode line : node.requireBlock()) {
            if (line.is("AddrPrefix")) {
                line.requireBlock().forEach(prefix -> center.prefixes.add(prefix.value()));
            } else if (line.is("ReadPolicy")) {
                for (ConfNode other : line.requireBlock()) {
                    String[] numbers = other.value().split("\\s+");
                    if (numbers.length > 2 || !other.value().matches("\\d{1,6}(\\s+\\d{1,6})?")) {
                        throw other.error("must be a priority and an optional weight");
                    }
                    center.policy.put(
                            other.key(),
                            new Preference(
                                    Integer.parseInt(numbers[0]),
                                    numbers.length == 1 ? 1 : Integer.parseInt(numbers[1])));
                }
            } else {
                throw line.error("is unknown");
            }
        }
        return center;
    }

    /** Returns the data centre with the longest matching prefix, or an empty string. */
    String of(String address) {
        String found = "";
        int longest = -1;
        for (Center center : centers.values()) {
            for (String prefix : center.prefixes) {
                if (address.startsWith(prefix) && prefix.length() > longest) {
                    longest = prefix.length();
                    found = center.name;
                }
            }
        }
        return found;
    }

    /** Returns a warning if some of the nodes are in no data centre. */
    Optional<String> mismatch(List<Address> nodes) {
        List<Address> outside =
                nodes.stream().filter(node -> of(node.toString()).isEmpty()).toList();
        if (outside.isEmpty()) {
            return Optional.empty();
        }
        String problem = outside.size() == nodes.size()
                ? "is ignored, because no AddrPrefix matches the nodes " + outside
                        + ". The test does not check ReadPolicy"
                : "has no AddrPrefix for the nodes " + outside + ", so they serve no reads";
        return Optional.of(location + ": DataCenter " + problem + ". Add these addresses to an AddrPrefix block");
    }

    Preference preference(String name) {
        Center localCenter = centers.get(local);
        return localCenter == null ? NEVER : localCenter.policy.getOrDefault(name, NEVER);
    }
}
