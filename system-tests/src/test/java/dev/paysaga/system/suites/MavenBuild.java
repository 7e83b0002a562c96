package dev.paysaga.system.suites;

import dev.paysaga.system.Repository;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.maven.model.Model;
import org.apache.maven.model.building.DefaultModelBuilderFactory;
import org.apache.maven.model.building.DefaultModelBuildingRequest;
import org.apache.maven.model.building.ModelBuilder;
import org.apache.maven.model.building.ModelBuildingException;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.tagexpression.TagExpression;

/** The tests that {@code mvn verify} selects. Maven's own library evaluates the POMs, and JUnit's the tag expressions. */
final class MavenBuild {

    private static final ModelBuilder BUILDER = new DefaultModelBuilderFactory().newInstance();

    private final Properties properties = new Properties();
    private final List<String> profiles;
    private final Map<Path, Model> modules = new HashMap<>();

    MavenBuild(Map<String, String> properties, String... profiles) throws ModelBuildingException {
        this.properties.putAll(properties);
        this.profiles = List.of(profiles);
        add(Repository.ROOT);
    }

    boolean selects(DeclaredTest test) {
        Model module = modules.get(test.module());
        if (module == null || !test.type().matches(".*(Test|IT)")) {
            return false;
        }
        String groups = groups(module, test.type().endsWith("IT") ? "failsafe" : "surefire");
        return groups.isBlank()
                || TagExpression.parseFrom(groups)
                        .tagExpressionOrThrow(IllegalArgumentException::new)
                        .evaluate(test.tags().stream().map(TestTag::create).toList());
    }

    /** A module's own configuration overrides the managed one. */
    private static String groups(Model module, String runner) {
        return Stream.of(module.getBuild(), module.getBuild().getPluginManagement())
                .flatMap(container -> container.getPlugins().stream())
                .filter(plugin -> plugin.getArtifactId().equals("maven-" + runner + "-plugin"))
                .flatMap(plugin -> Stream.ofNullable((Xpp3Dom) plugin.getConfiguration()))
                .flatMap(configuration -> Stream.ofNullable(configuration.getChild("groups")))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    private void add(Path folder) throws ModelBuildingException {
        // Surefire passes this build's own options on as system properties.
        var system = new Properties();
        system.put("java.version", System.getProperty("java.version"));
        // The first phase applies parents, profiles and properties, and needs no repository.
        Model model = BUILDER.build(new DefaultModelBuildingRequest()
                        .setPomFile(folder.resolve("pom.xml").toFile())
                        .setTwoPhaseBuilding(true)
                        .setSystemProperties(system)
                        .setUserProperties(properties)
                        .setActiveProfileIds(profiles))
                .getEffectiveModel();
        modules.put(folder, model);
        for (String module : model.getModules()) {
            add(folder.resolve(module).normalize());
        }
    }
}
