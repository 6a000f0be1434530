package io.hotfleet.scenarios.suite;

import io.hotfleet.scenarios.kubernetes.FaultCommands;
import io.hotfleet.scenarios.kubernetes.KubernetesNamespace;
import io.hotfleet.scenarios.kubernetes.Secrets;
import io.hotfleet.scenarios.kubernetes.ServiceApi;
import io.hotfleet.scenarios.kubernetes.Workload;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.postgres.Passwords;
import io.hotfleet.stack.terminal.Messages;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The three services and their database in the scenarios' namespace, and ways to call them.
public final class Suite implements AutoCloseable {
    public static final String NAMESPACE = "hotfleet-play";

    private final KubernetesNamespace namespace;
    private final FaultCommands machinery;
    private final Path folder;
    private final Map<Service, ServiceApi> apis = new EnumMap<>(Service.class);
    private final Admission admission;
    private final String victim;

    /// @param folder `k8s/scenarios`
    public Suite(KubernetesNamespace namespace, FaultCommands machinery, Path folder) {
        this.namespace = namespace;
        this.machinery = machinery;
        this.folder = folder;
        this.admission = new Admission(namespace);
        for (Service service : Service.keepingData()) {
            apis.put(service, new ServiceApi(namespace, service.module(), admission::token));
        }
        this.victim = namespace.maintenance().machines().getLast();
    }

    public KubernetesNamespace namespace() {
        return namespace;
    }

    public FaultCommands machinery() {
        return machinery;
    }

    public ServiceApi api(Service service) {
        return apis.get(service);
    }

    /// The Kubernetes node that scenarios take away. After [#deploy], neither the database nor a client is on it.
    public String victim() {
        return victim;
    }

    /// Everything anew: what an earlier play left is removed first.
    public void deploy() {
        remove();
        Messages.print("deploying the suite into namespace %s, avoiding node %s".formatted(NAMESPACE, victim));
        awayFromVictim(() -> {
            apply("suite");
            simulators().scale(0);
            namespace.statefulSet("postgres").awaitRollout();
            stateless().forEach(Workload::awaitRollout);
        });
        admission.prepare();
    }

    /// Deploys the overlay `ha` on three database instances. The victim gets the primary and one replica of each
    /// service. The first node, which may carry the control plane, gets the other replicas and no database.
    ///
    /// @param executables whether the images contain native executables
    public void deployReplicated(boolean executables) {
        remove();
        List<String> machines = namespace.maintenance().machines();
        if (machines.size() < 3) {
            throw Failure.of("failover needs three Kubernetes nodes, but the cluster has " + machines.size());
        }
        Messages.print(
                "deploying the overlay ha into namespace %s, with the primary on node %s".formatted(NAMESPACE, victim));
        Workload postgres = namespace.statefulSet("postgres");
        onlyOn(List.of(victim), () -> {
            apply("failover/database");
            new Secrets(namespace.client())
                    .keep("hotfleet-postgres", Map.of("username", "postgres", "password", Passwords.generate()));
            postgres.awaitRollout();
        });
        onlyOn(machines.subList(1, machines.size() - 1), () -> {
            postgres.scale(ReplicatedDatabase.INSTANCES);
            new ReplicatedDatabase(namespace).awaitStandbys();
        });
        onlyOn(List.of(machines.getFirst(), victim), () -> {
            apply(executables ? "failover/native" : "failover/services");
            services().forEach(Workload::awaitRollout);
        });
        for (Service service : Service.keepingData()) {
            List<String> nodes = namespace.pods("app=" + service.module()).stream()
                    .map(pod -> pod.getSpec().getNodeName())
                    .sorted()
                    .toList();
            if (!nodes.equals(List.of(machines.getFirst(), victim))) {
                throw Failure.of("the replicas of %s are not spread, but on %s".formatted(service.module(), nodes));
            }
        }
        admission.prepare();
    }

    /// @param replicas of patch-service and licensing-service
    /// @param simulators of node-simulator
    public void grow(int replicas, int simulators) {
        awayFromVictim(() -> {
            stateless().forEach(service -> service.scale(replicas));
            simulators().scale(simulators);
            services().forEach(Workload::awaitRollout);
        });
    }

    /// All three services.
    public List<Workload> services() {
        return Stream.concat(stateless().stream(), Stream.of(simulators())).toList();
    }

    public Workload simulators() {
        return namespace.statefulSet("node-simulator");
    }

    private List<Workload> stateless() {
        return List.of(namespace.deployment("licensing-service"), namespace.deployment("patch-service"));
    }

    private void awayFromVictim(Runnable deployment) {
        onlyOn(
                namespace.maintenance().machines().stream()
                        .filter(machine -> !machine.equals(victim))
                        .toList(),
                deployment);
    }

    private void onlyOn(List<String> allowed, Runnable deployment) {
        List<String> others = namespace.maintenance().machines().stream()
                .filter(machine -> !allowed.contains(machine))
                .toList();
        try {
            others.forEach(namespace.maintenance()::cordon);
            deployment.run();
        } finally {
            others.forEach(namespace.maintenance()::uncordon);
        }
    }

    /// @param name of a folder below `k8s/scenarios`
    public void withdraw(String name) {
        namespace.withdraw(folder.resolve(name));
    }

    /// @param name of a folder below `k8s/scenarios`
    public void apply(String name) {
        namespace.apply(folder.resolve(name));
    }

    /// With everything that was deployed.
    public void remove() {
        namespace.remove();
    }

    @Override
    public void close() {
        apis.values().forEach(ServiceApi::close);
    }
}
