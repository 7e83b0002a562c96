package dev.paysaga.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The class path as one of several applications sees it. Its own jar or folder comes first, and those of the others have only their
 * classes, which it may need for their events.
 */
final class OwnResources extends ClassLoader {

    private final String own;
    private final List<String> others;

    /** @param all the main classes of all applications */
    OwnResources(Class<?> main, List<Class<?>> all) {
        super(main.getClassLoader());
        this.own = rootOf(main);
        this.others = all.stream()
                .map(OwnResources::rootOf)
                .filter(root -> !root.equals(own))
                .toList();
    }

    /** The prefix of the URLs in the class's jar or folder. Gradle keeps a module's resources in a folder beside its classes. */
    private static String rootOf(Class<?> type) {
        String file = type.getName().replace('.', '/') + ".class";
        String url = Objects.requireNonNull(type.getResource("/" + file)).toString();
        return sourceSet(url.substring(0, url.length() - file.length()));
    }

    private static String sourceSet(String url) {
        return url.replaceFirst("/build/classes/(java|kotlin|groovy)/", "/build/resources/");
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return Collections.enumeration(Collections.list(getParent().getResources(name)).stream()
                .filter(url -> name.endsWith(".class") || others.stream().noneMatch(root -> isIn(root, url)))
                .sorted(Comparator.comparing(url -> !isIn(own, url)))
                .toList());
    }

    @Override
    public @Nullable URL getResource(String name) {
        if (name.endsWith(".class")) {
            return getParent().getResource(name);
        }
        try {
            Enumeration<URL> found = getResources(name);
            return found.hasMoreElements() ? found.nextElement() : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isIn(String root, URL url) {
        return sourceSet(url.toString()).startsWith(root);
    }
}
