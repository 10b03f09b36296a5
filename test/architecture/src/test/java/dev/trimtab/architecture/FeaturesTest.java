package dev.trimtab.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A feature may know a model. What features are built on knows only {@code system}, and no feature. */
@AnalyzeClasses(packages = "dev.trimtab", importOptions = DoNotIncludeTests.class)
class FeaturesTest {
    private static final List<String> GENERIC = List.of(
            "server/engine",
            "server/core",
            "server/store",
            "server/api",
            "server/southbound",
            "server/southbound/gnmi",
            "server/southbound/netconf",
            "server/southbound/adapters",
            "server/queries",
            "server/claims",
            "server/reviews",
            "server/changes",
            "server/timeline",
            "server/access",
            "server/cluster",
            "server/instruments",
            "server/plugins",
            "workflow",
            "api-gen");
    private static final Pattern NAMED =
            Pattern.compile("(?i)aether|sd-?core|rollout|provisioning|jenkins|netbox|\"lifecycle|\"fabric");

    @ArchTest
    static final ArchRule FEATURES_DO_NOT_KNOW_EACH_OTHER =
            slices().matching("dev.trimtab.feature.(*)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule ONLY_THE_APP_KNOWS_FEATURES = noClasses()
            .that()
            .resideOutsideOfPackages("dev.trimtab.feature..", "dev.trimtab.app", "dev.trimtab.bench..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.trimtab.feature..");

    /** They are compiled in one module, so Maven does not keep them apart. */
    @ArchTest
    static final ArchRule COMMANDS_OF_FEATURES_DO_NOT_KNOW_EACH_OTHER =
            slices().matching("dev.trimtab.cli.feature.(*)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule COMMAND_LINE_KNOWS_NO_FEATURE = noClasses()
            .that()
            .resideOutsideOfPackage("dev.trimtab.cli.feature..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.trimtab.cli.feature..");

    @ArchTest
    static final ArchRule GENERIC_CODE_USES_NO_PLUGIN_OF_A_MODEL = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.trimtab.app..",
                    "dev.trimtab.onboarding..",
                    "dev.trimtab.engine..",
                    "dev.trimtab.core..",
                    "dev.trimtab.store..",
                    "dev.trimtab.api..",
                    "dev.trimtab.southbound..",
                    "dev.trimtab.queries..",
                    "dev.trimtab.claims..",
                    "dev.trimtab.reviews..",
                    "dev.trimtab.changes..",
                    "dev.trimtab.timeline..",
                    "dev.trimtab.access..",
                    "dev.trimtab.cluster..",
                    "dev.trimtab.instruments..",
                    "dev.trimtab.plugins..",
                    "dev.trimtab.workflow..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.trimtab.plugin..");

    /** Everything else names the services that it uses in its constructor. */
    @ArchTest
    static final ArchRule ONLY_THE_WIRING_SEES_ALL_SERVICES = noClasses()
            .that()
            .haveNameNotMatching(
                    ".*\\.(Platform|Features|FeatureList|Services|Server|LeadershipManager|ClusterNode|CoreRoutes|GnmiServices|(Rest|Gnmi)(Api|Server|Front))(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Platform.class);

    /** Whoever is exempt from a check is so by the table in {@code Source}, not by how they signed in. */
    @ArchTest
    static final ArchRule CHECKS_DO_NOT_ASK_FOR_THE_METHOD_OF_A_PRINCIPAL = noClasses()
            .that()
            .implement(AdmissionCheck.class)
            .should()
            .callMethod(Principal.class, "method")
            .orShould()
            .callMethod(Principal.class, "origin");

    @ArchTest
    static void onlyTheTableSaysWhatFollowsFromASource(JavaClasses unused) throws IOException {
        assertThat(linesOf(Pattern.compile("[=!]= Source\\.|equals\\(Source\\."), "server", "workflow"))
                .isEmpty();
    }

    @ArchTest
    static void kernelNamesNoSettingOfAFeature(JavaClasses unused) throws IOException {
        assertThat(linesOf(
                        Pattern.compile("(/system/|\")(alarms|approvals|git|loops|services|telemetry|workflows)[/\"]"),
                        "server/core"))
                .isEmpty();
    }

    /** A claim to mastership, in gNMI's arbitration, is the kernel's own. */
    @ArchTest
    static void kernelKnowsNoClaimsOfServices(JavaClasses unused) throws IOException {
        assertThat(linesOf(Pattern.compile("(?i)\\bclaim|[a-z_](?-i:Claim|CLAIM)"), "server/core"))
                .allMatch(
                        line -> line.contains("ClientArbitration.java") || line.contains("Control.java"),
                        "is about mastership");
    }

    @ArchTest
    static final ArchRule NOTHING_SWITCHES_ON_A_SOURCE = noClasses()
            .that()
            .haveNameNotMatching(".*\\.authz\\.Source(\\$.*)?")
            .should()
            .callMethod(Source.class, "ordinal");

    /** Names are strings, which the classes' dependencies do not show. */
    @ArchTest
    static void genericCodeNamesNoModel(JavaClasses unused) throws IOException {
        assertThat(linesOf(NAMED, GENERIC.toArray(String[]::new)))
                .as("only the member of an answer that names a deferred change")
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("/Deferral.java", "String NAME = "),
                        line -> assertThat(line).contains("/TransactionWrites.java", ".withRollout(id)"),
                        line -> assertThat(line).contains("/SetOutcomes.java", ".setRollout(id)"));
    }

    /** These two name features and the inventories of other programs, so they are not among the generic modules. */
    @ArchTest
    static void appAndOnboardingNameNoModel(JavaClasses unused) throws IOException {
        assertThat(linesOf(
                        Pattern.compile("(?i)aether|provisioning|\"lifecycle|\"fabric"),
                        "server/app",
                        "server/onboarding"))
                .isEmpty();
    }

    /** The lines of the main source below some folders that match. */
    private static List<String> linesOf(Pattern pattern, String... folders) throws IOException {
        // Not a constant: Maven loads this class before it sets the property, to find the tests.
        Path home = Path.of(System.getProperty("trimtab.home"));
        List<String> found = new ArrayList<>();
        for (String folder : folders) {
            try (Stream<Path> files = Files.walk(home.resolve(folder))) {
                for (Path file : files.filter(one -> one.toString().matches(".*/src/main/java/.*\\.java"))
                        .toList()) {
                    Files.readAllLines(file).stream()
                            .filter(pattern.asPredicate())
                            .forEach(line -> found.add(file + ": " + line));
                }
            }
        }
        return found;
    }
}
