# The lab's network plugin: a bridge on each node, and routes between the nodes. Like Flannel, it is a DaemonSet that asks
# the API through the Service “kubernetes”, so it needs a working kube-proxy. It uses curl and ip of the host.
apiVersion: v1
kind: ServiceAccount
metadata: { name: lab-network, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: lab-network }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: 'system:node-proxier' }
subjects: [{ kind: ServiceAccount, name: lab-network, namespace: kube-system }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: lab-network, namespace: kube-system }
spec:
  selector: { matchLabels: { app: lab-network } }
  template:
    metadata: { labels: { app: lab-network } }
    spec:
      hostNetwork: true
      serviceAccountName: lab-network
      tolerations: [{ operator: Exists }]
      terminationGracePeriodSeconds: 1
      volumes: [{ name: host, hostPath: { path: / } }]
      containers:
        - name: routes
          image: registry.k8s.io/lab-network:1
          securityContext: { capabilities: { add: [NET_ADMIN] } }
          volumeMounts: [{ name: host, mountPath: /host }]
          env: [{ name: SELF, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }]
          command:
            - sh
            - -c
            - |
              secrets=/var/run/secrets/kubernetes.io/serviceaccount
              while :; do
                chroot /host curl -fsSk -m 10 -H "Authorization: Bearer $(cat $secrets/token)" "https://$KUBERNETES_SERVICE_HOST/api/v1/nodes?pretty=true" |
                  awk -F'"' '$2 == "podCIDR" { pods = $4 } $2 == "address" && pods { print pods, $4; pods = "" }' |
                  while read -r pods node; do
                    if [ "$node" != "$SELF" ]; then ip route replace "$pods" via "$node"; continue; fi
                    [ -e /host/etc/cni/net.d/10-lab.conflist ] && continue
                    mkdir -p /host/etc/cni/net.d
                    echo '{"cniVersion":"0.4.0","name":"lab","plugins":[{"type":"bridge","bridge":"cni0","isGateway":true,"hairpinMode":true,
                      "ipam":{"type":"host-local","subnet":"'"$pods"'","routes":[{"dst":"0.0.0.0/0"}]}}]}' >/host/etc/cni/net.d/10-lab.conflist
                  done
                sleep 10
              done
