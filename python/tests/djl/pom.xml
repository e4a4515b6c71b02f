<?xml version="1.0" encoding="UTF-8"?>
<!-- What consumers.py needs to load an ONNX file with DJL. It is no module of the build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.actornas</groupId>
  <artifactId>djl-consumer</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>ai.djl.huggingface</groupId>
      <artifactId>tokenizers</artifactId>
      <version>0.38.0</version>
    </dependency>
    <dependency>
      <groupId>ai.djl.onnxruntime</groupId>
      <artifactId>onnxruntime-engine</artifactId>
      <version>0.38.0</version>
    </dependency>
  </dependencies>
</project>
