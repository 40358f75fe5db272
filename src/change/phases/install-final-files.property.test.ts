import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildBundle } from '../../bundle/bundle.ts';
import { etcdSettings } from '../../bundle/etcd/settings.ts';
import { loadBalancerSettings } from '../../design/model/load-balancing/load-balancer-settings.ts';
import type { Topology } from '../../design/model/topology.ts';
import { vrrpSettings } from '../../design/model/load-balancing/vrrp-settings.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { replayPlan } from '../../testing/plans/replay-plan.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { PlanStepKind } from '../change-plan.ts';
import { planChange } from '../make-plan.ts';

function designOf(isStacked: boolean, hasKubeVip: boolean, workers: number): Topology {
  const masters = isStacked ? topology().stacked(3) : topology().controlPlanes(2).externalEtcd(3);
  const front = hasKubeVip
    ? masters.kubeVip('10.0.0.100')
    : masters.loadBalancers(2).vip('10.0.0.100');
  const design = withAddressesByName(front.workers(workers).build());
  for (const host of design.hosts) host.interface = 'eth0';
  return design;
}

const designs = fc
  .tuple(fc.boolean(), fc.boolean(), fc.integer({ min: 0, max: 2 }))
  .map((shape) => designOf(...shape));

type Edit = (design: Topology) => void;

const editCluster =
  (patch: Partial<Topology['cluster']>): Edit =>
  (design) =>
    Object.assign(design.cluster, patch);

const defaults: readonly Edit[] = [
  editCluster({ auditLog: false }),
  editCluster({ encryptSecrets: false, companyCa: false }),
  editCluster({ imageRegistry: '', registryMirrors: [], httpProxy: '', noProxy: [] }),
  editCluster({ installer: 'kubeadm', kubeadm: {} }),
  editCluster({ kubeadm: { ClusterConfiguration: { encryptionAlgorithm: 'RSA-2048' } } }),
  ({ network }) => Object.assign(network, { hostFirewall: true }),
  ({ hosts }) => hosts.reverse(),
  ({ etcdClusters }) => {
    for (const each of etcdClusters) {
      const { heartbeatInterval, electionTimeout, quotaBackendBytes } = etcdSettings(each);
      Object.assign(each, { heartbeatInterval, electionTimeout, quotaBackendBytes });
    }
  },
  ({ components }) => {
    for (const each of components) {
      if (each.kind === 'load-balancer') Object.assign(each, loadBalancerSettings(each));
    }
  },
  ({ endpoints }) => {
    for (const each of endpoints) if (each.kind === 'vip') Object.assign(each, vrrpSettings(each));
  },
];

function withEdits(design: Topology, edits: readonly Edit[]): Topology {
  const copy = structuredClone(design);
  for (const edit of edits) edit(copy);
  return copy;
}

it('has no step for defaults that are written out', async () => {
  await fc.assert(
    fc.property(designs, fc.subarray([...defaults], { minLength: 1 }), (design, edits) => {
      const other = withEdits(design, edits);
      expect([planChange(design, other).steps, planChange(other, design).steps]).toEqual([[], []]);
    }),
    {
      numRuns: 6,
      examples: [
        [designOf(true, false, 1), [...defaults]],
        [designOf(false, true, 1), [...defaults]],
      ],
    },
  );
});

const flag = [{ name: 'v', value: '4' }];
const masterRestart = (): PlanStepKind[] => ['restart-masters'];
const noRestart = (): PlanStepKind[] => [];
const etcdRestart = ({ etcdClusters }: Topology): PlanStepKind[] => [
  etcdClusters[0]?.placement === 'stacked' ? 'restart-masters' : 'restart-etcd',
];
const editEtcd =
  (patch: object): Edit =>
  ({ etcdClusters }) =>
    Object.assign(etcdClusters[0] ?? {}, patch);

/** Changes, and the restarts that they need. install.sh restarts all other programs. */
const changes: readonly (readonly [Edit, (design: Topology) => PlanStepKind[]])[] = [
  [editCluster({ apiServerOptions: flag }), masterRestart],
  [editCluster({ controllerManagerOptions: flag }), masterRestart],
  [editCluster({ schedulerOptions: flag }), masterRestart],
  [editCluster({ auditLog: true }), masterRestart],
  [editCluster({ httpProxy: 'http://proxy.example.com:3128' }), noRestart],
  [editCluster({ registryMirrors: ['docker.io=https://mirror.example.com'] }), noRestart],
  // The cluster name needs no restart. It is in ClusterConfiguration and in etcd's token, but is
  // used only at the first start.
  [editCluster({ clusterName: 'other' }), noRestart],
  [editEtcd({ heartbeatInterval: 150, electionTimeout: 1500 }), etcdRestart],
  [editEtcd({ quotaBackendBytes: 2 ** 32 }), etcdRestart],
  [editEtcd({ options: [{ name: 'log-level', value: 'warn' }] }), etcdRestart],
  [
    ({ hosts }) => {
      for (const host of hosts) host.interface = 'ens192';
    },
    ({ endpoints }) => (endpoints[0]?.kind === 'kube-vip' ? ['restart-kube-vip'] : []),
  ],
];

/**
 * Returns the hosts whose files differ between the two bundles, ignoring the cluster marker.
 */
function hostsWithChangedFiles(a: Topology, b: Topology): string[] {
  const [old, wanted] = [a, b].map((design) => {
    const { files } = buildBundle(design, { language: 'en' });
    return design.hosts.map(({ name }) =>
      files
        .filter(({ path }) => path.startsWith(`hosts/${name}/`))
        .map(
          ({ path, content }) =>
            path + content.replace(`\nmark=${design.cluster.clusterName}\n`, ''),
        )
        .join(),
    );
  });
  return a.hosts.flatMap(({ id }, at) => (old?.[at] === wanted?.[at] ? [] : [id]));
}

it('installs the files that differ, and restarts the programs that read them', async () => {
  const some = fc.subarray([...changes], { minLength: 1, maxLength: 2 });
  // Each change by itself, in turns on each kind of design and in each direction.
  const examples = changes.map((change, at): [Topology, (typeof change)[], boolean] => [
    designOf(at % 2 === 0, at % 4 > 1, 1),
    [change],
    at % 3 === 0,
  ]);
  await fc.assert(
    fc.property(designs, some, fc.boolean(), (design, chosen, isBack) => {
      const other = withEdits(
        design,
        chosen.map(([edit]) => edit),
      );
      const [from, to] = isBack ? [other, design] : [design, other];
      const plan = planChange(from, to);
      const installed = plan.steps.filter(({ kind }) => kind === 'install-files');
      expect(installed.map(({ hosts }) => hosts)).toEqual([hostsWithChangedFiles(from, to)]);
      const restarts = plan.steps
        .map(({ kind }) => kind)
        .filter((kind) => kind.startsWith('restart'));
      expect(new Set(restarts)).toEqual(new Set(chosen.flatMap(([, needs]) => needs(design))));
      expect(replayPlan(from, plan)).toEqual([]);
    }),
    { numRuns: examples.length + 5, examples },
  );
});

const editBalancers =
  (patch: object): Edit =>
  ({ components }) => {
    for (const each of components) if (each.kind === 'load-balancer') Object.assign(each, patch);
  };
const editVip =
  (patch: object): Edit =>
  ({ endpoints }) =>
    Object.assign(endpoints[0] ?? {}, patch);

const withBalancers = designs.filter(({ endpoints }) => endpoints[0]?.kind === 'vip');

/**
 * Changes that need more than install.sh, each with the text expected in the plan, and in the
 * reverse plan.
 */
const beyondInstall: readonly (readonly [Edit, RegExp, RegExp?])[] = [
  [editBalancers({ software: 'nginx' }), /disable --now haproxy/, /disable --now nginx/],
  [editBalancers({ fileLimit: 100_000 }), /Its open connections are dropped/],
  [editVip({ virtualRouterId: 77 }), /systemctl stop keepalived/],
  [editVip({ unicast: false }), /systemctl stop keepalived/],
  [editCluster({ imageRegistry: 'registry.example.com' }), /pause image/],
];

it.for(beyondInstall)(
  'does what install.sh leaves undone: %#',
  async ([edit, there, back = there]) => {
    await fc.assert(
      fc.property(withBalancers, (design) => {
        const other = withEdits(design, [edit]);
        expect(JSON.stringify(planChange(design, other).steps)).toMatch(there);
        expect(JSON.stringify(planChange(other, design).steps)).toMatch(back);
      }),
      { numRuns: 3 },
    );
  },
);

it('neither stops nor restarts a load balancer for a change that a reload applies', async () => {
  await fc.assert(
    fc.property(withBalancers, (design) => {
      const { steps } = planChange(design, withEdits(design, [editBalancers({ checkFall: 5 })]));
      expect(steps.map(({ kind }) => kind)).toContain('install-files');
      expect(JSON.stringify(steps)).not.toMatch(
        /systemctl (?:stop|disable)|connections are dropped/,
      );
    }),
    { numRuns: 3 },
  );
});

it('has no step for a host and its components that only get another name', async () => {
  await fc.assert(
    fc.property(withBalancers, (design) => {
      const other = withEdits(design, [
        ({ hosts, components }) => {
          for (const each of [...hosts, ...components]) each.name += '-b';
        },
      ]);
      expect(planChange(design, other).steps).toEqual([]);
    }),
    { numRuns: 3 },
  );
});

it('stops the other routers only when the first one has its new software and files', async () => {
  await fc.assert(
    fc.property(withBalancers, (design) => {
      const both = [editBalancers({ software: 'nginx' }), editVip({ virtualRouterId: 77 })];
      const { steps } = planChange(design, withEdits(design, both));
      const run = JSON.stringify(steps.find(({ kind }) => kind === 'install-files')?.run);
      const order = [
        'lb-1/install.sh --dry-run',
        'disable --now haproxy',
        'stop keepalived',
        'lb-2/install.sh --dry-run',
      ];
      const places = order.map((text) => run.indexOf(text));
      expect(places).not.toContain(-1);
      expect(places).toEqual(places.toSorted((a, b) => a - b));
    }),
    { numRuns: 3 },
  );
});

it('certifies a new VIP behind the same name, and stops no router for it', async () => {
  await fc.assert(
    fc.property(withBalancers, (plain) => {
      const design = withEdits(plain, [editCluster({ endpoint: 'api.example.com' })]);
      const { steps } = planChange(design, withEdits(design, [editVip({ address: '10.0.0.101' })]));
      expect(JSON.stringify(steps.filter(({ kind }) => kind === 'renew-names'))).toContain(
        '-checkip 10.0.0.101',
      );
      expect(JSON.stringify(steps)).not.toContain('systemctl stop keepalived');
    }),
    { numRuns: 3 },
  );
});

it.for([
  [{ backupTarget: 's3://backups/etcd' }, /backup-copy/],
  [{ certificateDays: 1825 }, /keep their expiry date/],
  [{ certificateRenewal: true }, /renewal/],
  [{ quotaBackendBytes: 2 ** 31 }, /DB SIZE/],
] as const)('says what it does not do about a setting of etcd: %j', async ([patch, note]) => {
  await fc.assert(
    fc.property(designs, (design) => {
      const { notes } = planChange(design, withEdits(design, [editEtcd(patch)]));
      expect(JSON.stringify(notes)).toMatch(note);
    }),
    { numRuns: 3 },
  );
});

it('takes a quota of 0 for the default of etcd', async () => {
  await fc.assert(
    fc.property(designs, (design) => {
      const unset = withEdits(design, [editEtcd({ quotaBackendBytes: 0 })]);
      const smaller = withEdits(design, [editEtcd({ quotaBackendBytes: 2 ** 30 })]);
      expect(JSON.stringify(planChange(unset, smaller).notes)).toContain('DB SIZE');
      expect(JSON.stringify(planChange(smaller, unset).notes)).not.toContain('DB SIZE');
    }),
    { numRuns: 3 },
  );
});

it('upgrades etcd, or says that kubeadm chooses its version', async () => {
  await fc.assert(
    fc.property(designs, (design) => {
      const { steps, notes } = planChange(
        design,
        withEdits(design, [editEtcd({ version: '3.6.15' })]),
      );
      const isStacked = design.etcdClusters[0]?.placement === 'stacked';
      expect(JSON.stringify(isStacked ? notes : steps.map(({ title }) => title))).toContain(
        '3.6.15',
      );
    }),
    { numRuns: 6 },
  );
});
