package io.kha.k8s;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The packages of kha-k8s form no circle. */
class PackageOrderTest {
    private static final String EXPORTED = "io.kha.k8s";

    /** A package may use only those before it. */
    private static final List<String> ORDER = List.of(
            EXPORTED + ".internal.json",
            EXPORTED + ".internal.client",
            EXPORTED + ".internal.objects",
            EXPORTED + ".internal.application",
            EXPORTED + ".internal.cluster",
            EXPORTED);

    private static final String MAIN = KubernetesApi.class
            .getProtectionDomain()
            .getCodeSource()
            .getLocation()
            .getPath();

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(location -> location.contains(MAIN))
            .importPackages(EXPORTED);

    @Test
    void aPackageUsesOnlyThoseBeforeIt() {
        assertEquals(
                Set.copyOf(ORDER),
                CLASSES.stream().map(JavaClass::getPackageName).collect(Collectors.toSet()));
        for (int i = 0; i < ORDER.size() - 1; i++) {
            noClasses()
                    .that()
                    .resideInAPackage(ORDER.get(i))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(ORDER.subList(i + 1, ORDER.size()).toArray(String[]::new))
                    .check(CLASSES);
        }
    }

    @Test
    void theExportedPackageHasOnlyItsApi() {
        assertEquals(
                Set.of("Application", "ClusterClient", "KubernetesApi", "NodePort", "RolloutFailedException"),
                CLASSES.stream()
                        .filter(type -> type.getPackageName().equals(EXPORTED) && type.isTopLevelClass())
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !name.equals("package-info"))
                        .collect(Collectors.toSet()));
    }
}
