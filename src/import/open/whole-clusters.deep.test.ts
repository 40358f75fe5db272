import { readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { textsInFolder, importFiles } from '../../testing/imports/imported.ts';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { describeState, describeTolerances } from '../../verdict/analysis/describe.ts';
import { fullVerdictText } from '../../verdict/statement/statement.ts';
import { judge } from '../../verdict/judge/judge.ts';

const folder = path.join(import.meta.dirname, '__fixtures__/clusters');
const importFixture = (name: string) => importFiles(textsInFolder(path.join(folder, name)));

const survives = /^Survives the loss of any one host\./;
const needsSecond = /^Fails if lb-1 is lost, unless there is a second load balancer\./;
const outageVerdict = (why: string): string => `The API is unavailable: ${why}.`;
const installedBy = (installer: string) => ({ topology: { cluster: { installer } } });
const three = { length: 3 };

/**
 * For each fixture, the expected verdict, errors and warnings, and further facts. Most fixtures are
 * from public reports.
 */
const clusters: Record<string, readonly [RegExp | string, readonly string[], object?]> = {
  'aws-one-zone': [
    /^Fails if master-1 is lost/,
    [
      'failure-domain/host-not-survived',
      'failure-domain/zone-not-survived',
      'lb/cloud-single-zone',
    ],
  ],
  'endpoint-without-port': [
    /^Fails if kube-apiserver on cp1 stops/,
    ['control-plane/endpoint-port'],
  ],
  'etcd-set-up-by-kubeadm': [
    needsSecond,
    [],
    { members: ['etcd-1 10.0.0.31', 'etcd-2 10.0.0.32', 'etcd-3 10.0.0.33'] },
  ],
  'hosts-of-a-plain-kubeadm-cluster': [survives, [], { endpoints: ['kube-vip 10.0.0.10'] }],
  'k0sctl-external-etcd': [
    /^Fails if etcd-1 is lost/,
    ['etcd/single-member'],
    { members: { length: 1 }, ...installedBy('k0s') },
  ],
  'k0sctl-vip': [survives, [], { endpoints: ['kube-vip 10.0.0.10', 'node-proxy'] }],
  'k3s-agents': [
    /^Survives the loss of any one host \(nodes fail over, /,
    [],
    { endpoints: ['node-proxy'], ...installedBy('k3s') },
  ],
  'keepalived-daemonset': [
    /^Fails if kube-apiserver on cp1 stops/,
    ['control-plane/support-ended', 'lb/check-missing', 'started-by-api'],
    { balancers: three, topology: { hosts: { length: 5 } } },
  ],
  'kube-vip-other-port': [
    outageVerdict('nothing is listening on port 8443 on api-vip'),
    ['control-plane/endpoint-port'],
  ],
  'kubespray-external': [
    /, if \S+ is served by a redundant load balancer/,
    [],
    installedBy('kubespray'),
  ],
  'kubespray-node-proxy': [
    /^Survives the loss of any one host \(nodes fail over, /,
    [],
    { topology: { cluster: { serviceSubnets: ['10.233.0.0/18'] } } },
  ],
  'lvs-on-masters': [/^Fails if kube-apiserver on cp1 stops/, ['nat-between-masters']],
  'masters-without-kubeadm': [needsSecond, [], { members: three }],
  'names-and-addresses': [
    /^Not confirmed/,
    ['lb/tcp-check'],
    { leftOut: ['unmatched 10.0.0.21', 'unmatched 10.0.0.22', 'unmatched 10.0.0.23'] },
  ],
  'nginx-ends-tls': [
    outageVerdict('lb-1 does not work'),
    ['lb/l7-mode', 'lb/tcp-check', 'lb/timeout-short'],
    { leftOut: expect.arrayContaining(['unknown-line ssl_certificate']) },
  ],
  'no-track-script': [/^Fails if HAProxy on lb1 stops/, ['lb/check-missing']],
  'nopreempt-weight': [/^Fails if HAProxy on lb1 stops/, ['lb/nopreempt-weight']],
  'playbook-with-vip': [
    /^Not confirmed: 1 item from the import\. Fails if HAProxy on edge1 stops/,
    ['lb/check-missing', 'lb/tcp-check'],
    {
      members: three,
      balancers: { length: 2 },
      endpoints: ['vip 10.0.0.10'],
      leftOut: ['followed inventory:1'],
    },
  ],
  'port-in-the-head-line': [
    /\. Fails if lb-1 is lost, unless there is a second/,
    ['lb/tcp-check'],
    {
      topology: { components: expect.arrayContaining([expect.objectContaining({ port: 8443 })]) },
      leftOut: ['unknown-line frontend'],
    },
  ],
  'rke2-advertise-address': [
    /^Not confirmed: .* Survives the loss of any one host\./,
    ['control-plane/bind-address'],
    { leftOut: ['unjudged advertise-address'] },
  ],
  'rke2-behind-f5': [
    /, if there is a load balancer in front of the masters\./,
    [],
    installedBy('rke2'),
  ],
  'rke2-readyz': [
    outageVerdict('health checks from lb1 to rs1, rs2, rs3 fail'),
    ['lb/readyz-anonymous'],
  ],
  'rke2-stopped': [/^Fails if kube-apiserver on srv1 stops/, ['lb/kube-vip-stays']],
  'rke2-without-endpoint': [
    /^Survives the loss of any one host/,
    [],
    { endpoints: ['node-proxy'] },
  ],
  'second-vip-for-ingress': [
    survives,
    ['lb/tcp-check'],
    { balancers: { length: 2 }, endpoints: ['vip 10.0.0.10'] },
  ],
  'talos-without-port': [
    outageVerdict('nothing is listening on port 443 on api-vip'),
    ['control-plane/endpoint-port'],
    installedBy('talos'),
  ],
  'two-masters': [
    /^Fails if cp1 or cp2 is lost, unless etcd runs on other hosts/,
    [],
    { masters: { length: 2 } },
  ],
  'unseen-endpoint': [/, if 10\.30\.0\.10 is served by a redundant load balancer/, []],
};

it.each(Object.entries(clusters))('judges %s', async (name, [verdict, alarms, facts]) => {
  const design = await importFixture(name);
  const statement = fullVerdictText(judge(indexTopology(design.topology)));
  expect.soft(renderMessage(statement, 'en')).toMatch(verdict);
  expect.soft([...new Set(design.alarms)].toSorted()).toEqual(alarms.toSorted());
  expect(design).toMatchObject({ masters: three, leftOut: [], ...facts });
});

it('refuses a script that writes the files, and offers collect.sh', async () => {
  await expect(importFixture('script-that-copies')).rejects.toThrow('Run collect.sh');
});

describe('masters whose static pods differ', () => {
  const files = textsInFolder(path.join(folder, 'hosts-of-a-plain-kubeadm-cluster'));
  const pod = (host: string, name: string): string =>
    `${host}/etc/kubernetes/manifests/${name}.yaml`;

  it.each(['etcd', 'kube-vip'])('have a fault if one lacks %s', async (program) => {
    const others = Object.entries(files).filter(([file]) => file !== pod('master-3', program));
    const { topology } = await importFiles(Object.fromEntries(others));
    expect(topology.hosts.filter(({ faults }) => faults)).toMatchObject([
      { name: 'master-3', faults: [{ kind: 'program-missing', about: program }] },
    ]);
  });

  it('hold only the VIP of their own kube-vip', async () => {
    const file = pod('master-2', 'kube-vip');
    const other = files[file]!.replace('10.0.0.10', '10.0.0.99');
    const { topology } = await importFiles({ ...files, [file]: other });
    expect(topology.endpoints).toMatchObject([
      { members: { length: 2 } },
      { members: { length: 1 } },
    ]);
  });
});

it('has an answer for each folder', () => {
  expect(readdirSync(folder).filter((name) => !(name in clusters))).toEqual(['script-that-copies']);
});

it.each([
  ['endpoint-without-port', 'clients can reach only the API server on cp1'],
  ['keepalived-daemonset', 'cp1 still holds api-vip although its API server is not working'],
  ['rke2-stopped', 'srv1 still holds api-vip although its API server is not working'],
])('says why one stopped program takes the API of %s down', async (name, reason) => {
  const index = indexTopology((await importFixture(name)).topology);
  const verdict = computeTolerance(index);
  const state = verdict.tolerates.component?.consequence;
  expect(state && renderMessage(describeState(index, state), 'en')).toContain(reason);
  const [{ weakest } = {}] = describeTolerances(index, verdict);
  expect(weakest && renderMessage(weakest, 'en')).toContain(reason);
});
