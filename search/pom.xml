<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.actornas</groupId>
    <artifactId>actor-nas</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>search</artifactId>
  <description>The configuration, and the assembly of one search</description>

  <properties>
    <!-- stays empty if the build does not run in a git repository -->
    <git.commit.id.describe/>
    <coverage.floor>0.77</coverage.floor>
    <fixtures.phase>package</fixtures.phase>
    <!-- later modules wait for this one, so its tests use both cores -->
    <forkCount>2</forkCount>
    <git.is-installed>true</git.is-installed>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>buffer-actor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>weights-actor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>controller-actor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>language-model</artifactId>
    </dependency>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>programs</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-slf4j_${scala.binary.version}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe</groupId>
      <artifactId>config</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <!-- optional, because a program that uses org.actornas.api chooses its own logging library -->
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- Maven writes the version and the commit only into these files -->
        <directory>src/main/filtered-resources</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>io.github.git-commit-id</groupId>
        <artifactId>git-commit-id-maven-plugin</artifactId>
        <version>9.2.0</version>
        <executions>
          <execution>
            <goals>
              <goal>revision</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <useNativeGit>${git.is-installed}</useNativeGit>
          <failOnNoGitDirectory>false</failOnNoGitDirectory>
          <failOnUnableToExtractRepoInfo>false</failOnUnableToExtractRepoInfo>
          <includeOnlyProperties>^git.commit.id.describe$</includeOnlyProperties>
          <gitDescribe>
            <always>true</always>
            <abbrev>10</abbrev>
            <!-- no tag, because all builds of a commit must have one name to form a cluster -->
            <match>no-tag</match>
            <dirty>-modified</dirty>
          </gitDescribe>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The plugin then reads the commit with JGit, which names the wrong one in a linked worktree. -->
      <id>without-git</id>
      <activation>
        <file>
          <missing>/usr/bin/git</missing>
        </file>
      </activation>
      <properties>
        <git.is-installed>false</git.is-installed>
      </properties>
    </profile>
    <profile>
      <id>fixtures</id>
      <activation>
        <property>
          <name>!unchecked</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.actornas</groupId>
          <artifactId>strategies</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.actornas</groupId>
          <artifactId>controller-actor</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
