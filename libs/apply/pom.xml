<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.hotfleet</groupId>
    <artifactId>hotfleet</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>apply</artifactId>
  <description>Turns uploaded fleet files into the declaration of a live fleet.</description>

  <dependencies>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>assessment</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>planner</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>rest-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>rest-conventions</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>service-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.smallrye</groupId>
        <artifactId>jandex-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
