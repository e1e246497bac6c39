// Finding the container images in a chart's manifest.
#include "providers/helm/tool/chart_images.h"

#include <gtest/gtest.h>

#include "providers/helm/tool/rendered_objects.h"

namespace tbx {
namespace {

using Images = std::vector<ChartImage>;

Images images_of_manifest(std::string_view manifest) { return images_in(parse_manifest(manifest).value()); }

TEST(ChartImages, AChartScanFindsContainerImagesAndFlagsThoseOfDaemonSets) {
  EXPECT_EQ(images_of_manifest(R"(
kind: Deployment
spec: {template: {spec: {initContainers: [{image: quay.io/a/init:v1}], containers: [{image: "docker.io/a/main:v2"}]}}}
---
kind: DaemonSet
spec: {template: {spec: {containers: [{image: quay.io/a/init:v1}, {image: agent@sha256:12}]}}}
)"),
            (Images{{"docker.io/a/main:v2", false}, {"quay.io/a/init:v1", true}, {"agent@sha256:12", true}}));
}

TEST(ChartImages, AChartScanFindsImagesOfPodsThatAnOperatorCreates) {
  EXPECT_EQ(images_of_manifest(R"(
kind: Prometheus
spec: {image: quay.io/prometheus/prometheus:v3, externalUrl: "http://a.b/c:9090"}
---
kind: Deployment
spec:
  args: ["--prometheus-config-reloader=quay.io/p/reloader:v0.85.0", "--web=0.0.0.0:80", "--log=a.b/c"]
)"),
            (Images{{"quay.io/prometheus/prometheus:v3"}, {"quay.io/p/reloader:v0.85.0"}}));
}

// The manifest is modelled on local-path's chart, whose provisioner makes volumes with a pod from the ConfigMap.
TEST(ChartImages, AChartScanFindsHelperPodImagesInArgumentsAndConfigMaps) {
  EXPECT_EQ(images_of_manifest(R"(
kind: Deployment
spec: {template: {spec: {containers: [{command: [start, --helper-image, "busybox:1", --configmap-name, "a:b"]}]}}}
---
kind: ConfigMap
data:
  setup: "#!/bin/sh\nmkdir $VOL_DIR  # image: none"
  helperPod.yaml: |-
    kind: Pod
    spec:
      containers:
        - name: helper-pod
          image: docker.io/library/busybox:latest
)"),
            (Images{{"busybox:1"}, {"docker.io/library/busybox:latest"}}));
}

TEST(ChartImages, AChartScanFindsImagesInSettingsWhoseNameEndsInImage) {
  EXPECT_EQ(images_of_manifest(R"(
kind: Deployment
spec:
  containers:
    - args: ["--engine-image=longhornio/engine:v1", --pull-image, "true"]
      env: [{name: AGENT_IMAGE, value: "a/agent:v1"}, {name: PORT, value: "a:1"}]
---
kind: ConfigMap
data: {CSI_IMAGE: "quay.io/ceph/csi:v3", dashboard.json: '{"image": "https://a.b/c.png", "title": "a:b"}'}
)"),
            (Images{{"longhornio/engine:v1"}, {"a/agent:v1"}, {"quay.io/ceph/csi:v3"}}));
}

TEST(ChartImages, AChartScanListsTheThanosImageOnlyIfThanosIsUsed) {
  const std::string prometheus_operator = R"(
kind: Deployment
spec: {args: ["--thanos-default-base-image=quay.io/thanos/thanos:v0.42.4"]}
---
)";
  const Images thanos{{"quay.io/thanos/thanos:v0.42.4"}};
  EXPECT_EQ(images_of_manifest(prometheus_operator + "{kind: Prometheus, spec: {retention: 7d}}"), Images());
  EXPECT_EQ(images_of_manifest(prometheus_operator + "{kind: Prometheus, spec: {thanos: {}}}"), thanos);
  EXPECT_EQ(images_of_manifest(prometheus_operator + "{kind: ThanosRuler, spec: {}}"), thanos);
}

}  // namespace
}  // namespace tbx
