import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import { describeCounts } from '../../picture/mermaid/words.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imports/imported.ts';
import { recommendedChanges } from '../../advice/next-changes.ts';
import { fullVerdictText } from '../../verdict/statement/statement.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { judge } from '../../verdict/judge/judge.ts';

const vip = '10.0.0.100';
const balancerPair = (first: string, second = first, endpoint = vip) => ({
  'kubeadm.yaml': `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: ${endpoint}:6443\n`,
  'lb1/haproxy.cfg': first,
  'lb1/keepalived.conf': keepalivedFile({ priority: '110', more: 'unicast_src_ip 10.0.0.2' }),
  'lb2/haproxy.cfg': second,
  'lb2/keepalived.conf': keepalivedFile({ more: 'unicast_src_ip 10.0.0.3' }),
});
const filePerMaster = (file: string, text: (n: number) => string) =>
  Object.fromEntries([1, 2, 3].map((n) => [`m${n}/${file}`, text(n)]));
const rke2ClusterFiles = (more: (n: number) => string) => ({
  ...filePerMaster(
    'etc/rancher/rke2/config.yaml',
    (n) => `node-ip: 10.0.0.1${n}\nserver: https://${vip}:9345\ncni: canal\n${more(n)}\n`,
  ),
  ...filePerMaster('keepalived.conf', (n) =>
    keepalivedFile({ priority: `10${n}`, script: '"curl -ks https://127.0.0.1:6443/healthz"' }),
  ),
});

async function importWithVerdict(files: Record<string, string>) {
  const read = await importFiles(files);
  const index = indexTopology(read.topology);
  const verdict = judge(index);
  const advice = () =>
    runToEnd(recommendedChanges(index)).map(
      ({ moves: [label] }) =>
        runDiagnostics(index).find(({ fix }) => sameValue(fix?.label, label))?.rule,
    );
  return { ...read, index, verdict, advice, said: renderMessage(fullVerdictText(verdict), 'en') };
}

it('counts each load balancer that cannot serve the VIP, and advises no other design', async () => {
  const kind = fc.constantFrom('right', 'http', 'bind', 'proxy');
  const file = (name: string, own: string) =>
    haproxyFile({
      ...(name === 'http' && { check: 'mode http' }),
      ...(name === 'bind' && { bind: `${own}:6443` }),
      ...(name === 'proxy' && { options: 'check check-ssl verify none send-proxy-v2' }),
    });
  const reached = countCases();
  await fc.assert(
    fc.property(kind, kind, async (first, second) => {
      const wrong = [first, second].filter((each) => each !== 'right');
      fc.pre(wrong.length > 0);
      reached([first, second]);
      const { verdict, advice } = await importWithVerdict(
        balancerPair(file(first, '10.0.0.2'), file(second, '10.0.0.3')),
      );
      expect(verdict.likely).toBe(first === 'right' ? 'fails' : 'down');
      expect(advice()).toEqual(wrong.every((each) => each === 'http') ? ['lb/l7-mode'] : []);
    }),
    { numRuns: 40 },
  );
});

it.each([
  { bind: '0.0.0.0:6443' },
  { bind: ':::6443' },
  { bind: 'api.example.com:6443' },
  { bind: `10.0.0.3:6443,${vip}:6443` },
  { check: 'default-server send-proxy', options: 'check no-send-proxy' },
])('finds no fault in %j', async (settings) => {
  const { index } = await importWithVerdict(balancerPair(haproxyFile(), haproxyFile(settings)));
  expect(index.loadBalancers.flatMap(({ faults = [] }) => faults)).toEqual([]);
});

it('finds the PROXY protocol in NGINX', async () => {
  const text =
    'stream { upstream api { server 10.0.0.11:6443; } server { listen 6443; proxy_pass api; proxy_protocol on; } }';
  const { alarms } = await importFiles({ 'nginx.conf': text.replaceAll(/[{;}]/g, '$&\n') });
  expect(alarms).toContain('proxy-protocol');
});

it('advises to use the VIP that exists', async () => {
  const { advice } = await importWithVerdict(
    balancerPair(haproxyFile(), haproxyFile(), '10.0.0.2'),
  );
  expect(advice()).toEqual(['control-plane/endpoint-unused']);
});

it('does not count keepalived alone as load balancers', async () => {
  const { index, said } = await importWithVerdict(rke2ClusterFiles(() => `tls-san: [${vip}]`));
  expect(describeCounts(index, 'en')).toBe('3 masters, 3 etcd members');
  expect(said).not.toMatch(/x509|exec/);
});

it('says in the verdict that certificates lack the VIP, unless clients use a name', async () => {
  expect(
    (await importWithVerdict(rke2ClusterFiles((n) => (n === 1 ? `tls-san: [${vip}]` : '')))).said,
  ).toContain(`if you add the VIP ${vip} to the API certificate`);
  const named = await importWithVerdict(
    balancerPair(haproxyFile(), haproxyFile(), 'api.example.com'),
  );
  expect(named.said).not.toContain('certificate');
});

it('names the error in the verdict if all masters advertise the VIP', async () => {
  const flag = `tls-san: [${vip}]\nkube-apiserver-arg: [advertise-address=${vip}]`;
  expect((await importWithVerdict(rke2ClusterFiles(() => flag))).said).toContain('Design error');
});

it.each([
  [vip, 'survives'],
  ['10.0.0.200', 'fails'],
])('gives the VIP of Talos only to the masters that have it (%s)', async (other, likely) => {
  const config = (n: number) => `machine:
  type: controlplane
  network:
    hostname: m${n}
    interfaces:
      - {interface: eth0, addresses: [10.0.0.1${n}/24], vip: {ip: ${n === 1 ? vip : other}}}
cluster:
  controlPlane:
    endpoint: https://${vip}:6443
`;
  expect((await importWithVerdict(filePerMaster('config.yaml', config))).verdict.likely).toBe(
    likely,
  );
});
