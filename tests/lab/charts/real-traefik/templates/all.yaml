apiVersion: v1
kind: ConfigMap
metadata: {name: traefik}
data:
  routes.yaml: |
    http: {routers: {dashboard: {rule: {{ .Values.ingressRoute.dashboard.matchRule | quote }}, service: api@internal}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: traefik}
spec:
  selector: {matchLabels: {app: traefik}}
  template:
    metadata: {labels: {app: traefik}}
    spec:
      hostNetwork: true
      containers:
        - name: traefik
          image: traefik:3
          args:
            - --entryPoints.web.address=:{{ .Values.ports.web.hostPort }}
            - --api.dashboard
            - --providers.file.filename=/config/routes.yaml
            - --global.checkNewVersion=false
          volumeMounts: [{name: config, mountPath: /config}]
      volumes: [{name: config, configMap: {name: traefik}}]
---
apiVersion: v1
kind: Service
metadata: {name: traefik}
spec:
  selector: {app: traefik}
  ports: [{name: web, port: 80, targetPort: {{ .Values.ports.web.hostPort }}}]
