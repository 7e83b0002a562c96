package dev.paysaga.sandbox;

/** How an account's callbacks are delivered. */
public enum CallbackMode {
    NORMAL,
    LOST,
    /** Three equal requests at once. */
    TRIPLED,
    /** Kept until the mode changes, then delivered one by one, newest first. */
    HELD,
    /** In the shape of an API version from 2018. */
    OLD_VERSION,
    /** As thin events, which name their object and carry none of its fields. */
    THIN
}
