package dev.paysaga.system.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import dev.paysaga.statements.Details;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.Statement;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The public types of the published libraries and of the API for provider adapters. */
final class PublicApi {

    private static final Set<JavaModifier> SYNTHETIC = Set.of(JavaModifier.SYNTHETIC, JavaModifier.BRIDGE);

    /** {@code PaymentProvider} and the types in its signatures. */
    private static final DescribedPredicate<JavaClass> FOR_ADAPTERS = resideInAnyPackage(
                    "dev.paysaga.account.provider", "dev.paysaga.account.provider.domain")
            .or(belongToAnyOf(Statement.class, Line.class, Details.class));

    private static final String[] LIBRARIES = {
        "dev.paysaga.saga..",
        "dev.paysaga.testkit..",
        "dev.paysaga.explorer..",
        "dev.paysaga.wire..",
        "dev.paysaga.events.."
    };

    private final List<JavaClass> types;

    private PublicApi(JavaClasses classes) {
        this.types = classes.that(resideInAnyPackage(LIBRARIES).or(FOR_ADAPTERS)).stream()
                .filter(type -> !type.getPackageName().endsWith(".internal"))
                .filter(PublicApi::isUsable)
                .toList();
    }

    static PublicApi ofThisBuild() {
        return read(() -> new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(Stream.concat(
                                Stream.of(LIBRARIES).map(name -> name.replace("..", "")),
                                Stream.of("dev.paysaga.account", "dev.paysaga.statements"))
                        .toList()));
    }

    static PublicApi of(List<Path> jars) {
        return read(() -> new ClassFileImporter()
                .withImportOption(location -> location.contains("/dev/paysaga/"))
                .importLocations(
                        jars.stream().map(jar -> Location.of(jar.toUri())).toList()));
    }

    /** Other libraries' types matter only by name, and reading them takes most of the time. */
    private static PublicApi read(Supplier<JavaClasses> classes) {
        return ArchConfiguration.withThreadLocalScope(configuration -> {
            configuration.setResolveMissingDependenciesFromClassPath(false);
            return new PublicApi(classes.get());
        });
    }

    Set<String> typeNames() {
        return types.stream().map(JavaClass::getName).collect(Collectors.toSet());
    }

    /** A line for each type and each public or protected member, with all types that a compiled caller refers to. */
    SortedSet<String> lines() {
        return types.stream()
                .flatMap(type -> Stream.concat(
                        Stream.of(type.getName()),
                        type.getMembers().stream()
                                .filter(member -> isUsable(member.getModifiers()))
                                .map(PublicApi::line)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isUsable(JavaClass type) {
        return isUsable(type.getModifiers())
                && type.getEnclosingClass().map(PublicApi::isUsable).orElse(true);
    }

    private static boolean isUsable(Set<JavaModifier> modifiers) {
        return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
                && modifiers.stream().noneMatch(SYNTHETIC::contains);
    }

    private static String line(JavaMember member) {
        String name = member.getOwner().getName() + "#" + member.getName();
        if (member instanceof JavaCodeUnit code) {
            return name
                    + code.getRawParameterTypes().stream()
                            .map(JavaClass::getName)
                            .collect(Collectors.joining(", ", "(", "): "))
                    + code.getRawReturnType().getName();
        }
        return name + ": " + member.getDescriptor();
    }
}
