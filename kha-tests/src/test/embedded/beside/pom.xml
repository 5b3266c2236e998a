<?xml version="1.0" encoding="UTF-8"?>
<!-- A program that names another client before kha, and does not import kha-bom, so that the client's versions win. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>beside</artifactId>
  <version>1</version>

  <dependencies>
    <dependency><groupId>${neighbour.group}</groupId><artifactId>${neighbour.name}</artifactId><version>${neighbour.version}</version></dependency>
    <dependency><groupId>io.kha</groupId><artifactId>kha-ssh</artifactId><version>0.1.0-SNAPSHOT</version></dependency>
    <dependency><groupId>io.kha</groupId><artifactId>kha-k8s</artifactId><version>0.1.0-SNAPSHOT</version></dependency>
  </dependencies>
</project>
