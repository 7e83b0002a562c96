apiVersion: v1
kind: ConfigMap
metadata:
  name: paysaga
  namespace: paysaga
data:
  SAGA_TAKEOVER_QUICK: "true"
  PAYSAGA_CONSOLE_PUBLICURL: http://localhost:8080
  # Without the second compiler a service starts in half the time: right for a laptop, not for a server.
  JDK_JAVA_OPTIONS: -XX:TieredStopAtLevel=1
