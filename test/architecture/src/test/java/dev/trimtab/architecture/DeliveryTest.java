package dev.trimtab.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "dev.trimtab.southbound", importOptions = DoNotIncludeTests.class)
class DeliveryTest {
    private static final DescribedPredicate<JavaClass> BEHIND_THE_PORT = resideInAnyPackage(
            "dev.trimtab.southbound.gnmi..", "dev.trimtab.southbound.netconf..", "dev.trimtab.southbound.adapter..");
    private static final String PROTOCOL = "(?i).*(gnmi|netconf|grpc|profile).*";

    @ArchTest
    static final ArchRule DELIVERY_KNOWS_NO_PROTOCOL = noClasses()
            .that(DescribedPredicate.not(BEHIND_THE_PORT))
            .should()
            .dependOnClassesThat(BEHIND_THE_PORT.or(nameMatching(PROTOCOL)))
            .orShould()
            .accessTargetWhere(DescribedPredicate.describe(
                    "a protocol's setting is read", access -> access.getName().matches(PROTOCOL)));

    /** The others only look a result up, sort results, or switch over them. */
    @ArchTest
    static final ArchRule ONLY_EVIDENCE_SAYS_APPLIED = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(Evidence|StoredHistory|HiddenResults|BackendResults\\$1)")
            .should()
            .accessField("dev.trimtab.core.log.TargetResult$Status", "APPLIED");

    @ArchTest
    static final ArchRule ONLY_AN_ANSWER_IS_AN_ACKNOWLEDGEMENT = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(ChangeSender|AdapterResults)")
            .should()
            .callConstructor("dev.trimtab.southbound.apply.Basis$Acknowledged", "dev.trimtab.model.Revision");

    @ArchTest
    static final ArchRule DELIVERY_DOES_NOT_KNOW_THE_API = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.trimtab.api..", "dev.trimtab.app..", "dev.trimtab.feature..");
}
