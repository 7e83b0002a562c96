package dev.paysaga.cli;

import dev.paysaga.inventory.DirectKafkaSender;

/** Breaks a rule of the architecture: uses a class of a service. */
final class ServiceInStack {

    DirectKafkaSender sender() {
        return new DirectKafkaSender();
    }
}
