<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.paysaga</groupId>
        <artifactId>paysaga</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>paysaga-bom</artifactId>
    <packaging>pom</packaging>
    <name>Paysaga BOM</name>
    <description>The versions of Paysaga's libraries that belong together.</description>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>dev.paysaga</groupId>
                <artifactId>saga-starter</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.paysaga</groupId>
                <artifactId>saga-testkit</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.paysaga</groupId>
                <artifactId>saga-explorer</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.paysaga</groupId>
                <artifactId>shared-events</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.paysaga</groupId>
                <artifactId>paysaga-wire</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.paysaga</groupId>
                <artifactId>paysaga-registry-client</artifactId>
                <version>${project.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <plugins>
            <plugin>
                <!-- Without its parent, whose other versions would be forced upon those who import it. -->
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>flatten</id>
                        <configuration>
                            <flattenMode>bom</flattenMode>
                            <pomElements>
                                <dependencies>remove</dependencies>
                                <properties>remove</properties>
                                <profiles>remove</profiles>
                            </pomElements>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
