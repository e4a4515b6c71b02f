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

  <artifactId>deploy</artifactId>
  <description>What a person starts: the nas command, the Java API and the distribution</description>

  <properties>
    <coverage.floor>0.83</coverage.floor>
    <coverage.phase>${integration.phase}</coverage.phase>
    <!-- the floors for the tests of all modules together -->
    <coverage.joint-floor>0.88</coverage.joint-floor>
    <coverage.language-model-floor>0.88</coverage.language-model-floor>
    <!-- no other module builds beside this one, so its tests run in two JVMs -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.actornas</groupId>
      <artifactId>cluster-node</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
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
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- reads conf/kubernetes.yaml in tests -->
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- the assembly only adds files, so it would keep the native library, jars, pages and Python modules of an earlier build -->
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>stale-files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>nas-archived</include>
                  </includes>
                </fileset>
                <fileset>
                  <directory>${project.build.directory}/actor-nas/lib</directory>
                  <includes>
                    <include>classes.*</include>
                    <include>tensorflow-core-native-*-*.jar</include>
                    <include>checkpoint-?.*.jar</include>
                    <include>protocol-?.*.jar</include>
                    <include>analysis-?.*.jar</include>
                    <include>run-folder-?.*.jar</include>
                    <include>tensorflow-?.*.jar</include>
                    <include>buffer-actor-?.*.jar</include>
                    <include>weights-actor-?.*.jar</include>
                    <include>worker-actor-?.*.jar</include>
                    <include>controller-actor-?.*.jar</include>
                    <include>text-?.*.jar</include>
                    <include>language-model-?.*.jar</include>
                    <include>strategies-?.*.jar</include>
                    <include>transfer-?.*.jar</include>
                    <include>programs-?.*.jar</include>
                    <include>search-?.*.jar</include>
                    <include>web-?.*.jar</include>
                    <include>cluster-node-?.*.jar</include>
                    <include>deploy-?.*.jar</include>
                  </includes>
                  <excludes>
                    <exclude>*-${project.version}.jar</exclude>
                    <exclude>*-${tensorflow.version}-${tf.classifier}.jar</exclude>
                  </excludes>
                </fileset>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>deploy-*.jar</include>
                  </includes>
                  <excludes>
                    <exclude>deploy-${project.version}.jar</exclude>
                  </excludes>
                </fileset>
                <fileset>
                  <directory>${project.build.directory}/actor-nas/docs</directory>
                </fileset>
                <fileset>
                  <directory>${project.build.directory}/actor-nas/python</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/assembly/distribution.xml</descriptor>
              </descriptors>
              <finalName>actor-nas</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- runs the classes *IT, which test the built distribution -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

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
          <artifactId>search</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.actornas</groupId>
          <artifactId>web</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.actornas</groupId>
          <artifactId>cluster-node</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Whole searches cover more of the upper modules than their own tests do, so this adds higher floors. -->
      <id>coverage-floor</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>org.jacoco</groupId>
                <artifactId>org.jacoco.ant</artifactId>
                <version>${jacoco.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>floor</id>
                <phase>${integration.phase}</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <!-- overrides maven.antrun.skip of the profile after-verify -->
                  <skip>${maven.test.skip}</skip>
                  <target>
                    <taskdef resource="org/jacoco/ant/antlib.xml"/>
                    <report>
                      <executiondata>
                        <fileset dir=".." includes="*/target/jacoco.exec"/>
                      </executiondata>
                      <structure name="the modules from run-folder to deploy">
                        <classfiles>
                          <fileset dir="../run-folder/target/classes"/>
                          <fileset dir="../search/target/classes"/>
                          <fileset dir="../web/target/classes"/>
                          <fileset dir="../cluster-node/target/classes"/>
                          <fileset dir="../deploy/target/classes"/>
                        </classfiles>
                      </structure>
                      <csv destfile="${project.build.directory}/coverage.csv"/>
                      <check>
                        <rule>
                          <limit counter="LINE" minimum="${coverage.joint-floor}"/>
                        </rule>
                      </check>
                    </report>
                    <report>
                      <executiondata>
                        <fileset dir=".." includes="*/target/jacoco.exec"/>
                      </executiondata>
                      <structure name="language-model">
                        <classfiles>
                          <fileset dir="../language-model/target/classes"/>
                        </classfiles>
                      </structure>
                      <csv destfile="${project.build.directory}/coverage-language-model.csv"/>
                      <check>
                        <rule>
                          <limit counter="LINE" minimum="${coverage.language-model-floor}"/>
                        </rule>
                      </check>
                    </report>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- builds the files of a release in target/release: an archive of the distribution, a wheel, a list of its
           components (CycloneDX), and checksums. The distribution then also contains man pages -->
      <id>release</id>
      <properties>
        <release.name>actor-nas-${project.version}-${tf.classifier}</release.name>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>components</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <projectType>application</projectType>
                  <includeTestScope>false</includeTestScope>
                  <includeBomSerialNumber>false</includeBomSerialNumber>
                  <outputFormat>json</outputFormat>
                  <outputDirectory>${project.build.directory}/release</outputDirectory>
                  <outputName>${release.name}.cdx</outputName>
                  <skipAttach>true</skipAttach>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli-codegen</artifactId>
                <version>${picocli.version}</version>
              </dependency>
              <dependency>
                <groupId>org.asciidoctor</groupId>
                <artifactId>asciidoctorj</artifactId>
                <version>${asciidoctorj.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>shell</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <path id="program.and.asciidoctor">
                      <path refid="maven.runtime.classpath"/>
                      <path refid="maven.plugin.classpath"/>
                    </path>
                    <exec executable="${java.home}/bin/java" failonerror="true">
                      <arg value="-cp"/>
                      <arg pathref="program.and.asciidoctor"/>
                      <arg value="${project.basedir}/src/main/release/ShellFiles.java"/>
                      <arg value="${project.build.directory}/share"/>
                    </exec>
                  </target>
                </configuration>
              </execution>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <exec executable="${project.basedir}/src/main/release/archive" failonerror="true">
                      <arg value="${project.build.directory}/actor-nas"/>
                      <arg value="${release.name}"/>
                      <arg value="${project.build.directory}/release"/>
                      <arg value="${project.build.outputTimestamp}"/>
                    </exec>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
