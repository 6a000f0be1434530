# ../services with native executables: ./hotfleet images --native
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../services]
components: [../../../components/native]
