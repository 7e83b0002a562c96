/**
 * Watches the installation: the address {@code /status}, and the work orders for backups and disk space. Start at {@code StatusJobs}.
 *
 * <p>Uses: client, page, recording, shared, system
 *
 * <p>Owns: backup_status
 */
@NullMarked
package dev.paysaga.console.status;

import org.jspecify.annotations.NullMarked;
