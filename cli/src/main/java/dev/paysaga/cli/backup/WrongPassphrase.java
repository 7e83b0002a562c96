package dev.paysaga.cli.backup;

import java.io.IOException;

final class WrongPassphrase extends IOException {
    WrongPassphrase() {
        super("The passphrase does not open the backup repository.");
    }
}
