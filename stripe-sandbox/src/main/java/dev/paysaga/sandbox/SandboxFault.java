package dev.paysaga.sandbox;

/** What can go wrong with one API request. A fault never replaces a result that is stored under the idempotency key. */
public enum SandboxFault {
    /** The connection closes; no effect. */
    LOST_REQUEST,
    /** The request executes, then the connection closes. */
    LOST_RESPONSE,
    /** The request executes; the response is half of its JSON. */
    BROKEN_RESPONSE,
    /** The connection closes; the request arrives after the fault's delay. */
    LATE_EXECUTION,
    /** 500, stored under the key; no effect. */
    STORED_500,
    /** 500, stored under the key; the request executes after the fault's delay. */
    STORED_500_EXECUTED,
    /** 402 for a capture, otherwise 400, stored under the key; no effect. */
    REFUSAL,
    /** The same, but not stored, like a validation error. */
    UNSTORED_REFUSAL,
    /** 500, not stored. */
    SERVER_ERROR,
    NOT_FOUND,
    CONFLICT,
    RATE_LIMIT,
    /** No effect and no response; the connection closes on release. */
    SILENCE,
    /** The request executes on release. */
    HELD_REQUEST,
    /** The request executes; its response is sent on release. */
    HELD_RESPONSE
}
