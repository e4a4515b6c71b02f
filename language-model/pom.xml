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

  <artifactId>language-model</artifactId>
  <description>The paper's problem: the cell's graph, its training, drawings and exports</description>

  <properties>
    <coverage.floor>0.81</coverage.floor>
    <!-- later modules wait for this one, so its tests use both cores -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>worker-actor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>text</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.weisj</groupId>
      <artifactId>jsvg</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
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
          <artifactId>text</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
