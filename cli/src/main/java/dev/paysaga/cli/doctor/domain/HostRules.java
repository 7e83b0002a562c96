package dev.paysaga.cli.doctor.domain;

import static dev.paysaga.cli.doctor.domain.Finding.failure;
import static dev.paysaga.cli.doctor.domain.Finding.ok;
import static dev.paysaga.cli.doctor.domain.Finding.warning;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Rules about the machine: ports, containers, certificate, clock and disks. */
public final class HostRules {

    private static final Set<Integer> PUBLIC_PORTS = Set.of(22, 80, 443);

    /** Address and port of a line of /proc/net/tcp or tcp6 in the state LISTEN. */
    private static final Pattern LISTENING = Pattern.compile("(\\p{XDigit}+):(\\p{XDigit}{4}) \\S+ 0A ");

    /** 127.0.0.0/8, also mapped to IPv6, and ::1. The kernel prints 32-bit words in little-endian order. */
    private static final Pattern LOOPBACK = Pattern.compile("(0{16}FFFF0000)?.{6}7F|0{24}01000000");

    /** In Docker's list of ports, such as {@code 0.0.0.0:80->80/tcp, 5432/tcp}. */
    private static final Pattern PUBLISHED = Pattern.compile("(?:^|, )(?!127\\.|\\[?::1]?:)[^ ]*->");

    /** Containers that run one command and exit. */
    private static final Set<String> ONE_OFF = Set.of("prepare", "cli");

    private static final long GIB = 1L << 30;

    private HostRules() {}

    public static Finding sockets(String table) {
        List<Integer> open = LISTENING
                .matcher(table)
                .results()
                .filter(socket -> !LOOPBACK.matcher(socket.group(1)).matches())
                .map(socket -> Integer.parseInt(socket.group(2), 16))
                .filter(port -> !PUBLIC_PORTS.contains(port))
                .distinct()
                .sorted()
                .toList();
        return open.isEmpty()
                ? ok("No TCP port is public except 22, 80 and 443.")
                : warning("This machine also listens on " + open
                        + ". Find the programs with sudo ss -ltnp, and stop them or block the ports.");
    }

    /** @param table a line per container: service, state, status and ports, separated by tabs */
    public static List<Finding> containers(String table) {
        var found = new ArrayList<Finding>();
        for (String line : table.lines().filter(line -> !line.isBlank()).toList()) {
            String[] column = (line + "\t\t\t").split("\t", -1);
            String name = column[0];
            if (!name.equals("caddy") && PUBLISHED.matcher(column[3]).find()) {
                found.add(failure("%s has a public port (%s). Remove it from the Compose files, and run: ./paysaga up"
                        .formatted(name, column[3])));
            }
            if (column[2].contains("(health: starting)")) {
                found.add(warning(name + " is starting. Check again in a minute."));
            } else if (!ONE_OFF.contains(name) && (!column[1].equals("running") || column[2].contains("(unhealthy)"))) {
                found.add(notRunning(name, column[2]));
            }
        }
        return table.isBlank()
                ? List.of(failure("There are no containers. Run: ./paysaga up"))
                : Finding.orOk(found, "All are running, and only Caddy has public ports.");
    }

    public static Finding notRunning(String name, String state) {
        return failure("%s: %s. See ./paysaga logs %1$s, then run: ./paysaga up".formatted(name, state));
    }

    /** Caddy renews a certificate when a third of its lifetime is left, which is hours for some issuers and weeks for others. */
    public static Finding certificate(Instant from, Instant until, Instant now) {
        String end = until.truncatedTo(ChronoUnit.SECONDS).toString();
        String late = "The certificate ends at " + end
                + " and was not renewed. Open ports 80 and 443, and see: ./paysaga logs caddy";
        if (now.isAfter(until)) {
            return failure(late);
        }
        return Duration.between(now, until).multipliedBy(6).compareTo(Duration.between(from, until)) < 0
                ? warning(late)
                : ok("The certificate is trusted and valid until " + end + ".");
    }

    /** The other clock was read between {@code asked} and {@code answered}. A recovery relies on the limit of 30 s. */
    public static Finding clock(String name, Instant asked, Instant theirs, Instant answered) {
        long seconds = Math.max(
                Duration.between(theirs, asked).toSeconds(),
                Duration.between(answered, theirs).toSeconds());
        String text = "The clock of %s differs from this machine's by %d s. Run: sudo timedatectl set-ntp true"
                .formatted(name, seconds);
        return seconds > 30 ? failure(text) : seconds > 5 ? warning(text) : ok("They agree within 5 s.");
    }

    public static Finding disk(String name, long freeBytes, long totalBytes) {
        String text = String.format(Locale.ROOT, "%s: %.1f GiB free.", name, (double) freeBytes / GIB);
        String advice = " Keep 5 GiB and a tenth of the disk free; docker system df shows what Docker uses.";
        if (freeBytes < GIB) {
            return failure(text + advice);
        }
        return freeBytes < 5 * GIB || freeBytes < totalBytes / 10 ? warning(text + advice) : ok(text);
    }
}
