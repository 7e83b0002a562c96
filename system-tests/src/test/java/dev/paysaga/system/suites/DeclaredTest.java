package dev.paysaga.system.suites;

import java.nio.file.Path;
import java.util.Set;

/**
 * A test as its source declares it.
 *
 * @param type the outermost class, by whose name Maven finds it
 * @param tags its own, and those of enclosing classes and superclasses
 */
record DeclaredTest(Path module, String type, String name, Set<String> tags) {

    @Override
    public String toString() {
        return module.getFileName() + ": " + type + "#" + name + " with the tags " + tags;
    }
}
