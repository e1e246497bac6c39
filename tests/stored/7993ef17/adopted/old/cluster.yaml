apiVersion: tbx/v1
kind: Cluster
metadata: {name: old}
spec:
  protect: true                # tbx deletes nothing of this cluster
  talos: {version: v1.13.12}
  kubernetes: {version: v1.36.8}
  network: {nodeSubnet: none}
  controlPlane: {count: 1, cpus: 2, memory: 4Gi, disk: 20Gi}
  workers: {count: 2, cpus: 2, memory: 4Gi, disk: 20Gi}
  patches:
    # the network of the pods, which can't be changed in an existing cluster
    - cluster: {network: {cni: {name: none}}, proxy: {disabled: true}}
