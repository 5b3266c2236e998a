<?xml version="1.0" encoding="UTF-8"?>
<!-- It has no parent: who imports it would get the parent's versions of JUnit and others with it. PublishedTest compares it with the modules. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.kha</groupId>
  <artifactId>kha-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>kha-bom</name>
  <description>The modules of kha in one version, to be imported.</description>
  <url>https://github.com/kha-io/kha</url>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url><distribution>repo</distribution></license>
  </licenses>
  <developers>
    <developer><name>kha</name><url>https://github.com/kha-io/kha</url></developer>
  </developers>
  <scm>
    <connection>scm:git:https://github.com/kha-io/kha.git</connection>
    <developerConnection>scm:git:https://github.com/kha-io/kha.git</developerConnection>
    <url>https://github.com/kha-io/kha</url>
  </scm>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.kha</groupId><artifactId>kha-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kha</groupId><artifactId>kha-ssh</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kha</groupId><artifactId>kha-k8s</artifactId><version>${project.version}</version></dependency>
      <!-- These work only in one version, and other libraries bring older ones. -->
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>1.87</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>1.87</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>1.87</version></dependency>
      <!-- Jackson 2 and 3 share this jar. Jackson 3 needs a recent one, which every Jackson 2 accepts. -->
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.23</version></dependency>
    </dependencies>
  </dependencyManagement>
</project>
