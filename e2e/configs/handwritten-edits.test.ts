import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildBundle } from '../../src/bundle/bundle.ts';
import { fileAt } from '../../src/bundle/files.ts';
import { firewallUnitPath } from '../../src/bundle/network/firewall.ts';
import { planChange } from '../../src/change/make-plan.ts';
import { planBundle } from '../../src/change/output/plan-bundle.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { withAddressesByName } from '../../src/testing/plans/planned.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { describeWith, inNetns } from './tools.ts';

const design = (healthCheck: 'tcp' | 'readyz', check: 'none' | 'load-balancer'): Topology =>
  withAddressesByName(
    topology()
      .stacked(1)
      .loadBalancers(2, { healthCheck, port: 8443 })
      .vip('10.0.0.100', { check })
      .build(),
  );

const defaults =
  'defaults\n mode tcp\n timeout connect 5s\n timeout client 1h\n timeout server 1h\n';
const server = ' server m1 10.0.0.21:6443 check\n';
const haproxy = (lines: string): string => `${defaults}listen k8s\n bind *:8443\n${lines}`;
const keepalived = (lines = ''): string =>
  `vrrp_instance VI_1 {\n interface eth0\n virtual_router_id 7\n virtual_ipaddress {\n  10.0.0.100/24\n }\n${lines}}\n`;

/** A second HAProxy answers for the master. `attempt` prints the status, and what was reloaded. */
const start = `
PATH=$PWD/bin:$PATH
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=api -keyout api.pem.key -out api.pem
haproxy -D -f api.cfg
systemctl reload haproxy
attempt() { : >/run/reloaded; files-1/hosts/lb-1/install.sh "$@" >said 2>&1; echo $? $(cat /run/reloaded); cat said >&2; }
confirm() { touch $(sed -n 's/.*: touch //p' said); }
accept() { mv $(sed -n 's/.*: mv //p' said); }
`;
const systemctl = `#!/bin/sh
case $1 in reload*) echo "$2" >>/run/reloaded ;; *) exit 0 ;; esac
[ "$2" != haproxy ] || haproxy -D -f /etc/haproxy/haproxy.cfg -p /run/pid -sf $(cat /run/pid)
`;

/** The plan from a load balancer without checks to `to`, and lb-1 with handwritten configs. */
function handwrittenHost(to: Topology, running = design('tcp', 'none')) {
  const plan = { ...planChange(running, to), running, problems: [] };
  const [edit = '', undo = ''] = [plan.steps[1]?.run, plan.steps[1]?.undo].map((items) =>
    items?.flatMap((item) => ('diff' in item ? item.diff?.join('\n') : [])).at(0),
  );
  const run = async (typed: Record<string, string>, script: string) => {
    const cwd = mkdtempSync(path.join(tmpdir(), 'quorate-edit-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const bundle = planBundle(plan, { from: 'a', to: 'b' }, 'en');
    for (const [name, text] of Object.entries({
      ...Object.fromEntries(bundle.map((file) => [file.path, file.content])),
      'bin/systemctl': systemctl,
      'bin/uname': '#!/bin/sh\necho lb-1\n',
      'api.cfg': `${defaults}frontend api\n mode http\n bind 10.0.0.21:6443 ssl crt api.pem\n monitor-uri /readyz\n`,
      'root/etc/haproxy/haproxy.cfg': haproxy(server),
      'root/etc/keepalived/keepalived.conf': keepalived(),
      ...typed,
    })) {
      mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
      writeFileSync(path.join(cwd, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
    }
    const { stdout, stderr } = await inNetns(start + script, {
      cwd,
      overlay: path.join(cwd, 'root'),
      interfaces: [{ name: 'eth0', addresses: ['10.0.0.11/24', '10.0.0.21/24'] }],
    });
    return { results: stdout.trim().split('\n'), said: stderr };
  };
  return { edit, undo, run };
}

const addedIn = (diff = ''): string => `${diff.match(/(?<=^\+).*/gm)?.join('\n')}\n`;

describeWith(['namespaces', 'haproxy', 'keepalived', 'curl', 'openssl'], 'a confirmed edit', () => {
  it('of the health check passes only if the API still responds', async () => {
    const { edit, undo, run } = handwrittenHost(design('readyz', 'none'));
    const { results, said } = await run(
      {
        appended: haproxy(server + addedIn(edit)),
        mistyped: haproxy(addedIn(edit).replace('/readyz', '/ready') + server),
        right: haproxy(addedIn(edit) + server),
      },
      `attempt --edits; confirm
      for each in appended mistyped right; do cat $each >/etc/haproxy/haproxy.cfg; attempt; done
      attempt --undo`,
    );
    expect({ results, said }).toMatchObject({ results: ['1', '1', '1 haproxy', '0 haproxy', '1'] });
    expect(said).toMatch(/above the server lines[^]*API no longer responds[^]*take it back/);
    expect(edit + said).not.toMatch(/^- /m);
    expect(undo).toBe('');
  });

  it('of keepalived gets its script, and is reloaded only if it works', async () => {
    const { edit, run } = handwrittenHost(design('tcp', 'load-balancer'));
    const [health, script, track] = edit.split(/.*keepalived\.conf|.*vrrp_instance/).map(addedIn);
    const { results, said } = await run(
      {
        health: haproxy(server) + health,
        broken: script + keepalived('}\ntrack_script {\nchk_lb\n'),
        right: script + keepalived(track),
      },
      `attempt --save-remarks
      attempt --edits; cat health >/etc/haproxy/haproxy.cfg; attempt --edits; confirm
      for each in broken right; do cat $each >/etc/keepalived/keepalived.conf; attempt; done
      /etc/keepalived/chk_lb.sh; echo "script $?"
      cp -r root/etc /; attempt --undo-edits; confirm; attempt --undo
      [ -e /etc/keepalived/chk_lb.sh ] || echo removed`,
    );
    const reloaded = '0 haproxy keepalived';
    expect({ results, said }).toMatchObject({
      results: ['0', '1', '1', '1', reloaded, 'script 0', '1', reloaded, 'removed'],
    });
  });
});

const password = ' authentication {\n  auth_type PASS\n  auth_pass 1111\n }\n';
const unicastPair = (peers: string, globals = '', lines = ''): string =>
  `global_defs {\n ${globals}\n}\n${keepalived(` unicast_peer {\n${peers} }\n${lines}`)}`;

describeWith(
  ['namespaces', 'haproxy', 'keepalived', 'curl', 'openssl', 'nft'],
  'a new peer',
  () => {
    const [pair, three] = [2, 3].map((count) =>
      withAddressesByName(
        topology().stacked(1).loadBalancers(count).vip('10.0.0.100', { unicast: true }).build(),
      ),
    );
    const [old, added] = ['  10.0.0.12\n', '  10.0.0.13\n  10.0.0.12\n'];
    const config = 'root/etc/keepalived/keepalived.conf';

    it('is not shut out by a backup of the firewall rules, which a rollback restores', async () => {
      const rules = '/etc/nftables.d/k8s-ha-lb.nft';
      const { files } = buildBundle(pair!, { language: 'en' });
      const installed = (file: string) => fileAt(`hosts/lb-1${file}`, files)!.content;
      const { results, said } = await handwrittenHost(three!, pair).run(
        {
          [config]: unicastPair(added),
          [`root${firewallUnitPath}`]: installed(firewallUnitPath),
          [`root${rules}`]: installed(rules),
          [`root${rules}.bak-20260101000000`]: installed(rules),
          before: unicastPair(old),
        },
        `attempt
      echo 'include "/etc/nftables.d/*"' | nft -f - && nft list ruleset | grep -o 10.0.0.13
      ls /etc/nftables.d; ls /var/backups/quorate | wc -l
      cat before >/etc/keepalived/keepalived.conf; attempt --undo
      cmp ${rules} /var/backups/quorate/k8s-ha-lb.nft.bak-20260101000000 && echo restored`,
      );
      const passed: unknown = expect.stringMatching(/^0/);
      expect({ results, said }).toMatchObject({
        results: [passed, '10.0.0.13', 'k8s-ha-lb.nft', '1', passed, 'restored'],
      });
    });

    it.each([
      ['vrrp_garp_interval 0', ''],
      ['lvs_id lb', ''],
      ['', ' state MASTER\n nopreempt\n'],
      ['vrrp_strict', password],
    ])('passes with the old remarks on %j %j, but not with a new one', async (globals, lines) => {
      const { results, said } = await handwrittenHost(three!, pair).run(
        {
          [config]: unicastPair(old, globals, lines),
          broken: unicastPair(added, globals, ` priorty 90\n${lines}`),
          right: `\n${unicastPair(added, globals, lines)}`,
        },
        `keepalived -t 2>/dev/null || echo remarks
      attempt --save-remarks
      for each in broken right; do
        cat $each >/etc/keepalived/keepalived.conf; attempt --save-remarks; attempt --edits
      done`,
      );
      expect({ results, said }).toMatchObject({ results: ['remarks', '0', '0', '1', '0', '0'] });
      expect(said).toMatch(/new remarks since step 1:\n.*priorty'\ncorrect the config/);
    });

    it('shows all remarks and asks, if no record has the old ones', async () => {
      const { results, said } = await handwrittenHost(three!, pair).run(
        { [config]: unicastPair(added, 'lvs_id lb') },
        'attempt --edits; accept; attempt --edits',
      );
      expect({ results, said }).toMatchObject({ results: ['1', '0'] });
      expect(said).toMatch(/no record says which are old:\n.*lvs_id/);
    });
  },
);
