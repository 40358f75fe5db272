import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const servers = [1, 2, 3].map((at) => `  server cp${at} 10.9.0.1${at}:6443 check inter 10s fall 2`);
const haproxy = [
  'listen api\n  mode tcp\n  bind 10.9.0.10:6443\n  option httpchk GET /readyz',
  '  default-server check-ssl verify none',
  ...servers,
  '',
].join('\n');

const secondsOf = async (file: string, host: string): Promise<string> =>
  (await runCli(`simulate ${file} --fail host:${host} --verbose`)).out +
  (await runCli(`check ${file} --verbose`)).out;

it('credits an import with no setting of the export, also once it has a version', async () => {
  writeFileSync('haproxy.cfg', haproxy);
  await runCli('import haproxy.cfg -o d.json');
  for (const edit of ['metadata.name=a', 'cluster.kubernetesVersion=1.35.4']) {
    expect(await runCli(`edit d.json --set ${edit}`)).toMatchObject({ status: 0 });
    const text = await secondsOf('d.json', 'cp2');
    expect(text).toMatch(/at most 10 s apart[^]*give up after 45 s/);
    expect(text).toContain('Unless kube-apiserver keeps serving that long');
    expect(text).not.toMatch(/\b1 s apart|then 1 s|stops 15 s after/);
  }
});

it('keeps the times of a drawn HAProxy', async () => {
  await runCli('new --template stacked-3-zones -o drawn.json');
  const text = await secondsOf('drawn.json', 'master-1');
  expect(text).toContain('first 2 s apart, then 1 s');
  expect(text).not.toContain('45 s');
});

it('names the data folder of an imported external etcd in the runbook', async () => {
  mkdirSync('etcd');
  const peers = [1, 2, 3].map((at) => `e${at}=https://10.9.0.2${at}:2380`).join();
  const flags = `--name e1 --data-dir /data/etcd --initial-cluster ${peers}`;
  writeFileSync('etcd/etcd.service', `[Service]\nExecStart=/usr/local/bin/etcd ${flags}\n`);
  writeFileSync('etcd/haproxy.cfg', haproxy);
  await runCli('import etcd -o etcd.json');
  await runCli('edit etcd.json --set cluster.kubernetesVersion=1.35.4');
  await runCli('export etcd.json -o out --install-scripts');
  expect(readFileSync('out/RUNBOOK.md', 'utf8')).toContain('its data in `/data/etcd`');
});
