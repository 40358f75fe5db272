import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildDesignBundleInSteps } from '../../src/bundle/design-bundle.ts';
import { useNames } from '../../src/bundle/install-script/names.ts';
import { runToEnd } from '../../src/design/model/utils/run-to-end.ts';
import { withAddressesByName } from '../../src/testing/plans/planned.ts';
import { readmeSteps } from '../../src/testing/outputs/readme-steps.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { describeWith, inNetns } from './tools.ts';

const masters = () => topology().cluster({ endpoint: 'api.shop.corp' }).stacked(3).workers(1);
const dns = (settings = {}) => masters().loadBalancers(2).dnsName(['lb1', 'lb2'], settings);

const template = '/etc/cloud/templates/hosts.debian.tmpl';
const [begin, end, own] = ['# BEGIN quorate', '# END quorate', '192.0.2.1 database'];

/** Runs `script` on master-1, which has its copied files and `given`. `step` types the README's step. */
function onMaster(given: Record<string, string[]>, script: string, builder = dns()) {
  const overlay = mkdtempSync(path.join(tmpdir(), 'quorate-names-'));
  onTestFinished(() => rmSync(overlay, { recursive: true }));
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(overlay + file), { recursive: true });
    writeFileSync(overlay + file, text);
  };
  const design = withAddressesByName(builder.build());
  const { files } = runToEnd(buildDesignBundleInSteps(design, 'en', { download: 'configs' }));
  for (const file of files.filter((each) => each.path.startsWith('hosts/master-1/etc/')))
    write(file.path.replace('hosts/master-1', ''), file.content);
  for (const [file, lines] of Object.entries({ '/etc/hosts': [own], [template]: [own], ...given }))
    write(file, `${lines.join('\n')}\n`);
  const steps = readmeSteps(files.find((file) => file.path === 'README.md')!.content);
  const { block } = steps.find(({ title }) => title.includes('`/etc/hosts`'))!;
  return inNetns(`step() {\n${block}\n}\n${script}`, { overlay });
}

describeWith(['namespaces', 'shellcheck'], 'the README’s step for /etc/hosts', () => {
  it.each([
    ['/etc/hosts', [begin, own], end],
    ['/etc/hosts', [begin, `${end} `, own], end],
    [template, [end, begin, own], end],
    ['/etc/hosts', ['10.9.9.9 old API.shop.corp # ours'], '10.9.9.9'],
    [template, [`${begin} `, '10.9.9.9 api.shop.corp', end], '10.9.9.9'],
  ])('changes no file if %s has the lines %j', async (file, lines, complaint) => {
    const sums = `cksum /etc/hosts* ${template}*`;
    const { stdout, stderr } = await onMaster(
      { [file]: lines },
      `${sums} >/run/before; step; echo "status $?"; ${sums} | diff /run/before -`,
    );
    expect(stdout).toBe('status 1\n');
    expect(stderr).toContain(file);
    expect(stderr).toContain(complaint);
  });

  it('refuses a line that would hide the health checks of a DNS name', async () => {
    const given = { '/etc/hosts': ['10.0.0.11 api.shop.corp'] };
    const { status, stderr } = await onMaster(given, 'step', dns({ healthChecks: true }));
    expect(stderr).toContain('already maps api.shop.corp to 10.0.0.11');
    expect(status).toBe(1);
  });

  it.each([
    ['an older address', ['10.9.9.9 master-1']],
    ['an alias in a line with CRLF', ['10.9.9.9 old MASTER-1\r']],
    ['a block under a mistyped marker', ['#BEGIN quorate', '10.9.9.9 master-1', end]],
  ])('fails with the entry that hides a name, and keeps it: %s', async (_, lines) => {
    const { stdout } = await onMaster(
      { '/etc/hosts': lines },
      'step 2>&1 || grep -c 10.9.9.9 /etc/hosts',
    );
    expect(stdout).not.toContain('is up to date');
    expect(stdout).toMatch(/\n {2}10\.9\.9\.9 master-1\n1\n$/);
  });

  it('keeps other lines and the original file, however often it runs', async () => {
    const others = [
      '127.0.1.1 master-1',
      '10.0.0.11 api.shop.corp',
      '# 10.8.8.8 api.shop.corp',
      'fd00::1 master-2',
    ];
    const { stdout, stderr, status } = await onMaster(
      { '/etc/hosts': [...others, begin, '10.9.9.9 api.shop.corp', end, own] },
      'cp /etc/hosts /run/before && step && step && cmp /run/before /etc/hosts.bak-[0-9]* && cat /etc/hosts',
    );
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toContain(['/etc/hosts is up to date', ...others, own, begin].join('\n'));
    expect(stdout).not.toContain('10.9.9.9');
  });

  it('points the API’s name to a node that has joined, and pleases shellcheck', async () => {
    const { stdout } = await onMaster(
      {},
      `cd /etc/kubernetes && shellcheck update-hosts.sh &&
      { step && sh update-hosts.sh quorate-hosts-joined; } >/dev/null && grep api.shop /etc/hosts`,
      masters().nodeProxy(),
    );
    expect(stdout).toMatch(/^\S+ api\.shop\.corp\n$/);
  });

  it('leaves no address behind when a plan removes a load balancer', async () => {
    const { stdout } = await onMaster(
      {},
      `step >/dev/null; grep -c '^10.0.0.12.*api' /etc/hosts
      ${useNames.join('\n')}
      say() { :; }; grep -v 10.0.0.12 /etc/kubernetes/quorate-hosts >/run/new; use_names /run/new
      grep -c 10.0.0.12 /etc/hosts; grep -c database /etc/hosts`,
    );
    expect(stdout).toBe('1\n0\n1\n');
  });
});
