package dev.trimtab.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaFieldAccess.AccessType;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import dev.trimtab.connections.Backoff;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.Tls;
import java.net.http.HttpClient;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** One class for each thing that a connection needs. Source: ADR 92. */
@AnalyzeClasses(packages = "dev.trimtab", importOptions = DoNotIncludeTests.class)
class ConnectionsTest {
    private static final String MODULE = "dev.trimtab.connections..";

    @ArchTest
    static final ArchRule CONNECTIONS_NEED_ONLY_THE_JDK = classes()
            .that()
            .resideInAPackage(MODULE)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(MODULE, "java..", "javax..", "org.jspecify..");

    @ArchTest
    static final ArchRule ONE_CLASS_BUILDS_HTTP_CLIENTS = noClasses()
            .that()
            .doNotBelongToAnyOf(HttpClients.class)
            .should()
            .callMethod(HttpClient.class, "newBuilder")
            .orShould()
            .callMethod(HttpClient.class, "newHttpClient");

    @ArchTest
    static final ArchRule ONE_CLASS_BUILDS_TLS_CONTEXTS = noClasses()
            .that()
            .doNotBelongToAnyOf(Tls.class)
            .should()
            .callMethod(SSLContext.class, "getInstance", String.class)
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(KeyManagerFactory.class, TrustManagerFactory.class);

    @ArchTest
    static final ArchRule ONE_MODULE_PARSES_KEYS = noClasses()
            .that()
            .resideOutsideOfPackage(MODULE)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(PKCS8EncodedKeySpec.class);

    @ArchTest
    static final ArchRule ONE_CLASS_IS_THE_RETRY_POLICY = noClasses()
            .that()
            .doNotBelongToAnyOf(Backoff.class)
            .should()
            .haveNameMatching(".*(Backoff|RetryPolicy)") // a loop's BackOff is no retry
            .orShould()
            .dependOnClassesThat()
            .haveNameMatching("dev\\.failsafe\\.RetryPolicy.*");

    /** A backoff written by hand multiplies a duration, and then sleeps or keeps the result in a field. */
    @ArchTest
    static final ArchRule NO_METHOD_GROWS_A_PAUSE = noMethods()
            .should(ArchCondition.from(DescribedPredicate.describe("grow a pause", ConnectionsTest::growsAPause)));

    private static boolean growsAPause(JavaMethod method) {
        return calls(method, Duration.class, "multipliedBy")
                && (calls(method, Thread.class, "sleep")
                        || method.getFieldAccesses().stream()
                                .anyMatch(access -> access.getAccessType() == AccessType.SET
                                        && access.getTarget().getRawType().isEquivalentTo(Duration.class)));
    }

    private static boolean calls(JavaMethod method, Class<?> owner, String name) {
        return method.getMethodCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(owner)
                        && call.getName().equals(name));
    }
}
