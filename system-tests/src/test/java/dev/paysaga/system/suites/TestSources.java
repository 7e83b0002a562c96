package dev.paysaga.system.suites;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import dev.paysaga.system.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Name;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Finds the tests of all modules. It reads sources, because a module that no build includes has no classes. */
final class TestSources {

    private static final String TEST = "Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|ArchTest";

    private final Path module;
    private final List<ClassTree> topLevel = new ArrayList<>();
    private final List<DeclaredTest> tests = new ArrayList<>();

    private TestSources(Path module) {
        this.module = module;
    }

    static List<DeclaredTest> readAll() throws IOException {
        List<Path> files = Repository.sources("**/src/test/java/**.java").stream()
                // The archetype's tests run in the project that ReleasedLibrariesIT generates.
                .filter(file -> !file.toString().contains("/archetype-resources/"))
                .toList();
        Map<Path, TestSources> modules = new HashMap<>();
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (var manager = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var task = (JavacTask) javac.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(files));
            for (CompilationUnitTree unit : task.parse()) {
                Path module = Path.of(unit.getSourceFile().getName().replaceFirst("/src/test/java/.*", ""));
                classes(unit.getTypeDecls()).forEach(modules.computeIfAbsent(module, TestSources::new).topLevel::add);
            }
        }
        return modules.values().stream().flatMap(TestSources::read).toList();
    }

    private Stream<DeclaredTest> read() {
        topLevel.forEach(type -> read(type, type, Set.of()));
        return tests.stream();
    }

    private void read(ClassTree outermost, ClassTree type, Set<String> enclosingTags) {
        if (type.getModifiers().getFlags().contains(Modifier.ABSTRACT)) {
            return;
        }
        List<ClassTree> hierarchy = withSuperclasses(outermost, type).toList();
        var tags = new HashSet<>(enclosingTags);
        hierarchy.forEach(each -> tags(each.getModifiers()).forEach(tags::add));
        for (ClassTree each : hierarchy) {
            for (Tree member : each.getMembers()) {
                switch (member) {
                    case ClassTree nested -> {
                        if (!hierarchy.contains(nested)) {
                            read(outermost, nested, tags);
                        }
                    }
                    case MethodTree method -> addIfTest(outermost, method.getName(), method.getModifiers(), tags);
                    case VariableTree field -> addIfTest(outermost, field.getName(), field.getModifiers(), tags);
                    default -> {}
                }
            }
        }
    }

    private void addIfTest(ClassTree outermost, Name name, ModifiersTree modifiers, Set<String> classTags) {
        if (annotations(modifiers, TEST).findAny().isPresent()) {
            var tags = new HashSet<>(classTags);
            tags(modifiers).forEach(tags::add);
            tests.add(new DeclaredTest(module, outermost.getSimpleName().toString(), name.toString(), tags));
        }
    }

    /** Superclasses are found by their simple name, in the same file and then in the module. */
    private Stream<ClassTree> withSuperclasses(ClassTree outermost, ClassTree type) {
        String name = String.valueOf(type.getExtendsClause()).replaceFirst("<.*", "");
        return Stream.concat(
                Stream.of(type),
                Stream.concat(classes(outermost.getMembers()), topLevel.stream())
                        .filter(candidate -> candidate.getSimpleName().contentEquals(name))
                        .limit(1)
                        .flatMap(parent -> withSuperclasses(outermost, parent)));
    }

    private static Stream<String> tags(ModifiersTree modifiers) {
        return annotations(modifiers, "Tag|ArchTag")
                .map(tag -> tag.getArguments().getFirst().toString().replaceAll("^[^\"]*\"|\"$", ""));
    }

    private static Stream<? extends AnnotationTree> annotations(ModifiersTree modifiers, String names) {
        return modifiers.getAnnotations().stream()
                .filter(each -> each.getAnnotationType().toString().matches("(.*\\.)?(" + names + ")"));
    }

    private static Stream<ClassTree> classes(List<? extends Tree> trees) {
        return trees.stream().filter(ClassTree.class::isInstance).map(ClassTree.class::cast);
    }
}
