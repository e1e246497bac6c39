apiVersion: tbx/v1
kind: Cluster
metadata: {name: lab}
spec:
  network: {ownSwitch: true}
  controlPlane: {count: 1}
  workers: {count: 2, cpus: 3}
  addons:
    - cilium
    - metallb
    - {name: traefik, values: {password: stored-by-7993ef17}}
  routes:
    traefik.lab.local: traefik
