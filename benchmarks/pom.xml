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

  <artifactId>benchmarks</artifactId>
  <description>Speed and memory, each beside a reference</description>

  <properties>
    <!-- low, because most of the code runs in separate processes, where JaCoCo does not measure it -->
    <coverage.floor>0.09</coverage.floor>
  </properties>

  <!-- only libraries that the distribution contains, because benchmarks/run uses its jars -->
  <dependencies>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>tensorflow</artifactId>
    </dependency>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>worker-actor</artifactId>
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
      <artifactId>search</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hipparchus</groupId>
      <artifactId>hipparchus-stat</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
