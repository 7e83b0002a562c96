apiVersion: v1
kind: Pod
metadata:
  name: sandbox
  namespace: paysaga
  labels: { app.kubernetes.io/name: sandbox }
spec:
  enableServiceLinks: false
  securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
  containers:
    - name: sandbox
      image: paysaga/sandbox:0.9.0
      args: ["0.0.0.0", "8080", "http://sandbox:8080", /tmp/journal]
      env: [{ name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -Xmx128m" }]
      readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 3 }
      resources: { requests: { cpu: 50m } }
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
