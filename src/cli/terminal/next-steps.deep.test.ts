import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it('settles a fatal zone with the commands that it prints, and leaves the goal alone', async () => {
  const rows = ['Ulm', 'Ulm', 'Bonn'].map(
    (zone, at) => `m${at},10.0.0.1${at},master+etcd,${zone}\n`,
  );
  writeFileSync('a.csv', `name,ip,role,zone\n${rows.join('')}api,10.0.0.9,kube-vip,\n`);
  await runCli('edit a.json --start a.csv');
  expect((await runCli('check a.json')).out).not.toContain('--survive');
  expect(await runCli('check a.json')).toMatchObject({
    status: 1,
    out: expect.stringMatching(
      /a.json --apply next\n[^]*\nOr accept .*:\n.*a.json --apply accept-loss\n/,
    ),
  });
  await runCli('edit a.json --apply accept-loss');
  expect(await runCli('check a.json')).toMatchObject({ status: 0, err: '' });
  expect(JSON.parse((await runCli('check a.json --format json')).out)).toMatchObject({
    state: expect.not.stringMatching('survives'),
    accepted: [{ kind: 'failure-domain', name: 'Ulm' }],
  });
  await runCli('edit a.json --apply next');
  expect(await runCli('check a.json')).toMatchObject({ status: 0, err: '' });
});

it('names the cause in the layer that the verdict blames', async () => {
  const rows = [
    ...[1, 2].map((at) => `lb${at},10.0.0.${at},lb,east`),
    ...['east', 'east', 'west'].map((zone, at) => `cp${at},10.0.0.1${at},master+etcd,${zone}`),
  ];
  writeFileSync('a.csv', `name,ip,role,zone\n${rows.join('\n')}\napi,10.0.0.9,vip,\n`);
  expect((await runCli('check a.csv')).out).toMatch(
    /^Verdict \(red\): Fails if east is lost: no other host can take over[^]*Cause of the red verdict:\nError: .* \[lb\/shared-domain\]/,
  );
});

it('asks for no rack of a master that is alone in its zone', async () => {
  const rows = ['north,a01', 'south,', 'west,'].map(
    (place, at) => `cp${at},10.0.0.1${at},master+etcd,${place}\n`,
  );
  writeFileSync('a.csv', `name,ip,role,zone,rack\n${rows.join('')}api,10.0.0.9,kube-vip,,\n`);
  const { verdict } = JSON.parse((await runCli('check a.csv --format json')).out);
  expect(verdict).toMatch(/^Survives the loss of any one host, rack or zone/);
  expect(verdict).not.toMatch(/\bif\b.*\brack/);
});

const twoMasters = 'name,ip,role\nm1,10.0.0.1,master\nm2,10.0.0.2,master\n';

it('saves the answer about each host list in a design file of its own', async () => {
  writeFileSync('prod.csv', twoMasters);
  const { out } = await runCli('check prod.csv');
  const [, command = ''] = /quorate (edit prod.csv .*)/.exec(out) ?? [];
  expect(command).toMatch(/ -o prod.topology.yaml$/);
  expect(await runCli(command)).toMatchObject({ status: 0 });
  expect((await runCli('check prod.csv')).out).toContain(' -o prod-2.topology.yaml');
});

it.each(['red', 'error', 'warning'])('says that an open verdict has passed %s', async (level) => {
  writeFileSync('a.csv', twoMasters);
  expect(await runCli(`check a.csv --fail-on ${level}`)).toMatchObject({
    status: 0,
    out: expect.stringMatching(
      /Check passed.*\n.* unanswered question. Use --fail-on unknown .*\n$/,
    ),
  });
});

it('prints one command to confirm an import, below what it has left out', async () => {
  const rows = [1, 2, 3].map((at) => `m${at},10.0.0.${at},master+etcd\n`).join('');
  writeFileSync('a.csv', `name,ip,role\n${rows}api,10.0.0.9,kube-vip\nw1,10.0.0.5,wroker\n`);
  const { out } = await runCli('check a.csv');
  expect(out).toMatch(/^Not confirmed.*\n {2}.*10\.0\.0\.5[^]*--apply confirm/);
  expect(out.match(/--apply confirm/g)).toHaveLength(1);
});

it.each(['check a.csv', 'import a.csv -o typo.json'])('%s names a mistyped cell', async (line) => {
  writeFileSync('a.csv', `${twoMasters}m3,10.0.0.313,master\nm4,10.0.0.4,mastr\nw1,TBD,worker\n`);
  const { out, err } = await runCli(line);
  expect(out + err).toMatch(/m3: 10.0.0.313 is not an IP address[^]*m4: mastr is not a role/);
  expect(out + err).not.toContain('TBD');
});

it('names a retired worker, and a column of remarks', async () => {
  const rows = [
    ...[1, 2, 3].map((at) => `m${at},10.0.0.${at},master,active,`),
    'w1,10.0.0.5,worker,retired,',
    'api,10.0.0.9,VIP,active,port 16443',
  ];
  writeFileSync('a.csv', `name,ip,role,status,remark\n${rows.join('\n')}\n`);
  const { err } = await runCli('check a.csv');
  expect(err).toContain('or remark for w1');
  expect(err).toContain('column remark');
});

it('gives the load balancers the port in the row of their VIP', async () => {
  const rows = [1, 2, 3].map((at) => `m${at},10.0.0.${at},master+etcd+haproxy,\n`).join('');
  writeFileSync('a.csv', `name,ip,role,port\n${rows}api,10.0.0.9,VIP,16443\n`);
  expect((await runCli('render a.csv')).out).toContain('10.0.0.9:16443');
});

it('asks where etcd runs if a diagram shows none', async () => {
  const diagram =
    'v[VIP] --> p[HAProxy 1] & q[HAProxy 2] --> a[Master 1] & b[Master 2] & c[Master 3]';
  writeFileSync('a.mmd', `flowchart TB\n${diagram}\n`);
  expect((await runCli('check a.mmd')).out).toContain('--apply etcd-placement:masters');
});

it('says that it assumes kubeadm for a diagram of RKE2', async () => {
  writeFileSync('a.mmd', 'flowchart TB\nv[F5] --> a[RKE2 master 1] & b[RKE2 master 2]\n');
  expect((await runCli('check a.mmd')).err).toContain('--set cluster.installer=rke2');
});

it('asks the network team to check a port that the list does not state', async () => {
  const rows = [1, 2, 3].map((at) => `m${at},10.0.0.${at},master+etcd+haproxy\n`).join('');
  writeFileSync('a.csv', `name,ip,role\n${rows}api,10.0.0.9,VIP\n`);
  expect((await runCli('check a.csv --format markdown')).out).toMatch(/8443.*verify this port/);
});

it('names a master that may be retired, also in a red design', async () => {
  const rows = ['a', 'b', 'c'].map(
    (zone, at) => `m${at},10.0.0.1${at},master+etcd,${zone},active\n`,
  );
  const more = 'old,10.0.0.5,master+etcd,a,retired\napi,10.0.0.9,kube-vip,,\n';
  writeFileSync('a.csv', `name,ip,role,zone,status\n${rows.join('')}${more}`);
  expect((await runCli('check a.csv')).out).toContain('or remark for old');
});

it('names the assumptions that the verdict only counts', async () => {
  const rows = [
    ...['a', 'b'].map((zone, at) => `lb${at},10.0.0.${at + 1},lb,${zone}`),
    ...['a', 'b', 'c'].map((zone, at) => `cp${at},10.0.0.1${at},master,${zone}`),
  ];
  writeFileSync('a.csv', `name,ip,role,zone\n${rows.join('\n')}\n`);
  expect((await runCli('check a.csv')).out).toMatch(
    /and 2 other assumptions hold\.\n {2}The other assumptions: [^;\n]+; [^;\n]+\.\n {2}If these assumptions are wrong: Fails if lb0 /,
  );
});
