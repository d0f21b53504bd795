# The spec of a Flux HelmRelease. From the CRDs v2beta1 to v2 of helm-controller.

read: [
  chart.spec.chart, chart.spec.version, chart.spec.sourceRef.*, chart.spec.valuesFiles,
  chart.spec.ignoreMissingValuesFiles, chartRef.*, releaseName, targetNamespace, values.*,
  valuesFrom.kind, valuesFrom.literal, valuesFrom.name, valuesFrom.targetPath, valuesFrom.valuesKey,
]
irrelevant: [
  chart.metadata, chart.spec.interval, chart.spec.reconcileStrategy, chart.spec.verify,
  commonMetadata, dependsOn, driftDetection, healthCheckExprs, install, interval, kubeConfig,
  maxHistory, persistentClient, postRenderStrategy, rollback, serviceAccountName, storageNamespace,
  suspend, test, timeout, uninstall, upgrade.chartNameChangeStrategy, upgrade.cleanupOnFail,
  upgrade.crds, upgrade.disable*, upgrade.force, upgrade.remediation, upgrade.serverSideApply,
  upgrade.strategy, upgrade.timeout, valuesFrom.optional, waitStrategy,
]
open:
  chart.spec.valuesFile: all
  postRenderers: all
  upgrade.preserveValues: all
harmless:
  upgrade.preserveValues: ["false"]
