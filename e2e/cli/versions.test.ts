import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { newEtcdVersion, newKubernetesVersion } from '../../src/design/model/releases/newest.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { haproxyFile } from '../../src/testing/imports/imported.ts';
import { commandLine } from './command-line.ts';

const { folder, quorate } = commandLine();
const read = (file: string) =>
  JSON.parse(readFileSync(path.join(folder, file), 'utf8')) as Topology;
const write = (file: string, text: string) => writeFileSync(path.join(folder, file), text);

const rows = [1, 2, 3].map((n) => `m${n},10.0.0.1${n},master\ne${n},10.0.0.2${n},etcd\n`);
const list = `name,ip,role\napi,10.0.0.10,kube-vip\n${rows.join('')}`;

/** Imports `list`, and stores the unknown versions as Quorate 0.12.0 did. */
async function writeOldImport(file: string): Promise<void> {
  write('hosts.csv', list);
  await quorate(['import', 'hosts.csv', '-o', file]);
  const text = JSON.stringify(read(file));
  write(file, text.replace(newKubernetesVersion, '1.34.9').replace(newEtcdVersion, '3.5.21'));
}

describe('an unknown version', () => {
  it.each([
    ['hosts.csv', list],
    ['haproxy.cfg', haproxyFile()],
    ['cluster.mmd', 'flowchart TD\n  lb[HAProxy] --> m1[master-1] & m2[master-2] & m3[master-3]\n'],
  ])('is stored as the version of an export by an import of %s', async (file, text) => {
    write(file, text);
    await quorate(['import', file, '-o', `${file}.json`]);
    const { cluster, checks } = read(`${file}.json`);
    expect(cluster.kubernetesVersion).toBe(newKubernetesVersion);
    expect(checks.unknown).toContainEqual({ fact: 'kubernetes-version' });
  });

  it('is no difference between an old import, its list and its export', async () => {
    await writeOldImport('old.json');
    await quorate(['export', 'old.json', '-o', 'bundle']);
    expect(read('bundle/topology.json')).toMatchObject({
      cluster: { kubernetesVersion: newKubernetesVersion },
      etcdClusters: [{ version: newEtcdVersion }],
    });
    for (const other of ['hosts.csv', 'bundle/topology.json'])
      expect((await quorate(['diff', 'old.json', other])).status).toBe(0);
  });

  it('does not make an export look edited', async () => {
    await writeOldImport('twice.json');
    await quorate(['export', 'twice.json', '-o', 'twice']);
    expect((await quorate(['export', 'twice.json', '-o', 'twice'])).status).toBe(0);
  });

  it('differs from a version that the other design states', async () => {
    await writeOldImport('open.json');
    const open = read('open.json');
    const cluster = { ...open.cluster, kubernetesVersion: '1.35.2' };
    write('stated.json', JSON.stringify({ ...open, cluster, checks: {} }));
    expect((await quorate(['diff', 'open.json', 'stated.json'])).out).toContain('1.35.2');
  });

  it('is confirmed as the version of an export', async () => {
    await writeOldImport('asked.json');
    await quorate(['edit', 'asked.json', '--apply', 'kubernetes-version:yes']);
    const { cluster, checks } = read('asked.json');
    expect(cluster.kubernetesVersion).toBe(newKubernetesVersion);
    expect(checks.unknown).not.toContainEqual({ fact: 'kubernetes-version' });
  });
});
