import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it('says that it compares only the design in a zip', async () => {
  await runCli('export stacked-3-zones -o a.zip');
  for (const format of ['text', 'json', 'markdown']) {
    const { out } = await runCli(`diff stacked-3-zones a.zip --format ${format}`);
    expect(out).toContain('Only the design in a.zip was compared');
  }
});

it('names the default of a setting that is absent', async () => {
  await runCli('new --template stacked-3-zones --set network.hostFirewall=false -o b.json');
  expect((await runCli('diff stacked-3-zones b.json')).out).toContain('to no (was yes by default)');
});

it('does not pass a health check that no master meets', async () => {
  await runCli('export stacked-3-zones -o c');
  const file = 'c/hosts/lb-1/etc/haproxy/haproxy.cfg';
  writeFileSync(file, readFileSync(file, 'utf8').replace('expect status 200', 'expect status 500'));
  expect(await runCli('diff stacked-3-zones c')).toMatchObject({
    status: 1,
    out: expect.stringContaining('may not match'),
  });
  expect((await runCli(`import ${file} -o c.json`)).out).toMatch(/^Not confirmed/m);
});

it('takes an empty quota as etcd’s default', async () => {
  await runCli('new --template stacked-3-zones --set etcd-cluster.quotaBackendBytes= -o q.json');
  expect(readFileSync('q.json', 'utf8')).toContain('"quotaBackendBytes": 0');
});

it.each(['stale', 'stale.zip'])(
  'fails for the export %s while it is out of date, with a command that renews it',
  async (output) => {
    await runCli(`export stacked-3-zones --install-scripts -o ${output}`);
    await runCli(
      'edit stacked-3-zones --set etcd-cluster.backupTarget=/mnt/etcd -o s.json --force',
    );
    const { status, out } = await runCli(`diff s.json ${output}`);
    const command = `export s.json -o ${output}`;
    expect(status).toBe(1);
    expect(out).toMatch(/\/mnt\/etcd[^]*\n1 change\n.*out of date/);
    expect(out).toContain(`quorate ${command}\n`);
    expect(JSON.parse((await runCli(`diff s.json ${output} --format json`)).out)).toMatchObject({
      same: false,
      counts: { changed: 1 },
    });
    await runCli(command);
    expect((await runCli(`diff s.json ${output}`)).status).toBe(0);
  },
);

it('fails for an export whose own topology.json was edited', async () => {
  await runCli('export stacked-3-zones -o inside');
  await runCli('edit inside/topology.json --set etcd-cluster.backupTarget=/mnt/etcd');
  const { status, out } = await runCli('diff inside/topology.json inside');
  expect(status).toBe(1);
  expect(out).not.toContain('No differences');
  await runCli('export inside/topology.json -o inside');
  expect((await runCli('diff inside/topology.json inside')).status).toBe(0);
  await runCli('edit inside/topology.json --set etcd-cluster.backupTarget=/mnt/other');
  expect((await runCli('diff inside/topology.json inside')).status).toBe(1);
});

it('does not call an export out of date for a position or a format, or if it cannot read its design', async () => {
  for (const output of ['moved', 'moved.zip']) await runCli(`export stacked-3-zones -o ${output}`);
  const design = JSON.parse(readFileSync('moved/topology.json', 'utf8'));
  writeFileSync('moved/topology.json', JSON.stringify(design));
  writeFileSync(
    'm.json',
    JSON.stringify({ ...design, layout: { [design.hosts[0].id]: { x: 1, y: 2 } } }),
  );
  for (const output of ['moved', 'moved.zip'])
    expect((await runCli(`diff m.json ${output}`)).status).toBe(0);
  writeFileSync('moved/topology.json', '<<<<<<< HEAD\n');
  expect(await runCli('diff m.json moved')).toMatchObject({
    status: 2,
    err: expect.stringContaining('cannot tell whether this export is up to date'),
  });
});

it('takes a password that the export removed as no difference, but a new one as one', async () => {
  for (const word of ['old', 'new'])
    await runCli(
      `edit single-master --set cluster.httpProxy=http://me:${word}@proxy:3128 -o ${word}.json`,
    );
  for (const output of ['proxy', 'proxy.zip']) await runCli(`export old.json -o ${output}`);
  for (const pair of ['old.json proxy/topology.json', 'proxy.zip old.json'])
    expect((await runCli(`diff ${pair}`)).status).toBe(0);
  expect((await runCli('diff old.json proxy')).out).not.toContain('out of date');
  expect(await runCli('diff old.json new.json')).toMatchObject({
    status: 1,
    out: expect.stringContaining('http://me:***@proxy:3128 (was http://me:***@proxy:3128)'),
  });
});

it('fails for an export with an edited or missing file that no setting shows', async () => {
  await runCli('export stacked-3-zones -o damaged');
  const folder = 'damaged/hosts/master-1/etc';
  writeFileSync(`${folder}/nftables.d/k8s-ha-master.nft`, '');
  rmSync(`${folder}/sysctl.d/90-k8s.conf`);
  const { status, out } = await runCli('diff stacked-3-zones damaged');
  expect(status).toBe(1);
  expect(out).toMatch(/k8s-ha-master\.nft.*90-k8s\.conf.* edited or removed/);
  expect(out).not.toContain('No differences');
});

it('fails for an export with an edited inventory, but not for a reformatted README', async () => {
  await runCli('export stacked-3-zones -o edited');
  writeFileSync('edited/OPERATIONS.md', '# Ours\n');
  expect((await runCli('diff stacked-3-zones edited')).status).toBe(0);
  writeFileSync('edited/inventory.yaml', 'all: {}\n');
  expect(await runCli('diff stacked-3-zones edited')).toMatchObject({
    status: 1,
    out: expect.stringContaining('inventory.yaml was edited or removed'),
  });
});

it('does not call a master replaced if only its ID differs', async () => {
  await runCli('new --template stacked-3-zones -o ids.json');
  await runCli('edit ids.json --do keep-names');
  const text = readFileSync('ids.json', 'utf8');
  const { id } = (JSON.parse(text) as Topology).components[0]!;
  const references = new RegExp(`(?<!"name": )"${id}"`, 'g');
  writeFileSync('other-ids.json', text.replaceAll(references, '"other-1"'));
  expect(readFileSync('other-ids.json', 'utf8')).not.toBe(text);
  expect((await runCli('diff ids.json other-ids.json')).status).toBe(0);
});
