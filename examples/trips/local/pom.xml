<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.example</groupId>
        <artifactId>trips</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>trips-local</artifactId>
    <description>Runs the three services on this machine, and tests them together.</description>

    <dependencies>
        <dependency>
            <groupId>dev.example</groupId>
            <artifactId>trips-trip</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>dev.example</groupId>
            <artifactId>trips-hotel</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>dev.example</groupId>
            <artifactId>trips-car</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>saga-testkit</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
            </plugin>
            <plugin>
                <!-- For the script "run". -->
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>build-classpath</goal>
                        </goals>
                        <configuration>
                            <outputFile>${project.build.directory}/classpath</outputFile>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
