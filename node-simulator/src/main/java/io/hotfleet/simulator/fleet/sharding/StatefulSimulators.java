package io.hotfleet.simulator.fleet.sharding;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Optional;
import java.util.function.Function;

/// The pods of the StatefulSet that this simulator belongs to. Needs two rights, both on the named object: to get the
/// StatefulSet, and to get and update its scale.
final class StatefulSimulators implements Simulators {
    /// Read as a generic resource. For the typed model, Fabric8 builds the deserialisers of a whole pod template on an
    /// event loop, which blocks requests for seconds on a busy node.
    private static final ResourceDefinitionContext STATEFUL_SETS =
            ResourceDefinitionContext.fromResourceType(StatefulSet.class);

    private final KubernetesClient kubernetes;
    private final PodName pod;

    StatefulSimulators(KubernetesClient kubernetes, PodName pod) {
        this.kubernetes = kubernetes;
        this.pod = pod;
    }

    @Override
    public Optional<PodName> pod() {
        return Optional.of(pod);
    }

    @Override
    public Size size() {
        return told(Resource::get);
    }

    @Override
    public Size scale(int replicas) {
        return told(set -> set.scale(replicas));
    }

    private Size told(Function<Resource<GenericKubernetesResource>, GenericKubernetesResource> call) {
        try {
            GenericKubernetesResource set = call.apply(
                    kubernetes.genericKubernetesResources(STATEFUL_SETS).withName(pod.statefulSet()));
            if (set == null) {
                throw new KubernetesUnavailable("There is no StatefulSet '" + pod.statefulSet() + "'");
            }
            Optional<Integer> wanted = Optional.ofNullable(set.get("spec", "replicas"));
            Optional<Integer> ready = Optional.ofNullable(set.get("status", "readyReplicas"));
            return new Size(wanted.orElse(1), ready.orElse(0));
        } catch (KubernetesClientException e) {
            throw new KubernetesUnavailable(said(e));
        }
    }

    /// The API server's own words, where it said something.
    private static String said(KubernetesClientException e) {
        return Optional.ofNullable(e.getStatus()).map(Status::getMessage).orElse(e.getMessage());
    }
}
