package io.clusterjar.cli.edge;

import io.clusterjar.cli.support.UsageException;
import io.clusterjar.engine.util.IpLiterals;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Parses the host names and IP addresses of a machine's certificate. It never queries DNS. */
final class CertificateHosts {
    private static final int MAX_NAME_LENGTH = 253;

    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final Pattern NAME = Pattern.compile("(?![0-9.]+$)(\\*\\.)?(" + LABEL + "\\.)*" + LABEL);

    private CertificateHosts() {}

    /** Parses a list with commas. The result is in lower case. */
    static List<String> parse(String machine) {
        List<String> hosts = new ArrayList<>();
        for (String entry : machine.split(",", -1)) {
            String host = entry.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\[(.*)]$", "$1");
            if (host.length() > MAX_NAME_LENGTH
                    || !(IpLiterals.isLiteral(host) || NAME.matcher(host).matches())) {
                throw new UsageException("\"" + entry + "\" is not a host name or an IP address. Leave out the port,"
                        + " and separate the machines with spaces");
            }
            hosts.add(host);
        }
        return hosts;
    }

    /** Returns the text of a host as the JDK reads it from a certificate. Only IPv6 addresses have several. */
    static String canonical(String host) {
        return IpLiterals.parse(host).map(InetAddress::getHostAddress).orElse(host);
    }

    /** Returns a directory name for a host that Windows accepts too. */
    static String directoryName(String host) {
        return host.replace('*', '_').replace(':', '_');
    }
}
