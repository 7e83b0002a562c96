package dev.paysaga.saga.inbox;

import dev.paysaga.saga.repair.internal.GapWatch;

/** Breaks a rule of the architecture: uses the repair instead of the inbox's own interface. */
record RepairInInbox(GapWatch gaps) {}
