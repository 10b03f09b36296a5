package dev.trimtab.adapter.provisioning.projects;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.Omissions;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes the Kubernetes objects of each project. An object's name in the ledger is {@code NAMESPACE} or {@code NAMESPACE/NAME}. */
final class ProjectObjects implements Translation {
    static final String SITES = "trimtab-provisioning:site";

    /** Nothing on the cluster. It has the kit poll a cluster that has no projects. */
    static final ObjectKind CONNECTION = new ObjectKind(1, "connection", true);

    static final ObjectKind NAMESPACE = new ObjectKind(2, "Namespace", true);
    static final ObjectKind QUOTA = new ObjectKind(3, "ResourceQuota", true);
    static final ObjectKind ACCOUNT = new ObjectKind(4, "ServiceAccount", true);
    static final ObjectKind BINDING = new ObjectKind(5, "RoleBinding", true);

    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final Map<String, String> QUOTAS = new TreeMap<>(
            Map.of("cpu", "requests.cpu", "memory", "requests.memory", "storage", "requests.storage", "pods", "pods"));

    /** A cluster is known by its name, so that a new address or login deletes nothing. */
    static URI system(String cluster) {
        return URI.create("cluster:" + cluster);
    }

    static KubeKind kubeKind(ObjectKind kind) {
        return kind.equals(NAMESPACE)
                ? KubeKind.NAMESPACE
                : KubeKind.namespaced(kind.equals(BINDING) ? RBAC + "/v1" : "v1", kind.name());
    }

    static ObjectKey key(ObjectKind kind, URI system, String namespace, String name) {
        return new ObjectKey(kind, system, kind.equals(NAMESPACE) ? name : namespace + "/" + name);
    }

    static String namespace(ObjectKey key) {
        return key.name().replaceFirst("/.*", "");
    }

    static String name(ObjectKey key) {
        return key.name().substring(key.name().indexOf('/') + 1);
    }

    @Override
    public List<ConfigNode> parts(ConfigNode configuration) {
        return configuration.entries(SITES, "name");
    }

    @Override
    public void translate(ConfigNode configuration, ConfigNode site, Wanted wanted) {
        for (ConfigNode cluster : site.entries("cluster", "name")) {
            List<ConfigNode> projects = cluster.list("project", "name");
            if (cluster.has("api-server")) {
                URI system = system(cluster.key("name"));
                ObjectNode connection = (ObjectNode) cluster.subtree("api-server");
                wanted.add(new WantedObject(
                        new ObjectKey(CONNECTION, system, "api-server"), system, cluster.path(), connection));
                projects.forEach(project -> of(system, project).forEach(wanted::add));
            } else {
                projects.forEach(project -> project.notSent("Its cluster has no api-server."));
            }
        }
    }

    static List<WantedObject> of(URI system, ConfigNode project) {
        String namespace = project.key("name");
        List<WantedObject> objects = new ArrayList<>();
        Adder adder = (kind, name) -> {
            ObjectNode body = kubeKind(kind).object(namespace, name, Map.of());
            objects.add(new WantedObject(key(kind, system, namespace, name), system, project.path(), body));
            return body;
        };
        ObjectNode metadata = adder.add(NAMESPACE, namespace).withObjectProperty("metadata");
        project.list("label", "name")
                .forEach(label -> metadata.withObjectProperty("labels").put(label.key("name"), label.key("value")));
        project.optionalText("description")
                .ifPresent(text -> metadata.putObject("annotations").put("kubernetes.io/description", text));
        ObjectNode hard = JsonNodeFactory.instance.objectNode();
        QUOTAS.forEach((leaf, resource) ->
                project.container("quota").optionalText(leaf).ifPresent(amount -> hard.put(resource, amount)));
        if (!hard.isEmpty()) {
            adder.add(QUOTA, "trimtab").putObject("spec").set("hard", hard);
        }
        project.list("service-account", "name").forEach(account -> adder.add(ACCOUNT, account.key("name")));
        subjects(project)
                .forEach((role, subjects) -> adder.add(BINDING, "trimtab-" + role)
                        .<ObjectNode>set("subjects", subjects)
                        .putObject("roleRef")
                        .put("apiGroup", RBAC)
                        .put("kind", "ClusterRole")
                        .put("name", role));
        return objects;
    }

    private interface Adder {
        /** Adds an object, and returns its body to be filled. */
        ObjectNode add(ObjectKind kind, String name);
    }

    /** By role. */
    private static Map<String, ArrayNode> subjects(ConfigNode project) {
        Map<String, ArrayNode> subjects = new TreeMap<>();
        Function<String, ObjectNode> subject =
                role -> subjects.computeIfAbsent(role, _ -> JsonNodeFactory.instance.arrayNode())
                        .addObject();
        project.entries("member", "kind", "name").stream()
                .sorted(Comparator.comparing(member -> member.key("kind") + " " + member.key("name")))
                .forEach(member -> subject.apply(member.key("role"))
                        .put("apiGroup", RBAC)
                        .put("kind", member.key("kind").equals("user") ? "User" : "Group")
                        .put("name", member.key("name")));
        for (ConfigNode account : project.list("service-account", "name")) {
            account.optionalText("role")
                    .map(subject)
                    .ifPresent(entry -> entry.put("kind", "ServiceAccount")
                            .put("name", account.key("name"))
                            .put("namespace", project.key("name")));
        }
        return subjects;
    }

    @Override
    public Omissions omissions() {
        return new Omissions()
                .always("The server enforces it.", "protected")
                .always(
                        "The adapter kubernetes sends only projects.",
                        Stream.concat(
                                        Stream.of("/organisation", "/device-type", "description", "display-name"),
                                        Stream.concat(
                                                below(
                                                        "/site",
                                                        "organisation location block services deployment rack vlan prefix"
                                                                + " reservation device virtual-machine cable"),
                                                below(
                                                        "/site/cluster",
                                                        "deployment installer version network-plugin multus pod-range"
                                                                + " service-range dns-address domain label ssh node cloud onramp")))
                                .toArray(String[]::new));
    }

    private static Stream<String> below(String parent, String names) {
        return Stream.of(names.split(" ")).map(name -> parent + "/" + name);
    }
}
