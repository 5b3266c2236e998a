<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.kha</groupId>
  <artifactId>kha</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>kha</name>
  <description>Builds and keeps highly available Kubernetes clusters on plain Linux hosts, over SSH.</description>
  <url>https://github.com/kha-io/kha</url>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url><distribution>repo</distribution></license>
  </licenses>
  <developers>
    <developer><name>kha</name><url>https://github.com/kha-io/kha</url></developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:https://github.com/kha-io/kha.git</connection>
    <developerConnection>scm:git:https://github.com/kha-io/kha.git</developerConnection>
    <url>https://github.com/kha-io/kha</url>
  </scm>

  <modules>
    <module>kha-bom</module>
    <module>kha-core</module>
    <module>kha-ssh</module>
    <module>kha-k8s</module>
    <module>kha-cli</module>
    <module>kha-examples</module>
    <module>kha-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <bouncycastle.version>1.87</bouncycastle.version>
    <jackson.version>3.3.1</jackson.version>
    <jackson.annotations.version>2.23</jackson.annotations.version>
    <slf4j.version>2.0.20</slf4j.version>
    <resilience4j.version>2.4.0</resilience4j.version>
    <temporal.version>1.42.0</temporal.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <!-- Checks that do not suit this code. OperatorPrecedence: && before || needs no brackets. StringSplitter: its remedy is Guava, and
         dropping empty last parts is meant. RedundantControlFlow: continue marks a branch that is empty on purpose.
         ArrayRecordComponent: such records only carry bytes. InvalidBlockTag: it refuses @hidden on a class, where javadoc takes it. -->
    <errorprone.off>-Xep:OperatorPrecedence:OFF -Xep:StringSplitter:OFF -Xep:RedundantControlFlow:OFF -Xep:ArrayRecordComponent:OFF -Xep:InvalidBlockTag:OFF</errorprone.off>
    <!-- Whether test classes run side by side in one JVM. A class that looks at the whole JVM is then marked @Isolated. -->
    <test.parallel>true</test.parallel>
    <!-- The tests' JVM. This collector needs the least processor time; MarkSweepDeadRatio keeps dead bytes out of dumps of the heap. -->
    <argLine>-XX:+UseSerialGC -Xmn400m -XX:MarkSweepDeadRatio=0 ${test.jit}</argLine>
    <test.jit/> <!-- bin/test sets it for the quick tests -->
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.kha</groupId><artifactId>kha-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kha</groupId><artifactId>kha-ssh</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.kha</groupId><artifactId>kha-k8s</artifactId><version>${project.version}</version></dependency>
      <!-- One version of Bouncy Castle for client-java and kha: Maven would mix them silently. -->
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>${jackson.annotations.version}</version></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-core</artifactId><version>${resilience4j.version}</version></dependency>
      <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-retry</artifactId><version>${resilience4j.version}</version></dependency>
      <dependency><groupId>com.hierynomus</groupId><artifactId>sshj</artifactId><version>0.50.0</version></dependency>
      <dependency><groupId>io.kubernetes</groupId><artifactId>client-java</artifactId><version>28.0.0</version></dependency>
      <!-- client-java's own dependencies disagree on these. -->
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.22.0</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>1.23.0</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>2.7</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.28.0</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>5.7</version></dependency>
      <dependency><groupId>org.freemarker</groupId><artifactId>freemarker</artifactId><version>2.3.35</version></dependency>
      <dependency><groupId>com.github.seancfoley</groupId><artifactId>ipaddress</artifactId><version>5.6.2</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>4.18</version></dependency>
      <dependency><groupId>org.semver4j</groupId><artifactId>semver4j</artifactId><version>6.2.0</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>6.1.3</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.mockito</groupId><artifactId>mockito-bom</artifactId><version>5.25.0</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId><version>2.21.0</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>..</directory><includes><include>LICENSE</include></includes><targetPath>META-INF</targetPath></resource>
    </resources>
    <testResources>
      <testResource><directory>src/test/resources</directory></testResource>
      <!-- Mockito with the JDK's proxies: it mocks only interfaces, and so needs no agent in the tests' JVM. -->
      <testResource><directory>../.mvn</directory><includes><include>mockito-extensions/*</include></includes></testResource>
    </testResources>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <!-- Otherwise each concatenation is linked when it first runs, which a short command notices. -->
          <compilerArgument>-XDstringConcat=inline</compilerArgument>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
        <configuration>
          <!-- Without a locale, Java can name no file with other letters than ASCII's. -->
          <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = ${test.parallel}
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
              junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = 4
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
        <configuration><java><toggleOffOn/><palantirJavaFormat><version>2.103.0</version></palantirJavaFormat><removeUnusedImports/></java></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10,)</version><message>kha is built with Maven 3.10 or later.</message></requireMavenVersion>
                <requireJavaVersion><version>[25,)</version><message>kha is built with JDK 25 or later: install one, and set JAVA_HOME to it.</message></requireJavaVersion>
                <dependencyConvergence/>
                <bannedDependencies>
                  <excludes>
                    <exclude>ch.qos.logback:*:*:*:compile</exclude>
                    <exclude>org.apache.logging.log4j:log4j-core:*:*:compile</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Sources and javadoc come after the phase package: an install has them, and a build of the jars does not wait for them. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId>
        <executions><execution><id>sources</id><phase>verify</phase><goals><goal>jar-no-fork</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <doclint>all,-missing</doclint> <!-- a sentence that says what a method returns needs no tag besides -->
          <use>false</use>
          <excludePackageNames>io.kha.internal.*,io.kha.k8s.internal.*</excludePackageNames>
          <additionalJOptions><option>-J-XX:+UseSerialGC</option><option>-J-XX:TieredStopAtLevel=1</option></additionalJOptions>
        </configuration>
        <executions><execution><id>javadoc</id><phase>verify</phase><goals><goal>jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The Spring Boot example. Other builds leave it out, and download nothing of Spring. -->
    <profile>
      <id>service</id>
      <modules><module>kha-examples/service</module></modules>
    </profile>
    <!-- The static checks: the formatter, Error Prone and NullAway. They see only what is compiled, so begin with clean. -->
    <profile>
      <id>checks</id>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
            <executions><execution><phase>process-sources</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- Error Prone runs in Maven's own JVM: .mvn/jvm.config opens the compiler to it. -->
              <showWarnings>true</showWarnings>
              <failOnWarning>true</failOnWarning>
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xlint:deprecation,unchecked,rawtypes</arg>
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode ${errorprone.off} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <!-- Test code is checked by Error Prone too, but not for nullness. -->
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.self="override">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xlint:unchecked,rawtypes</arg>
                    <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode ${errorprone.off} -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
