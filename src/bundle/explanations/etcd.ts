import type { Explanation } from './explanation.ts';

export const etcdExplanations: readonly Explanation[] = [
  {
    path: /\/etcd-install\.sh$/,
    about:
      'Installs the programs of an external etcd member from their release archive. On a master with stacked etcd, it installs etcdutl for a restore.',
    lines: [
      {
        line: /sha256sum -c/,
        reason:
          'A damaged archive is not installed. The checksums come from the same source, so you must trust that source.',
        source: 'etcd-io/etcd, scripts/release.sh',
      },
    ],
  },
  {
    path: /\/etc\/etcd\/etcd\.env$/,
    about:
      'All settings of this etcd member, read by etcd.service. They are environment variables, because etcd exits on an unknown flag but only warns about an unknown variable.',
    lines: [
      {
        line: /^ETCD_LISTEN_PEER_URLS=/,
        reason: 'IP addresses only, because etcd cannot listen on host names.',
        source: 'etcd 3.4: “expected IP in URL for binding”',
      },
      {
        line: /^ETCD_INITIAL_CLUSTER=/,
        reason:
          'The same value on all members. Used only at the first start. Later members join with “member add”.',
        source: 'etcd.io/docs v3.6, op-guide/clustering',
      },
      {
        line: /^ETCD_INITIAL_CLUSTER_TOKEN=/,
        reason: 'Keeps members of different clusters apart, even after a restore.',
        source: 'etcd.io/docs v3.6, op-guide/clustering',
      },
      {
        line: /^ETCD_CLIENT_CERT_AUTH=/,
        reason:
          'Anyone who can read etcd can read every Secret, so only certificates from the etcd CA are accepted.',
        source: 'etcd.io/docs v3.6, op-guide/security',
      },
      {
        line: /^ETCD_LISTEN_METRICS_URLS=/,
        reason:
          'Health and metrics without a certificate, only on this host. kubeadm does the same.',
        source: 'kubernetes/kubernetes, kubeadm phases/etcd/local.go',
      },
      {
        line: /^ETCD_HEARTBEAT_INTERVAL=/,
        reason:
          'Half to one and a half times the longest round trip between members, but at least 100 ms. The same on all members.',
        source: 'etcd.io/docs v3.6, tuning',
      },
      {
        line: /^ETCD_ELECTION_TIMEOUT=/,
        reason:
          'Ten heartbeats. etcd rejects fewer than five, and more than 50 s. With 100/1000, writes stopped for 1.06 s after a leader was killed.',
        source: 'etcd 3.4, measured; etcd.io/docs v3.6, tuning',
      },
      {
        line: /^ETCD_QUOTA_BACKEND_BYTES=/,
        reason:
          'At this size, etcd stops accepting writes. The default is 2 GiB, and the recommended maximum is 8 GiB.',
        source: 'etcd.io/docs v3.6, dev-guide/limit',
      },
    ],
  },
  {
    path: /\/systemd\/system\/etcd\.service$/,
    about:
      'Starts etcd with only its environment file, because etcd exits if a setting is given both there and as a flag.',
    lines: [
      {
        line: /^TimeoutStartSec=/,
        reason: 'The first start finishes only when a majority of the members is running.',
        source: 'etcd 3.4, tried; systemd.service(5)',
      },
    ],
  },
  {
    path: /\/sbin\/etcd-backup\.sh$/,
    about: 'Saves a snapshot of the local member, checks it and hands it to /etc/etcd/backup-copy.',
    lines: [
      {
        line: /^mv "\$file\.part"/,
        reason: 'Only a complete, readable snapshot gets its final name.',
        source: 'etcd.io/docs v3.6, op-guide/recovery',
      },
    ],
  },
  {
    path: /\/sbin\/etcd-restore\.sh$/,
    about:
      'Creates a new cluster from one snapshot. Run it on the host of every member after a permanent loss of quorum.',
    lines: [
      {
        line: /--bump-revision/,
        reason:
          'Stops Kubernetes watches from mistaking new revisions for ones they have already seen.',
        source: 'etcd.io/docs v3.6, op-guide/recovery',
      },
    ],
  },
  {
    path: /\/systemd\/system\/etcd-backup\.(?:service|timer)$|\/profile\.d\/etcdctl\.sh$/,
    about:
      'Runs the backup every day, and tells etcdctl where to find the members and certificates.',
    lines: [
      {
        line: /^Persistent=(?:true|yes)$/,
        reason: 'A run that was missed while the host was down runs later.',
        source: 'systemd.timer(5)',
      },
    ],
  },
  {
    path: /^pki\/gen-certs\.sh$/,
    about:
      'Creates the etcd certificates on your own machine, so that the bundle contains no key. It never overwrites a key.',
    lines: [
      {
        line: /^umask 077$/,
        reason: 'Only the owner can read the keys.',
        source: 'openssl 3.0, tried',
      },
      {
        line: /serverAuth, ?clientAuth/,
        reason: 'Both uses are needed. With serverAuth alone, etcd’s own gateway is rejected.',
        source: 'etcd 3.4: “incompatible key usage”',
      },
    ],
  },
];
