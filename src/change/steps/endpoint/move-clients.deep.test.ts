import { expect, it } from 'vitest';
import {
  withAddressesByName,
  planWithTexts,
  stackedDesign,
} from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { buildSite } from '../../../design/site/site.ts';

const withApiName = (endpoint: string, address = '10.0.0.100'): Topology => {
  const design = stackedDesign(3);
  design.cluster.endpoint = endpoint;
  Object.assign(design.endpoints[0]!, { address });
  return design;
};

it('moves clients to a new name while the old one still works', () => {
  const { titles, steps } = planWithTexts(withApiName('old.example'), withApiName('new.example'));
  expect(titles.slice(1)).toEqual([
    'Add new.example to the API server certificates',
    'Point the cluster’s hosts to the new endpoint',
    'Move clients from old.example:6443 to new.example:6443',
  ]);
  const [step] = steps('move-clients');
  expect(step?.run).toContain("'s#https://old\\.example:6443#https://new.example:6443#'");
});

it('adds a new address to the certificates before it is used', () => {
  const { titles, steps } = planWithTexts(
    withApiName('10.0.0.100'),
    withApiName('10.0.0.101', '10.0.0.101'),
  );
  expect(titles.slice(2, 5)).toEqual([
    'Add 10.0.0.101 to the API server certificates',
    'Point the cluster’s hosts to the new endpoint',
    'Move clients from 10.0.0.100:6443 to 10.0.0.101:6443',
  ]);
  expect(steps('renew-names')[0]?.run).toMatch(/-extra-sans .*10\.0\.0\.100,\S*10\.0\.0\.101/);
});

it('keeps the name, changes its target, then removes the old VIP', () => {
  const { titles, plan } = planWithTexts(
    withApiName('api.example'),
    withApiName('api.example', '10.0.0.101'),
  );
  expect(titles.slice(1)).toEqual([
    'Prepare the hosts for the new endpoint',
    'Add 10.0.0.101 to the API server certificates',
    'Point the cluster’s hosts to the new endpoint',
    'Point api.example to 10.0.0.101',
    'Install the files of the target design',
  ]);
  expect(plan.steps.map(({ topology }) => topology.endpoints.length)).toEqual([1, 2, 2, 2, 2, 1]);
});

it('gives the old and the new VIP different ids', () => {
  const { plan } = planWithTexts(
    withApiName('api.example'),
    withApiName('api.example', '10.0.0.101'),
  );
  const ids = plan.steps.map(({ topology }) =>
    topology.endpoints.map((each) => each.kind === 'vip' && each.virtualRouterId),
  );
  expect(ids.every((each) => new Set(each).size === each.length)).toBe(true);
  expect(plan.notes).toHaveLength(1);
});

it('lets masters join through the only one until clients move, and keeps its own API server', () => {
  const from = withAddressesByName(topology().stacked(1).build());
  from.cluster.endpoint = '';
  const to = stackedDesign(3);
  to.cluster.endpoint = 'api.bank.example';
  const { titles, steps, plan } = planWithTexts(from, to);
  expect(titles.slice(1)).toEqual([
    'Prepare the existing hosts for the new ones',
    'Add load balancer lb-1',
    'Add load balancer lb-2',
    'Add master master-2',
    'Add master master-3',
    'Add api.bank.example to the API server certificates',
    'Point the cluster’s hosts to the new endpoint',
    'Move clients from 10.0.0.21:6443 to api.bank.example:6443',
    // The first master gets the flags for running behind load balancers.
    'Restart the control plane with its new settings',
  ]);
  const [files] = plan.files;
  expect(buildSite(indexTopology(files!.topology)).endpoint).toMatchObject({
    host: '10.0.0.21',
    port: 6443,
  });
  const moved = steps('move-clients')[0]?.run.match(/\/etc\/kubernetes\/\*.*?(?= &&)/g);
  const [admin, kubelet] = ['/etc/kubernetes/*admin.conf', '/etc/kubernetes/kubelet.conf'];
  const other = `${admin} ${kubelet}`;
  expect(moved).toEqual([admin, other, other, '/etc/kubernetes/*.conf']);
});

it('also moves workers that are not in the design, and continues only when all have moved', () => {
  const { steps } = planWithTexts(
    withApiName('10.0.0.100'),
    withApiName('10.0.0.101', '10.0.0.101'),
  );
  const [step] = steps('move-clients');
  const change = step?.run.split('\n').find((line) => line.includes('--each "$workers"'));
  expect(change).toMatch(
    /get nodes -l "!\S+control-plane".*--server https:\/\/10\.0\.0\.101:6443 .*sed -i/,
  );
  expect(step?.check).toMatch(/no worker uses 10\.0\.0\.100:6443\. .*must keep working/);
  expect(step?.check).toMatch(
    /--each "\$workers" .*grep -F .*server: https:\/\/10\.0\.0\.101:6443.* \/etc\/kubernetes\/kubelet\.conf/,
  );
  const [named] = planWithTexts(
    withApiName('api.example'),
    withApiName('api.example', '10.0.0.101'),
  ).steps('move-clients');
  expect(named?.check).toMatch(
    /resolvectl query .*--synthesize=no.*getent -s dns ahosts api\.example.* -e 10\.0\.0\.100[^]*--each "\$workers"/,
  );
});

it('replaces an IPv6 address, whose brackets mean something else to sed', () => {
  const [from, to] = [withApiName('fd00::100', 'fd00::100'), withApiName('fd00::101', 'fd00::101')];
  expect(planWithTexts(from, to).steps('move-clients')[0]?.run).toContain(
    String.raw`s#https://\[fd00::100]:6443#https://[fd00::101]:6443#`,
  );
});

it('has the port of a load balancer outside the hosts changed before clients use it', () => {
  const from = topology().stacked(3).externalLoadBalancer().build();
  const to = topology().stacked(3).externalLoadBalancer([], { port: 443 }).build();
  const [step] = planWithTexts(from, to).steps('move-clients');
  expect(step?.run).toMatch(/^Ask the network team to change the port of “f5” to 443 now\./);
});

it('keeps the old name in /etc/hosts until the nodes use the new one', () => {
  const { steps } = planWithTexts(withApiName('old.example'), withApiName('new.example'));
  expect(steps('install-files')[0]?.run).toMatch(
    /10\.0\.0\.100 old\.example # old API name[^]*install\.sh/,
  );
  expect(steps('move-clients')[0]?.run).toMatch(/restart kubelet[^]*grep -vF \S*# old API name/);
});

it('installs nothing on hosts whose files stay the same', () => {
  const { steps } = planWithTexts(withApiName('old.example'), withApiName('new.example'));
  const run = steps('install-files').map((step) => step.run);
  expect(run.join()).toContain('master-1/install.sh');
  expect(run.join()).not.toContain('lb-1/install.sh');
});

it('uploads the configuration of kubeadm only if it differs', () => {
  const to = stackedDesign(3);
  to.cluster.registryMirrors = ['docker.io=https://mirror.example'];
  const [step] = planWithTexts(stackedDesign(3), to).steps('install-files');
  expect(step?.run).toContain('master-1/install.sh');
  expect(step?.run).not.toContain('upload-config');
});
