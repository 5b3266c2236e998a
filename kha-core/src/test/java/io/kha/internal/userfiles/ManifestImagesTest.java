package io.kha.internal.userfiles;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ManifestImagesTest {
    @Test
    void containersAndOperatorsHaveImages_butNotSchemasOrTexts() {
        assertEquals(
                Map.of("a:1", false, "b", true, "c:latest", false, "d:1", true, "e.org/e:v3", false),
                ManifestImages.in("""
                # image: commented:1
                x: &image a:1
                spec:
                  initContainers: [{image: *image}, {"image": b}]
                  containers:
                  - {imagePullPolicy: IfNotPresent, image: "c:latest"}
                  - {imagePullPolicy: Always, image: "d:1", env: [{image: word}]}
                  - image: null
                  - image: "{{ placeholder }}"
                ---
                ---
                kind: Prometheus
                spec: {image: e.org/e:v3}
                properties: {image: {type: string}}
                data:
                  image: ubuntu
                  text: |
                    image: inside:1
                """));
    }

    @Test
    void jsonMayHaveTabsAndSeveralObjects() {
        assertEquals(
                Map.of("e.org/a:1", false, "b:2", false),
                ManifestImages.in("{\n\t\"image\": \"e.org\\/a:1\"}{\"containers\":[{\"image\":\"b:2\"}]}"));
    }
}
