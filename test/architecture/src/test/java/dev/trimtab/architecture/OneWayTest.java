package dev.trimtab.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.core.transaction.RollbackService;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An edge decodes a change and encodes its answer. All that lies between is in {@code server/changes}. Source: ADR 238. */
@AnalyzeClasses(packages = "dev.trimtab", importOptions = DoNotIncludeTests.class)
class OneWayTest {
    private static final DescribedPredicate<JavaClass> MAKE_CHANGES = DescribedPredicate.describe(
            "are of an edge and make changes",
            one -> isOfEdge(one)
                    && one.getAccessesFromSelf().stream().anyMatch(access -> is(access, ChangeService.class, "make")));

    private static final DescribedPredicate<JavaClass> ENCODE_ANSWERS = DescribedPredicate.describe(
            "are of an edge and encode the answers to changes",
            one -> isOfEdge(one)
                    && one.getAccessesFromSelf().stream().anyMatch(access -> is(access, Answer.class, "result")));

    @ArchTest
    static final ArchRule EDGES_MAKE_CHANGES_WITHOUT_DELIVERY = noClasses()
            .that(MAKE_CHANGES.or(ENCODE_ANSWERS))
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.trimtab.southbound..");

    @ArchTest
    static final ArchRule FEATURES_USE_NO_CLASS_OF_AN_EDGE_THAT_MAKES_CHANGES = noClasses()
            .that()
            .resideInAnyPackage("dev.trimtab.feature..", "dev.trimtab.onboarding..")
            .should()
            .dependOnClassesThat(MAKE_CHANGES);

    @ArchTest
    static final ArchRule EDGES_AND_WORKFLOWS_COMMIT_NOTHING_THEMSELVES = noClasses()
            .that()
            .resideInAnyPackage("dev.trimtab.api..", "dev.trimtab.workflow..", "dev.trimtab.feature.roc..")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "a commit",
                    access -> is(access, TransactionService.class, "commit")
                            || is(access, RollbackService.class, "rollBack")
                            || is(access, ChangeSets.class, "commit")));

    /** The rules above would pass if they selected nothing. */
    @ArchTest
    static void bothEdgesHaveClassesThatMakeChanges(JavaClasses all) {
        assertThat(all.that(MAKE_CHANGES))
                .extracting(JavaClass::getSimpleName)
                .contains("SetCall", "TransactionWrites");
        assertThat(all.that(ENCODE_ANSWERS))
                .extracting(JavaClass::getSimpleName)
                .contains("SetOutcomes", "ChangeCodec");
    }

    @ArchTest
    static void wayOfAChangeStaysShort(JavaClasses unused) throws IOException {
        Path home = Path.of(System.getProperty("trimtab.home"));

        assertThat(Files.readAllLines(
                        home.resolve("server/changes/src/main/java/dev/trimtab/changes/ChangeService.java")))
                .hasSizeLessThan(200);
    }

    private static boolean isOfEdge(JavaClass one) {
        return one.getPackageName().startsWith("dev.trimtab.api.");
    }

    private static boolean is(JavaAccess<?> access, Class<?> owner, String name) {
        return access.getTargetOwner().isEquivalentTo(owner) && access.getName().equals(name);
    }
}
