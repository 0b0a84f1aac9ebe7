package io.clusterjar.cli.edge;

import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.runtime.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code edge certificates}. It checks all arguments before it writes a file. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Create the CA of a site, and certificates for its machines and clients.",
            "A later run uses the same CA. Copy each directory of machines/ to its machine, and pass it as"
                    + " --tls-directory."
        },
        footer = {
            "",
            "Examples:",
            "  clusterjar edge certificates 10.0.0.1 10.0.0.2 10.0.0.3 --client admin",
            "  clusterjar edge certificates till-4,10.0.0.4",
            "  clusterjar edge certificates --renew"
        })
final class CertificatesCommand implements Callable<Integer> {
    /** Health warns during the last 30 days. */
    private static final int MIN_DAYS = 60;

    private static final int MAX_DAYS = 20 * 365;
    private static final int DEFAULT_DAYS = 5 * 365;

    private final Context context;
    private final CommandSpec spec;

    @Parameters(
            paramLabel = "MACHINE",
            description = "The IP address of a machine, or its host names and addresses with commas between them.")
    private List<String> machines = new ArrayList<>();

    @Option(names = "--client", paramLabel = "NAME", description = "An application or a person. Repeatable.")
    private List<String> clients = new ArrayList<>();

    @Option(names = "--output", paramLabel = "PATH", description = "The directory. Default: certificates.")
    private Path output = Path.of("certificates");

    @Option(
            names = "--days",
            paramLabel = "N",
            description =
                    "The validity, from " + MIN_DAYS + " to " + MAX_DAYS + " days. Default: " + DEFAULT_DAYS + ".")
    private int days = DEFAULT_DAYS;

    @Option(
            names = "--renew",
            description = "Replace the named certificates, or else all. A machine keeps its names and addresses.")
    private boolean renew;

    private CertificatesCommand(Context context) {
        this.context = context;
        spec = CommandSpec.forAnnotatedObject(this);
    }

    static void addTo(CommandSpec edge, Context context) {
        edge.addSubcommand("certificates", new CertificatesCommand(context).spec);
    }

    @Override
    public Integer call() {
        EdgeFlags.rejectThoseOfTheMachine(spec);
        if (days < MIN_DAYS || days > MAX_DAYS) {
            throw new UsageException("--days=" + days + " is not within " + MIN_DAYS + " to " + MAX_DAYS);
        }
        try {
            SiteCertificates site = new SiteCertificates(output);
            issue(site, plan(site));
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandException("Cannot create the certificates in " + output + ": " + e, e);
        }
        return ExitCode.OK;
    }

    /** Returns the directories to write, each with the hosts of its certificate. */
    private Map<Path, List<String>> plan(SiteCertificates site) throws IOException, GeneralSecurityException {
        Map<Path, List<String>> holders = new LinkedHashMap<>();
        for (String machine : machines) {
            List<String> hosts = CertificateHosts.parse(machine);
            add(holders, site.machine(CertificateHosts.directoryName(hosts.getFirst())), hosts);
        }
        for (String client : clients) {
            if (!client.matches("[A-Za-z0-9]([A-Za-z0-9._-]{0,62}[A-Za-z0-9])?")) {
                throw new UsageException(
                        "--client=" + client + " must have 1 to 64 letters and digits, with . _ or - between them");
            }
            add(holders, site.client(client.toLowerCase(Locale.ROOT)), List.of());
        }
        if (holders.isEmpty() && renew) {
            for (Path holder : site.holders()) {
                add(holders, holder, List.of());
            }
            if (holders.isEmpty()) {
                throw new CommandException(output + " has no certificates to renew. Check --output");
            }
        } else if (holders.isEmpty()) {
            throw new UsageException("Name the machines, as in: clusterjar edge certificates 10.0.0.1 10.0.0.2");
        }
        return holders;
    }

    private void add(Map<Path, List<String>> holders, Path holder, List<String> hosts)
            throws IOException, GeneralSecurityException {
        if (SiteCertificates.isIssued(holder) != renew) {
            throw new CommandException(holder
                    + (renew
                            ? " has no certificate to renew. Check --output, or leave out --renew"
                            : " already has a certificate. Leave it out, or replace it with --renew"));
        } else if (holders.put(holder, SiteCertificates.hostsOf(holder, hosts)) != null) {
            throw new UsageException(holder.getFileName() + " is named twice");
        }
    }

    private void issue(SiteCertificates site, Map<Path, List<String>> holders)
            throws IOException, GeneralSecurityException {
        Instant now = Instant.now();
        Instant end = now.plus(Duration.ofDays(days));
        boolean isNew = !site.isStarted();
        CertificateAuthority authority = isNew ? site.createAuthority(now) : site.readAuthority();
        Instant caEnd = authority.certificate().getNotAfter().toInstant();
        if (end.isAfter(caEnd)) {
            throw new CommandException("--days=" + days + " ends after the CA, which is valid until " + date(caEnd)
                    + ". Use fewer days, or create a new CA with another --output");
        }
        if (isNew) {
            print("Created a new CA. Keep " + site.caKey() + " secret, and copy it to no machine.");
        }
        for (Map.Entry<Path, List<String>> holder : holders.entrySet()) {
            List<String> hosts = holder.getValue();
            site.issue(authority, holder.getKey(), hosts, end);
            print((renew ? "Renewed " : "Created ") + holder.getKey()
                    + (hosts.isEmpty() ? "" : " for " + String.join(", ", hosts)) + ", valid until " + date(end) + ".");
            if (!hosts.isEmpty() && hosts.stream().noneMatch(IpLiterals::isLiteral)) {
                print("  It has no IP address. Clients that check host names need redirects to a name:");
                print("  --config cluster-announce-hostname=NAME --config cluster-preferred-endpoint-type=hostname");
            }
        }
        if (!holders.keySet().stream().allMatch(site::isClient)) {
            print(
                    renew
                            ? "Copy the files to their machines, which load them without a restart."
                            : "Copy each machine's directory to that machine, and pass it as --tls-directory.");
        }
    }

    private static LocalDate date(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    private void print(String line) {
        context.out().println(Text.line(line));
    }
}
