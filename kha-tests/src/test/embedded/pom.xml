<?xml version="1.0" encoding="UTF-8"?>
<!-- A program outside of the project that embeds kha. It has no parent: its dependencies, warnings and module path are a user's. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>embedded</artifactId>
  <version>1</version>
  <name>A program that embeds kha</name>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <classpath>target/classpath</classpath>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.kha</groupId><artifactId>kha-bom</artifactId><version>0.1.0-SNAPSHOT</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.kha</groupId><artifactId>kha-core</artifactId></dependency>
    <dependency><groupId>io.kha</groupId><artifactId>kha-ssh</artifactId></dependency>
    <dependency><groupId>io.kha</groupId><artifactId>kha-k8s</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions>
          <execution><goals><goal>enforce</goal></goals><configuration><rules><dependencyConvergence/></rules></configuration></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputFile>${classpath}</outputFile></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- A web service with the versions that Spring Boot chooses: -Dboot=VERSION. -->
    <profile>
      <id>boot</id>
      <activation><property><name>boot</name></property></activation>
      <properties><classpath>target/classpath-${boot}</classpath></properties>
      <dependencyManagement>
        <dependencies>
          <dependency>
            <groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>${boot}</version><type>pom</type><scope>import</scope>
          </dependency>
        </dependencies>
      </dependencyManagement>
      <dependencies>
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId></dependency>
      </dependencies>
    </profile>
    <!-- A program that uses Jackson 2 itself: -Djackson2=VERSION. -->
    <profile>
      <id>jackson2</id>
      <activation><property><name>jackson2</name></property></activation>
      <properties><classpath>target/classpath-jackson2</classpath></properties>
      <dependencies>
        <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson2}</version></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
