import { localizedTexts } from '../../design/model/message.ts';

/** Checks that were considered but not built, by the ID that they would have, with the reason. */
export const notBuilt = localizedTexts({
  'etcd/timing-not-uniform':
    'A design has one heartbeat interval and one election timeout per etcd cluster, so the members cannot have different values.',
  'etcd/server-cert-eku':
    'pki/gen-certs.sh makes every server and peer certificate valid for both server and client authentication. kubeadm does the same for stacked etcd.',
  'etcd/peer-cert-ip':
    'The certificates are generated from the design, so they list all of the host’s valid addresses, including the advertised one.',
  'etcd/cert-loopback': '127.0.0.1, ::1 and localhost are always in the server certificate.',
  'etcd/flag-and-env':
    'The exported systemd unit starts etcd without flags. All options are set through environment variables.',
  'lb/vrrp-auth-long':
    'Neither the design nor the bundle ever contains a VRRP password. If you want one, add it on the hosts.',
  'lb/script-insecure':
    'install.sh installs the check script as root with mode 0755, in a directory owned by root.',
  'lb/backend-is-vip':
    'Backends are always masters, reached at their host addresses. If a host has the same address as the VIP, the rule lb/vip-is-host-ip reports it.',
  'lb/backend-name': 'The HAProxy and NGINX config files always use IP addresses for backends.',
  'lb/nginx-stream':
    'The exported nginx.conf always loads the stream module, and install.sh installs its package.',
  'lb/kube-vip-super-admin':
    'The runbook switches kube-vip on the first master to super-admin.conf before kubeadm init, and switches it back afterwards.',
  'lb/kube-vip-legacy':
    'The exported manifest uses the current variable names: address and vip_subnet.',
  'control-plane/sans-missing':
    'certSANs are derived from the design: its endpoint, VIPs, load balancers and masters.',
  'control-plane/init-through-lb':
    'The runbook starts the load balancers before kubeadm init. If a master cannot reach itself through a load balancer, the rule lb/hairpin reports it.',
  'control-plane/cert-key-ttl':
    'A design does not specify when nodes join, and every join gets a fresh token and certificate key.',
  'network/node-ip-ambiguous': 'The bundle always sets advertiseAddress and node-ip.',
  'security/ca-key-spread':
    'The etcd CA key never leaves pki/out. It is not copied to any host’s directory.',
  'security/unsafe-skip-ca':
    'join.yaml always includes caCertHashes, which is filled in during installation.',
  'security/lb-admin-conf': 'The load balancer files never contain a kubeconfig.',
});
