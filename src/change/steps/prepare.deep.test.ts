import { spawnSync } from 'node:child_process';
import { remoteCommands } from '../../testing/plans/replay-checks.ts';
import { expect, it } from 'vitest';
import { externalDesign, planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';

it('saves a snapshot through a running member and checks all members', () => {
  const [step] = planWithTexts(stackedDesign(3), stackedDesign(5), ['host-m1']).steps('prepare');
  expect(step?.run).toMatch(/\.\/on master-2 .* snapshot save /);
  expect(step?.check).toContain("node/master-2 node/master-3'");
  const [other] = planWithTexts(externalDesign(3), externalDesign(5)).steps('prepare');
  expect(other?.run).toMatch(/\.\/on etcd-1 .* snapshot save /);
  expect(other?.run).toContain('export `ETCDCTL_CACERT`');
  expect(step?.run).not.toContain('ETCDCTL_CACERT');
  expect(other?.run).toContain('ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 /usr/local/bin/etcdctl');
});

it('asks only for the quorum while a member is lost', () => {
  const healthLine = (dead: readonly string[]): string | undefined =>
    /endpoint health.*/.exec(
      planWithTexts(stackedDesign(3), stackedDesign(5), dead).steps('prepare')[0]?.check ?? '',
    )?.[0];
  expect(healthLine([])).toBe('endpoint health --cluster');
  expect(healthLine(['host-m1'])).toBe('endpoint health');
});

it('shows what would be replaced before anything changes', () => {
  const to = stackedDesign(5);
  const [step] = planWithTexts(stackedDesign(3), to).steps('prepare');
  expect(step?.check).toContain('service network 10.96.0.0/16');
  expect(step?.check).toContain('grep -F -e 10.96.0.0/16');
  expect(step?.run).toContain("./on lb-1 './lb-1/install.sh --dry-run'");
  expect(step?.run).not.toContain('master-4');
  to.cluster.kubernetesVersion = '1.35.0';
  const upgrade = planWithTexts(to, {
    ...to,
    cluster: { ...to.cluster, kubernetesVersion: '1.35.1' },
  });
  expect(upgrade.steps('prepare')[0]?.run).not.toContain('lb-1/install.sh');
});

it('copies the images to a new registry before a host needs them', () => {
  const to = stackedDesign(3);
  to.cluster.imageRegistry = 'registry.example.com/k8s';
  const copied = '"docker://registry.example.com/k8s/${image##*/}"';
  expect(planWithTexts(stackedDesign(3), to).steps('prepare')[0]?.run).toContain(copied);
  expect(
    planWithTexts(to, { ...to, cluster: { ...to.cluster, auditLog: true } }).steps('prepare')[0]
      ?.run,
  ).not.toContain(copied);
});

it('makes the certificates of an external etcd before install.sh looks for them', () => {
  const [step] = planWithTexts(externalDesign(3), externalDesign(5)).steps('prepare');
  expect(step?.run).toMatch(/cmp - pki\/out\/\S+ca\.crt[^]*gen-certs\.sh[^]*--dry-run/);
});

it('does not use the endpoint while all load balancers are lost', () => {
  const [step] = planWithTexts(stackedDesign(3), stackedDesign(5), ['host-lb1', 'host-lb2']).steps(
    'prepare',
  );
  const direct = expect.stringContaining('--server https://10.0.0.21:6443');
  expect(`${step?.run}\n${step?.check}`.match(/(?<!`)kubectl .*/g)).toEqual([direct, direct]);
});

it.each([
  ['version 3', 0],
  ['', 1],
])(
  'compares the VRRP settings of a handwritten config before a holder comes: %j',
  (line, status) => {
    const [step] = planWithTexts(stackedDesign(1, 1), stackedDesign(1)).steps('prepare');
    const check = remoteCommands(step?.check ?? '')
      .find(({ command }) => command.includes('vrrp_instance'))
      ?.command.replaceAll('/etc/keepalived/', '');
    const instance = (id: number, vip: string, more: string): string =>
      `vrrp_instance v${id} {\n virtual_router_id ${id}\n ${more}\n virtual_ipaddress {\n ${vip}/24\n }\n}\n`;
    const input = instance(51, '10.0.0.100', line) + instance(9, '10.0.0.10', 'version 3');
    const script = `cd "$(mktemp -d)" || exit 9; trap 'rm -r "$PWD"' EXIT; cat >keepalived.conf; eval ${check}`;
    expect(spawnSync('sh', ['-c', script], { input }).status).toBe(status);
  },
);

it('asks the living masters for crictl, but only if the plan uses it', () => {
  const [step] = planWithTexts(stackedDesign(3), stackedDesign(5), ['host-m1']).steps('prepare');
  expect(step?.run).toMatch(/^.*`cri-tools`.*\n.* master-2,master-3 'command -v crictl /);
  const to = externalDesign(3);
  to.cluster.schedulerOptions = [{ name: 'v', value: '3' }];
  expect(planWithTexts(externalDesign(3), to).steps('prepare')[0]?.run).not.toContain('crictl');
});
