package dev.paysaga.cli.processes;

/** Controls the standbys of a system. A database is named like its primary, such as {@code order-db}. */
public interface Standbys {

    /** Lets the standby catch up, then cuts replication. With a synchronous standby, commits wait from then on. */
    void lag(String database);

    /** Resumes replication, and waits until the standby has caught up. */
    void endLag(String database);

    /** Kills the primary if it runs, promotes the standby, and starts a new standby. Commits that only the primary had are lost. */
    void failOver(String database);
}
