<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <!-- target/actor-nas: bin/, lib/*.jar, the documentation, and conf/ with examples for clusters. The defaults
       and presets in conf/ are copies to read. -->
  <id>distribution</id>
  <formats>
    <format>dir</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <outputFileNameMapping>${artifact.artifactId}-${artifact.version}${dashClassifier?}.${artifact.extension}</outputFileNameMapping>
      <excludes>
        <exclude>org.bouncycastle:*</exclude>
      </excludes>
    </dependencySet>
    <dependencySet>
      <!-- only nas certs uses them -->
      <outputDirectory>lib/certs</outputDirectory>
      <includes>
        <include>org.bouncycastle:*</include>
      </includes>
    </dependencySet>
  </dependencySets>
  <fileSets>
    <fileSet>
      <directory>..</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>NOTICE</include>
        <include>README.md</include>
        <include>CHANGELOG.md</include>
        <include>CONTRIBUTING.md</include>
        <include>docs/**</include>
        <include>examples/**</include>
      </includes>
      <excludes>
        <exclude>examples/java/target/**</exclude>
      </excludes>
    </fileSet>
    <fileSet>
      <directory>../conf</directory>
      <outputDirectory>conf</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>src/main/sh</directory>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <!-- only the profile release creates it -->
      <directory>${project.build.directory}/share</directory>
      <outputDirectory>share</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>src/main/systemd</directory>
      <outputDirectory>systemd</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>src/main/container</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>../search/src/main/resources</directory>
      <outputDirectory>conf</outputDirectory>
      <includes>
        <include>reference.conf</include>
        <include>preset/*.conf</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
