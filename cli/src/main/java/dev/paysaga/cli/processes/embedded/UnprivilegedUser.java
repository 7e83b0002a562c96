package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.StackFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The user for PostgreSQL, which refuses to run as root.
 *
 * @param prefix the beginning of each command
 * @param foreign whether it is another user, who must own the files that PostgreSQL writes
 */
record UnprivilegedUser(List<String> prefix, boolean foreign) {

    /** The uid of the user {@code nobody} on all systems. */
    private static final String NOBODY = "65534";

    private static final List<String> AS_NOBODY =
            List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups");

    /**
     * Finds a way that this machine allows. An ordinary user needs none. For root, a user namespace without a mapping is preferred: the
     * process is not root inside it, and still owns root's files. Containers often forbid namespaces.
     *
     * @throws StackFailure if this machine allows none
     */
    static UnprivilegedUser find() {
        if (!OperatingSystem.isRoot()) {
            return new UnprivilegedUser(List.of(), false);
        }
        if (works(List.of("unshare", "-U"))) {
            return new UnprivilegedUser(List.of("unshare", "-U"), false);
        }
        if (works(AS_NOBODY)) {
            return new UnprivilegedUser(AS_NOBODY, true);
        }
        throw new StackFailure("PostgreSQL does not run as root, and this system allows neither 'unshare -U' nor "
                + "'setpriv --reuid=" + NOBODY + "': run ./paysaga as an ordinary user.");
    }

    private static boolean works(List<String> prefix) {
        var command = new ArrayList<>(prefix);
        command.add("true");
        return OperatingSystem.output(command).isPresent();
    }

    /** The command with the prefix. */
    List<String> command(List<String> arguments) {
        var command = new ArrayList<>(prefix);
        command.addAll(arguments);
        return command;
    }

    /** Makes this user the owner of a file, or of a folder with its content. */
    void giveOwnership(Path path) {
        if (foreign
                && OperatingSystem.output(List.of("chown", "-R", NOBODY + ":" + NOBODY, path.toString()))
                        .isEmpty()) {
            throw new StackFailure("Cannot give " + path + " to user " + NOBODY + ", as whom PostgreSQL has to run.");
        }
    }

    /** @throws StackFailure if this user cannot execute the program */
    void checkAccess(Path program) {
        if (OperatingSystem.output(command(List.of("test", "-x", program.toString())))
                .isEmpty()) {
            throw new StackFailure("PostgreSQL does not run as root, and user " + NOBODY + " cannot reach " + program
                    + ": open the folders above it with chmod a+x, or keep the stack's files elsewhere with "
                    + "PAYSAGA_STATE=/var/tmp/paysaga, or run ./paysaga as an ordinary user.");
        }
    }
}
