package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.system.Release;
import dev.paysaga.system.Repository;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.cmp.JarArchiveComparatorOptions.ClassPathMode;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiHasAccessModifier;
import japicmp.model.JApiMethod;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javassist.bytecode.AnnotationDefaultAttribute;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Code that was written for a release's {@link PublicApi} links and compiles with this build. japicmp compares the jars. */
final class PublicApiIT {

    /** The modules that have types of the public API. */
    private static final List<String> MODULES = List.of(
            "shared-events/wire",
            "shared-events",
            "saga-starter/core",
            "saga-starter/messaging",
            "saga-starter/idempotency",
            "saga-starter/tracing",
            "saga-starter",
            "saga-starter/testkit",
            "simulation/explorer",
            "account-service/statements",
            "account-service");

    /** Rehandler has a new superinterface. japicmp overlooks that a default method implements its one new method. */
    private static final Set<String> HARMLESS = Set.of(
            "dev.paysaga.saga.parking.Rehandler: METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE",
            "dev.paysaga.saga.inbox.Reactor: METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE");

    @Tag("rules")
    @Test
    void this_build_is_compatible_with_the_last_release() throws IOException {
        assertCompatibleWith(Release.all().getLast(), Set.of());
    }

    @Tag("upgrade")
    @ParameterizedTest
    @MethodSource("earlierReleases")
    void this_build_is_compatible_with_each_earlier_release(Release release) throws IOException {
        assertCompatibleWith(release, HARMLESS);
    }

    static List<Release> earlierReleases() {
        return Release.all().subList(0, Release.all().size() - 1);
    }

    @Tag("rules")
    @Test
    void the_compared_modules_have_the_whole_public_api() throws IOException {
        Set<String> compared = PublicApi.of(jars(Repository.ROOT)).typeNames();

        assertThat(PublicApi.ofThisBuild().typeNames().stream().filter(type -> !compared.contains(type)))
                .as("public types whose module is not in MODULES")
                .isEmpty();
    }

    private static void assertCompatibleWith(Release release, Set<String> harmless) throws IOException {
        List<Path> released = jars(release.checkout(MODULES));
        List<Path> current = jars(Repository.ROOT);
        Set<String> types = PublicApi.of(released).typeNames();
        var options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.getFilters().getIncludes().add((ClassFilter) type -> types.contains(type.getName()));
        options.setClassPathMode(ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(classPath(released));
        options.setNewClassPath(classPath(current));

        List<JApiClass> compared = new JarArchiveComparator(options)
                .compare(archives(released, release.version()), archives(current, Repository.version()));

        assertThat(compared).isNotEmpty();
        List<String> breaks = compared.stream()
                .flatMap(PublicApiIT::breaks)
                .filter(line -> !harmless.contains(line))
                .toList();
        assertThat(breaks)
                .withFailMessage(
                        "These changes break code that was written for %s:%n%s",
                        release.version(), String.join(System.lineSeparator(), breaks))
                .isEmpty();
    }

    private static Stream<String> breaks(JApiClass type) {
        String name = type.getFullyQualifiedName();
        return Stream.of(
                        breaks(name, type),
                        breaks(name + ", superclass", type.getSuperclass()),
                        type.getInterfaces().stream()
                                .flatMap(each -> breaks(name + ", interface " + each.getFullyQualifiedName(), each)),
                        type.getFields().stream()
                                .filter(PublicApiIT::wasUsable)
                                .flatMap(each -> breaks(name + "#" + each.getName(), each)),
                        type.getConstructors().stream()
                                .filter(PublicApiIT::wasUsable)
                                .flatMap(each -> breaks(name + ", constructor", each)),
                        type.getMethods().stream()
                                .filter(each -> !isNewWithDefaultValue(each))
                                .filter(PublicApiIT::wasUsable)
                                .flatMap(each -> breaks(name + "#" + each.getName(), each)))
                .flatMap(lines -> lines);
    }

    /** japicmp also reports members that were package-private. A new member can break subclasses. */
    private static boolean wasUsable(JApiHasAccessModifier member) {
        return member.getAccessModifier()
                .getOldModifier()
                .map(access -> access == AccessModifier.PUBLIC || access == AccessModifier.PROTECTED)
                .orElse(true);
    }

    /** japicmp takes a new element of an annotation for an abstract method, even if it is optional. */
    private static boolean isNewWithDefaultValue(JApiMethod method) {
        return method.getOldMethod().isEmpty()
                && method.getNewMethod()
                        .map(added -> added.getMethodInfo2().getAttribute(AnnotationDefaultAttribute.tag))
                        .isPresent();
    }

    private static Stream<String> breaks(String name, JApiCompatibility element) {
        return element.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                // Implementations of the formerly abstract method override the new default.
                .filter(change -> change.getType() != JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT)
                .map(change -> name + ": " + change.getType());
    }

    private static List<Path> jars(Path checkout) throws IOException {
        var jars = new ArrayList<Path>();
        for (String module : MODULES) {
            // Early releases have fewer modules, and the jars of 0.2.0 are named 0.1.0.
            if (Files.isDirectory(checkout.resolve(module))) {
                try (var files = Files.newDirectoryStream(checkout.resolve(module + "/target"), "*[0-9].jar")) {
                    files.forEach(jars::add);
                }
            }
        }
        return jars;
    }

    private static List<JApiCmpArchive> archives(List<Path> jars, String version) {
        return jars.stream()
                .map(jar -> new JApiCmpArchive(jar.toFile(), version))
                .toList();
    }

    /** The jars, then this test's libraries, which have the supertypes from Spring, Avro and so on. */
    private static List<String> classPath(List<Path> jars) {
        return Stream.concat(
                        jars.stream().map(Path::toString),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)))
                .toList();
    }
}
