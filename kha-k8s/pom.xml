<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kha</groupId>
    <artifactId>kha</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>kha-k8s</artifactId>
  <name>kha-k8s</name>
  <description>Everything that talks to the Kubernetes API.</description>

  <dependencies>
    <dependency><groupId>io.kha</groupId><artifactId>kha-core</artifactId></dependency>
    <!-- Named again, as in kha-core: Maven takes the version that is nearest to the program. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency>
      <groupId>io.kubernetes</groupId><artifactId>client-java</artifactId>
      <exclusions>
        <!-- 14 MB that only its protobuf client needs; kha speaks JSON. -->
        <exclusion><groupId>io.kubernetes</groupId><artifactId>client-java-proto</artifactId></exclusion>
        <exclusion><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></exclusion>
        <!-- Jackson 2, which it needs only in a program that writes its objects with Jackson 2. -->
        <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
        <!-- In one version from kha-core, or named here. -->
        <exclusion><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></exclusion>
        <exclusion><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId></exclusion>
        <exclusion><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></exclusion>
        <exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries><Automatic-Module-Name>io.kha.k8s</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
        <executions>
          <!-- The helpers of these tests, for kha-tests. -->
          <execution>
            <goals><goal>test-jar</goal></goals>
            <configuration><excludes><exclude>**/*Test.class</exclude><exclude>**/*Test$*.class</exclude></excludes></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
