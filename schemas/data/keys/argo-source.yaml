# A source of an Argo CD Application. From the CRD of Argo CD 3.

read: [
  repoURL, path, chart, targetRevision, ref, helm.releaseName, helm.valueFiles,
  helm.ignoreMissingValueFiles, helm.values.*, helm.valuesObject.*, helm.parameters.name,
  helm.parameters.value, helm.parameters.forceString, kustomize.patches.*, kustomize.components,
  directory.exclude, directory.include,
]
irrelevant: [
  name, directory.recurse, helm.apiVersions, helm.kubeVersion, helm.passCredentials, helm.skipCrds,
  helm.skipSchemaValidation, helm.skipTests, helm.version, kustomize.apiVersions,
  kustomize.commonAnnotations, kustomize.commonAnnotationsEnvsubst,
  kustomize.forceCommonAnnotations, kustomize.forceCommonLabels, kustomize.ignoreMissingComponents,
  kustomize.kubeVersion, kustomize.labelIncludeTemplates, kustomize.labelWithoutSelector,
  kustomize.version,
]
open:
  plugin: all
  directory.jsonnet: all
  helm.fileParameters: all
  helm.namespace: [monitoring]
  kustomize.commonLabels: [zones, monitoring]
  kustomize.images: all
  kustomize.namePrefix: all
  kustomize.nameSuffix: all
  kustomize.namespace: [monitoring]
  kustomize.replicas: [quorum, zones, replication, min-isr, monitoring]
