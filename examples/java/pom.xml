<?xml version="1.0" encoding="UTF-8"?>
<!-- A program that runs a search with org.actornas.api. It needs the artifacts of ./mvnw install, but is not part of
     that build. docs/java.md explains the program. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>example</groupId>
  <artifactId>tune</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <!-- gives all dependencies the versions with which the library was tested. All artifacts of Akka must have the
       same version -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.actornas</groupId>
        <artifactId>actor-nas</artifactId>
        <version>0.10.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>deploy</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.6.4</version>
        <configuration>
          <executable>java</executable>
          <mainClass>example.Tune</mainClass>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
