<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.example</groupId>
  <artifactId>hosts-adapter</artifactId>
  <version>1.0.0</version>
  <name>The adapter hosts</name>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <trimtab.version>0.10.0</trimtab.version>
  </properties>

  <repositories>
    <!-- The kit, with its sources and Javadoc. -->
    <repository>
      <id>trimtab</id>
      <url>file:../../target/maven</url>
    </repository>
  </repositories>

  <dependencyManagement>
    <dependencies>
      <!-- The versions of the libraries that the server has. -->
      <dependency>
        <groupId>dev.trimtab</groupId>
        <artifactId>trimtab</artifactId>
        <version>${trimtab.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- The server has these, so the jar needs no copy of them. -->
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-adapter-kit</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-model-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>hosts-adapter</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
    </plugins>
  </build>
</project>
