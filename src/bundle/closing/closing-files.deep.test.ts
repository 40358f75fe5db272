import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { labelAndDnsScripts, dnsScript, labelScript } from './closing-files.ts';
import { lacksZoneLabels } from '../../design/site/location-labels.ts';

/**
 * A stub of kubectl. It answers queries from environment variables such as `NODES`, and prints the
 * commands that would change the cluster.
 */
const kubectl = `kubectl() { case $* in
  *quorate/region}*) ;;
  *'get nodes'*) echo "\${NODES:?}" ;;
  *'get replicasets'*) echo "$SPREAD" ;;
  *'get deployments'*) echo deployment/coredns ;;
  *endpointslices*) echo "$SERVING" ;;
  *tolerations*) echo node-role.kubernetes.io/control-plane ;;
  *'rollout status'*) [ -z "$PODS" ] ;;
  *'get pods'*jsonpath*) echo "$PODS" ;;
  *'get pods'*) printf 'pod/a\\npod/b\\n' ;;
  *readyReplicas*) echo "$SERVING" | awk '{ print NF }' ;;
  *' get '*) echo "$REPLICAS" ;;
  *) echo "$*" ;;
esac; }; sleep() { :; }`;

function designWithZones(...names: string[]): Topology {
  const design = topology().zones(3).stacked(3).kubeVip('10.0.0.100').build();
  const zones = design.failureDomains.filter(({ kind }) => kind === 'zone');
  for (const [at, zone] of zones.entries()) zone.name = names[at] ?? '';
  return design;
}
const named = designWithZones('fra', 'muc', 'ber');
const unnamed = designWithZones('zone-a', 'zone-b', 'zone-c');
const chinese = designWithZones('亦庄', '通州', 'ber');
const inAws = (design: Topology): Topology => ({
  ...design,
  cluster: { ...design.cluster, environment: 'aws' },
});
const inCloud = inAws(designWithZones('eu-west-1a', 'eu-west-1b', 'eu-west-1c'));

function runScript(
  design: Topology,
  path: string,
  words: string[],
  nodes: string,
  serving = '',
  replicas = 1,
  more: Readonly<Record<string, string>> = {},
) {
  const file = labelAndDnsScripts(indexTopology(design), '').find((each) => each.path === path);
  return spawnSync('sh', ['-s', '--', ...words], {
    input: `${kubectl}\n${file?.content}`,
    env: {
      PATH: process.env['PATH'],
      NODES: nodes.replaceAll(' ', '\n'),
      SERVING: serving,
      REPLICAS: String(replicas),
      SPREAD: 'hosts-and-zones',
      PODS: '',
      ...more,
    },
    encoding: 'utf8',
  });
}

describe('label-nodes.sh', () => {
  const withoutZones = topology().stacked(3).build();
  // The cases write each node as “name,label,annotation”.
  it.each([
    [
      'labels the nodes of the design',
      named,
      [],
      'master-1,, master-2,, other,,',
      ['master-1 "fra"', 'master-2 "muc"'],
    ],
    [
      'labels only the given nodes',
      named,
      ['master-2'],
      'master-1,, master-2,,',
      ['master-2 "muc"'],
    ],
    ['keeps its label after a zone was renamed', named, [], 'master-1,ffm,ffm', []],
    [
      'updates its own label on a moved node',
      named,
      ['master-1'],
      'master-1,muc,muc master-2,muc,muc',
      ['master-1 "fra"'],
    ],
    [
      'removes only its own label',
      withoutZones,
      ['master-1', 'master-2'],
      'master-1,a,a master-2,b,',
      ['master-1 null'],
    ],
    [
      'keeps a label that somebody set or changed',
      named,
      ['--all', 'master-1', 'master-2'],
      'master-1,x, master-2,x,muc',
      [],
    ],
    ['sets no example name', unnamed, [], 'master-1,,', []],
    ['sets an example name on request', unnamed, ['--all'], 'master-1,,', ['master-1 "zone-a"']],
    [
      'sets a name that was confirmed earlier',
      unnamed,
      [],
      'master-1,, w,zone-a,zone-a',
      ['master-1 "zone-a"'],
    ],
    [
      'neither sets nor removes a label in a zone that has none',
      chinese,
      ['--all', 'master-1', 'master-2', 'master-3'],
      'master-1,zone-2,zone-2 master-2,, master-3,,',
      ['master-3 "ber"'],
    ],
    [
      'labels a plan’s node in a new zone',
      unnamed,
      ['master-2'],
      'master-1,zone-a,zone-a master-2,,',
      ['master-2 "zone-b"'],
    ],
    [
      'labels no plan’s node of an unlabelled cluster',
      unnamed,
      ['master-2'],
      'master-1,, master-2,,',
      [],
    ],
    ['sets nothing in a cloud', inCloud, [], 'master-1,,', []],
    [
      'sets a foreign name on request',
      inAws(unnamed),
      ['--all'],
      'master-1,,',
      ['master-1 "zone-a"'],
    ],
    [
      'sets a foreign name that nodes have',
      inAws(unnamed),
      [],
      'master-1,, w,zone-a,',
      ['master-1 "zone-a"'],
    ],
  ])('on a running cluster, %s', (_, design, words, nodes, expected) => {
    const { stdout, status } = runScript(design, labelScript, words, nodes);
    const patches = stdout.matchAll(/patch node (\S+) .*io\/zone":([^}]+)/g);
    expect([status, Array.from(patches, ([, node, value]) => `${node} ${value}`)]).toEqual([
      0,
      expected,
    ]);
    const check = runScript(design, labelScript, ['--check', ...words], nodes);
    expect(check.status).toBe(expected.length === 0 ? 0 : 1);
    expect(check.stdout).not.toContain('patch');
  });

  it('reports a foreign label, and fails without the API', () => {
    expect(runScript(named, labelScript, [], 'master-1,x,').stdout).toContain(
      'master-1 keeps the zone label x',
    );
    expect(runScript(named, labelScript, ['--check'], '').status).not.toBe(0);
  });

  it('reports a label that it once set in a zone that has none', () => {
    expect(runScript(chinese, labelScript, [], 'master-1,zone-2,zone-2').stdout).toContain(
      'master-1 keeps the zone label zone-2, because',
    );
  });

  it.each(['kubeadm', 'talos', 'kubespray'] as const)(
    'has a README that names the zones without a label: %s',
    (installer) => {
      const { files } = buildDesignBundle(
        { ...chinese, cluster: { ...chinese.cluster, installer } },
        'en',
      );
      expect(files.find(({ path }) => path === 'README.md')?.content).toContain(
        'not have a unique node label for 亦庄, 通州,',
      );
    },
  );

  it('gets --all from setup.sh only for confirmed example names', () => {
    const setupOf = (design: Topology) =>
      buildDesignBundle(design, 'en').files.find(({ path }) => path === 'setup.sh')?.content;
    expect(setupOf(unnamed)).toContain('${confirmed:+--all}');
    expect(setupOf(inCloud)).not.toContain('${confirmed:+--all}');
  });

  it('labels every node of a new cluster or fails as announced, and no node of an old one', async () => {
    const names = ['zone-a', 'zone-b', 'fra', '亦庄', 'eu-west-1a', 'eu-west-1b', 'europe-west1-b'];
    await fc.assert(
      fc.property(
        fc.shuffledSubarray(names, { minLength: 3, maxLength: 3 }),
        fc.constantFrom(...(['on-premises', 'aws', 'gcp'] as const)),
        (zones, environment) => {
          const built = designWithZones(...zones);
          const design = { ...built, cluster: { ...built.cluster, environment } };
          const nodes = 'master-1,, master-2,, master-3,,';
          const { status, stdout } = runScript(design, labelScript, [], nodes, '', 1, {
            SPREAD: '',
          });
          const labels = Array.from(stdout.matchAll(/io\/zone":"([^"]+)/g), ([, label]) => label);
          expect([status, lacksZoneLabels(indexTopology(design))]).toEqual(
            labels.length === 3 ? [0, false] : [1, true],
          );
          const usable = { 'on-premises': /^[a-z]/, aws: /^eu-/, gcp: /^europe-/ }[environment];
          expect(labels).toEqual(zones.filter((name) => usable.test(name)));
          const { gaps } = buildDesignBundle(design, 'en');
          expect(gaps.length > 0).toBe(status === 1);
          const old = runScript(design, labelScript, [], nodes);
          expect(old.status).toBe(0);
          expect(old.stdout).not.toMatch(
            environment === 'on-premises' ? /patch .*"zone-/ : /patch/,
          );
        },
      ),
      { numRuns: 15 },
    );
  });

  it.each(['k3s', 'rke2', 'kubespray', 'kubekey', 'talos', 'k0s'] as const)(
    'has configs with a foreign label only where leaving it out would change running nodes: %s',
    (installer) => {
      const built = inAws(unnamed);
      const { files } = buildDesignBundle(
        { ...built, cluster: { ...built.cluster, installer } },
        'en',
      );
      const keeps = installer === 'talos' || installer === 'k0s';
      const configs = files.filter(({ path }) => /\.ya?ml$/.test(path));
      expect(configs.some(({ content }) => /io\/zone\W+zone-a/.test(content))).toBe(keeps);
      expect(files.find(({ path }) => path === 'README.md')?.content).toContain(
        keeps ? 'give the nodes the labels zone-a' : 'do not get the labels zone-a',
      );
    },
  );
});

describe('spread-dns.sh', () => {
  // The cases write each node as “name,zone,region,taint”.
  it.each([
    ['one node', 'a,,,', 'a a', 0],
    ['no ready pod', 'a,,,', '', 1],
    ['one of two hosts', 'a,,, b,,,node-role.kubernetes.io/control-plane', 'a a', 1],
    ['a node that has just joined', 'a,,, b,,,node.kubernetes.io/not-ready', 'a a', 1],
    ['two hosts without labels', 'a,,, b,,,', 'a b', 0],
    ['one of two zones', 'a,x,, b,x,, c,y,,', 'a b', 1],
    ['two zones', 'a,x,, b,x,, c,y,,', 'a c', 0],
    ['a second zone that runs no pods', 'a,x,, b,x,, c,y,,gpu', 'a b', 0],
    ['one of two regions', 'a,x,eu, b,y,eu, c,z,us,', 'a b', 1],
  ])('judges %s', (_, nodes, serving, status) => {
    expect(runScript(named, dnsScript, ['--check'], nodes, serving).status).toBe(status);
    const ran = runScript(named, dnsScript, [], nodes, serving);
    expect([ran.status, ran.stdout.includes('rollout restart')]).toEqual([status, status === 1]);
  });

  it.each([
    ['leaves one node alone', 'a,,,', 'a', 1, undefined],
    ['adds a second pod', 'a,,, b,,,', 'a', 1, 'scale'],
    ['replaces one of two pods in a zone', 'a,x,, b,x,, c,y,,', 'a b', 2, 'delete'],
    ['keeps the only ready pod', 'a,,, b,,,', 'a', 2, undefined],
  ])('with --keep-rules, %s', (_, nodes, serving, replicas, change) => {
    const { stdout } = runScript(named, dnsScript, ['--keep-rules'], nodes, serving, replicas);
    expect(/scale|delete/.exec(stdout)?.[0]).toBe(change);
    expect(stdout).not.toMatch(/patch|restart|pod\/b/);
  });

  it.each([[[]], [['--keep-rules']]])('names the pods that block a rollout: %j', (words) => {
    const PODS = 'dns-1,a,True\ndns-2,b,False\ndns-3,,';
    const { status, stderr } = runScript(named, dnsScript, words, 'a,,,', 'a', 2, { PODS });
    expect(status).toBe(1);
    expect(stderr).toMatch(
      /^The pod dns-2 on the node b is not ready\.\nThe pod dns-3 has no node\./,
    );
  });

  it('asks for two pods, and requires only a label that every node has', () => {
    const { stdout } = runScript(named, dnsScript, [], 'a,,,', 'a');
    expect(stdout).toContain('scale --replicas 2');
    expect(stdout).not.toContain('requiredDuring');
    expect(JSON.parse(/-p (\{.*\})/s.exec(stdout)?.[1] ?? '')).toMatchObject({
      spec: {
        strategy: { rollingUpdate: { maxUnavailable: 0 } },
        template: {
          spec: { topologySpreadConstraints: [{ topologyKey: 'kubernetes.io/hostname' }] },
        },
      },
    });
  });
});
