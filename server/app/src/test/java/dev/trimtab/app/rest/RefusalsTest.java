package dev.trimtab.app.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.rest.BadTokens;
import dev.trimtab.api.rest.RawHttp;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.StrictJson;
import io.javalin.http.HandlerType;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every endpoint: without credentials, with too few rights, and for what is hidden. */
@Tag("rare")
final class RefusalsTest {
    private static final String ACME = "/aether/v2.1.x/acme";
    private static final String PATCH =
            "{'default-target': 'acme', 'Updates': {'traffic-class-2.1.0': [{'traffic-class-id': 'x'}]}}";

    /** Of endpoints that take no empty object. */
    private static final Map<String, String> BODIES = Map.ofEntries(
            Map.entry("/aether-roc-api", PATCH),
            Map.entry("/aether-roc-api/aether-roc-api", PATCH),
            Map.entry(
                    "/api/v1/change-sets/absent/operations",
                    "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/traffic-class'}]}"),
            Map.entry("/api/v1/workflow-instances/absent/skip", "{'reason': 'x'}"),
            Map.entry("/api/v1/workflow-instances/absent/cancel", "{'reason': 'x'}"),
            Map.entry("/api/v1/workflow-instances/absent/approval", "{'approved': true}"),
            Map.entry("/api/v1/migrations", "{'version': '2.1.0', 'targets': ['acme']}"),
            Map.entry(
                    "/api/v1/targets/acme/conditions?path=/",
                    "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/traffic-class'}]}"),
            Map.entry(
                    "/api/v1/targets/acme/pick-list?path=/traffic-class[traffic-class-id=x]/qci",
                    "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/traffic-class'}]}"),
            Map.entry(
                    "/api/v1/targets/acme/tried-value?path=/traffic-class[traffic-class-id=video]/qci",
                    "{'operations': []}"),
            Map.entry("/api/v1/plans", "{'files': {'acme/traffic-class/x.yaml': 'traffic-class-id: x'}}"),
            Map.entry("/api/v1/plans/apply", "{'revisions': {'acme': 0}, 'digest': ''}"),
            Map.entry("/api/v1/users", "{'name': 'x'}"),
            Map.entry("/api/v1/service-accounts", "{'name': 'x'}"),
            Map.entry("/api/v1/service-accounts/absent/tokens", "{'name': 'x'}"),
            Map.entry(
                    "/api/v1/transactions",
                    "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/traffic-class'}]}"),
            Map.entry(
                    "/api/v1/rollouts/changes",
                    "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/traffic-class'}]}"),
            Map.entry(
                    "/api/v1/rollouts/changes/preview",
                    "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/traffic-class'}]}"),
            Map.entry("/api/v1/rollouts/absent/schedule", "{'startAt': '2040-01-01T00:00:00Z'}"),
            Map.entry("/api/v1/rollouts/templates", "{'service': 'x', 'template': 'x'}"),
            Map.entry("/api/v1/rollouts", "{'target': 'acme', 'deployment': 'x', 'version': '1.0.0'}"));

    /** What needs no credentials. */
    private static final Pattern OPEN = Pattern.compile(
            "/|/portal.*|/manual.*|/openapi/ui/.*|/api/v1/(health|ready|live|login|logout|oidc/.*|repositories/.*/webhook)");

    private static RestFixture rest;
    private static Map<String, String> badTokens;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rest = AllFeatures.rest(folder);
        badTokens = BadTokens.of(rest.token("admin"), rest.store);
        rest.put(ACME + "/traffic-class/video", "{'qci': 2}");
        rest.put(ACME + "/template/gold", "{'default-behavior': 'ALLOW-ALL'}");
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    /** Endpoint, and what a reader of acme and somebody without rights are answered. */
    @ParameterizedTest
    @CsvSource({
        "GET,    /aether/v2.1.x/acme,                              200, 404",
        "HEAD,   /aether/v2.1.x/acme,                              200, 404",
        "GET,    /aether/v2.1.x/acme/traffic-class,                200, 404",
        "GET,    /aether/v2.1.x/acme/traffic-class/video,          200, 404",
        "GET,    /aether/v2.1.x/acme/template/gold,                404, 404",
        "GET,    /aether/v2.1.x/absent/site,                       404, 404",
        "GET,    /probe/v1.0.x/probe/things,                       404, 404",
        "PUT,    /aether/v2.1.x/acme/traffic-class/video,          403, 404",
        "POST,   /aether/v2.1.x/acme/traffic-class/video,          403, 404",
        "PATCH,  /aether/v2.1.x/acme/traffic-class/video,          403, 404",
        "DELETE, /aether/v2.1.x/acme/traffic-class/video,          403, 404",
        "PUT,    /probe/v1.0.x/probe/things,                       404, 404",
        "PATCH,  /aether-roc-api,                                  403, 404",
        "GET,    /api/v1/targets/acme/data,                        200, 404",
        "GET,    /api/v1/targets/acme/data?path=/template,         404, 404",
        "GET,    /api/v1/targets/probe/data,                       404, 404",
        "PUT,    /api/v1/targets/acme/data?path=/traffic-class,    403, 404",
        "POST,   /api/v1/targets/acme/data,                        403, 404",
        "PATCH,  /api/v1/targets/acme/data,                        403, 404",
        "DELETE, /api/v1/targets/acme/data?path=/traffic-class,    403, 404",
        "GET,    /transactions,                                    200, 200",
        "POST,   /sdcore/synchronize/x,                            403, 403",
        "GET,    /spec,                                            200, 200",
        "GET,    /spec/absent,                                     404, 404",
        "GET,    /aether-top-level-openapi3.yaml,                  200, 200",
        "GET,    /aether-2.0.0-openapi3.yaml,                      404, 404",
        "GET,    /aether-2.1.0-openapi3.yaml,                      200, 200",
        "GET,    /aether-roc-api/transactions,                     200, 200",
        "POST,   /aether-roc-api/sdcore/synchronize/x,             403, 403",
        "GET,    /aether-roc-api/spec,                             200, 200",
        "GET,    /aether-roc-api/spec/absent,                      404, 404",
        "GET,    /aether-roc-api/aether-top-level-openapi3.yaml,   200, 200",
        "GET,    /aether-roc-api/aether-2.0.0-openapi3.yaml,       404, 404",
        "GET,    /aether-roc-api/aether-2.1.0-openapi3.yaml,       200, 200",
        "GET,    /aether/v2.1.x/acme/application/a/endpoint/e/traffic-class/values, 200, 404",
        "GET,    /aether/v2.1.x/acme/template/gold/default-behavior/values, 404, 404",
        "GET,    /aether-roc-api/targets,                          200, 200",
        "PATCH,  /aether-roc-api/aether-roc-api,                   403, 404",
        "GET,    /aether-roc-api/aether/v2.1.x/acme,               200, 404",
        "PUT,    /aether-roc-api/aether/v2.1.x/acme,               403, 404",
        "POST,   /aether-roc-api/aether/v2.1.x/acme,               403, 404",
        "PATCH,  /aether-roc-api/aether/v2.1.x/acme,               403, 404",
        "DELETE, /aether-roc-api/aether/v2.1.x/acme,               403, 404",
        "GET,    /aether-roc-api/aether/v2.1.x/acme/traffic-class/video, 200, 404",
        "PUT,    /aether-roc-api/aether/v2.1.x/acme/traffic-class/video, 403, 404",
        "POST,   /aether-roc-api/aether/v2.1.x/acme/traffic-class/video, 403, 404",
        "PATCH,  /aether-roc-api/aether/v2.1.x/acme/traffic-class/video, 403, 404",
        "DELETE, /aether-roc-api/aether/v2.1.x/acme/traffic-class/video, 403, 404",
        "GET,    /targets,                                         200, 200",
        "GET,    /api/v1/targets,                                  200, 200",
        "GET,    /api/v1/targets/acme,                             200, 404",
        "POST,   /api/v1/targets,                                  404, 404",
        "PATCH,  /api/v1/targets/acme,                             404, 404",
        "DELETE, /api/v1/targets/acme,                             404, 404",
        "GET,    /api/v1/targets/probe,                            404, 404",
        "GET,    /api/v1/targets/acme/pick-list?path=/traffic-class[traffic-class-id=x]/qci, 200, 404",
        "GET,    /api/v1/targets/acme/pick-list?path=/template[template-id=gold]/default-behavior, 404, 404",
        "POST,   /api/v1/targets/acme/pick-list?path=/traffic-class[traffic-class-id=x]/qci, 200, 404",
        "POST,   /api/v1/targets/acme/conditions?path=/,           200, 404",
        "POST,   /api/v1/targets/acme/tried-value?path=/traffic-class[traffic-class-id=video]/qci, 200, 404",
        "POST,   /api/v1/targets/acme/connection-test,             403, 403",
        "POST,   /api/v1/alarm-routes/noc/test,                    403, 403",
        "GET,    /api/v1/netconf/callers,                          403, 403",
        "POST,   /api/v1/netconf/host-key,                         403, 403",
        "POST,   /api/v1/gnmi/model,                               403, 403",
        "POST,   /api/v1/netconf/model,                            403, 403",
        "POST,   /api/v1/dials/absent/preview,                     403, 403",
        "GET,    /api/v1/models/aether/2.1.0/nodes,                200, 200",
        "GET,    /api/v1/targets/acme/url?path=/site,              200, 404",
        "POST,   /api/v1/export,                                   200, 200",
        "POST,   /api/v1/export/parts,                             200, 200",
        "POST,   /api/v1/plans,                                    403, 422",
        "POST,   /api/v1/plans/apply,                              409, 404",
        "GET,    /api/v1/repositories,                             200, 200",
        "POST,   /api/v1/repositories/absent/sync,                 404, 404",
        "POST,   /api/v1/repositories/absent/accept,               404, 404",
        "GET,    /api/v1/sealing-key,                              200, 200",
        "GET,    /api/v1/sealing-key/private,                      403, 403",
        "POST,   /api/v1/sealing-key/private,                      403, 403",
        "POST,   /api/v1/recovery,                                 403, 403",
        "GET,    /api/v1/targets/acme/authority,                   200, 404",
        "POST,   /api/v1/targets/acme/release,                     403, 404",
        "POST,   /api/v1/targets/acme/overrides,                   403, 404",
        "DELETE, /api/v1/targets/acme/overrides,                   403, 404",
        "GET,    /api/v1/targets/acme/accounting,                  200, 404",
        "GET,    /api/v1/targets/acme/drift,                       200, 404",
        "GET,    /api/v1/targets/probe/drift,                      404, 404",
        "POST,   /api/v1/targets/acme/drift/correct,               403, 404",
        "POST,   /api/v1/targets/acme/drift/adopt,                 409, 404",
        "GET,    /api/v1/drift?selector=trimtab/name=acme,         409, 404",
        "POST,   /api/v1/drift/correct?selector=trimtab/name=acme, 409, 404",
        "POST,   /api/v1/drift/adopt?selector=trimtab/name=acme,   409, 404",
        "POST,   /api/v1/import?selector=trimtab/name=acme,        409, 404",
        "GET,    /api/v1/targets/acme/import,                      403, 404",
        "POST,   /api/v1/targets/acme/sims/import?site=nowhere,    404, 404",
        "GET,    /api/v1/targets/acme/import/progress,             403, 404",
        "POST,   /api/v1/targets/acme/import,                      403, 404",
        "GET,    /api/v1/targets/probe/url?path=/things,           404, 404",
        "GET,    /api/v1/targets/acme/violations,                  200, 404",
        "GET,    /api/v1/targets/acme/references?path=/traffic-class, 200, 404",
        "GET,    /api/v1/targets/acme/references?path=/template,   404, 404",
        "GET,    /api/v1/targets/acme/actions,                     200, 404",
        "POST,   /api/v1/targets/probe/actions?path=/restart,      404, 404",
        "GET,    /api/v1/search?q=video,                           200, 200",
        "GET,    /api/v1/search?q=video&target=probe,              404, 404",
        "GET,    /api/v1/targets/acme/diff?from=0,                 200, 404",
        "GET,    /api/v1/targets/probe/diff?from=0,                404, 404",
        "POST,   /api/v1/targets/acme/go-back?revision=99,         404, 404",
        "POST,   /api/v1/targets/probe/go-back?revision=0,         404, 404",
        "GET,    /api/v1/targets/acme/device,                      200, 404",
        "GET,    /api/v1/targets/probe/device,                     404, 404",
        "GET,    /api/v1/targets/acme/versions,                    200, 404",
        "GET,    /api/v1/targets/probe/versions,                   404, 404",
        "POST,   /api/v1/targets/acme/versions/accept,             403, 404",
        "POST,   /api/v1/targets/probe/versions/accept,            404, 404",
        "GET,    /api/v1/targets/acme/text,                        403, 404",
        "GET,    /api/v1/targets/probe/text,                       404, 404",
        "GET,    /api/v1/targets/acme/diff?other=probe,            404, 404",
        "GET,    /api/v1/targets/acme/blame,                       200, 404",
        "GET,    /api/v1/targets/acme/blame?path=/template,        404, 404",
        "GET,    /api/v1/targets/probe/blame,                      404, 404",
        "GET,    /aether/v2.1.x/acme?revision=1,                   200, 404",
        "GET,    /aether/v2.1.x/acme/template/gold?revision=2,     404, 404",
        "GET,    /api/v1/change-sets,                              200, 200",
        "POST,   /api/v1/change-sets,                              201, 201",
        "GET,    /api/v1/change-sets/absent,                       404, 404",
        "PATCH,  /api/v1/change-sets/absent,                       404, 404",
        "DELETE, /api/v1/change-sets/absent,                       404, 404",
        "POST,   /api/v1/change-sets/absent/commit,                404, 404",
        "POST,   /api/v1/change-sets/absent/operations,            404, 404",
        "DELETE, /api/v1/change-sets/absent/operations?target=acme, 404, 404",
        "DELETE, /api/v1/change-sets/absent/operations/1,          404, 404",
        "GET,    /api/v1/change-sets/absent/review,                404, 404",
        "POST,   /api/v1/migrations,                               404, 404",
        "POST,   /api/v1/transactions/3/rollback,                  403, 404",
        "DELETE, /api/v1/models/lamp/1.0.0,                        404, 404",
        "PUT,    /aether/v2.1.x/acme,                              403, 404",
        "PATCH,  /aether/v2.1.x/acme,                              403, 404",
        "DELETE, /aether/v2.1.x/acme,                              403, 404",
        "GET,    /api/v1/me/devices,                               200, 200",
        "POST,   /api/v1/me/devices/acme/berlin/a/report-lost,     404, 404",
        "GET,    /api/v1/me,                                       200, 200",
        "PUT,    /api/v1/me/password,                              400, 400",
        "GET,    /api/v1/rights?target=acme,                       200, 200",
        "GET,    /api/v1/rights?target=acme&user=admin,            403, 403",
        "GET,    /api/v1/rights?target=acme&groups=a%2Ca,          403, 403",
        "GET,    /api/v1/users,                                    403, 403",
        "POST,   /api/v1/users,                                    403, 403",
        "GET,    /api/v1/users/admin,                              403, 403",
        "PATCH,  /api/v1/users/absent,                             403, 403",
        "DELETE, /api/v1/users/admin,                              403, 403",
        "PUT,    /api/v1/users/admin/password,                     403, 403",
        "GET,    /api/v1/service-accounts,                         403, 403",
        "POST,   /api/v1/service-accounts,                         403, 403",
        "GET,    /api/v1/service-accounts/absent,                  403, 403",
        "PATCH,  /api/v1/service-accounts/absent,                  403, 403",
        "DELETE, /api/v1/service-accounts/absent,                  403, 403",
        "POST,   /api/v1/service-accounts/absent/tokens,           403, 403",
        "DELETE, /api/v1/service-accounts/absent/tokens/x,         403, 403",
        "GET,    /api/v1/transactions,                             200, 200",
        "GET,    /api/v1/history,                             200, 200",
        "GET,    /api/v1/transactions/3,                           200, 404",
        "GET,    /api/v1/transactions/1,                           404, 404",
        "POST,   /api/v1/transactions,                             403, 404",
        "GET,    /api/v1/workflows,                                200, 200",
        "GET,    /api/v1/workflows/greet,                          404, 404",
        "POST,   /api/v1/workflows/greet/instances,                404, 404",
        "POST,   /api/v1/workflows/greet/cancel-failed,            404, 404",
        "GET,    /api/v1/workflow-instances,                       200, 200",
        "GET,    /api/v1/workflow-instances/absent,                404, 404",
        "POST,   /api/v1/workflow-instances/absent/retry,          404, 404",
        "POST,   /api/v1/workflow-instances/absent/skip,           404, 404",
        "POST,   /api/v1/workflow-instances/absent/cancel,         404, 404",
        "POST,   /api/v1/workflow-instances/absent/approval,       404, 404",
        "GET,    /api/v1/targets/acme/losses,                      200, 404",
        "GET,    /api/v1/rollouts,                                 200, 200",
        "POST,   /api/v1/rollouts,                                 404, 404",
        "POST,   /api/v1/rollouts/changes,                         403, 404",
        "POST,   /api/v1/rollouts/changes/preview,                 403, 404",
        "POST,   /api/v1/workflow-instances/absent/resume,         404, 404",
        "GET,    /api/v1/restore-report,                           403, 403",
        "POST,   /api/v1/restore-report/resume?work=git,           403, 403",
        "POST,   /api/v1/restore-report/acknowledge,               403, 403",
        "POST,   /api/v1/rollouts/templates,                       403, 403",
        "GET,    /api/v1/rollouts/absent,                          404, 404",
        "POST,   /api/v1/rollouts/absent/pause,                    404, 404",
        "POST,   /api/v1/rollouts/absent/resume,                   404, 404",
        "POST,   /api/v1/rollouts/absent/abort,                    404, 404",
        "POST,   /api/v1/rollouts/absent/undo,                     404, 404",
        "POST,   /api/v1/rollouts/absent/undo/preview,             404, 404",
        "PUT,    /api/v1/rollouts/absent/schedule,                 404, 404",
        "POST,   /api/v1/rollouts/absent/schedule/preview,         404, 404",
        "HEAD,   /api/v1/events,                                   200, 200",
        "GET,    /api/v1/backup,                                   403, 403",
        "GET,    /api/v1/sessions?user=admin,                      403, 403",
        "DELETE, /api/v1/sessions?user=admin,                      403, 403",
        "DELETE, /api/v1/sessions/1,                               404, 404",
        "GET,    /api/v1/doctor,                                   403, 403",
        "GET,    /api/v1/doctor/bundle,                            403, 403",
        "GET,    /api/v1/keys,                                     403, 403",
        "POST,   /api/v1/keys/data/rotate,                         403, 403",
        "POST,   /api/v1/keys/after-theft?new-key=1,               403, 403",
        "GET,    /api/v1/audit,                                    403, 403",
        "GET,    /api/v1/version,                                  200, 200",
        "GET,    /api/v1/models,                                   200, 200",
        "GET,    /api/v1/models/aether/2.1.0,                      200, 200",
        "GET,    /api/v1/models/aether/2.1.0/schema,               200, 200",
        "GET,    /api/v1/models/aether/2.1.0/yang/onf-site,        200, 200",
        "PUT,    /api/v1/models/lamp/1.0.0,                        404, 404",
        "GET,    /openapi,                                         200, 200",
        "GET,    /openapi/aether/v2.1.x.json,                      200, 200",
        "GET,    /openapi/aether/v2.1.x.yaml,                      200, 200",
        "GET,    /api/v1/cluster,                                  403, 403",
        "GET,    /metrics,                                         403, 403",
        "GET,    /api/v1/service-discovery,                        200, 200",
        "GET,    /api/v1/proxy-auth,                               200, 403",
        "GET,    /api/v1/transactions/3/timeline,                  200, 404",
        "GET,    /api/v1/transactions/3/verification,              404, 404",
        "GET,    /api/v1/targets/acme/dials,                       200, 404",
        "GET,    /api/v1/targets/acme/links,                       200, 404",
        "GET,    /api/v1/transactions/3/links,                     200, 404",
        "GET,    /api/v1/targets/acme/dials/history?path=/site,    404, 404",
        "GET,    /api/v1/targets/acme/usage?path=/site,            404, 404",
        "GET,    /api/v1/change-requests,                          200, 200",
        "POST,   /api/v1/change-requests,                          400, 400",
        "GET,    /api/v1/change-requests/absent,                   404, 404",
        "DELETE, /api/v1/change-requests/absent,                   404, 404",
        "POST,   /api/v1/change-requests/absent/approve,           404, 404",
        "POST,   /api/v1/change-requests/absent/reject,            404, 404",
        "POST,   /api/v1/change-requests/absent/commit,            404, 404",
        "GET,    /api/v1/alarms,                                   200, 200",
        "GET,    /api/v1/compliance-rules,                         200, 200",
        "GET,    /api/v1/compliance-rules/absent/violations,       404, 404",
        "GET,    /api/v1/overview?target=acme,                     200, 404",
        "GET,    /api/v1/rows?selector=*&path=/site,               200, 404",
        "GET,    /api/v1/data?selector=*&path=/site,               200, 404",
        "POST,   /api/v1/target-imports,                           403, 403",
        "POST,   /api/v1/target-imports/preview,                   403, 403",
        "GET,    /api/v1/alarms/absent,                            404, 404",
        "GET,    /api/v1/link-sites,                               200, 200",
        "GET,    /api/v1/links,                                    404, 404",
        "DELETE, /api/v1/lost-links?target=acme&port=p,            404, 404",
        "GET,    /api/v1/netbox-filters,                           200, 200",
        "GET,    /api/v1/loops,                                    200, 200",
        "POST,   /api/v1/pending-commits/absent/confirm,           409, 409",
        "POST,   /api/v1/pending-commits/absent/cancel,            409, 409",
        "POST,   /api/v1/pending-commits/absent/extend?confirm-within=5, 409, 409",
        "GET,    /api/v1/pending-commits,                          200, 200",
        "GET,    /api/v1/loops/absent,                             404, 404",
        "POST,   /api/v1/loops/absent/release,                     404, 404",
        "GET,    /api/v1/services,                                 200, 200",
        "GET,    /api/v1/services/absent/instances,                404, 404",
        "POST,   /api/v1/services/absent/choices,                  404, 404",
        "GET,    /api/v1/controllers,                              403, 403",
        "GET,    /openapi/api/v1.json,                             200, 200",
        "GET,    /openapi/aether/absent.json,                      404, 404",
    })
    void endpointAsksWhoItIsAndWhatTheyMay(String method, String path, int reader, int nobody) {
        // Nobody reads the body of a GET: the server may end the connection before its long answer has arrived.
        String body = method.equals("GET") ? "" : BODIES.getOrDefault(path, "{}");
        int denials = reader == 403 ? denialsOfReader() : 0;
        Answer unknown = rest.sendAs("", method, path, body);

        assertThat(unknown.status()).isEqualTo(401);
        assertThat(unknown.header("www-authenticate")).contains("Bearer").contains("Basic");
        assertThat(unknown.header("content-type")).isEqualTo("application/problem+json");
        assertThat(rest.sendAs(RestFixture.basic("reader"), method, path, body).status())
                .isEqualTo(reader);
        if (reader == 403) {
            int events = path.endsWith("rollouts/changes") ? 2 : 1; // the request, and the change that it tries
            assertThat(denialsOfReader()).as("denials in the audit record").isEqualTo(denials + events);
        }
        assertThat(rest.sendAs(RestFixture.basic("nobody"), method, path, body).status())
                .isEqualTo(nobody);
        assertThat(rest.sendAs(RestFixture.basic("stranger"), method, path, body)
                        .status())
                .as("the administrator of another enterprise")
                .isEqualTo(nobody);
        badTokens.forEach((reason, token) -> assertThat(
                        rest.sendAs("Bearer " + token, method, path, body).status())
                .as(reason)
                .isEqualTo(401));
    }

    @Test
    void healthSaysWhatIsTrueAndOnlyAdministratorsLearnWhy() {
        try (var _ = rest.supervisor.start(Periodic.onLeader("broken", Duration.ZERO, () -> {
            throw new IllegalStateException("sesame");
        }))) {
            await().until(() -> rest.sendAs("", "GET", "/api/v1/health", "")
                    .json()
                    .toString()
                    .equals("{\"status\":\"degraded\"}"));
            assertThat(rest.sendAs("", "GET", "/api/v1/ready", "").status()).isEqualTo(200);
            assertThat(rest.get("/api/v1/controllers").json().toString())
                    .contains("broken", "reference")
                    .doesNotContain("sesame");
        }
        try (var _ = rest.supervisor.start(new Controller() {
            @Override
            public String name() {
                return "essential";
            }

            @Override
            public boolean isLeaderOnly() {
                return true;
            }

            @Override
            public boolean isEssential() {
                return true;
            }

            @Override
            public void run(Context context) {
                throw new IllegalStateException("broken");
            }
        })) {
            await().until(() -> rest.sendAs("", "GET", "/api/v1/ready", "").status() == 503);
            assertThat(rest.sendAs("", "GET", "/api/v1/health", "").status()).isEqualTo(503);
            assertThat(rest.sendAs("", "GET", "/api/v1/live", "").status()).isEqualTo(200);
        }
        assertThat(rest.sendAs("", "GET", "/api/v1/health", "")
                        .json()
                        .path("status")
                        .asText())
                .isEqualTo("up");
    }

    private static int denialsOfReader() {
        return rest.get("/api/v1/audit?user=reader&outcome=denied&limit=1000")
                .json()
                .get("events")
                .size();
    }

    /** An endpoint that is added without a line in the table above fails here. */
    @Test
    void everyEndpointIsInTheTable() throws NoSuchMethodException {
        String[] rows = RefusalsTest.class
                .getDeclaredMethod(
                        "endpointAsksWhoItIsAndWhatTheyMay", String.class, String.class, int.class, int.class)
                .getAnnotation(CsvSource.class)
                .value();
        Set<String> asked = Stream.of(rows)
                .map(row -> row.split(",", 3))
                .map(row -> row[0].strip().replace("HEAD", "GET") + " "
                        + row[1].strip().replaceFirst("\\?.*", ""))
                .collect(Collectors.toSet());
        List<String> missing = new ArrayList<>();
        rest.server().resources().forEach((template, methods) -> {
            String pattern = template.replaceAll("<[^>]+>", ".+").replaceAll("\\{[^}]+}", "[^/]+");
            methods.stream()
                    .filter(method -> !OPEN.matcher(template).matches() && !method.equals(HandlerType.OPTIONS))
                    .filter(method -> asked.stream().noneMatch(row -> row.matches(method + " " + pattern)))
                    .forEach(method -> missing.add(method + " " + template));
        });

        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/api/v1/health",
        "/api/v1/ready",
        "/api/v1/live",
        "/api/v1/login",
        "/openapi/ui/",
        "/openapi/ui/swagger-ui-bundle.js",
        "/openapi/ui/swagger-initializer.js",
    })
    void openEndpointNeedsNoCredentials(String path) {
        assertThat(rest.sendAs("", "GET", path, "").status()).isEqualTo(200);
    }

    @Test
    void whatIsHiddenIsNotInWhatIsShown() {
        Answer all = rest.sendAs(RestFixture.basic("reader"), "GET", ACME, "");
        Answer targets = rest.sendAs(RestFixture.basic("reader"), "GET", "/targets", "");
        Answer none = rest.sendAs(RestFixture.basic("nobody"), "GET", "/api/v1/transactions", "");

        assertThat(all.json().has("traffic-class")).isTrue();
        assertThat(all.json().has("template")).isFalse();
        assertThat(targets.text()).isEqualTo("[{\"name\":\"acme\"}]");
        assertThat(none.json().get("transactions")).isEmpty();
    }

    @Test
    void loginGivesATokenThatServesUntilItExpires() {
        Answer login = rest.sendAs(RestFixture.basic("reader"), "POST", "/api/v1/login", "");
        String token = login.json().get("token").asText();

        assertThat(login.status()).isEqualTo(200);
        assertThat(login.json().get("expires").asText()).endsWith("Z");
        assertThat(rest.sendAs("Bearer " + token, "GET", ACME, "").status()).isEqualTo(200);
        assertThat(rest.sendAs("Bearer " + token + "x", "GET", ACME, "").status())
                .isEqualTo(401);
        assertThat(rest.sendAs("", "POST", "/api/v1/login", "").status()).isEqualTo(401);
        assertThat(rest.sendAs("Bearer " + token, "POST", "/api/v1/login", "").status())
                .isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET    | /nowhere                                        | 404 | not-found",
                "GET    | /aether/v2.0.x/acme/site                        | 404 | not-found",
                "GET    | /other/v2.1.x/acme/site                         | 404 | not-found",
                "GET    | /aether/v2.1.x/ACME/site                        | 404 | not-found",
                "GET    | /aether/v2.1.x/acme/nonsense                    | 404 | not-found",
                "GET    | /aether/v2.1.x/acme/site?colour=red             | 400 | malformed",
                "GET    | /aether/v2.1.x/acme/site?depth=-1               | 400 | malformed",
                "GET    | /aether/v2.1.x/acme/site?depth=1&depth=2        | 400 | malformed",
                "GET    | /aether/v2.1.x/acme/site?content=none           | 400 | malformed",
                "PUT    | /aether/v2.1.x/acme/site?depth=1                | 400 | malformed",
                "PUT    | /aether/v2.1.x/acme/traffic-class/video?dry-run=maybe | 400 | malformed",
                "POST   | /aether/v2.1.x/acme/traffic-class/video/traffic-class-id | 405 | method-not-allowed",
                "DELETE | /targets                                        | 405 | method-not-allowed",
                "GET    | /api/v1/audit?outcome=good                      | 400 | malformed",
                "GET    | /api/v1/oidc/login                              | 404 | not-found",
                "POST   | /api/v1/oidc/device                             | 404 | not-found",
                "GET    | /api/v1/transactions/one                        | 400 | malformed",
                "GET    | /api/v1/transactions?limit=0                    | 400 | malformed",
                "GET    | /api/v1/transactions?path=/site                 | 400 | malformed",
                "GET    | /api/v1/transactions?target=acme&path=x[        | 400 | malformed",
                "GET    | /api/v1/transactions?since=yesterday            | 400 | malformed",
                "GET    | /api/v1/models/aether/2.1.0/yang/absent         | 404 | not-found",
                "GET    | /api/v1/models/aether/9.9.9/schema              | 404 | not-found",
                "GET    | /api/v1/models/aether/2.1.0/schema?path=/nothing | 404 | not-found",
                "GET    | /api/v1/models/aether/2.1.0/schema?path=/site[site-id=rome] | 400 | malformed",
                "GET    | /api/v1/targets/acme/pick-list                  | 400 | malformed",
                "GET    | /api/v1/targets/acme/pick-list?path=x[          | 400 | malformed",
                "GET    | /api/v1/targets/acme/pick-list?path=/site       | 400 | malformed",
                "GET    | /api/v1/targets/acme/pick-list?path=/nothing    | 404 | not-found",
                "GET    | /api/v1/targets/acme/pick-list?path=/site&limit=0 | 400 | malformed",
                "GET    | /api/v1/targets/acme/url                        | 400 | malformed",
                "GET    | /api/v1/targets/acme/url?path=x[                | 400 | malformed",
                "GET    | /api/v1/targets/acme/url?path=/site[display-name=rome] | 400 | malformed",
                "GET    | /api/v1/targets/acme/url?path=/site[site-id=*]  | 400 | malformed",
                "GET    | /api/v1/targets/acme/url?path=/nothing          | 404 | not-found",
                "GET    | /api/v1/targets/acme/blame?path=x[              | 400 | malformed",
                "GET    | /api/v1/targets/acme/blame?path=/nothing        | 404 | not-found",
                "GET    | /api/v1/targets/acme/diff                       | 400 | malformed",
                "GET    | /api/v1/targets/acme/diff?from=x                | 400 | malformed",
                "GET    | /api/v1/targets/acme/diff?from=99               | 404 | not-found",
                "GET    | /aether/v2.1.x/acme?revision=99                 | 404 | not-found",
                "GET    | /openapi/aether/v9.9.x.json                     | 404 | not-found",
                "GET    | /openapi/ui/absent.js                           | 404 | not-found",
                "PATCH  | /aether-roc-api                                 | 400 | malformed",
            })
    void mistakeIsAProblem(String method, String path, int status, String type) {
        Answer answer = rest.send(method, path, "");

        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(answer.problem()).isEqualTo(type);
        assertThat(answer.json().get("status").asInt()).isEqualTo(status);
        assertThat(answer.json().get("instance").asText()).isEqualTo(path.split("\\?", -1)[0]);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'qci': 2          | 400 | malformed",
                "{'qci': 2} x       | 400 | malformed",
                "nothing            | 400 | malformed",
                "{'qci': 2, 'qci': 3} | 400 | malformed",
                "[]                 | 422 | invalid",
                "{'qci': 'two'}     | 422 | invalid",
                "{'colour': 'red'}  | 422 | invalid",
                "{'qci': 0}         | 422 | invalid",
                "{'traffic-class-id': 'other'} | 422 | invalid",
            })
    void bodyThatDoesNotFitIsAProblem(String body, int status, String type) {
        Answer answer = rest.put(ACME + "/traffic-class/video", body);

        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(answer.problem()).isEqualTo(type);
    }

    @ParameterizedTest
    @ValueSource(strings = {".acme", "-acme", "Acme"})
    void nameThatNoTargetCanHaveIsInvalid(String name) {
        Answer answer = rest.post("/api/v1/targets", "{'name': '" + name + "', 'model': 'aether', 'version': '2.1.0'}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(422);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}",
                "[]",
                "{'operations': []}",
                "{'operations': {}}",
                "{'operations': [1]}",
                "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/site', 'value': 1}]}",
                "{'operations': [{'operation': 'create', 'target': 'acme', 'path': '/site'}]}",
                "{'operations': [{'operation': 'delete', 'target': 'ACME', 'path': '/site'}]}",
                "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/site'}], 'revisions': {'acme':"
                        + " 1.5}}",
                "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/site'}], 'revisions': 5}",
                "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/site'}], 'comment': 5}",
                "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '/site'}], 'other': 5}",
            })
    void bodyThatIsNoTransactionIsMalformed(String body) {
        Answer answer = rest.post("/api/v1/transactions", body);

        assertThat(answer.status()).as(answer.text()).isEqualTo(400);
        assertThat(answer.problem()).isEqualTo("malformed");
    }

    /** Each method that Allow names is known there, and no other. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/                                        | GET, HEAD, OPTIONS",
                "/targets                                 | GET, HEAD, OPTIONS",
                "/openapi                                 | GET, HEAD, OPTIONS",
                "/openapi/aether/v2.1.x.json              | GET, HEAD, OPTIONS",
                "/openapi/ui/index.html                   | GET, HEAD, OPTIONS",
                "/api/v1/health                           | GET, HEAD, OPTIONS",
                "/api/v1/login                            | GET, HEAD, POST, OPTIONS",
                "/api/v1/logout                           | POST, OPTIONS",
                "/api/v1/me                               | GET, HEAD, OPTIONS",
                "/api/v1/migrations                       | POST, OPTIONS",
                "/api/v1/transactions                     | GET, HEAD, POST, OPTIONS",
                "/api/v1/transactions/3                   | GET, HEAD, OPTIONS",
                "/api/v1/events                           | GET, HEAD, OPTIONS",
                "/api/v1/transactions/3/rollback          | POST, OPTIONS",
                "/api/v1/targets                          | GET, HEAD, POST, OPTIONS",
                "/api/v1/targets/acme                     | GET, HEAD, PATCH, DELETE, OPTIONS",
                "/api/v1/targets/acme/url                 | GET, HEAD, OPTIONS",
                "/api/v1/targets/acme/diff                | GET, HEAD, OPTIONS",
                "/api/v1/models/aether/2.1.0              | GET, HEAD, PUT, DELETE, OPTIONS",
                "/api/v1/models/aether/2.1.0/yang/onf-site | GET, HEAD, OPTIONS",
                "/aether-roc-api                          | PATCH, OPTIONS",
                "/aether/v2.1.x/acme                      | GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS",
                "/aether/v2.1.x/acme/traffic-class/video  | GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS",
                "/aether/v2.1.x/acme/traffic-class/video/traffic-class-id | GET, HEAD, OPTIONS",
                "/aether/v2.1.x/acme/site/berlin/device/phone/state | GET, HEAD, OPTIONS",
            })
    void allowNamesTheMethodsOfTheResource(String path, String allowed) {
        Answer options = rest.send("OPTIONS", path, "");

        assertThat(options.status()).as(options.text()).isEqualTo(204);
        assertThat(options.header("allow")).isEqualTo(allowed);
        for (String method : List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "TRACE")) {
            Answer answer = rest.send(method, path + "?dry-run=true", "");
            boolean known = List.of(allowed.split(", ", -1)).contains(method);

            assertThat(answer.status() != 405).as(method).isEqualTo(known);
            assertThat(answer.header("allow")).as(method).isEqualTo(known ? "" : allowed);
        }
    }

    @Test
    void methodThatTheServerDoesNotKnowIsNotSupported() {
        Answer answer = rest.send("PROPFIND", "/targets", "");

        assertThat(answer.status()).isEqualTo(501);
        assertThat(answer.problem()).isEqualTo("unsupported");
    }

    @Test
    void bodyOfAnotherTypeOrTooLargeIsAProblem() {
        Answer xml = rest.put(ACME + "/traffic-class/video", "<a/>", "Content-Type", "application/xml");
        Answer large = rest.put(ACME + "/traffic-class/video", " ".repeat((1 << 20) + 1));

        assertThat(xml.status()).isEqualTo(415);
        assertThat(xml.problem()).isEqualTo("unsupported-media-type");
        assertThat(large.status()).isEqualTo(413);
        assertThat(large.problem()).isEqualTo("too-large");
    }

    /** Somebody without any right could otherwise have the server write an answer of many times the size. */
    @Test
    void moreOperationsThanAllowedAreRefusedBeforeTheyAreLookedAt() {
        String many = "{'operations': [" + "{},".repeat(100_000) + "{}]}";

        Answer refused = rest.sendAs(RestFixture.basic("nobody"), "POST", "/api/v1/transactions", many);

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("100001 operations").hasSizeLessThan(1000);
    }

    @Test
    void textWithMoreValuesThanTheHeapHasRoomForIsRefused() {
        byte[] many =
                ("[" + "0,".repeat(Math.toIntExact(StrictJson.TOKENS_MAX)) + "0]").getBytes(StandardCharsets.US_ASCII);

        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> Json.read(many))
                .withMessageContaining("exceeds the maximum");
    }

    @Test
    void whatHttpItselfRefusesIsAProblemToo() throws Exception {
        Answer request = RawHttp.send(rest, "GET / HTTP/1.1\r\nHost: x\r\nHost: y\r\n\r\n");
        Answer header = RawHttp.send(
                rest, "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nX: " + "x".repeat(34_000) + "\r\n\r\n");
        Answer url =
                RawHttp.send(rest, "GET /" + "x".repeat(9000) + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");

        assertThat(request.status()).isEqualTo(400);
        assertThat(request.problem()).isEqualTo("malformed");
        assertThat(url.status()).isEqualTo(414);
        assertThat(url.problem()).isEqualTo("too-large");
        assertThat(header.status()).isEqualTo(431);
        assertThat(header.problem()).isEqualTo("too-large");
    }

    @Test
    void bodyThatNeedsMoreMemoryThanTheServerHasIsTooLarge() {
        Answer refused = rest.put("/aether/v2.1.x/acme/traffic-class/dense", "[" + "{},".repeat(200_000) + "{}]");

        assertThat(refused.status()).isEqualTo(413);
        assertThat(refused.text()).contains("MB of memory");
    }

    @Test
    void largeBodyIsThrottledWhileOthersHoldTheMemoryAndASmallOneIsNot() {
        String url = "/aether/v2.1.x/acme/traffic-class/roomy";
        String large = "{'qci': 1}" + " ".repeat(100_000);
        try (RequestMemory.Lease others = rest.memory.lease()) {
            await().ignoreExceptions().untilAsserted(() -> others.addBytes((140 << 20) / 6));

            Answer throttled = rest.put(url, large);

            assertThat(throttled.status()).isEqualTo(429);
            assertThat(throttled.header("retry-after")).isNotEmpty();
            assertThat(rest.put(url, "{'qci': 2}").status()).isBetween(200, 204);
        }
        assertThat(rest.put(url, large).status()).isBetween(200, 204);
        rest.delete(url);
    }

    @Test
    void largeBodyIsThrottledWhenConfigurationsHaveFilledTheHeapAndASmallOneIsNot() {
        String url = "/aether/v2.1.x/acme/traffic-class/tight";
        rest.isHeapFree = false;
        try {
            Answer throttled = rest.put(url, "{'qci': 1}" + " ".repeat(100_000));

            assertThat(throttled.status()).isEqualTo(429);
            assertThat(throttled.text()).contains("the heap is too full");
            assertThat(rest.put(url, "{'qci': 2}").status()).isBetween(200, 204);
            assertThat(rest.delete(url).status()).isBetween(200, 204);
        } finally {
            rest.isHeapFree = true;
        }
    }
}
