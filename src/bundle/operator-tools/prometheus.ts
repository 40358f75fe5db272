import { promqlString, escapeRe2, escapeGoTemplate } from '../../format/prometheus.ts';
import { printYaml, YamlMapping, type YamlValue } from '../../format/yaml.ts';
import { failureTolerance, quorumSize } from '../../design/graph/quorum.ts';
import { allHostsInDomain, votersOf } from '../../design/graph/topology-index.ts';
import { canonicalIp } from '../../design/model/network/ip.ts';
import { inLanguage, message, type Localized } from '../../design/model/message.ts';
import type { EtcdCluster, FailureDomain, VipEndpoint } from '../../design/model/topology.ts';
import { backupHostsByCluster } from '../etcd/backup-copy.ts';
import type { BundleFile, ExportContext, Exporter, Note } from '../exporter.ts';
import { urlHost, type SiteHost } from '../../design/site/site.ts';
import { chapters } from '../runbook/chapters.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { locationsIn } from '../../design/model/storage.ts';

const alertsPath = 'tools/prometheus/quorate-alerts.yaml';

interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly severity: 'warning' | 'critical';
  /**
   * Alert labels besides `severity`. Names from the design are already escaped with `escapeGoTemplate`.
   */
  readonly labels: Readonly<Record<string, string>>;
  readonly summary: string;
  readonly description: string;
  /** The chapter of the runbook that says what to do. */
  readonly runbook?: string;
}

const texts = {
  voters: {
    en: 'Prometheus: etcd cluster “{cluster}” has no alerts, because at least one voting member has no address to identify its metrics.',
  },
} as const;

const targets =
  'Targets are matched by their instance label: an address or name from the design, with any port. A target that is not scraped counts as down.';

/** The groups of alerts, and where their metrics come from. */
const sources = {
  'quorate-etcd': 'etcd: https://ADDRESS:2379/metrics with a client certificate.',
  'quorate-failure-domains': 'kube-apiserver: a job whose name contains “apiserver”.',
  'quorate-vips':
    'VIPs: keepalived_vrrp_state from mehdy/keepalived-exporter (2 is MASTER). Without it, these alerts never fire.',
  'quorate-api':
    'API: probe_success from the blackbox exporter for https://ENDPOINT/readyz. Without it, this alert never fires.',
  'quorate-backups':
    'Backups: node_systemd_unit_state from node_exporter with --collector.systemd on each etcd host. Without it, this alert never fires.',
} as const;

/**
 * Alert rules for the design. Metrics: etcd_server_has_leader, etcd_mvcc_db_total_size_in_bytes and
 * etcd_server_quota_backend_bytes (etcd.io/docs, op-guide/monitoring and metrics),
 * up (Prometheus), probe_success (blackbox_exporter), keepalived_vrrp_state
 * (mehdy/keepalived-exporter; states of keepalived's vrrp.h).
 */
export const prometheusExporter: Exporter = {
  id: 'prometheus',
  title: { en: 'Prometheus alert rules' },
  export: (context, written) => {
    const { index } = context;
    const alerts: Readonly<Record<keyof typeof sources, readonly Alert[]>> = {
      'quorate-etcd': [...index.clusters.values()].flatMap((each) => etcdAlerts(context, each)),
      'quorate-failure-domains': locationsIn(index.topology).flatMap((each) =>
        failureDomainAlerts(context, each),
      ),
      'quorate-vips': [...index.endpoints.values()].flatMap((each) =>
        each.kind === 'vip' ? vipAlerts(context, each) : [],
      ),
      'quorate-api': apiAlerts(context),
      'quorate-backups': backupAlerts(context, written),
    };
    const groups = Object.entries(alerts).filter(([, rules]) => rules.length > 0);
    if (groups.length === 0) return { files: [], notes: missingAlertNotes(context) };
    const used = Object.entries(sources).flatMap(([name, source]) =>
      groups.some(([group]) => group === name) ? [source] : [],
    );
    const content = printYaml([
      {
        heading: [context.header, targets, ...used],
        value: {
          groups: groups.map(([name, rules]) => ({ name, rules: rules.map(alertRuleYaml) })),
        },
      },
    ]);
    return {
      files: [{ path: alertsPath, content, mode: 0o644, syntax: 'yaml' }],
      notes: missingAlertNotes(context),
    };
  },
};

/**
 * Returns the `runbook` annotation that points to `chapter`. Empty without masters, because the
 * runbook then lacks these chapters.
 */
function runbookLink(
  { site, language }: ExportContext,
  chapter: Localized,
): Pick<Alert, 'runbook'> {
  return site.controlPlanes.length === 0
    ? {}
    : { runbook: `RUNBOOK.md, “${inLanguage(chapter, language)}”` };
}

function alertRuleYaml({
  alert,
  expr,
  for: time,
  severity,
  labels,
  ...annotations
}: Alert): YamlValue {
  return new YamlMapping([
    { key: 'alert', value: alert },
    { key: 'expr', value: expr },
    { key: 'for', value: time },
    { key: 'labels', value: { severity, ...labels } },
    { key: 'annotations', value: annotations },
  ]);
}

/** Returns a PromQL matcher for the instances on these hosts. Undefined if none has an address. */
function instanceMatcher(hosts: readonly SiteHost[]): string | undefined {
  const spellings = hosts.flatMap(({ name, addresses, address }) =>
    address === undefined
      ? []
      : [...addresses.flatMap((each) => [...new Set([urlHost(each), each])]), name],
  );
  if (spellings.length === 0) return undefined;
  return `instance=~${promqlString(`(${spellings.map(escapeRe2).join('|')})(:[0-9]+)?`)}`;
}

/** The hosts of all voters. Empty if one of them has no address. */
function voterHosts({ index, site }: ExportContext, cluster: EtcdCluster): readonly SiteHost[] {
  const voters = votersOf(index, cluster);
  const hosts = voters.flatMap((member) => {
    const at = site.hostById.get(member.host);
    return at?.address === undefined ? [] : [at];
  });
  return hosts.length === voters.length ? hosts : [];
}

function etcdAlerts(context: ExportContext, cluster: EtcdCluster): Alert[] {
  const hosts = voterHosts(context, cluster);
  const all = instanceMatcher(hosts);
  if (all === undefined) return [];
  const quorum = quorumSize(hosts.length);
  const withLeader = hosts
    .map((at) => `(max(etcd_server_has_leader{${instanceMatcher([at]) ?? all}}) or vector(0))`)
    .join(' + ');
  const name = escapeGoTemplate(cluster.name);
  const labels = { etcd_cluster: name, element: cluster.id };
  const isMain = clusterEtcd(context).cluster === cluster;
  const repair = runbookLink(context, chapters.apiDown);
  const spare: Alert = {
    alert: 'QuorateEtcdNoSpareMember',
    expr: `${withLeader} == ${quorum}`,
    for: '2m',
    severity: 'warning',
    labels,
    summary: `etcd cluster ${name} cannot lose another member`,
    description: `Voters in the cluster: {{ $value }} of ${hosts.length}. The quorum is ${quorum}. The next failure stops all writes.`,
    ...repair,
  };
  return [
    ...(failureTolerance(hosts.length) > 0 ? [spare] : []),
    {
      alert: 'QuorateEtcdQuorumLost',
      expr: `${withLeader} < ${quorum}`,
      for: '1m',
      severity: 'critical',
      labels,
      summary: `etcd cluster ${name} has no quorum`,
      description: `Voters in the cluster: {{ $value }} of ${hosts.length}. The quorum is ${quorum}. The API accepts no writes.`,
      ...(isMain && hosts.length > 1 ? runbookLink(context, chapters.quorumLost) : repair),
    },
    {
      alert: 'QuorateEtcdNoLeader',
      expr: `etcd_server_has_leader{${all}} == 0`,
      for: '1m',
      severity: 'warning',
      labels,
      summary: `A member of etcd cluster ${name} sees no leader`,
      description:
        '{{ $labels.instance }} is running but has no leader. It is isolated, or there is no leader.',
      ...repair,
    },
    {
      alert: 'QuorateEtcdAlmostFull',
      expr: `etcd_mvcc_db_total_size_in_bytes{${all}} / etcd_server_quota_backend_bytes{${all}} > 0.9`,
      for: '10m',
      severity: 'warning',
      labels,
      summary: `A database of etcd cluster ${name} is almost full`,
      description:
        '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its database quota. At 100%, etcd rejects all writes.',
      ...(isMain ? runbookLink(context, chapters.etcdFull) : repair),
    },
  ];
}

function failureDomainAlerts(context: ExportContext, { id, kind, name }: FailureDomain): Alert[] {
  const { index, site } = context;
  const below = new Set(allHostsInDomain(index, id));
  const masters = site.controlPlanes.filter(
    ({ host, address }) => below.has(host) && address !== undefined,
  );
  const instances = instanceMatcher(masters);
  if (instances === undefined) return [];
  const text = escapeGoTemplate(name);
  return [
    {
      alert: 'QuorateMastersDown',
      expr: `(max(up{job=~".*apiserver.*",${instances}}) or vector(0)) == 0`,
      for: '2m',
      severity: masters.length === site.controlPlanes.length ? 'critical' : 'warning',
      labels: { failure_domain: text, kind, element: id },
      summary: `All masters of ${kind} ${text} are down`,
      description: `${masters.length} of ${site.controlPlanes.length} masters do not respond.`,
      ...runbookLink(context, chapters.apiDown),
    },
  ];
}

function vipAlerts(
  context: ExportContext,
  { id, name, address, virtualRouterId, members }: VipEndpoint,
): Alert[] {
  const { site } = context;
  const holders = instanceMatcher(
    site.loadBalancers.filter(
      ({ loadBalancer }) => loadBalancer !== undefined && members.includes(loadBalancer.id),
    ),
  );
  if (holders === undefined) return [];
  const ip = canonicalIp(address);
  const matchers = [
    `vrid=${promqlString(String(virtualRouterId))}`,
    // Matches the address too, because an IPv4 and an IPv6 VIP can have the same virtual router ID.
    ...(ip === undefined ? [] : [`ip_address=~${promqlString(`${escapeRe2(ip)}(/[0-9]+)?`)}`]),
    holders,
  ];
  const series = `keepalived_vrrp_state{${matchers.join(',')}}`;
  const text = escapeGoTemplate(name);
  const common = { for: '1m', severity: 'critical', labels: { vip: text, element: id } } as const;
  return [
    {
      ...common,
      alert: 'QuorateVipWithoutHolder',
      expr: `sum(${series} == bool 2) == 0`,
      summary: `VIP ${text} has no holder`,
      description: 'keepalived is running, but no host is MASTER.',
      ...runbookLink(context, chapters.apiDown),
    },
    {
      ...common,
      alert: 'QuorateVipHeldTwice',
      expr: `sum(${series} == bool 2) > 1`,
      summary: `VIP ${text} has {{ $value }} holders`,
      description:
        'Several hosts respond to the VIP. Usually VRRP is blocked between them. Check the firewalls and the VRRP settings.',
      ...runbookLink(context, chapters.apiDown),
    },
  ];
}

function apiAlerts(context: ExportContext): Alert[] {
  const { host, port, endpoint } = context.site.endpoint;
  if (host === undefined) return [];
  const url = `https://${urlHost(host)}:${port}`;
  return [
    {
      alert: 'QuorateApiUnreachable',
      expr: `probe_success{instance=~${promqlString(`${escapeRe2(url)}(/.*)?`)}} == 0`,
      for: '1m',
      severity: 'critical',
      labels: endpoint === undefined ? {} : { element: endpoint.id },
      summary: 'The Kubernetes API does not answer at its endpoint',
      description: 'A probe of {{ $labels.instance }} fails.',
      ...runbookLink(context, chapters.apiDown),
    },
  ];
}

function backupAlerts(context: ExportContext, written: readonly BundleFile[]): Alert[] {
  const members = instanceMatcher(
    backupHostsByCluster(context, written).flatMap(({ cluster, hosts }) =>
      voterHosts(context, cluster).length === 0 ? [] : hosts,
    ),
  );
  if (members === undefined) return [];
  return [
    {
      alert: 'QuorateEtcdBackupFailed',
      // Also matches `activating`, which is the state of a backup that hangs.
      expr: `max by (instance) (node_systemd_unit_state{name="etcd-backup.service",state=~"failed|activating",${members}}) == 1`,
      for: '30m',
      severity: 'warning',
      labels: {},
      summary: 'The last etcd backup has failed or hangs',
      description:
        '{{ $labels.instance }} has not saved or copied its snapshot. On that host, journalctl -u etcd-backup shows why.',
      ...runbookLink(context, chapters.backup),
    },
  ];
}

function missingAlertNotes(context: ExportContext): Note[] {
  const { index } = context;
  return [...index.clusters.values()]
    .filter(
      (cluster) => votersOf(index, cluster).length > 0 && voterHosts(context, cluster).length === 0,
    )
    .map(({ name }) => ({ ...message(texts.voters, { cluster: name }), path: alertsPath }));
}
