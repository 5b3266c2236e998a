<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kha</groupId>
    <artifactId>kha</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>kha-examples</artifactId>
  <name>kha-examples</name>
  <description>Examples that are compiled and run, and the quickstart.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- In place of the parent's list. DefaultPackage: a compact source file cannot have a package. -->
    <errorprone.off>-Xep:OperatorPrecedence:OFF -Xep:StringSplitter:OFF -Xep:DefaultPackage:OFF</errorprone.off>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Temporal uses Jackson 2. -->
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>2.23.1</version><type>pom</type><scope>import</scope></dependency>
      <!-- Temporal's dependencies disagree on these, with each other or with Gson. -->
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <dependency><groupId>com.google.j2objc</groupId><artifactId>j2objc-annotations</artifactId><version>3.1</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.54.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.kha</groupId><artifactId>kha-core</artifactId></dependency>
    <dependency><groupId>io.kha</groupId><artifactId>kha-ssh</artifactId></dependency>
    <dependency><groupId>io.kha</groupId><artifactId>kha-k8s</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></dependency>
    <!-- "provided" keeps Temporal off the class path of the other examples. -->
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-sdk</artifactId><version>${temporal.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
        <!-- The files outside any package are compact source files, which the formatter cannot parse. -->
        <configuration><java><excludes><exclude>src/main/java/*.java</exclude></excludes></java></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
