<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kha</groupId>
    <artifactId>kha</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>kha-ssh</artifactId>
  <name>kha-ssh</name>
  <description>The SSH transport.</description>

  <properties>
    <!-- The tests count the threads of their JVM, so each class that runs has a JVM to itself. -->
    <test.parallel>false</test.parallel>
    <forkCount>2</forkCount>
    <argLine>-XX:+UseG1GC ${test.jit}</argLine><!-- FloodTest measures the heap, which this collector hands out in small pieces -->
  </properties>

  <dependencies>
    <dependency><groupId>io.kha</groupId><artifactId>kha-core</artifactId></dependency>
    <!-- Named again, as in kha-core: Maven takes the version that is nearest to the program. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <!-- slf4j comes in one version, from kha-core. -->
    <dependency>
      <groupId>com.hierynomus</groupId><artifactId>sshj</artifactId>
      <exclusions>
        <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Named here, so that module-info.java can require it. The version is sshj's; the enforcer fails if they differ. -->
    <dependency>
      <groupId>com.hierynomus</groupId><artifactId>asn-one</artifactId><version>0.8.0</version>
      <exclusions>
        <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.github.resilience4j</groupId><artifactId>resilience4j-retry</artifactId>
      <exclusions>
        <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>com.github.seancfoley</groupId><artifactId>ipaddress</artifactId></dependency>
    <!-- Not bcprov: named here, it would win alone against the three jars of an older client-java. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
