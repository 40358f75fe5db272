import type { Explanation } from './explanation.ts';

export const loadBalancerExplanations: readonly Explanation[] = [
  {
    path: /\/etc\/haproxy\/haproxy\.cfg$/,
    about: 'The TCP load balancer in front of the masters.',
    lines: [
      {
        line: /^maxconn /,
        reason:
          'Each connection uses two file descriptors. If the limit is too low, HAProxy does not start.',
        source:
          'HAProxy 2.6.12: hard nofile 20000, maxconn 20000 → “Cannot raise FD limit to 40034”',
      },
      {
        line: /^mode tcp$/,
        reason:
          'TLS and client certificates must reach kube-apiserver. “mode http” passes the config check, but breaks every certificate login.',
        source: 'HAProxy 2.6.12, haproxy -c; kubernetes/kubeadm, docs/ha-considerations.md',
      },
      {
        line: /^option redispatch$/,
        reason: 'If one master does not accept a connection, HAProxy tries another.',
        source: 'HAProxy 2.6 Configuration Manual, option redispatch',
      },
      {
        line: /^timeout client \d/,
        reason: 'Watches, exec and logs are often idle. The 35 s in kubeadm’s example breaks them.',
        source: 'kubernetes/kubeadm, docs/ha-considerations.md; kubespray haproxy.cfg.j2',
      },
      {
        line: /^timeout tunnel /,
        reason:
          'As soon as data flows, this timeout applies instead of the client and server timeouts. Measured with 2 s for those and 8 s for this one: the connection closed after 8.1 s.',
        source: 'HAProxy 2.6.12, measured',
      },
      {
        line: /^bind \*:/,
        reason:
          'Listens on all addresses. If it listened only on the VIP, HAProxy would not start on the host that does not hold it, and haproxy -c does not detect that.',
        source: 'HAProxy 2.6.12: “cannot bind socket (Cannot assign requested address)”',
      },
      {
        line: /^balance leastconn$/,
        reason:
          'HTTP/2 connections stay open for hours. With round robin, a restarted master would stay idle.',
        source: 'kubespray and kubekey, haproxy.cfg templates',
      },
      {
        line: /^http-check send .*\/readyz/,
        reason:
          '/readyz fails first, both during a graceful shutdown and when this kube-apiserver loses etcd. /healthz is deprecated.',
        source: 'openshift/machine-config-operator, templates; Kubernetes API health endpoints',
      },
      {
        line: /^default-server .*check-ssl/,
        reason:
          'Only the probe skips verification. With “verify required”, HAProxy cannot load before kubeadm init has created the CA. “shutdown-sessions” closes watches on a master that is down.',
        source: 'HAProxy 2.6.12: /readyz = 500 → backend down and watch cut after 3.6 s',
      },
      {
        line: /^monitor-uri \/alive$/,
        reason:
          'keepalived checks this address. It shows only whether this process responds, not whether any master does.',
        source: 'openshift/machine-config-operator, PR 2070, 1744, 3339',
      },
      {
        line: /^monitor fail if/,
        reason:
          'Returns 503 while this host reaches no kube-apiserver. For monitoring, not for the VIP.',
        source: 'HAProxy 2.6.12, tried',
      },
    ],
  },
  {
    path: /\/etc\/nginx\/nginx\.conf$/,
    about:
      'The TCP load balancer in front of the masters. Open-source NGINX notices a failed master only when a connection fails.',
    lines: [
      {
        line: /^include \/etc\/nginx\/modules-enabled/,
        reason:
          'Debian packages the stream module separately. Without it, “stream” is an unknown directive.',
        source: 'NGINX 1.22.1, nginx -t',
      },
      {
        line: /^worker_shutdown_timeout /,
        reason:
          'Without this, watches would keep old NGINX processes running for hours after a reload.',
        source: 'nginx.org, core module',
      },
      {
        line: /^zone kube_apiservers/,
        reason:
          'NGINX worker processes share what they have learned about the masters. Otherwise each process has to detect a failed master itself.',
        source: 'nginx.org, ngx_stream_upstream_module',
      },
      {
        line: /^server .*max_fails/,
        reason:
          'Passive checks only. A master that accepts connections but returns errors for /readyz keeps getting requests.',
        source: 'NGINX 1.22.1: one third of the requests went there',
      },
      {
        line: /^proxy_next_upstream on;$/,
        reason:
          'After one kube-apiserver was killed, the next request went to another one, with no error for the client.',
        source: 'NGINX 1.22.1, tried',
      },
      {
        line: /^proxy_timeout /,
        reason:
          'Idle connections are closed after exactly this time. The default of 10 minutes breaks watches.',
        source: 'NGINX 1.22.1, measured',
      },
    ],
  },
  {
    path: /\/etc\/keepalived\/keepalived\.conf$/,
    about: 'Decides which host holds the VIP. Priority and addresses differ on each host.',
    lines: [
      {
        line: /^script_user root$/,
        reason:
          'If the user does not exist, keepalived silently drops the check, and the VIP never moves.',
        source: 'keepalived 2.2.7, tried; keepalived.conf(5)',
      },
      {
        line: /^vrrp_version 3$/,
        reason: 'VRRP 3 ignores passwords. Unicast peers and firewall rules restrict VRRP instead.',
        source: 'keepalived 2.2.7, keepalived -t; keepalived.conf(5)',
      },
      {
        line: /^vrrp_garp_master_refresh /,
        reason:
          'When a network partition ended, clients used the wrong host for up to 35 s with a value of 60, and for at most 5.2 s with a value of 5.',
        source: 'keepalived 2.2.7, measured',
      },
      {
        line: /^vrrp_script chk_lb/,
        reason:
          'Checks only the local load balancer. In tests, a check of kube-apiserver moved the VIP for no reason.',
        source: 'openshift/machine-config-operator, PR 2070, 1744, 3339',
      },
      {
        line: /^fall /,
        reason:
          'Interval × fall is how long a failed load balancer keeps the VIP, plus less than a second.',
        source: 'keepalived 2.2.7: 6.2 s measured with 2 s times 3',
      },
      {
        line: /^init_fail$/,
        reason:
          'The check counts as failed until it succeeds once, so the VIP does not appear before the load balancer is ready.',
        source: 'keepalived.conf(5)',
      },
      {
        line: /^nopreempt$/,
        reason:
          'Avoids a second outage when the first host comes back. Works only with state BACKUP on every host, and never with a weight.',
        source:
          'keepalived 2.2.7: weight −20 with nopreempt left the VIP on the dead host; keepalived issues 2599, 2483',
      },
      {
        line: /^virtual_router_id /,
        reason:
          'One ID for each VIP on a layer-2 segment, from 1 to 255. Another group with the same ID would compete for the VIP.',
        source: 'RFC 9568; keepalived 2.2.7 refuses 300',
      },
      {
        line: /^advert_int /,
        reason:
          'The other hosts notice a failed host after a little more than three intervals. Measured with an interval of 1 s: 3.4 s.',
        source: 'keepalived 2.2.7, measured; RFC 9568',
      },
      {
        line: /^unicast_peer \{$/,
        reason:
          'All other hosts, not this one. Many networks block the multicast that would be used otherwise.',
        source: 'keepalived.conf(5); keepalived -t does not notice the own address',
      },
      {
        line: /^[0-9a-f.:]+\/\d+ dev /,
        reason:
          'With prefix length and device. Without a prefix length it becomes /32, and no check reports that.',
        source: 'keepalived 2.2.7, keepalived -t',
      },
    ],
  },
  {
    path: /\/etc\/keepalived\/chk_lb(?:-\d+)?\.sh$/,
    about:
      'keepalived runs this every few seconds. Only root may change it, or keepalived considers it insecure and ignores it.',
    lines: [
      {
        line: /--max-time /,
        reason:
          'Shorter than the timeout of the vrrp_script, so that curl can report the reason before keepalived stops it.',
        source: 'keepalived.conf(5); curl(1)',
      },
    ],
  },
  {
    path: /\/systemd\/system\/(?:haproxy|nginx|keepalived)\.service\.d\/10-k8s-ha\.conf$/,
    about:
      'A drop-in for the packaged service. With it, systemd restarts the program after every failure.',
    lines: [
      {
        line: /^StartLimitIntervalSec=0$/,
        reason:
          'By default, systemd gives up after a few quick restarts. It never gives up on this service.',
        source: 'systemd.unit(5)',
      },
      {
        line: /^LimitNOFILE=/,
        reason:
          'Two file descriptors per connection. If the limit is too low, the load balancer does not start or drops connections.',
        source: 'HAProxy 2.6.12, tried; systemd.exec(5)',
      },
    ],
  },
];
