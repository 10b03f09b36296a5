<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.trimtab</groupId>
    <artifactId>trimtab</artifactId>
    <version>0.10.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>trimtab-cli</artifactId>
  <name>Trimtab: command line</name>

  <dependencies>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-client</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-contract</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-documents</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-yang-scanner</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <!-- Compiled into this jar, see below. -->
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>trimtab-cli</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>source-of-picocli</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>info.picocli</groupId>
                  <artifactId>picocli</artifactId>
                  <version>${picocli.version}</version>
                  <classifier>sources</classifier>
                  <includes>picocli/*.java</includes>
                  <outputDirectory>${project.build.directory}/generated-sources/picocli</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>libraries-beside-the-jar</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The commands of a feature are in server/features/NAME/cli, and are built here. Maven itself has no pattern for source folders. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>commands-of-the-features</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <property name="features" location="../server/features"/>
                <property name="providers" value="META-INF/services/dev.trimtab.cli.grammar.FeatureCommands"/>
                <pathconvert property="main.sources" pathsep=",">
                  <path location="src/main/java"/>
                  <dirset dir="${features}" includes="*/cli/src/main/java"/>
                </pathconvert>
                <pathconvert property="test.sources" pathsep=",">
                  <path location="src/test/java"/>
                  <dirset dir="${features}" includes="*/cli/src/test/java"/>
                </pathconvert>
                <concat destfile="${project.build.directory}/providers" fixlastline="true" ignoreempty="false">
                  <sort>
                    <fileset dir="${features}" includes="*/cli/src/main/resources/${providers}"/>
                  </sort>
                </concat>
                <!-- Only a list that differs is copied: a newer file would make a new jar, and outdate its cache. -->
                <copy todir="${project.build.outputDirectory}" overwrite="true">
                  <fileset dir="${project.build.directory}" includes="providers">
                    <different targetdir="${project.build.outputDirectory}">
                      <mergemapper to="${providers}"/>
                    </different>
                  </fileset>
                  <mergemapper to="${providers}"/>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>${main.sources}</compileSourceRoots>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>${test.sources}</compileSourceRoots>
            </configuration>
          </execution>
          <!-- picocli's own jar is for Java 5, and the JVM caches nothing so old ahead of time: every command would start a third slower. -->
          <execution>
            <id>generated</id>
            <phase>process-sources</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.build.directory}/generated-sources/picocli</compileSourceRoot>
              </compileSourceRoots>
              <compilerArgs combine.self="override">
                <arg>-Xlint:none</arg>
              </compilerArgs>
              <proc>none</proc>
              <showWarnings>false</showWarnings>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>dev.trimtab.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
            </manifest>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
