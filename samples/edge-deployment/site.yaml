apiVersion: v1
kind: Service
metadata:
  name: site
spec:
  clusterIP: None
  # No pod is ready before the site forms, and it forms only once the name lists all pods.
  publishNotReadyAddresses: true
  selector: {app: site}
  ports:
    - {name: redis, port: 6379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: site
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: site}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: site
spec:
  serviceName: site
  replicas: 3
  # By default, the second pod would wait until the first is ready.
  podManagementPolicy: Parallel
  # A RollingUpdate ignores the disruption budget, and can stop site-2 while site-0 is down.
  updateStrategy:
    type: OnDelete
    # Removes the default from an existing StatefulSet, which would otherwise refuse OnDelete.
    rollingUpdate: null
  selector:
    matchLabels: {app: site}
  template:
    metadata:
      labels: {app: site}
    spec:
      # A preStop hook could not cancel a stop, only delay it until this period ends.
      terminationGracePeriodSeconds: 60
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: site}
      containers:
        - name: edge
          image: registry.example.com/clusterjar:1
          command: [/opt/clusterjar/clusterjar, edge]
          args:
            - --name=$(POD_NAME)
            - --directory=/var/lib/clusterjar/data
            - --bind=$(POD_IP)
            - --port=6379
            - --peers=site:6379
            - --machines=3
            - --tls-directory=/etc/clusterjar/tls
            - --http=0.0.0.0:9121
            - --backup-directory=/var/lib/clusterjar/backups
            - --backup-interval=6h
            - --backup-keep=8
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          ports:
            - {name: http, containerPort: 9121}
          # An eviction, as in a drain, waits until the other pods have caught up.
          readinessProbe:
            httpGet: {path: /synced, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
          # /live answers before the data is loaded, so no startup probe is needed.
          livenessProbe:
            httpGet: {path: /live, port: http}
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests: {cpu: 250m, memory: 768Mi}
            limits: {memory: 768Mi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/clusterjar}
            - {name: tls, mountPath: /etc/clusterjar/tls, readOnly: true}
      volumes:
        - {name: tls, secret: {secretName: site-tls}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
