/** The designs and lists that `npm run bench -- growth` works on. */
import { stringify } from 'yaml';

const addressOf = (at: number): string => `10.20.${Math.floor(at / 200)}.${20 + (at % 200)}`;

interface Variant {
  readonly vip?: string;
  readonly version?: string;
  readonly hasAddresses?: boolean;
  /** Whether links are missing, and there is a waiver and a scenario to remove. */
  readonly isFlawed?: boolean;
}

/** Three zones with ten hosts in each rack: two load balancers, three masters, and workers. */
function designText(size: number, variant: Variant = {}): string {
  const { vip = '10.20.0.10', version = '1.36.4', hasAddresses = true, isFlawed = false } = variant;
  const racks = Math.max(3, Math.floor(size / 10));
  const [balancers, masters] = [
    ['lb1', 'lb2'],
    ['cp1', 'cp2', 'cp3'],
  ];
  const workers = Array.from({ length: size - 5 }, (_, at) => `wk${at + 1}`);
  const on = (name: string, kind: string) => ({ id: `${kind}-${name}`, host: name, name, kind });
  const design = {
    apiVersion: 'quorate/v3',
    kind: 'Topology',
    metadata: { name: 'prd' },
    cluster: {
      clusterName: 'prd',
      kubernetesVersion: version,
      podSubnets: ['172.16.0.0/12'],
      serviceSubnets: ['192.168.0.0/17'],
    },
    failureDomains: [
      ...[1, 2, 3].map((n) => ({ id: `z${n}`, kind: 'zone', name: `site-${n}`, segment: 'lan' })),
      ...Array.from({ length: racks }, (_, at) => ({
        id: `r${at}`,
        kind: 'rack',
        name: `unit-${at}`,
        parent: `z${(at % 3) + 1}`,
      })),
    ],
    hosts: [...balancers, ...masters, ...workers].map((name, at) => ({
      id: name,
      name: `nl-prd-${name}`,
      addresses: hasAddresses || at < 5 ? [addressOf(at)] : [],
      interface: 'eth0',
      vlan: 120,
      failureDomain: `r${at % racks}`,
      ...(at % 10 === 9 && { services: ['Ingress'] }),
    })),
    components: [
      ...balancers.map((name, at) => ({ ...on(name, 'load-balancer'), priority: 110 - at * 10 })),
      ...masters.flatMap((name) => [on(name, 'control-plane'), on(name, 'etcd')]),
      ...workers.map((name) => on(name, 'worker')),
    ],
    links: balancers.flatMap((from) =>
      masters.slice(0, isFlawed ? 1 : 3).map((to) => ({
        id: `${from}-${to}`,
        kind: 'forwards',
        from: `load-balancer-${from}`,
        to: `control-plane-${to}`,
      })),
    ),
    etcdClusters: [
      {
        id: 'etcd',
        name: 'etcd',
        placement: 'stacked',
        members: masters.map((name) => ({ component: `etcd-${name}` })),
      },
    ],
    endpoints: [
      {
        id: 'vip',
        name: 'api',
        kind: 'vip',
        address: vip,
        prefixLength: 16,
        members: balancers.map((name) => `load-balancer-${name}`),
      },
    ],
    ...(isFlawed && {
      checks: { waivers: [{ rule: 'lb/maxconn', severity: 'info', reason: 'later' }] },
      scenarios: [{ id: 's1', name: 'one', steps: [{ action: 'fail', targets: ['z1'] }] }],
    }),
  };
  return stringify(design, { aliasDuplicateObjects: false });
}

/** A host list with ten hosts for each value of `column`. */
function listText(size: number, column: string, hasAddresses = true): string {
  const rows = Array.from({ length: size - 1 }, (_, at) => {
    const group = at < 3 ? at : Math.floor(at / 10);
    const [prefix, role] = at < 3 ? ['cp', 'master+etcd'] : ['wk', 'worker'];
    return `nl-prd-${prefix}${at + 1},${role},${hasAddresses ? addressOf(at) : ''},site-${(group % 3) + 1},unit-${group}\n`;
  });
  return `Name,Role,IP,Zone,${column}\n${rows.join('')}`;
}

export const listColumns = ['Rack', 'Power', 'Datastore'];

/** The text of each input file, by its name. */
export function inputFiles(size: number): Record<string, string> {
  return {
    'design.yaml': designText(size),
    'vip.yaml': designText(size, { vip: '10.20.0.11' }),
    'upgrade.yaml': designText(size, { version: '1.37.4' }),
    'blank.yaml': designText(size, { hasAddresses: false }),
    'flawed.yaml': designText(size, { isFlawed: true }),
    'no-addresses.csv': listText(size, 'Power', false),
    ...Object.fromEntries(listColumns.map((column) => [`${column}.csv`, listText(size, column)])),
  };
}
