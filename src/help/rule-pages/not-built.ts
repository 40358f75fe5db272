import { localizedTexts } from '../../design/model/message.ts';

/** Checks that were considered but not built, by the ID that they would have, with the reason. */
export const notBuilt = localizedTexts({
  'etcd/timing-not-uniform':
    'The model has one heartbeat interval and one election timeout for a cluster, so members cannot differ.',
  'etcd/server-cert-eku':
    'pki/gen-certs.sh writes both extended key usages into every server and peer certificate; kubeadm does so for stacked etcd.',
  'etcd/peer-cert-ip':
    'The certificates list every valid address of the host, the advertised one among them, as they come from the same design.',
  'etcd/cert-loopback': '127.0.0.1, ::1 and localhost are always in the server certificate.',
  'etcd/flag-and-env': 'The exported unit starts etcd without any flag; all options are variables.',
  'lb/vrrp-auth-long':
    'Neither the model nor the bundle ever holds a VRRP password; who wants one adds it on the hosts.',
  'lb/script-insecure':
    'install.sh puts the check in place as root with mode 0755, in a folder of root.',
  'lb/backend-is-vip':
    'Back ends are masters, at the addresses of their hosts; a host with the VIP’s address is told by lb/vip-is-host-ip.',
  'lb/backend-name': 'HAProxy and NGINX are always given addresses.',
  'lb/nginx-stream':
    'The exported nginx.conf always loads the stream module, and install.sh installs its package.',
  'lb/kube-vip-super-admin':
    'The runbook switches kube-vip on the first master to super-admin.conf before kubeadm init and back afterwards.',
  'lb/kube-vip-legacy': 'The exported manifest has the current variables, address and vip_subnet.',
  'control-plane/sans-missing':
    'certSANs are derived from the design: its endpoint, VIPs, load balancers and masters.',
  'control-plane/init-through-lb':
    'The runbook starts the load balancers before kubeadm init; where a master cannot reach itself through one, lb/hairpin says so.',
  'control-plane/cert-key-ttl':
    'The model has no schedule of joins, and every join gets a fresh token and certificate key.',
  'network/node-ip-ambiguous': 'The bundle always writes advertiseAddress and node-ip.',
  'security/ca-key-spread': 'The CA key of etcd never leaves pki/out; no host’s folder holds it.',
  'security/unsafe-skip-ca': 'join.yaml always has caCertHashes, filled in on site.',
  'security/lb-admin-conf': 'No file of a load balancer holds a kubeconfig.',
});
