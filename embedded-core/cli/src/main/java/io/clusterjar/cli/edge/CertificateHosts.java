package io.clusterjar.cli.edge;

import io.clusterjar.cli.support.UsageException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Parses the host names and IP addresses of a machine's certificate. It never queries DNS. */
final class CertificateHosts {
    private static final int MAX_NAME_LENGTH = 253;

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern IPV4 = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET);
    private static final Pattern IPV6 = Pattern.compile("[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*");
    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final Pattern NAME = Pattern.compile("(?![0-9.]+$)(\\*\\.)?(" + LABEL + "\\.)*" + LABEL);

    private CertificateHosts() {}

    /** Parses a list with commas. The result is in lower case. */
    static List<String> parse(String machine) {
        List<String> hosts = new ArrayList<>();
        for (String entry : machine.split(",", -1)) {
            String host = entry.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\[(.*)]$", "$1");
            if (host.length() > MAX_NAME_LENGTH
                    || !(isAddress(host) || NAME.matcher(host).matches())) {
                throw new UsageException("\"" + entry + "\" is not a host name or an IP address. Leave out the port,"
                        + " and separate the machines with spaces");
            }
            hosts.add(host);
        }
        return hosts;
    }

    static boolean isAddress(String host) {
        try {
            // With brackets, the JDK accepts only an IPv6 address.
            return IPV4.matcher(host).matches()
                    || (IPV6.matcher(host).matches() && InetAddress.getByName("[" + host + "]") != null);
        } catch (UnknownHostException malformed) {
            return false;
        }
    }

    /** Returns the text of a host as the JDK reads it from a certificate. Only IPv6 addresses have several. */
    static String canonical(String host) throws UnknownHostException {
        return host.contains(":") ? InetAddress.getByName("[" + host + "]").getHostAddress() : host;
    }

    /** Returns a directory name for a host that Windows accepts too. */
    static String directoryName(String host) {
        return host.replace('*', '_').replace(':', '_');
    }
}
