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

  <artifactId>strategies</artifactId>
  <description>What proposes architectures: the paper's policy network, evolution and predictors</description>

  <properties>
    <fixtures.phase>package</fixtures.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>run-folder</artifactId>
    </dependency>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>tensorflow</artifactId>
      <!-- only for the strategies with a network. The controller knows just the package proposal -->
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.hipparchus</groupId>
      <artifactId>hipparchus-stat</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
