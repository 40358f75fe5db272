import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { standaloneCollectScript } from '../../src/bundle/operator-tools/collect-script.ts';
import { compareRunning } from '../../src/import/open/compare-running.ts';
import { sh } from '../../src/format/shell.ts';
import { withAddressesByName } from '../../src/testing/plans/planned.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { unpackBundle } from './bundles.ts';
import { withHosts } from './etcd-hosts.ts';
import { describeWith, programPath, runProgram } from './tools.ts';

describeWith(['namespaces', 'nsenter'], 'collect.sh', () => {
  it('copies the files of running hosts without passwords, for a comparison', async () => {
    const design = withAddressesByName(
      topology().stacked(3).loadBalancers(2).vip('10.0.0.100', { authentication: true }).build(),
    );
    const unpacked = unpackBundle(design);
    try {
      const pair = unpacked.hosts.filter(({ name }) => name.startsWith('lb-'));
      writeFileSync(path.join(unpacked.folder, 'collect.sh'), standaloneCollectScript());
      const logins = unpacked.hosts.map(({ address }) => `root@${address}`);
      const { stdout, stderr, status } = await withHosts(
        pair.map((at) => `${at.name} ${unpacked.root(at)} ${at.address}`).join('\n'),
        [],
        `
on lb-2 sh -c 'echo "# auth_pass topsecret" >>/etc/keepalived/keepalived.conf
  sed -i "s/priority .*/priority 77/" /etc/keepalived/keepalived.conf'
cd ${sh(unpacked.folder)}
sh collect.sh running ${logins.join(' ')} || echo "status $?"
find running -type f | sort`,
      );
      // The masters of this test do not run.
      expect({ status, lines: stdout.trim().split('\n') }).toMatchObject({
        status: 0,
        lines: expect.arrayContaining([
          expect.stringMatching(/^lb-1: collected/),
          expect.stringMatching(/^lb-2: collected/),
          'status 1',
          'running/lb-1/etc/haproxy/haproxy.cfg',
          'running/lb-2/etc/keepalived/keepalived.conf',
        ]),
      });
      expect(stderr).toMatch(/^[\d.]+: not collected/m);

      const files = stdout.match(/^running\/.*$/gm) ?? [];
      const given = files.map((file) => ({
        file,
        text: readFileSync(path.join(unpacked.folder, file), 'utf8'),
      }));
      expect(given.map(({ text }) => text).join('\n')).not.toContain('topsecret');
      const whole = given.find(({ file }) => file.endsWith('lb-1/etc/haproxy/haproxy.cfg'));
      const written = readFileSync(
        path.join(unpacked.folder, 'hosts/lb-1/etc/haproxy/haproxy.cfg'),
        'utf8',
      );
      expect(whole?.text).toBe(written);

      const result = await compareRunning(design, given);
      if (!result.ok) throw new Error('not compared');
      // These hosts have their files, but nothing was started.
      const changed = result.differences.filter(({ setting }) => setting !== 'process');
      expect(changed).toMatchObject([{ host: 'lb-2', setting: 'priority', running: '77' }]);
      expect(result.notCompared.map(({ host }) => host)).toEqual([
        'master-1',
        'master-2',
        'master-3',
      ]);
    } finally {
      unpacked.remove();
    }
  });
});

describeWith(['shellcheck'], 'collect.sh', () => {
  it('pleases shellcheck', async () => {
    const check = 'printf %s "$1" | "$0" -';
    const words = ['-c', check, programPath('shellcheck'), standaloneCollectScript()];
    expect(await runProgram('sh', words)).toMatchObject({ status: 0, stdout: '' });
  });
});
